import { expect, it } from 'vitest'
import { SeedTree, type Stream } from '../../../src/base/random/index.js'
import { folder } from '../../support/comparing.js'
import { sized } from '../../support/effort.js'

const HOURS_A_MONTH = 720
const ZONE_OF = { a: 'a', b: 'b', c: 'c', 'a/rack': 'a' }
const sum = (terms: number[]) => terms.reduce((a, b) => a + b, 0)

function randomDesign(random: Stream) {
  const amount = () => 1 + random.below(90)
  const groups = ['web', 'db'].map(name => {
    const places = Object.keys(ZONE_OF).filter(place => place === 'a/rack' || random.below(2) === 0)
    return { name, places, count: 2 + random.below(3), price: amount(), mtbf: 500 + amount(), mttr: amount() }
  })
  const nodes = groups.flatMap(group =>
    Array.from({ length: group.count }, (_, i) => ({
      ...group,
      id: `${group.name}-${i + 1}`,
      zone: ZONE_OF[group.places[i % group.places.length]],
    })),
  )
  // The two ends of a transfer are disjoint, equal, or one is a part of the other.
  const transfers = ['web db', 'db db', 'db-1 db', 'web web-2'].flatMap(ends => {
    const [from, to] = ends.split(' ')
    return [false, true].map(each => ({ from, to, each, gigabytes: amount() }))
  })
  return { groups, nodes, transfers, gigabyte: amount(), incident: amount(), hour: 100 * amount(), other: amount() }
}

type Design = ReturnType<typeof randomDesign>

const textOf = ({ groups, transfers, gigabyte, incident, hour, other }: Design) => `version: 1
name: Priced
horizon: 1y
start: steady
zones: { a: { racks: { rack: {} } }, b: {}, c: {} }
nodes:
${groups.map(g => `  ${g.name}: { count: ${g.count}, in: [${g.places}], mtbf: ${g.mtbf}h, mttr: ${g.mttr}h }`).join('\n')}
services: { shop: { on: web }, store: { on: db, needs: all } }
costs:
  per-node-month: { ${groups.map(({ name, price }) => `${name}: ${price}`)} }
  per-gigabyte: ${gigabyte}
  transfers: ${JSON.stringify(transfers)}
  per-outage-hour: { shop: ${hour}, store: 7 }
  per-incident: ${incident}
  per-month: ${other}
`

/** Adds the costs node by node, and the transfers pair by pair. */
function byHand({ groups: [web, db], nodes, transfers, gigabyte, incident, hour, other }: Design) {
  const named = (name: string) => nodes.filter(node => node.name === name || node.id === name)
  const flows = transfers.flatMap(({ from, to, each, gigabytes }) =>
    named(from).flatMap(sender => {
      const receivers = named(to).filter(node => node !== sender)
      const flow = gigabytes / named(from).length / (each ? 1 : receivers.length)
      return receivers.map(({ zone }) => (zone === sender.zone ? 0 : flow))
    }),
  )
  const parts = {
    nodes: sum(nodes.map(({ price }) => price)),
    transfers: gigabyte * sum(flows),
    incidents: incident * sum(nodes.map(({ mtbf, mttr }) => HOURS_A_MONTH / (mtbf + mttr))),
    other,
  }
  const running = sum(Object.values(parts))
  const down = ({ mtbf, mttr }) => mttr / (mtbf + mttr)
  const outages = HOURS_A_MONTH * (hour * down(web) ** web.count + 7 * (1 - (1 - down(db)) ** db.count))
  return { ...parts, running, total: running + outages }
}

it('the cost of a month is the sum by hand, for any placement and prices', async () => {
  const random = new SeedTree('costs').stream()
  for (let i = 0; i < sized(5, 60); i++) {
    const design = randomDesign(random)
    const text = textOf(design)
    const { variants } = await folder({ 'a.yaml': text }).json(
      `compare a.yaml --vary per-month=${design.other},999 --by cost`,
    )
    for (const [part, amount] of Object.entries(byHand(design)))
      expect(variants[0].cost[part], `${part} of\n${text}`).toBeCloseTo(amount, 6)
  }
})
