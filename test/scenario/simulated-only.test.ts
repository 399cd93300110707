// No key has this entry for good, so these tests mark one in a table of their own.
import { describe, expect, it } from 'vitest'
import { neededBy } from '../../src/scenario/assumptions/assumptions.js'
import { knownToAll, simulatedOnly } from '../../src/scenario/assumptions/key-table.js'
import { findSimulatedOnly, markedPaths } from '../../src/scenario/assumptions/simulated-only.js'
import { compile } from '../../src/simulate/cluster/index.js'
import { simulatedOnlyDoubt } from '../../src/simulate/study/verdicts/unknown-effects.js'
import { scenarioOf } from '../support/durability.js'

it('a marked key is found wherever it has a value, however deep', () => {
  const paths = markedPaths({ services: { ...knownToAll('id'), calls: { coolDown: simulatedOnly } }, nodes: null })
  const services = [
    { id: 'a' },
    { id: 'b', calls: [[{}], [{ coolDown: 0 }]] },
    { id: 'c', calls: [{ coolDown: null }] },
  ]
  expect(findSimulatedOnly({ services, nodes: [{}, {}] }, paths)).toEqual([
    { assumption: 'known-keys', reason: 'only the simulation knows `cool-down` of b', of: 'b', nodes: [0, 1] },
  ])
})

it('a key that is marked for one kind is not found in another', () => {
  const byKind = { errors: { after: simulatedOnly }, 'crash-loop': knownToAll('after') }
  const faults = Object.keys(byKind).map(kind => ({ id: kind, effect: { kind, after: 1 } }))
  const found = findSimulatedOnly({ faults, nodes: [] }, markedPaths({ faults: { effect: { byKind } } }))
  expect(found.map(({ reason }) => reason)).toEqual(['only the simulation knows `after` of errors'])
})

it('every method declines it', () => {
  expect(new Set(neededBy['known-keys'])).toEqual(new Set(Object.values(neededBy).flat()))
})

describe('the upper end of 0.1% from 1,000 trials of a year', () => {
  function upperEnd(fault, metric) {
    const plan = compile(
      scenarioOf(`nodes: { n: {} }\nservices: { s: { on: n } }\nfaults: { f: { ${fault}, for: 1m, crash: n } }`),
    )
    const study = { plan, trials: Array(1000).fill({}) }
    const before = { value: 0, low: 0, high: 0.001 }
    return (simulatedOnlyDoubt(study, { metric, level: 0.95 }, before, [{ reason: 'a key' }]) ?? before).high
  }

  it.each([
    ['grows under a scripted fault too, because the key may be random', 'at: 1d', 'availability', 0.004],
    ['allows for three trials that are lost whole', 'mtbf: 1d', 'availability', 0.004],
    ['is 100% if a trial has the fault under ten times', 'mtbf: 40d', 'availability', 1],
    ['has no bound for a metric that is no share', 'mtbf: 1d', 'outages', Number.MAX_VALUE],
  ])('%s', (_, fault, metric, high) => {
    expect(upperEnd(fault, metric) / high).toBeCloseTo(1, 2)
  })
})
