import { expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { toleranceFields } from '../../../src/solve/model/index.js'

function survived(nodes: string, services: string): string {
  const text = `version: 1
name: Test
horizon: 1y
zones: { a: {}, b: {}, c: {} }
nodes: { ${nodes} }
services: { ${services} }
expect: [availability(s) >= 99%]
`
  const { scenario } = loadScenario(text, 'a.yaml')
  const { survives = [] } = toleranceFields(scenario, 0)
  return survives.map(({ kind, count }) => `${count} ${kind}`).join(', ')
}

const spread = (name: string, count: number) => `${name}: { count: ${count}, spread: zones }`

it.each([
  ['one node', 'n: { in: a }', 's: { on: n }', ''],
  ['4 of 6', spread('n', 6), 's: { on: n, needs: 4 }', '1 zone, 2 node'],
  ['5 of 6', spread('n', 6), 's: { on: n, needs: 5 }', '1 node'],
  ['a large pool', spread('n', 300), 's: { on: n, needs: 100 }', '2 zone, 200 node'],
  ['Raft of five', spread('n', 5), 's: { on: n, protocol: raft }', '1 zone, 2 node'],
  ['a standby', 'n: { count: 2, in: a }', 's: { on: n, standby: {} }', '1 node'],
  ['a synchronous pair', spread('n', 2), 's: { on: n, standby: {}, replication: { acks: 2 } }', ''],
  [
    'its weakest dependency',
    `${spread('n', 6)}, ${spread('d', 3)}`,
    's: { on: n, needs: 1, depends-on: d }, d: { on: d, needs: majority }',
    '1 zone, 1 node',
  ],
  [
    'a soft dependency',
    `${spread('n', 3)}, d: { in: a }`,
    's: { on: n, needs: 1, depends-on: { d: soft } }, d: { on: d }',
    '2 zone, 2 node',
  ],
  [
    'members that share a node',
    'n: { in: a }, m: { in: b }, d: { in: c }',
    's: { of: [x, y], needs: any }, x: { on: n, depends-on: d }, y: { on: m, depends-on: d }, d: { on: d }',
    '',
  ],
  [
    'members that share nothing',
    'n: { in: a }, m: { in: b }',
    's: { of: [x, y], needs: any }, x: { on: n }, y: { on: m }',
    '1 zone, 1 node',
  ],
])('what a service survives: %s', (_, nodes, services, expected) => {
  expect(survived(nodes, services)).toBe(expected)
})
