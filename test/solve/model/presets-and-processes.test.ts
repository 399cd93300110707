import { describe, expect, it } from 'vitest'
import { solveScenario } from '../../../src/solve/result/index.js'
import { written } from '../../support/stories.js'

const solved = (text: string) => solveScenario(written(text), { file: '', cutSets: null, reproduce: '' }).services[0]

describe('failovers of unequal members', () => {
  const of = (on: string, protocol: string) =>
    solved(`nodes: { a: { mtbf: 10d, mttr: 1s }, b: { mtbf: 90d, mttr: 1s }, c: {}, store: { count: 3 } }
services: { shop: { on: [${on}], protocol: { ${protocol} } } }`)

  it.each([
    ['priority: { a: 150, b: 100 }', 10],
    ['priority: { a: 100, b: 150 }', 90],
    ['priority: { a: 150, b: 100 }, nopreempt: true', 50],
  ])('in keepalived with %s come every %i days', (settings, days) => {
    expect(365 / of('a, b', `keepalived: { ${settings} }`).failover!.perYear).toBeCloseTo(days, 3)
  })

  it('are left out where the most reliable member may never lead', () => {
    expect(of('a, b, c', 'patroni: { store: store }').leftOut.join()).toContain('do not lead in turn')
  })
})

describe('a lock', () => {
  const withStore = (mttr: string) =>
    solved(`nodes: { db: { count: 2 }, store: { mtbf: 99h, mttr: ${mttr} } }
services: { shop: { on: db, protocol: { etcd-lock: { store: store } } } }`)

  it('has a formula only if outages of its store are long beside its time to live', () => {
    expect(withStore('1h').unavailability).toBeCloseTo(0.01, 10)
    expect(() => withStore('5s')).toThrow('short outages')
  })
})

describe('a process that hangs', () => {
  const hanging = (rest: string) =>
    solved(`nodes: { a: { failures: { stuck: { mtbf: 3d, mttr: 1d, effect: hang-process } } }, b: {} }
services: { shop: { on: a } }\n${rest}`)

  it.each(['faults: [{ mtbf: 5h, for: 1m, kill-process: a }]', 'operations: [{ at: 1h, service: shop, restart: {} }]'])(
    'has no formula with %s',
    rest => expect(() => hanging(rest)).toThrow('end hangs'),
  )

  it('has a formula if only other processes are killed', () => {
    expect(hanging('faults: [{ mtbf: 5h, for: 1m, kill-process: b }]').unavailability).toBeCloseTo(0.25, 10)
  })
})
