import { expect, it } from 'vitest'
import { systemOf } from '../../../src/simulate/compare/changes.js'
import { scenarioOf } from '../../support/durability.js'

const systemWith = (fault: string) =>
  systemOf(scenarioOf(`nodes: { n: { count: 3 } }\nservices: { s: { on: n } }\nfaults: { ${fault} }`), 's')

it.each([
  ['probability', 'at: 1h, for: 1h, crash: n, probability: 10%', 'at: 1h, for: 1h, crash: n, probability: 20%'],
  ['victims', 'mtbf: 1y, for: 1h, crash: n, hits: 1', 'mtbf: 1y, for: 1h, crash: n, hits: 2'],
])('faults that differ only in their %s make different systems', (_, one, other) => {
  expect(systemWith(`f: { ${one} }`)).not.toEqual(systemWith(`f: { ${other} }`))
})

it('the name of a fault makes no other system', () => {
  expect(systemWith('a: { at: 1h, for: 1h, crash: n }')).toEqual(systemWith('b: { at: 1h, for: 1h, crash: n }'))
})
