/** Shards have more states than the formulas keep. Those that they drop or join must end up between the bounds. */
import { it } from 'vitest'
import { serviceBounds } from '../../../src/solve/model/index.js'
import { boundsOf, expectTruth, modelOf, range, sumOf } from './bounded.js'

/** The mean of a function of the number of lost nodes, if each is down for a tenth of the time. */
function meanOver(nodes, of) {
  let [mean, chance] = [0, 0.9 ** nodes]
  for (let lost = 0; lost <= nodes; lost++) {
    mean += chance * of(lost)
    chance *= (nodes - lost) / (lost + 1) / 9
  }
  return mean
}
const FAILING = 'mtbf: 9h, mttr: 1h'

it.each([
  [10, true],
  [60, false],
])('random shards in three zones of %d nodes agree with a sum over the losses of each zone', (size, isExact) => {
  const found = boundsOf(`zones: { z: { count: 3 } }\nnodes: { n: { count: ${3 * size}, spread: zones, ${FAILING} } }
services: { s: { on: n, shards: 500, replicas: 3, spread: zones } }`)
  const anyDown = (a, b, c) => 1 - (1 - (a * b * c) / size ** 3) ** 500
  const truth = meanOver(size, a => meanOver(size, b => meanOver(size, c => anyDown(a, b, c))))
  expectTruth(found, truth, isExact)
})

it.each([
  [6, true],
  [14, false],
])('a shard that shares its %d nodes with another service agrees with a sum over their losses', (count, isExact) => {
  const found = boundsOf(`nodes: { n: { count: ${count}, ${FAILING} } }
services: { s: { on: n, shards: 1, replicas: 2, depends-on: t }, t: { on: n, needs: ${count - 4} } }`)
  const truth = meanOver(count, lost => (lost > 4 ? 1 : (lost * (lost - 1)) / (count * (count - 1))))
  expectTruth(found, truth, isExact)
})

it.each([
  [10, true],
  [14, false],
])('fixed groups across %d racks agree with every state of the racks', (racks, isExact) => {
  const model = modelOf(`racks: { r: { count: ${racks}, ${FAILING} } }
nodes: { n: { count: ${9 * racks}, spread: racks } }
services: { s: { on: n, shards: ${racks}, replicas: 9, needs: 2, placement: fixed, spread: racks } }`)
  const { nodes, services } = model.scenario
  const groups = services[0].sharding.copysets.map(({ members }) => members.map(m => nodes[m].domain))
  const chanceOf = lost => range(racks).reduce((all, r) => all * ((lost >> r) & 1 ? 0.1 : 0.9), 1)
  const isDown = lost => groups.some(group => group.filter(r => ((lost >> r) & 1) === 0).length < 2)
  const truth = sumOf(
    range(2 ** racks)
      .filter(isDown)
      .map(chanceOf),
  )
  expectTruth(serviceBounds(model, 0), truth, isExact)
})
