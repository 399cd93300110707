import { describe, expect, it } from 'vitest'
import { solve } from '../../src/app/library/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { presetDoubt } from '../../src/solve/model/index.js'
import { runText } from '../simulate/study/support/run-text.js'

const textOf = (protocol: string, faults: string[], target: string, rest = ''): string => `horizon: 10m
nodes: { db: { count: 3 } }
services: { s: { on: db, protocol: { ${protocol} } } }
faults: { ${faults.map((fault, f) => `f${f}: { at: 1m, ${fault} }`).join(', ')} }
expect: [${target}]
${rest}`

const loaded = (text: string) => loadScenario(`version: 1\nname: test\n${text}`, 'test.yaml')

function doubtOf(text: string) {
  const scenario = loaded(text).scenario!
  return presetDoubt(scenario, scenario.expectations[0], { low: 0.01, high: 0.02 })
}

describe('a limit of a preset', () => {
  const kafka = (nodes: string) =>
    textOf('kafka: { min.insync.replicas: 2 }', [`for: 1m, crash: ${nodes}`], 'lost-writes(s) <= 0').replace(
      '} } }\nfaults',
      '}, replication: { writes: 10/s } } }\nfaults',
    )

  it('keeps a target open in run and in solve, and says why', async () => {
    const open = { verdict: 'unknown', why: expect.stringContaining('f0 stops every copy of s at once') }
    expect((await runText(kafka('db'), { trials: 3 })).expectations[0]).toMatchObject({ ...open, moreTrials: null })
    expect(solve(loaded(kafka('db'))).expectations[0]).toMatchObject(open)
  })

  it('does not concern a scenario that does not meet it', async () => {
    expect((await runText(kafka('[db-1, db-2]'), { trials: 3 })).verdict).toBe('pass')
  })

  const target = 'availability(s) >= 99%'
  const users = 'workload: { users: { to: s, arrivals: 1/s } }'
  const inTurn = ['for: 1m, crash: [db-2, db-3]', 'for: 2m, crash: db-1']

  it.each([
    // The partition and the election after it take 3% of the trial.
    ['consul: {}', ['for: 3s, partition: [db-1]'], '', { low: 0.01, high: expect.closeTo(0.05) }],
    ['consul: {}', ['for: 5s, partition: [db-1]'], '', null],
    ['mongodb: {}', ['for: 1m, partition: [db-1, db-2]'], '', { low: 0, high: 0.02 }],
    ['mongodb: {}', ['for: 1m, partition: [db-1]'], '', null],
    ['consul-lock: { lock-delay: 8s }', [], '', { low: 0.01, high: 0.025 }],
    ['consul-lock: {}', [], '', null],
    ['patroni: {}', inTurn, users, { low: 0.01, high: 1 }],
    ['patroni: {}', inTurn, '', null],
  ])('of %s with %j and %j gives %j', (protocol, faults, rest, bounds) => {
    expect(doubtOf(textOf(protocol, faults, target, rest))).toEqual(bounds && expect.objectContaining(bounds))
  })

  it.each([
    [2, 0.04],
    [3, undefined],
  ])('of Patroni doubles the downtime only for two members that fail at random: %i', (count, high) => {
    const text = textOf('patroni: {}', [], target, users).replace('count: 3', `count: ${count}, mtbf: 30d, mttr: 1h`)
    expect(doubtOf(text)?.high).toBe(high)
  })
})
