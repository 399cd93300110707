/** Everything in a scenario that takes members away, with a rough rate. It bounds what a file leaves out, and gives no figure. */
import { type Distribution, mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import {
  type FailureMode,
  type Fault,
  leaderStruck,
  lengthOfRepair,
  memberCountOf,
  natureOf,
  nodesByMember,
  nodesStruck,
  type PodSet,
  rollingLimits,
  type Scenario,
  type Service,
  serviceStruck,
  servicesBehind,
  shapeOf,
} from '../../../scenario/index.js'
import { layoutOf } from './layout.js'

export interface Strike {
  /** Machines, or slots of pods. */
  readonly nodes: readonly number[]
  /** A service that fails as a whole. */
  readonly service?: number
  /** How the nodes return: by a boot, by a start of their processes, by that if they have a supervisor, or after a time that the file states. */
  readonly returns: 'boot' | 'start' | 'supervisor' | 'stated'
  /** Occurrences per microsecond, or their times in a trial. */
  readonly when: number | readonly number[]
  /** The mean number of strikes like this one in each occurrence. */
  readonly count: number
  /** The mean time until the nodes return. It is infinite if it is not known, as with a wait for a crew. */
  readonly length: number
  /** The time until the repair or the end of the fault, without the wait for a crew. An operation has none. */
  readonly leastLength?: Distribution
  readonly planned?: true
  /** Present for a fault whose times are not known to be random, such as one that formulas have turned from a weekly date into a rate. */
  readonly mayKeepPhase?: true
}

type Target = Pick<Strike, 'nodes' | 'service' | 'count'>

const known = new WeakMap<Scenario, readonly Strike[]>()

export function strikesIn(scenario: Scenario): readonly Strike[] {
  if (!known.has(scenario)) {
    const ofFaults = scenario.faults.flatMap(fault => ofFault(scenario, fault))
    known.set(scenario, [...ofParts(scenario), ...ofFaults, ...ofOperations(scenario)])
  }
  return known.get(scenario)!
}

const byPlace = new WeakMap<Scenario, ReadonlyMap<string, readonly { readonly strike: Strike }[]>>()

function strikesAt(scenario: Scenario, place: string): Strike[] {
  if (!byPlace.has(scenario)) {
    const places = strikesIn(scenario).flatMap(strike =>
      [...strike.nodes.map(n => `node ${n}`), `service ${strike.service}`].map(place => ({ place, strike })),
    )
    byPlace.set(
      scenario,
      Map.groupBy(places, ({ place }) => place),
    )
  }
  return (byPlace.get(scenario)!.get(place) ?? []).map(({ strike }) => strike)
}

/** The strikes on the members of a service, each with the nodes that it takes from them. */
export function strikesOn(scenario: Scenario, s: number): { readonly strike: Strike; readonly lost: number[] }[] {
  const { services, nodes } = scenario
  const at = (place: string): Strike[] => strikesAt(scenario, place)
  const found = new Map(
    (services[s].of ?? []).flatMap(member => at(`service ${member}`)).map(strike => [strike, [] as number[]]),
  )
  for (const n of nodesByMember(services, s)
    .flat()
    .filter(n => !nodes[n].pod?.vacant)) {
    for (const strike of new Set([...at(`node ${n}`), ...at(`node ${nodes[n].pod?.home}`)])) {
      if (!found.has(strike)) found.set(strike, [])
      found.get(strike)!.push(n)
    }
  }
  return [...found].map(([strike, lost]) => ({ strike, lost }))
}

/** The strikes on some services, and on all that they need. */
export function strikesBehind(scenario: Scenario, first: readonly number[]): Strike[] {
  const found = servicesBehind(scenario.services, first).flatMap(s => [
    ...strikesAt(scenario, `service ${s}`),
    ...(scenario.services[s].of ? [] : strikesOn(scenario, s).map(({ strike }) => strike)),
  ])
  return [...new Set(found)]
}

/** How often a member of a service is lost, in a microsecond, as the mean of its members. */
export function rateOfStrikesOn(scenario: Scenario, s: number): number {
  const rates = strikesOn(scenario, s).map(
    ({ strike, lost }) => rateOfStrike(scenario, strike) * Math.max(1, lost.length),
  )
  return sum(rates) / Math.max(1, memberCountOf(scenario.services[s]))
}

/**
 * Bounds the chance that a service lacks too many members when a strike ends. Each is taken to stay away `longer` than its
 * strike. Let all strikes together take the share a of the time. If they are independent, m of them overlap with a chance
 * of at most a^m / m!, because a^m has the product of each set of m shares m! times.
 * Two timetables may meet every time, while the turns of one operation wait for each other.
 */
export function chanceOfOverlap(scenario: Scenario, s: number, longer: number): (strike: Strike) => number {
  const { of } = scenario.services[s]
  const found = of ? [] : strikesOn(scenario, s)
  const strikes = of ? strikesBehind(scenario, of) : found.map(({ strike }) => strike)
  const isTimed = ({ when, mayKeepPhase }: Strike): boolean => typeof when !== 'number' || mayKeepPhase === true
  const timetables = new Set(strikes.filter(isTimed).map(one => (typeof one.when === 'number' ? one : one.when)))
  const away = sum(strikes.map(strike => rateOfStrike(scenario, strike) * (strike.length + longer) || 0))
  const mostLost = found.reduce((most, { lost }) => Math.max(most, lost.length), 1)
  const needed = timetables.size > 1 ? 1 : Math.floor(sparesOf(scenario.services[s]) / mostLost)
  let chance = away
  for (let m = 2; m <= needed; m++) chance *= away / m
  return strike => (isTimed(strike) && timetables.size > 1 ? 1 : Math.min(1, chance))
}

/** The members that a plain pool can do without. For any other service it is not known, which counts as none. */
function sparesOf(service: Service): number {
  const shape = shapeOf(service)
  const isPlain = shape.kind === 'pool' && service.pods === undefined
  return isPlain ? memberCountOf(service) - shape.needs : 0
}

const rateOfStrike = ({ horizon }: Scenario, { when, count }: Strike): number =>
  count * (typeof when === 'number' ? when : when.filter(time => time < horizon).length / horizon)

const returnAfter = (kind: string): Strike['returns'] =>
  kind === 'power' ? 'boot' : kind === 'kill-process' ? 'supervisor' : 'stated'

function ofParts(scenario: Scenario): Strike[] {
  const { nodes, domains } = scenario
  const { nodesOfDomain } = layoutOf(scenario)
  const ofModes = (modes: readonly FailureMode[], targets: readonly Target[]): Strike[] =>
    modes
      .filter(({ effect }) => effect !== 'slow')
      .flatMap(({ effect, lifetime, repair, crew, spares, page }) => {
        const when = 1 / (mean(lifetime) + mean(lengthOfRepair(repair)))
        const length = (crew ?? spares ?? page) === undefined ? mean(lengthOfRepair(repair)) : Infinity
        const leastLength = lengthOfRepair(repair)
        return targets.map(target => ({ ...target, when, length, leastLength, returns: returnAfter(effect) }))
      })
  const groups = Map.groupBy(nodes.keys(), n => (nodes[n].pod?.vacant ? '' : nodes[n].group))
  groups.delete('')
  return [
    ...[...groups.values()].flatMap(group => ofModes(nodes[group[0]].failures, singly(scenario, group))),
    ...domains.flatMap(({ failures }, d) => ofModes(failures, [{ nodes: nodesOfDomain[d], count: 1 }])),
  ]
}

/** Among more nodes that run the same services, so many stand for the others. */
const MOST_ALONE = 8

/** Each of the nodes alone. */
function singly(scenario: Scenario, nodes: readonly number[], count = 1): Target[] {
  const alike = nodes.length > MOST_ALONE ? Map.groupBy(nodes, n => rolesOf(scenario)[n]).values() : [nodes]
  return [...alike].flatMap(all => {
    const some = all.slice(0, MOST_ALONE)
    return some.map(n => ({ nodes: [n], count: (count * all.length) / some.length }))
  })
}

const roles = new WeakMap<Scenario, readonly string[]>()

/** For each node, a text that names the services which it runs or may run. */
function rolesOf(scenario: Scenario): readonly string[] {
  if (roles.has(scenario)) return roles.get(scenario)!
  const { nodes, services, kubernetes } = scenario
  const found = nodes.map(() => '')
  for (const [s, { members, pods }] of services.entries()) {
    const hosts = pods === undefined ? [] : kubernetes!.sets[pods.set].hosts
    const homes = members.flatMap(n => nodes[n].pod?.home ?? [])
    for (const n of [...members, ...hosts, ...homes]) found[n] += ` ${s}`
  }
  roles.set(scenario, found)
  return found
}

function ofFault(scenario: Scenario, fault: Fault): Strike[] {
  const { effect, when, duration, crew, hits, planned, probability = 1 } = fault
  const targets = (): Target[] => {
    if (effect.kind === 'errors') return [{ nodes: [], service: serviceStruck(effect), count: effect.share }]
    if (effect.kind !== 'network' && !['stop', 'pause'].includes(natureOf(effect.kind))) return []
    const nodes = nodesStruck(scenario, effect, layoutOf(scenario).nodesOfDomain)
    if (hits !== undefined)
      return singly(scenario, nodes, hits.kind === 'each' ? hits.probability : hits.count / nodes.length)
    // Each member counts as the active one by its share, so a fault on the leader strikes every member.
    return leaderStruck(effect) < 0 ? [{ nodes, count: 1 }] : singly(scenario, nodes)
  }
  const isRandom = when.kind === 'law' && when.law.kind === 'exponential' && when.hours === undefined
  return targets().map(target => ({
    ...target,
    ...(!isRandom && { mayKeepPhase: true }),
    count: target.count * probability,
    when: when.kind === 'at' ? when.times : 1 / (mean(when.law) + mean(duration)),
    // The victims of a shock are down together, which their single strikes do not show.
    length: (crew ?? hits) === undefined ? mean(duration) : Infinity,
    leastLength: duration,
    returns: returnAfter(effect.kind),
    planned,
  }))
}

function ofOperations(scenario: Scenario): Strike[] {
  const { services, restarts = [], kubernetes } = scenario
  const inBatches = (nodes: readonly number[], size: number): Target[] =>
    size === 1 ? singly(scenario, nodes) : batchesOf(nodes, size).map(batch => ({ nodes: batch, count: 1 }))

  const ofRestarts = restarts.flatMap(({ service, members, atOnce, down, times, planned }) => {
    const nodes = members.map(m => services[service].members[m])
    const returns = mean(down) > 0 ? 'stated' : 'start'
    return inBatches(nodes, atOnce).map(
      (target): Strike => ({ ...target, returns, when: times, length: mean(down), planned }),
    )
  })

  const ofOrders = (kubernetes?.orders ?? []).flatMap(({ order, times, planned }) => {
    const set = order.kind === 'rollout' ? kubernetes!.sets[order.set] : undefined
    const length = order.kind === 'rollout' ? 0 : Infinity
    const size = set === undefined ? 0 : replacedAtOnce(set)
    const targets =
      order.kind === 'drain-nodes'
        ? inBatches(order.nodes, order.atOnce)
        : size > 0
          ? inBatches(set!.slots.slice(0, set!.replicas), size)
          : []
    return targets.map((target): Strike => ({ ...target, returns: 'start', when: times, length, planned }))
  })
  return [...ofRestarts, ...ofOrders]
}

const batchesOf = (nodes: readonly number[], size: number): number[][] =>
  Array.from({ length: Math.ceil(nodes.length / size) }, (_, i) => nodes.slice(i * size, (i + 1) * size))

/** The pods that a rollout would lack if they took time to start. Without a probe it waits for none. */
function replacedAtOnce({ kind, rolling, replicas, readiness, startup }: PodSet): number {
  if (readiness === null && startup === undefined) return replicas
  if (kind === 'stateful-set') return 1
  return rolling === null ? replicas : rollingLimits(rolling, replicas).unavailable
}
