// A second simulator of the unavailability, written from docs/model. It imports nothing from src.
import { randomOf } from '../random.mjs'
import { Clock } from './clock.mjs'
import { Crew, Stock, withoutCrew } from './crews.mjs'
import { Fault } from './fault.mjs'
import { Node } from './node.mjs'
import { Service } from './service.mjs'

const YEAR_HOURS = 8760

/** Batches of twenty years are far longer than any wait, so their downtimes are nearly independent. */
const BATCH_YEARS = 20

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

/** Simulates so many hours more, and returns their downtime. It adds the events and outages to `counts`. */
function downtimeIn(hours, system, counts) {
  const { clock } = system
  const end = clock.now + hours
  let downtime = 0
  for (let failing = settle(system); clock.now < end; counts.events++) {
    const [since, before] = [clock.now, failing]
    clock.step(end)
    downtime += before * (clock.now - since)
    failing = settle(system)
    if (before === 0 && failing > 0) counts.outages++
  }
  return downtime
}

/**
 * The unavailability of the service `top` with its standard error, by batch means. It is that of the long run, or with
 * `isFirstYear` that of a year which begins with all parts new. The simulation ends when the relative error is below
 * `aim`, or after about `events` events.
 */
export function unavailabilityOf(file, top, { seed, isFirstYear = false, events = 2_000_000, aim = 0.015 }) {
  const random = randomOf(seed)
  const lasting = build(file, top, random)
  const counts = { events: 0, outages: 0 }
  let [batches, sum, squares] = [0, 0, 0]
  for (;;) {
    let downtime = 0
    for (let year = 0; year < BATCH_YEARS; year++)
      downtime += downtimeIn(YEAR_HOURS, isFirstYear ? build(file, top, random) : lasting, counts)
    batches++
    sum += downtime
    squares += downtime * downtime
    const error = Math.sqrt(Math.max(0, squares - (sum * sum) / batches))
    const hours = batches * BATCH_YEARS * YEAR_HOURS
    // With fewer outages the error could be small only because the long ones have not come yet.
    const isPrecise = batches >= 500 && counts.outages >= 5000 && error < aim * sum
    if (isPrecise || counts.events > events) return { value: sum / hours, error: error / hours }
  }
}
