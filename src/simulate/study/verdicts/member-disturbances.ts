/** The faults, restarts and orders that take members of a service away, or make them slow. */
import { meanRepair } from '../../../base/distributions/renewal/index.js'
import { sum } from '../../../base/numerics/index.js'
import { leaderStruck, memberCountOf, type Scenario, type Service } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { faultProcessesOf, operationsTaking, scheduledFaultsOf } from '../unseen/index.js'

/** What a member that serves finds: so many others are away, and its own work takes `slowdown` times as long. */
export interface ServingState {
  readonly share: number
  readonly away: number
  readonly slowdown: number
}

interface Span {
  readonly from: number
  readonly to: number
}

export interface Disturbance {
  /** The states while it lasts. Their shares add up to 1. */
  readonly states: readonly ServingState[]
  /** Its spans in a trial. If it is random or recurs beyond the trials, this is its share of the time. */
  readonly when: readonly Span[] | number
}

const spansOf = (times: readonly number[], length: number): Span[] => times.map(from => ({ from, to: from + length }))

/**
 * The other members may get the requests of the struck ones, also of slow ones. If all are struck, none gets more. The
 * requests of a shard can go only to its other replicas, so one of r replicas weighs as much as one of r members.
 */
function statesWhile(service: Service, struck: number, factor = 1): ServingState[] {
  const count = memberCountOf(service)
  const part = Math.min(1, struck / count)
  const away = part === 1 ? 0 : (struck * count) / (service.sharding?.replicas ?? count)
  if (factor <= 1) return [{ share: 1, away, slowdown: 1 }]
  return [
    { share: part, away: 0, slowdown: factor },
    { share: 1 - part, away, slowdown: 1 },
  ]
}

const hostsOf = ({ kubernetes }: Scenario, { pods }: Service): readonly number[] =>
  pods === undefined ? [] : kubernetes!.sets[pods.set].hosts

/** The pods on so many hosts, if they are spread evenly. */
const podsOn = (scenario: Scenario, service: Service, hosts: number): number =>
  Math.ceil(((service.pods?.replicas ?? 0) * hosts) / Math.max(1, hostsOf(scenario, service).length))

/** A fault that names no member counts as one. If a cut names all, the clients may still reach one. */
function countStruck(scenario: Scenario, service: Service, { nodes, effect }: Plan['sources'][number]): number {
  if (leaderStruck(effect) >= 0) return 1
  const named = new Set(nodes)
  const countIn = (list: readonly number[]): number => list.filter(n => named.has(n)).length
  const struck = Math.max(countIn(service.members), podsOn(scenario, service, countIn(hostsOf(scenario, service))))
  const isCut = effect.kind === 'partition' || effect.kind === 'one-way'
  return Math.max(1, isCut ? Math.min(struck, memberCountOf(service) - 1) : struck)
}

function ofFaults(plan: Plan, s: number): Disturbance[] {
  const service = plan.scenario.services[s]
  const scheduled = new Set(scheduledFaultsOf(plan))
  const faults = [...faultProcessesOf(plan), ...scheduled].filter(({ source }) => source.services.includes(s))
  return faults.map(fault => {
    const { source, cycle, longRun } = fault
    const factor = source.effect.kind === 'slow' ? source.effect.factor : 1
    return {
      states: statesWhile(service, countStruck(plan.scenario, service, source), factor),
      when: scheduled.has(fault) ? spansOf(source.times, meanRepair(cycle)) : longRun.share,
    }
  })
}

const ofRestarts = (scenario: Scenario, service: Service): Disturbance[] =>
  operationsTaking(scenario, service.members).map(({ longRun, members, schedule }) => ({
    states: statesWhile(service, Math.max(members, podsOn(scenario, service, members))),
    when: schedule ? spansOf(schedule.times, schedule.length) : longRun.share,
  }))

/** Each order holds until the next one. `awayAfter` gets them in the order of their times. */
function untilNext<Order>(
  service: Service,
  orders: readonly { readonly order: Order; readonly times: readonly number[] }[],
  awayAfter: (order: Order) => number,
): Disturbance[] {
  const steps = orders.flatMap(({ order, times }) => times.map(at => ({ order, at }))).sort((a, b) => a.at - b.at)
  return steps.map(({ order, at }, i) => ({
    states: statesWhile(service, Math.max(0, awayAfter(order))),
    when: [{ from: at, to: steps[i + 1]?.at ?? Infinity }],
  }))
}

/** The heaviest member is as busy as one of so many equal ones. */
const countEqual = (weights: readonly number[]): number => sum(weights) / weights.reduce((a, b) => Math.max(a, b)) || 0

function ofBalancerOrders({ services, operations = [] }: Scenario, s: number): Disturbance[] {
  const { members, balancer } = services[s]
  if (balancer === null || members.length === 0) return []
  const { config } = balancer
  const weights = members.map(
    (_, m) => ('policy' in config ? config.weights?.[m] : config.config.servers[m]?.weight) ?? 1,
  )
  const atFirst = countEqual(weights)
  const isReady = members.map(() => true)
  const own = operations.filter(({ service }) => service === s)
  return untilNext(services[s], own, order => {
    if (order.kind === 'weight') for (const { member, weight } of order.weights) weights[member] = weight
    if (order.kind === 'drain' || order.kind === 'maintenance' || order.kind === 'ready')
      for (const m of order.members) isReady[m] = order.kind === 'ready'
    return atFirst - countEqual(weights.map((weight, m) => (isReady[m] ? weight : 0)))
  })
}

function ofScaling({ kubernetes }: Scenario, service: Service): Disturbance[] {
  const own = (kubernetes?.orders ?? []).flatMap(({ order, times }) =>
    order.kind === 'scale'
      ? order.sizes.flatMap(size => (size.set === service.pods?.set ? { order: size, times } : []))
      : [],
  )
  return untilNext(service, own, ({ replicas }) => memberCountOf(service) - replicas)
}

export function disturbancesOf(plan: Plan, s: number): Disturbance[] {
  const { scenario } = plan
  const service = scenario.services[s]
  return [
    ...ofFaults(plan, s),
    ...ofRestarts(scenario, service),
    ...ofBalancerOrders(scenario, s),
    ...ofScaling(scenario, service),
  ]
}
