import { listing, say, words } from '../../base/diagnostics/index.js'
import type { CostsEntry } from '../language/costs.js'
import type { Scenario } from '../scenario.js'
import { mainServiceCandidates } from '../services/lead-service.js'
import { type Reading, report, reportWarning } from '../shape/reading.js'
import type { Costs } from '../targets/costs.js'
import { membersOf, type NameIndex, reportUnknownName, reportUnknownService } from './context.js'

/** Applies prices to the nodes and services of a scenario that has no errors. */
export function resolveCosts(entry: CostsEntry, scenario: Scenario, names: NameIndex, reading: Reading): Costs {
  const ids = scenario.nodes.map(({ id }) => id)
  const gigabytes = (entry.transfers ?? []).map(({ from, to, gigabytes, each }) => {
    const [senders, receivers] = [from, to].map(name => membersOf(reading, names, [name], ids) ?? [])
    return gigabytes * copiesBetweenZones(scenario, senders, receivers, each)
  })
  const groups = new Map([...names.groups].map(([name, members]) => [name, members.length]))
  const sets = new Map(scenario.kubernetes?.sets.map(({ id, replicas }) => [id, replicas]))
  const ofPods = entry['per-pod-month'] === null ? 0 : costOfParts(entry['per-pod-month'], 'set of pods', sets, reading)
  const { value: price } = entry['per-outage-hour']
  return {
    currency: entry.currency,
    nodes: costOfParts(entry['per-node-month'], 'group of nodes', groups, reading) + ofPods,
    transfers: (entry['per-gigabyte'] ?? 0) * gigabytes.reduce((sum, one) => sum + one, 0),
    other: entry['per-month'],
    perIncident: entry['per-incident'],
    perOutageHour: outagePrices(entry['per-outage-hour'], scenario, names, reading),
    ...(typeof price === 'number' && price > 0 && { isOfMainService: true }),
  }
}

/** @param counts the number of nodes or pods, by the name of their group */
function costOfParts(
  { value, place }: CostsEntry['per-node-month'],
  noun: string,
  counts: ReadonlyMap<string, number>,
  reading: Reading,
): number {
  if (typeof value === 'number') return value * [...counts.values()].reduce((sum, count) => sum + count, 0)
  const unpriced = [...counts.keys()].filter(group => !value.some(({ name }) => name === group))
  const unknown = value.filter(({ name }) => !counts.has(name))
  for (const { name, namePlace } of unknown)
    reportUnknownName(reading, noun, { value: name, place: namePlace }, [...counts.keys()])
  if (unknown.length === 0 && unpriced.length > 0) {
    const help = [words('every group needs a price; write 0 for one that costs nothing')]
    report(reading, 'S102', place, say`missing price of ${listing(unpriced, 'and')}`, { help })
  }
  return value.reduce((sum, { name, value: price }) => sum + price * (counts.get(name) ?? 0), 0)
}

function outagePrices(
  { value, place }: CostsEntry['per-outage-hour'],
  scenario: Scenario,
  names: NameIndex,
  reading: Reading,
): number[] {
  const [lead, ...rivals] = mainServiceCandidates(scenario)
  if (typeof value === 'number' && value > 0 && rivals.length > 0) {
    const { id } = scenario.services[lead]
    const help = [say`name each service whose outages cost money, as in ${`per-outage-hour: { ${id}: ${value} }`}`]
    const message = say`this prices the outages of ${id} alone, only because it comes first`
    reportWarning(reading, 'S361', place, message, help, { families: ['cost'] })
  }
  if (typeof value === 'number') return scenario.services.map((_, s) => (s === lead ? value : 0))
  for (const { name, namePlace } of value)
    if (!names.services.has(name)) reportUnknownService(reading, names, { value: name, place: namePlace })
  return scenario.services.map(({ id }) => value.find(({ name }) => name === id)?.value ?? 0)
}

/** The mean number of times that a byte of a transfer leaves its zone. */
function copiesBetweenZones(
  scenario: Scenario,
  senders: readonly number[],
  receivers: readonly number[],
  each: boolean,
): number {
  const inZone = new Map<number, number>()
  for (const zone of receivers.map(n => zoneOf(scenario, n))) inZone.set(zone, (inZone.get(zone) ?? 0) + 1)
  const receiving = new Set(receivers)
  const copies = senders.map(n => {
    const elsewhere = receivers.length - (inZone.get(zoneOf(scenario, n)) ?? 0)
    return each || elsewhere === 0 ? elsewhere : elsewhere / (receivers.length - (receiving.has(n) ? 1 : 0))
  })
  return copies.reduce((sum, one) => sum + one, 0) / Math.max(1, senders.length)
}

/** A region without zones counts as one zone, and so do all nodes outside zones and regions. */
function zoneOf({ nodes, domains }: Scenario, n: number): number {
  let d = nodes[n].domain
  while (d >= 0 && domains[d].kind !== 'zone' && domains[d].kind !== 'region') d = domains[d].parent
  return d
}
