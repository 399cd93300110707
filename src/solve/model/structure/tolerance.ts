import type { Tolerance } from '../../../results/index.js'
import { isProtocol, membersForLoad, type Scenario, shapeOf } from '../../../scenario/index.js'
import { layoutOf } from './layout.js'
import { neededBy } from './needed.js'
import { outageTest } from './outage-test.js'

/** Members that are examined for one kind of part. After that, the count that has been shown so far is stated. */
const MOST_WORK = 200_000
/** Each further target would cost as much again. */
const MOST_TARGETS = 12

/** How many domains of each kind, and how many nodes, a service with a target can lose at once, under its load. */
export function toleranceFields(scenario: Scenario, s: number): { survives?: Tolerance[]; survivesAfter?: string[] } {
  const { services, nodes, domains, expectations } = scenario
  if (!expectations.slice(0, MOST_TARGETS).some(({ subject }) => subject === services[s].id)) return {}
  const needed = neededBy(scenario, s)
  // Whether shards survive depends on their random placement.
  if (needed.some(n => services[n].sharding !== undefined || services[n].readsOf !== undefined)) return {}
  const machineOf = (n: number): number => nodes[n].pod?.home ?? n
  const members = needed.flatMap(n => services[n].members.filter(m => nodes[m].pod?.vacant !== true))
  const machines = [...new Set(members.map(machineOf))]
  const { domainsOfNode } = layoutOf(scenario)
  const used = [...new Set(machines.flatMap(n => domainsOfNode[n]))].sort((a, b) => a - b)
  const servicesDown = outageTest(scenario, needed)
  const isOverloaded = overloadTest(scenario, needed)
  const isDown = (lost: ReadonlySet<number>): boolean => {
    const isLost = (n: number): boolean => lost.has(machineOf(n))
    const down = servicesDown(isLost)
    return down.get(s)! || isOverloaded(isLost, down)
  }
  const budget = MOST_WORK / (members.length + needed.length)
  const ofDomains = [...new Set(used.map(d => domains[d].kind))].map(kind => {
    const parts = used
      .filter(d => domains[d].kind === kind)
      .map(d => machines.filter(n => domainsOfNode[n].includes(d)))
    return { kind, count: mostLost(parts, isDown, budget) }
  })
  const ofNodes = {
    kind: 'node',
    count:
      spareNodes(scenario, needed) ??
      mostLost(
        machines.map(n => [n]),
        isDown,
        budget,
      ),
  }
  const survives = [...ofDomains, ofNodes].filter(({ count }) => count > 0)
  const failingOver = needed
    .map(n => services[n])
    .filter(one => isProtocol(one.redundancy) || one.standby !== undefined)
  return survives.length === 0 ? {} : { survives, survivesAfter: failingOver.map(({ id }) => id) }
}

/** Pools in series need no search, however large they are. Null for other systems. */
function spareNodes(scenario: Scenario, needed: readonly number[]): number | null {
  const withNodes = needed.filter(n => shapeOf(scenario.services[n]).kind !== 'no-nodes')
  let fewest = withNodes.length === 0 ? 0 : Infinity
  for (const n of withNodes) {
    const service = scenario.services[n]
    const shape = shapeOf(service)
    if (shape.kind !== 'pool' || service.pods !== undefined) return null
    fewest = Math.min(fewest, service.members.length - Math.max(shape.needs, Math.ceil(membersForLoad(scenario, n))))
  }
  return fewest
}

/**
 * Returns whether the members that remain are not known to carry the requests of the file. Where one member serves at a
 * time, a loss moves the load and adds none.
 */
function overloadTest(
  scenario: Scenario,
  needed: readonly number[],
): (isLost: (node: number) => boolean, down: ReadonlyMap<number, boolean>) => boolean {
  const { services, nodes, workloads } = scenario
  const placed = (s: number): number[] => services[s].members.filter(n => nodes[n].pod?.vacant !== true)
  /** The members of pool `s` that carry all requests to service `entry`. */
  const fewest = (s: number, entry: number): number => {
    const moved = workloads.filter(({ service }) => service === entry).map(one => ({ ...one, service: s }))
    return membersForLoad(s === entry ? scenario : { ...scenario, workloads: moved }, s)
  }
  const isPool = (s: number): boolean => shapeOf(services[s]).kind === 'pool'
  const loads = needed
    .filter(entry => workloads.some(({ service }) => service === entry))
    .map(entry => ({
      entry,
      pools: (services[entry].of ?? [entry]).filter(isPool).map(s => ({ s, on: placed(s), needs: fewest(s, entry) })),
    }))
  return (isLost, down) =>
    loads.some(({ entry, pools }) => {
      if (down.get(entry) || !pools.some(({ on }) => on.some(isLost))) return false
      const { of = [entry], standby } = services[entry]
      const sharers = standby === undefined ? of.filter(s => !down.get(s)).length : 1
      return pools.some(({ s, on, needs }) => !down.get(s) && on.filter(n => !isLost(n)).length * sharers < needs)
    })
}

/** The largest number of parts of which every choice may be lost. Each part is a list of machines. */
function mostLost(
  parts: readonly (readonly number[])[],
  isDown: (lost: ReadonlySet<number>) => boolean,
  budget: number,
): number {
  const survivesAll = (count: number, from: number, lost: readonly number[]): boolean =>
    count === 0
      ? budget-- > 0 && !isDown(new Set(lost))
      : parts
          .slice(from, parts.length - count + 1)
          .every((part, i) => survivesAll(count - 1, from + i + 1, [...lost, ...part]))
  let count = 0
  while (count < parts.length && survivesAll(count + 1, 0, [])) count++
  return count
}
