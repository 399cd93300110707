// A second simulator of the long-run unavailability, written from docs/model. It imports nothing from src.
import { randomOf } from '../random.mjs'
import { Clock } from './clock.mjs'
import { Crew, Stock, withoutCrew } from './crews.mjs'
import { Fault } from './fault.mjs'
import { Node } from './node.mjs'
import { Service } from './service.mjs'

/** Batches of twenty years are far longer than any wait, so their downtimes are nearly independent. */
const BATCH_HOURS = 20 * 8760

const listOf = value => [value ?? []].flat()

function build(file, top, random) {
  const clock = new Clock()
  const crews = new Map(Object.entries(file.crews ?? {}).map(([id, crew]) => [id, new Crew(clock, crew)]))
  const world = { clock, random, crewOf: id => crews.get(id) ?? withoutCrew(clock) }

  const domains = { ...file.zones, ...file.regions }
  const named = new Map(Object.keys(domains).map(id => [id, []]))
  const nodesOf = names => listOf(names).flatMap(name => named.get(name))
  for (const [id, group] of Object.entries(file.nodes)) {
    const stock = group.spares && new Stock(clock, group.spares)
    const places = group.spread === 'zones' ? Object.keys(file.zones) : listOf(group.in)
    const members = Array.from({ length: group.count }, () => new Node(world, group, stock))
    named.set(id, members)
    for (const [i, node] of members.entries()) {
      named.set(`${id}-${i + 1}`, [node])
      named.get(places[i % places.length])?.push(node)
    }
  }

  const faults = [
    ...Object.entries(domains).map(([id, { mtbf, mttr }]) => ({ mtbf, for: { exponential: mttr }, crash: id })),
    ...Object.values(file.faults ?? {}),
  ].map(written => new Fault(world, written, nodesOf(written.crash)))

  // A service enters the map after all that it needs, which is the order in which they must settle.
  const services = new Map()
  const serviceOf = id => {
    const written = file.services[id]
    if (!services.has(id)) {
      const members = written.of?.map(serviceOf) ?? nodesOf(written.on)
      const dependencies = listOf(written['depends-on']).map(serviceOf)
      const own = faults.filter(fault => fault.written.errors?.service === id)
      services.set(id, new Service(world, written, { members, dependencies, faults: own }))
    }
    return services.get(id)
  }
  serviceOf(top)
  return {
    clock,
    crews: [...crews.values()],
    nodes: nodesOf(Object.keys(file.nodes)),
    services: [...services.values()],
  }
}

/** Draws the consequences of an event, and returns the share of requests that fail now. */
function settle({ crews, nodes, services }) {
  for (const node of nodes) node.settle()
  for (const service of services) service.settle()
  for (const node of nodes) node.age()
  for (const crew of crews) crew.dispatch()
  const top = services.at(-1)
  return 1 - top.up * top.succeeding
}

/**
 * The unavailability of the service `top` with its standard error, by batch means. The simulation ends when the relative
 * error is below `aim`, or after about `events` events.
 */
export function unavailabilityOf(file, top, { seed, events = 2_000_000, aim = 0.015 }) {
  const system = build(file, top, randomOf(seed))
  const { clock } = system
  let [batches, sum, squares, outages, steps] = [0, 0, 0, 0, 0]
  let failing = settle(system)
  for (;;) {
    let downtime = 0
    for (batches++; clock.now < batches * BATCH_HOURS; steps++) {
      const [since, before] = [clock.now, failing]
      clock.step()
      downtime += before * (clock.now - since)
      failing = settle(system)
      if (before === 0 && failing > 0) outages++
    }
    sum += downtime
    squares += downtime * downtime
    const error = Math.sqrt(Math.max(0, squares - (sum * sum) / batches))
    // With fewer outages the error could be small only because the long ones have not come yet.
    const isPrecise = batches >= 500 && outages >= 5000 && error < aim * sum
    if (isPrecise || steps > events) return { value: sum / clock.now, error: error / clock.now }
  }
}
