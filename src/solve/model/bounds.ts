/**
 * The bounds on an unavailability by which `solve` judges. Each approximation states by how much the truth may be lower
 * and higher than the estimate, and those margins are added up:
 *
 *     low = estimate − Σ less    high = estimate + Σ more
 *
 * For example, a service is down for 0.010% of the time by its fault tree, and for 0.002% by failovers. Failovers may
 * take half or twice their estimate, so the estimate of 0.012% has the bounds 0.011% and 0.014%. The bounds are only as
 * certain as their margins, and that of failovers is a heuristic (`ASSUMED_FAILOVER_ERROR`).
 */
import { areWide, type SolvedService } from '../../results/index.js'
import { nodesByMember } from '../../scenario/index.js'
import { bootError, TOLERANCE } from './assumptions.js'
import { assertBounds, type BoundedEstimate } from './bounded-estimate.js'
import type { Component } from './components/component.js'
import { componentsNear } from './components/components-by-node.js'
import { domainUnavailability } from './components/domains.js'
import { earlyFactors } from './components/early-failures.js'
import { marginOfStoppedParts, marginsOfGroups } from './dependent/bounds.js'
import { ASSUMED_FAILOVER_ERROR, type FailoverDowntime } from './failover/failover.js'
import { memberMargin } from './failover/member-shares.js'
import { overPageDelays } from './failover/page-delays.js'
import { isLeftOut, leftOutOf, omissionsOf } from './left-out.js'
import type { Model } from './model.js'
import { overcountOf } from './replication/uncounted.js'
import { componentImportances } from './structure/importance.js'
import type { CompiledTopEvent } from './structure/top-event.js'

export type { BoundedEstimate }

export const exactly = (value: number): BoundedEstimate => ({ observed: value, low: value, high: value, because: '' })

/** One source of uncertainty, with the shares of time by which the truth may be lower and higher. */
type Margin = readonly [because: string, less: number, more: number]

/** The unavailability of a service. Its bounds hold for the long run, and the upper one also for the horizon. */
export function serviceBounds(
  model: Model,
  s: number,
  topEvent = model.ask(model.structure.serviceDown(s)),
): BoundedEstimate {
  const series = new Set(model.inSeries(s))
  const failovers = model
    .needed(s)
    .filter(n => model.failover(n) !== null)
    .flatMap(n => {
      const found = model.failover(n)
      if (found === null || 'why' in found) return []
      // Failovers of a redundant member have a margin of their own, but may still prolong an outage.
      return [series.has(n) ? found.estimate : { ...found.estimate, rate: 0, unavailability: 0, least: 0, stalls: [] }]
    })
  const memberFailovers = model.memberFailovers(s)
  const stalls = failovers.flatMap(one => one.stalls ?? [])
  const stallTime = (of: 'estimate' | 'least' | 'most'): number => sumOf(stalls.map(stall => stall[of]))
  // Stalls are part of the figure of failovers, but have bounds of their own.
  const failoverTime = Math.max(0, sumOf(failovers.map(({ unavailability }) => unavailability)) - stallTime('estimate'))
  // What is left out may change who leads, and periodic faults may share their failovers. Then none of them is certain.
  const periodic = periodicComponentsOf(model, s, topEvent)
  const mayLackFailovers = periodic.length > 1 || leftOutOf(model, s, topEvent).length > 0
  const leastFailoverTime = mayLackFailovers
    ? 0
    : sumOf(failovers.map(({ least }) => least)) / ASSUMED_FAILOVER_ERROR + memberFailovers.least
  const leastStallTime = mayLackFailovers ? 0 : stallTime('least')
  const unelectableTime = model.unelectableTime(s) ?? { estimate: 0, most: 0 }
  const recoveryTime = failovers.length === 0 ? 0 : boundRecoveries(model, topEvent, failovers, periodic)
  const failoverDecrease = failoverTime + memberFailovers.estimate - leastFailoverTime + unelectableTime.estimate
  const ownIncrease = (ASSUMED_FAILOVER_ERROR - 1) * failoverTime + unelectableTime.most - unelectableTime.estimate
  const failoverIncrease = ownIncrease + recoveryTime + memberFailovers.most - memberFailovers.estimate
  const mostFailoverTime = ASSUMED_FAILOVER_ERROR * failoverTime + stallTime('most') + memberFailovers.most
  const bootMargin = bootError(model, s)
  const total = model.total(s, topEvent)
  const excludedTime = model.excluded(s)
  const margins: Margin[] = [
    ['failovers', failoverDecrease, failoverIncrease],
    ['waits for replicas', stallTime('estimate') - leastStallTime, stallTime('most') - stallTime('estimate')],
    ['the members that answer', sumOf(model.needed(s).map(n => overcountOf(model, n))), 0],
    ['the members that get the requests', ...memberMargin(model, s)],
    ['omitted events', 0, sumOf(omissionsOf(model, s).map(omission => omission.most))],
    ...ofComponents(model, topEvent, mostFailoverTime),
    ...(bootMargin > TOLERANCE * total ? [['boots', bootMargin, bootMargin] as const] : []),
    [PERIODIC, excludedTime.high - excludedTime.value, excludedTime.value - excludedTime.low],
  ]
  // Margins are shares of all time, and the total is a share of the time that the target does not exclude.
  const countedShare = Math.max(Number.EPSILON, 1 - excludedTime.value)
  const bounds = widened(
    total,
    margins.map(([because, less, more]) => [because, less / countedShare, more / countedShare]),
  )
  const low = topEvent.ignoresGroups ? Math.max(bounds.low, leastOfDependencies(model, s)) : bounds.low
  const observed = Math.max(low, bounds.observed)
  return overPageDelays(model, { ...bounds, low, observed }, other => serviceBounds(other, s))
}

/**
 * The periodic components that can take a service down or move one of its leaders. The diagram lacks those of a group
 * with a member that never fails, but a leader may still move from each window into the next.
 */
function periodicComponentsOf(model: Model, s: number, topEvent: CompiledTopEvent): number[] {
  if (model.periodic.size === 0) return []
  const { scenario, components } = model
  const led = model.needed(s).filter(n => model.failover(n) !== null)
  const nodes = [...new Set(led.flatMap(n => nodesByMember(scenario.services, n).flat()))]
  const movesLeader = (c: number): boolean => {
    const { effect, isVictim } = components[c]
    return !isVictim && (effect.kind === 'stop' || nodes.some(n => effect.separates(-1, n)))
  }
  const all = new Set([...topEvent.components, ...componentsNear(components, nodes).filter(movesLeader)])
  return [...all].filter(c => model.periodic.has(components[c].id))
}

/** Whether several periodic faults may move a leader that a service needs. */
export const hasFailoversInTurn = (model: Model, s: number, topEvent: CompiledTopEvent): boolean =>
  model.failoverShare(s) > 0 && periodicComponentsOf(model, s, topEvent).length > 1

/** The bounds of a service, if they say more than its estimate does. */
export function reportWideBounds(
  model: Model,
  s: number,
  topEvent: CompiledTopEvent,
): Pick<SolvedService, 'wideBounds'> {
  const { low, high } = serviceBounds(model, s, topEvent)
  return high !== null && areWide(low, high) ? { wideBounds: { low, high } } : {}
}

/**
 * A service is never better than a hard dependency, whose own figure may be exact where that of both is not. For
 * example, if half of its requests need a dependency that is down for at least 0.2%, it is down for at least 0.1%.
 */
function leastOfDependencies(model: Model, s: number): number {
  const hard = model.scenario.services[s].dependsOn.filter(({ kind }) => kind === 'hard')
  if (model.excluded(s).value > 0) return 0
  return Math.max(0, ...hard.map(({ service, share = 1 }) => share * serviceBounds(model, service).low))
}

/**
 * A leader that has lost its quorum may need an election when it returns. The margin of failovers covers as many such
 * outages as there are failovers, and this covers the rest. Periodic components may meet every time.
 *
 *     margin = 2 × the longest failover × (rate of periodic faults + max(0, rate of outages − rate of failovers))
 *
 * For example, 5 outages and 3 failovers a year, with failovers of 10 s and no periodic faults, give 40 s a year.
 */
function boundRecoveries(
  { components, probabilities }: Model,
  topEvent: CompiledTopEvent,
  failovers: readonly FailoverDowntime[],
  periodic: readonly number[],
): number {
  const outageRate = sumOf(componentImportances(topEvent, components, probabilities).map(({ rate }) => rate))
  const periodicRate = periodic.length > 1 ? sumOf(periodic.map(c => components[c].rate)) : 0
  const failoverRate = sumOf(failovers.map(({ rate }) => rate))
  const longestFailover = Math.max(...failovers.map(({ terms }) => sumOf(terms.map(term => term.mean))))
  return ASSUMED_FAILOVER_ERROR * longestFailover * (periodicRate + Math.max(0, outageRate - failoverRate))
}

/** The unavailability of a node or a domain. */
export function partBounds(model: Model, id: string): BoundedEstimate {
  const { nodes, domains } = model.scenario
  const n = nodes.findIndex(node => node.id === id)
  const d = domains.findIndex(domain => domain.id === id)
  if (n >= 0) {
    const omitted: Margin = ['omitted events', 0, isLeftOut(model, [n]) ? Infinity : 0]
    const topEvent = model.ask(model.structure.nodeDown(n))
    return widened(model.structural(topEvent).value, [omitted, ...ofComponents(model, topEvent, 0)])
  }
  const { value, causes } = domainUnavailability(model, d)
  const earlyFactor = Math.max(1, ...earlyFactors(model.scenario, causes))
  const periodic = causes.filter(cause => model.periodic.has(cause.id)).map(({ repairing }) => repairing)
  return widened(value, [
    ['omitted events', 0, isScheduled(model, d) ? Infinity : 0],
    ...ofDependentDomain(model, value, causes),
    [FIRST_YEARS, 0, (earlyFactor - 1) * value],
    // Periodic faults may always coincide, and then take only as much time as the longest of them.
    [PERIODIC, sumOf(periodic) - Math.max(0, ...periodic), 0],
  ])
}

const FIRST_YEARS = 'early failures'
const PERIODIC = 'the times of periodic faults'

const groupsOf = ({ scenario }: Model): string =>
  (scenario.crews ?? scenario.spares) === undefined ? 'dormant members' : 'waits for people and spares'

/** The figure of a domain takes its causes as independent, which causes that share a crew are not. */
function ofDependentDomain(model: Model, value: number, causes: readonly Component[]): Margin[] {
  if (causes.every(({ dependence }) => dependence === undefined)) return []
  const { builder } = model.structure
  const events = causes.flatMap(cause => (model.components.includes(cause) ? [model.components.indexOf(cause)] : []))
  const topEvent = model.ask(builder.or(events.map(c => builder.event(c))))
  const [less, more] = marginsOfGroups(model, topEvent)
  const jointValue = topEvent.probability(model.probabilities)
  const isOneSet = new Set(causes.map(({ set }) => set)).size === 1
  return [[groupsOf(model), less + (isOneSet ? 0 : Math.max(0, value - jointValue)), more]]
}

/** Whether a fault at given times strikes a domain or an enclosing one. */
function isScheduled({ scenario, layout }: Model, d: number): boolean {
  const around = [d, ...layout.domainsAround[d]]
  return scenario.faults.some(
    ({ when, effect }) => when.kind === 'at' && 'domain' in effect && around.includes(effect.domain),
  )
}

/**
 * The margins for what the components of a top event only approximate. Two of them evaluate the event again with scaled
 * probabilities: for new parts that fail early, and for parts that do not age while something else keeps them down.
 *
 * For example, both nodes of a pair are down for 1% of the time, and early failures make that 1.05 times as much. The
 * pair is then down for 0.0105² in place of 0.01², so the upper margin is 0.001025%.
 *
 * @param failovers their share of time, which grows with the rates of the components
 */
export function ofComponents(model: Model, topEvent: CompiledTopEvent, failovers: number): Margin[] {
  const { value, low, high } = model.structural(topEvent)
  const parts = topEvent.components.map(c => model.components[c])
  const probability = topEvent.probability(model.probabilities)
  const changeBy = (factor: (part: Component, i: number) => number): number => {
    const chances = model.probabilities.slice()
    for (const [i, c] of topEvent.components.entries()) chances[c] = Math.min(1, chances[c] * factor(parts[i], i))
    return Math.abs(topEvent.probability(chances) - probability)
  }

  // New parts may fail more often than the long run says.
  const factors = earlyFactors(model.scenario, parts)
  const largestFactor = factors.reduce((most, factor) => Math.max(most, factor), 1)

  // A part ages only for a share of the time, so its probability may be off by that factor in either direction.
  const ageingShare = ({ ageingShare }: Component): number =>
    ageingShare > 0 && ageingShare < 1 - TOLERANCE ? ageingShare : 1
  const isSuspended = parts.some(part => ageingShare(part) < 1)

  // Each margin has its reason, and the amounts by which the truth may be lower and higher.
  return [
    [PERIODIC, value - low, high - value],
    [
      topEvent.shocks === null ? 'uncounted failures of shards' : 'overlaps of shocks',
      ...topEvent.margins(model.probabilities),
    ],
    [groupsOf(model), ...marginsOfGroups(model, topEvent)],
    [FIRST_YEARS, 0, largestFactor === 1 ? 0 : changeBy((_, i) => factors[i]) + (largestFactor - 1) * failovers],
    [
      'parts that do not age',
      (isSuspended ? changeBy(ageingShare) : 0) + marginOfStoppedParts(model, topEvent),
      isSuspended ? changeBy(part => 1 / ageingShare(part)) : 0,
    ],
  ]
}

/** Adds margins to an estimate, and names the widest as the reason. An infinite margin leaves no upper bound. */
export function widened(observed: number, margins: readonly Margin[]): BoundedEstimate {
  const decrease = sumOf(margins.map(([, less]) => less))
  const increase = sumOf(margins.map(([, , more]) => more))
  if (decrease === 0 && increase === 0) return assertBounds(exactly(observed), 1)
  const widthOf = ([, less, more]: Margin): number => less + more
  const [because] = margins.reduce((widest, next) => (widthOf(next) > widthOf(widest) ? next : widest))
  const high = increase < Infinity ? Math.min(1, observed + increase) : null
  return assertBounds({ observed, low: Math.max(0, observed - decrease), high, because }, 1)
}

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0)
