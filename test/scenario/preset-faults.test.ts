import { describe, expect, it } from 'vitest'
import { solve } from '../../src/app/library/index.js'
import { loadScenario, presetFaults, printResolved } from '../../src/scenario/index.js'
import { notesOnGaps, presetDoubt } from '../../src/solve/model/index.js'
import { diskStalls, recordings } from '../algorithms/protocols/support/preset-recordings.js'
import { recorded } from '../real/kubernetes/replay.js'
import { runText } from '../simulate/study/support/run-text.js'

/** The faults that the tests of test/real simulate for those of the recorders. */
const KINDS: Readonly<Record<string, string>> = {
  kill: 'kill-process',
  postgres: 'kill-process',
  'standby-kill': 'kill-process',
  hang: 'hang-process',
  'standby-hang': 'hang-process',
  stop: 'stop-process',
  crash: 'crash',
  pause: 'pause',
  leader: 'disk-stall',
  follower: 'disk-stall',
}

function recordedKinds(preset: string): string[] {
  if (preset === 'kubernetes') {
    const steps = recorded.flatMap(script => script.steps)
    return steps.flatMap(({ crash, bad }) => (crash ? ['crash'] : bad ? ['bad-release'] : []))
  }
  const own = [...recordings(), ...diskStalls()].filter(({ product }) => product.replace('-disk', '') === preset)
  return own.map(({ fault }) => KINDS[fault])
}

it.each(Object.entries(presetFaults))('the recorded faults of %s are those of its recordings', (preset, row) => {
  const cells = Object.keys(row).filter(kind => row[kind] === 'recorded')
  expect(new Set(cells)).toEqual(new Set(recordedKinds(preset)))
})

const textOf = (protocol: string, fault: string, node = '', rest = ''): string => `horizon: 1m
nodes: { db: { count: 3, ${node} }, aux: {}, web: {} }
services:
  s: { on: db, protocol: { ${protocol} } }
  shop: { on: web, depends-on: [s] }
  pages: { on: aux }
faults: { ${fault && `f: { at: 10s, ${fault} }`} }
expect: [availability(s) >= 10%, availability(shop) >= 10%, availability(pages) >= 10%]
${rest}`

const loaded = (text: string) => loadScenario(`version: 1\nname: test\n${text}`, 'test.yaml')

describe('a fault that a preset does not model', () => {
  const stall = 'for: 5s, disk-stall: db-1'

  it.each(['zookeeper: {}', 'cassandra: {}'])('opens the targets that depend on %s, and no other', async protocol => {
    // The stall takes a twelfth of the trial, and is not known to cost less.
    const text = textOf(protocol, stall).replaceAll('>= 10%', '>= 95%')
    const { expectations, services } = await runText(text, { trials: 2 })
    expect(expectations.map(({ verdict }) => verdict)).toEqual(['unknown', 'unknown', 'pass'])
    expect(expectations[1].why).toContain('does not model disk-stall (f)')
    expect(services[0].preset?.notModelled).toEqual(['disk-stall'])
    expect(solve(loaded(text)).expectations.map(({ verdict }) => verdict === 'pass')).toEqual([false, false, true])
  })

  it.each([
    ['etcd: {}', stall, '', false],
    ['raft: {}', stall, '', false],
    ['raft: {}', 'for: 5s, disk-stall: [db-1, db-2]', '', false],
    ['kafka: {}', '', 'disk: { stall-every: 1d, stall: 5s }', true],
    ['etcd-lock: { store: aux }', stall, '', false],
    ['etcd-lock: { store: aux }', 'for: 5s, disk-stall: aux', '', true],
    ['patroni: { store: aux }', stall, '', true],
    ['etcd: {}', 'for: 5s, slow: db-1, factor: 10', '', false],
    ['etcd: {}', 'for: 5s, slow: db-1, factor: 10', 'disk: { sync: 20ms }', true],
    ['etcd: {}', 'clock-step: { node: db-1, by: 1m }', '', false],
    ['redis-sentinel: {}', 'clock-step: { node: db-1, by: 1m }', '', true],
    ['etcd: {}', 'for: 5s, one-way: { from: db-1, to: db-2 }', '', true],
    ['etcd: {}', 'for: 5s, one-way: { from: db-1, to: web }', '', false],
  ])('is found under %s with %j and %j: %s', (protocol, fault, node, isOpen) => {
    const scenario = loaded(textOf(protocol, fault, node)).scenario!
    expect(presetDoubt(scenario, scenario.expectations[0], { low: 0, high: 0 }) !== null).toBe(isOpen)
  })
})

it.each([
  ['for: 5s, kill-leader: s', 'validated against etcd 3.4.23'],
  ['for: 5s, crash: web', 'validated against etcd 3.4.23'],
  ['for: 5s, crash: db-1', 'recorded with etcd 3.4.23, but not under crash'],
])('with %j a preset is described as %j', (fault, description) => {
  expect(printResolved(loaded(textOf('etcd: {}', fault)))).toContain(`# preset etcd: ${description}\n`)
})

describe('the note on a member that joins', () => {
  const codesOf = (text: string): string[] =>
    notesOnGaps(loaded(text.replace(/^expect.*/m, '')).scenario!, []).map(({ code }) => code)
  const shrink = 'shrink: { at: 10s, service: s, members: [db-1, db-2] }'
  const grow = 'grow: { at: 20s, service: s, members: [db-1, db-2, db-3] }'

  it('comes with an operation that adds one', () => {
    expect(codesOf(textOf('etcd: {}', '', '', `operations: { ${shrink} }`))).toEqual([])
    expect(codesOf(textOf('etcd: {}', '', '', `operations: { ${grow}, ${shrink} }`))).toEqual(['R540'])
  })

  it('comes with a replacement', () => {
    const text = textOf('raft: { members: [db-1, db-2] }', 'for: 1m, crash: db-1')
    expect(codesOf(text)).toEqual([])
    expect(codesOf(text.replace('s: { on: db,', 's: { on: db, replacement: { after: 5s },'))).toEqual(['R540'])
  })
})
