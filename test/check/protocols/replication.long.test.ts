import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { replay } from '../../../src/check/protocols/counterexample/replay.js'
import { prepare } from '../../../src/check/protocols/prepare.js'
import { modelOf } from '../../../src/check/protocols/replicated.js'
import { renderChecks, renderCheckText } from '../../../src/results/report/check/index.js'
import { checked, replicated } from '../../support/checked-replication.js'
import { caseOf, subjectOf } from '../../support/checking.js'
import { folder } from '../../support/comparing.js'

const ASYNCHRONOUS = 'standby: {}, replication: { acks: 1 }'
const QUORUMS = 'replication: { acks: 2, read-from: 2 }'
const outcomes = ({ properties }) => Object.fromEntries(properties.map(({ name, outcome }) => [name, outcome]))

describe('nines check of a service with replication', () => {
  it('confirms a synchronous pair', () => {
    const result = checked(replicated(2, 'standby: {}, replication: { acks: 2 }'), { runs: 3 })
    expect(result).toMatchObject({ verdict: 'pass', members: 2 })
    expect(result.risks).toBeUndefined()
    expect(outcomes(result)).toEqual({
      durability: 'holds',
      'fresh-reads': 'holds',
      linearizable: 'skipped',
      progress: 'holds',
    })
  })

  it('says beside a pass that writes can be lost', () => {
    const result = checked(replicated(2, ASYNCHRONOUS), { runs: 1 })
    expect([result.verdict, outcomes(result).durability]).toEqual(['pass', 'skipped'])
    expect(renderCheckText(result)).toMatch(/^PASS .*\n +but acknowledged writes can be lost/)
    expect(renderChecks([result], 'text', { quiet: true, refused: [] })).toContain('acknowledged writes can be lost')
  })

  it('fails a target of no loss, with a counterexample that replays', () => {
    const { counterexample } = checked(replicated(2, ASYNCHRONOUS, { rest: 'expect: ["lost-writes(db) <= 0"]' }))
    expect(counterexample.message).toBe('db-2 has taken over without x=1, which db-1 acknowledged')
    expect(counterexample.members).toEqual(['db-1', 'db-2', 'controller'])
    expect(checked(counterexample.scenario)).toMatchObject({ verdict: 'fail', explored: { runs: 1 } })
  })

  it('fails a target of no stale read', () => {
    const rest = 'workload: { users: { to: db, arrivals: 10/s, reads: 80% } }\nexpect: ["stale-reads(users) <= 0"]'
    const { counterexample } = checked(replicated(2, 'replication: { acks: 1 }', { rest }))
    expect(counterexample.message).toMatch(/answers a read with nothing, although x=1 was acknowledged/)
  })

  it('does not pass a loss that the search was too short to find', () => {
    const text = replicated(3, 'standby: {}, replication: { acks: all, min-acks: 2, fall-back: 10s }')
    expect(checked(text, { runs: 1, properties: ['durability'] }).verdict).toBe('unknown')
  })

  it('steps wall clocks only where the scenario has skew, or on request', () => {
    const steps = (node, more = {}) => subjectOf(replicated(3, QUORUMS, { node }), more).faults.has('clock-step')
    expect([steps(''), steps(', clock: { drift: 5ppm }'), steps('', { faults: ['clock-step'] })]).toEqual([
      false,
      true,
      true,
    ])
  })

  it('checks a consensus protocol itself if the block says what it does anyway', () => {
    expect(subjectOf(replicated(3, 'protocol: raft, replication: { acks: majority }')).name).toBe('raft')
  })

  it('needs the rule that a lagging replica leaves the in-sync set with the last copy', () => {
    const story = readFileSync(new URL('lagging-in-set.story.yaml', import.meta.url), 'utf8')
    expect(checked(story, { mutant: 'shrinks-set-to-lagging' }).verdict).toBe('fail')
    const of = caseOf(story)
    const { misfit } = replay(prepare(of), of.scenario.schedule, false)
    expect(misfit.message).toContain('whose last message to it is `in-sync e1 db-1`')
  })

  it('is found by the command without a protocol, which names the search for a loss', async () => {
    const { json } = folder({ 'db.yaml': replicated(2, 'replication: { acks: 1 }') })
    const { risks } = await json('check db.yaml --runs 1')
    expect(risks[0].command).toBe('nines check db.yaml --properties durability')
    const found = await json('check db.yaml --properties linearizability')
    expect([found.counterexample.property, found.cost]).toEqual(['linearizable', undefined])
  })

  it('refuses too many copies, and an exhaustive search', () => {
    expect(() => checked(replicated(10, QUORUMS))).toThrow('at most 9 can be checked')
    expect(() => checked(replicated(3, QUORUMS), { strategy: 'exhaustive' })).toThrow('does not cover `replication`')
  })
})

describe('the election of the checker', () => {
  const kafka = 'replication: { acks: all, fall-back: 30s, min-acks: 2 }'

  it.each([
    [`standby: {}, ${kafka}`, 'any'],
    [`standby: { elect: newest }, ${kafka}`, 'allow'],
    ['protocol: redis-sentinel, replication: { acks: 2 }', 'any'],
  ])('takes the first member to return where the simulator does: %s', (keys, takeOver) => {
    expect(modelOf(caseOf(replicated(3, keys)).scenario, 0)!.config).toMatchObject({ takeOver })
  })
})
