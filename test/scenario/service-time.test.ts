import { expect, it } from 'vitest'
import { loadScenario } from '../../src/scenario/index.js'

const load = (node, time, on = `on: [${node}, other]`) =>
  loadScenario(
    `version: 1\nname: x\nhorizon: 1m\nnodes: { ${node}: {}, other: {} }
services: { store: { on: other }, db: { ${on}, service-time: ${time} } }\nworkload: { users: { to: db, arrivals: 1/s } }`,
    'x.yaml',
  )

it.each([
  ['a', '15ms', ['constant', 'constant']],
  ['a', '{ exponential: 15ms }', ['exponential', 'exponential']],
  ['a', '{ a: 15ms }', ['constant', undefined]],
  ['exponential', '{ exponential: 15ms }', ['constant', undefined]],
  ['gamma', '{ gamma: { exponential: 15ms } }', ['exponential', undefined]],
  ['gamma', '{ gamma: { shape: 2, mean: 15ms } }', ['gamma', 'gamma']],
])('beside the node %s, `service-time: %s` gives the members %j', (node, time, kinds) => {
  expect(load(node, time).scenario.services[1].work.map(one => one?.kind)).toEqual(kinds)
})

it('a service without nodes has no service time', () => {
  expect(load('a', '15ms', 'depends-on: store').scenario).toBeNull()
})
