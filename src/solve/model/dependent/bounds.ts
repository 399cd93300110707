/**
 * Bounds for a question whose chains are estimates.
 *
 * The lower bound has independent parts that never queue. For the upper bound, go back in time from any moment until
 * the failures since then suffice for an outage. The service can be down only if a repair of that age or older is still
 * open, and later failures do not prolong such a repair.
 */
import { exponential, mean, survival, variance } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { meanWait } from '../../../base/units/index.js'
import { responsesOf } from '../../../scenario/index.js'
import { FAR_BELOW_TOLERANCE, TOLERANCE } from '../assumptions.js'
import type { Component } from '../components/component.js'
import { componentsBehind } from '../components/components-by-node.js'
import { earlyFactors } from '../components/early-failures.js'
import type { Model } from '../model.js'
import type { CompiledTopEvent } from '../structure/top-event.js'
import { type Approximations, approximationsOf, groupsIn, timedParts } from './approximations.js'
import type { DependentGroup, Group, Kind } from './group-data.js'
import { isExponential } from './insensitivity.js'
import { NO_TIME } from './parts.js'
import { GRID, repairTails } from './repair-time.js'
import { longestMeanOf } from './solved-group.js'
import { ownTimeOf } from './steps.js'

type Margins = readonly [less: number, more: number]

const known = new WeakMap<CompiledTopEvent, Margins>()

/** The shares of time by which the truth may be lower and higher than the chains say. */
export function marginsOfGroups(model: Model, topEvent: CompiledTopEvent): Margins {
  if (!model.hasDependence) return [0, 0]
  if (!known.has(topEvent)) known.set(topEvent, computeMargins(model, topEvent))
  return known.get(topEvent)!
}

/** All services on the parts of a group ask for the same. */
const knownTails = new WeakMap<DependentGroup, Map<string, number[][] | null>>()

/** A smaller share of a figure is lost in its rounding. */
const ROUNDING = 1e-12

function computeMargins(model: Model, topEvent: CompiledTopEvent): Margins {
  const value = topEvent.probability(model.probabilities)
  const approximations = approximationsOf(model, topEvent)
  const groups = groupsIn(model, topEvent)
  // The margin for early failures adds independent ones, which do not queue.
  const groupsWithEarlyFailures = groups.filter(group =>
    earlyFactorsOf(model, membersOf(model, topEvent, group)).some(by => by > 1),
  )
  const marginsWith = (approximated: ReadonlySet<DependentGroup>): Margins => {
    // A large chain leaves out its rarest states. The service may be up or down in all of them.
    const omittedChance = sum(groups.map(group => (approximated.has(group) ? 0 : group.solved.beyond)))
    const truncationMargin = omittedChance > ROUNDING * value ? omittedChance : 0
    const unprovedGroups = new Set([...approximated, ...groupsWithEarlyFailures])
    const isExact = approximations === null && approximated.size === 0
    const less = isExact
      ? 0
      : value -
        lowerBound(model, withIndependentGroups(model, topEvent, approximated), approximated, approximations?.speeds)
    const more =
      unprovedGroups.size === 0
        ? 0
        : upperBound(model, withIndependentGroups(model, topEvent, unprovedGroups), unprovedGroups) - value
    return [Math.max(0, less) + truncationMargin, Math.max(0, more) + truncationMargin]
  }
  const approximated = approximations?.groups ?? new Set()
  const margins = marginsWith(approximated)
  // Where a chain leaves out much, the general bounds may be tighter. Both hold, so the smaller margins count.
  const truncatedGroups = groups.filter(group => !approximated.has(group) && group.solved.beyond > TOLERANCE * value)
  if (truncatedGroups.length === 0) return margins
  const generalMargins = marginsWith(new Set([...approximated, ...truncatedGroups]))
  return [Math.min(margins[0], generalMargins[0]), Math.min(margins[1], generalMargins[1])]
}

/**
 * A chain lets nodes fail and queue while their zone is down, which they cannot. So others may wait less during that
 * outage than the chain says, and at best not at all. Returns the share of time by which the truth may be lower.
 */
export function marginOfStoppedParts(model: Model, topEvent: CompiledTopEvent): number {
  if (!model.hasDependence) return 0
  const { components } = model
  const approximated = approximationsOf(model, topEvent)?.groups
  const groups = new Set(groupsIn(model, topEvent).filter(group => !isAlone(group) && !approximated?.has(group)))

  // The nodes that queue, and the failures of other parts that stop them.
  const queuing = new Set(
    components.flatMap(({ part, dependence, ageingShare }) => {
      if (dependence === undefined || !groups.has(dependence.group) || part.kind !== 'node') return []
      return ageingShare < 1 && mayQueue(dependence.group.group.kinds[dependence.kind]) ? [part.index] : []
    }),
  )
  const stopping = topEvent.components.filter(c => {
    const { part, effect } = components[c]
    return part.kind !== 'node' && effect.kind === 'stop' && effect.nodes.some(n => queuing.has(n))
  })
  if (stopping.length === 0) return 0

  // The margin is what queues add in all, less what they add without those failures.
  const independent = withIndependentGroups(model, topEvent, groups)
  const ofQueues = (spared: readonly number[]): number => {
    const chancesWithQueues = model.probabilities.slice()
    const chancesWithoutQueues = leastProbabilities(model, independent, groups)
    for (const c of spared) chancesWithQueues[c] = chancesWithoutQueues[c] = 0
    return topEvent.probability(chancesWithQueues) - independent.probability(chancesWithoutQueues)
  }
  const margin = ofQueues([]) - ofQueues(stopping)
  return margin > TOLERANCE * topEvent.probability(model.probabilities) ? margin : 0
}

const earlyFactorsOf = ({ scenario, components }: Model, asked: readonly number[]): number[] =>
  earlyFactors(
    scenario,
    asked.map(c => components[c]),
  )

const membersOf = ({ components }: Model, topEvent: CompiledTopEvent, group: DependentGroup): number[] =>
  topEvent.components.filter(c => components[c].dependence?.group === group)

/** The same question, with the components of some groups as independent ones. */
function withIndependentGroups(
  model: Model,
  { top }: CompiledTopEvent,
  groups: ReadonlySet<DependentGroup>,
): CompiledTopEvent {
  const components = model.components.map(
    ({ dependence, ...rest }): Component =>
      dependence && !groups.has(dependence.group) ? { ...rest, dependence } : rest,
  )
  return model.ask(top, { structure: model.structure, components })
}

/**
 * A life is taken to forget its start if its standard deviation is this many repairs with their longest waits. It is a
 * heuristic: a margin without derivation.
 */
const REPAIRS_TO_FORGET_START = 10

const isRandom = ({ group }: DependentGroup, kind: Kind): boolean =>
  isExponential(kind.life) || Math.sqrt(variance(kind.life)) >= REPAIRS_TO_FORGET_START * longestMeanOf(group, kind)

/** A kind whose crew, if it is on call, always has one of its two responses. */
function withResponse({ crews }: Group, kind: Kind, which: 'faster' | 'slower'): Kind {
  const onCall = crews[kind.crew ?? -1]?.onCall
  return onCall === undefined ? kind : { ...kind, response: responsesOf(onCall)[which] }
}

const isAlone = ({ group }: DependentGroup): boolean => sum(group.sizes) === 1

const mayQueue = ({ crew, stock }: Kind): boolean => crew !== null || stock !== null

/** Whether every failure of a question finds the crews at a random time of the week. */
const isAnyTime = (model: Model, group: DependentGroup): boolean =>
  model.periodic.size === 0 && group.group.kinds.every(kind => isRandom(group, kind))

function lowerBound(
  model: Model,
  topEvent: CompiledTopEvent,
  groups: ReadonlySet<DependentGroup>,
  speeds?: Approximations['speeds'],
): number {
  const chances = leastProbabilities(model, topEvent, groups, speeds)
  return Math.max(0, topEvent.probability(chances) - topEvent.margins(chances)[0])
}

/**
 * The probabilities of components if the parts of these groups never queue. With ρ as the rate of a failure mode times
 * its shortest mean repair, a part is down in that mode for ρ / (1 + the sum of ρ over its modes). For example, a part
 * with one mode, a mean life of 10 h and a repair of 8 h has ρ = 0.8, and is down for 4/9 of the time.
 */
function leastProbabilities(
  model: Model,
  topEvent: CompiledTopEvent,
  groups: ReadonlySet<DependentGroup>,
  speeds?: Approximations['speeds'],
): Float64Array {
  const hours = new Set([...groups].flatMap(({ group }) => group.crews.flatMap(crew => crew.hours?.text ?? [])))
  const chances = model.probabilities.slice()
  for (const c of topEvent.components) {
    const { part, dependence, ageingShare } = model.components[c]
    const standby = dependence && groups.has(dependence.group) ? dependence.part.member?.standby : undefined
    const speed =
      (part.kind === 'node' ? speeds?.get(part.index) : undefined) ??
      model.scenario.services[standby ?? -1]?.dormancy ??
      1
    if (dependence === undefined || !groups.has(dependence.group)) {
      chances[c] *= speed
      continue
    }
    const { group } = dependence
    const { kinds, sizes, crews, stocks } = group.group
    // A failure finds the week at random only while no earlier one is open.
    const idle = Math.max(0, 1 - sum(kinds.map(kind => sizes[kind.of] * kind.rate * longestMeanOf(group.group, kind))))
    const ratioOf = (kind: Kind): number => {
      const open = kind.crew !== null && hours.size === 1 && isAnyTime(model, group) && crews[kind.crew].hours
      const stock = stocks[kind.stock ?? -1]
      const delivery = stock?.count === 0 ? Math.max(0, mean(stock.restock) - kind.scale * mean(kind.detect)) : 0
      return (
        speed *
        kind.rate *
        (ownTimeOf(withResponse(group.group, kind, 'faster')) + Math.max(delivery, open ? idle * meanWait(open) : 0))
      )
    }
    const kind = kinds[dependence.kind]
    const share = ratioOf(kind) / (1 + sum(kinds.filter(({ of }) => of === kind.of).map(ratioOf))) || 0
    // A queue can move regular failures apart for good.
    chances[c] = isAlone(group) || !mayQueue(kind) || isRandom(group, kind) ? share * ageingShare : 0
  }
  return chances
}

/** The components of one kind that may queue. The arrays have a figure for each point of the grid. */
interface Queuing {
  readonly components: readonly number[]
  /** The chance that one of them has failed within that time, and that its repair takes as long. */
  readonly failed: readonly number[]
  readonly tails: readonly number[]
}

/**
 * The upper bound of the file's header. Let Q(t) be the chance that the failures of the last t suffice for an outage,
 * and T(t) the chance that a repair of that age or an older one is still open. Over the points tᵢ of a grid:
 *
 *     bound = Q(0) + Σ T(tᵢ) × (Q(tᵢ) − Q(tᵢ₋₁))
 *
 * For example, both parts of a pair fail once in 1,000 h, so Q(t) = (t / 1,000 h)². If every repair ends 2 h after its
 * failure, waits included, the sum is about Q(2 h) = 4e-6. For distributions other than exponential ones, the bound is
 * not proved in every case (`docs/validation.md`).
 */
function upperBound(model: Model, topEvent: CompiledTopEvent, groups: ReadonlySet<DependentGroup>): number {
  const chances = model.probabilities.slice()
  const queuing: Queuing[] = []
  for (const group of groups) {
    const members = membersOf(model, topEvent, group)
    const own = queuingOf(model, group, members)
    if (own === null) return Infinity
    queuing.push(...own)
    for (const c of members) chances[c] = Math.min(1, chances[c] * model.components[c].dependence!.slowedBy)
  }
  // The bound depends on the order of the kinds, which must not be that of the keys in the file.
  queuing.sort((a, b) => sum(a.tails) - sum(b.tails) || a.failed[1] - b.failed[1])
  const probabilityAt = ({ components, failed }: Queuing, i: number): number => {
    for (const c of components) chances[c] = Math.min(1, failed[i] + bootsOf(model.components[c]))
    return topEvent.probability(chances)
  }
  let bound = queuing.reduce((_, one) => probabilityAt(one, 0), topEvent.probability(chances))
  let coveredChance = bound
  for (let i = 1; i < GRID.length && queuing.length > 0; i++) {
    const olderRepairs = sum(queuing.map(one => one.components.length * openBeyond(one, i - 1)))
    const largestTail = Math.max(...queuing.map(({ tails }) => tails[i])) + olderRepairs
    // Once all later points can add little, they are added at once.
    if (largestTail * (1 - coveredChance) <= FAR_BELOW_TOLERANCE * bound) {
      bound += largestTail * (1 - coveredChance)
      break
    }
    for (const one of queuing) {
      const next = probabilityAt(one, i)
      bound += Math.min(1, one.tails[i] + olderRepairs) * Math.max(0, next - coveredChance)
      coveredChance = Math.max(coveredChance, next)
    }
  }
  return bound + topEvent.margins(model.probabilities)[1]
}

const bootsOf = ({ unavailability, repairing }: Component): number => unavailability - repairing

/** The mean number of open repairs of one part that are older than point `i`. */
const openBeyond = ({ failed, tails }: Queuing, i: number): number =>
  sum(tails.map((tail, j) => (j > i ? tail * (failed[j] - failed[j - 1]) : 0)))

/** Null if there is no bound. */
function queuingOf(model: Model, group: DependentGroup, members: readonly number[]): Queuing[] | null {
  const { stocks } = group.group
  const kinds = group.group.kinds.map(kind => withResponse(group.group, kind, 'slower'))
  const waiting = kinds.filter(mayQueue)
  if (waiting.length === 0) return []
  const unit = Math.max(...waiting.map(kind => longestMeanOf(group.group, kind)))
  const isRegular = timedParts(model, group).length > 0 || waiting.some(kind => !isRandom(group, kind))
  const hasBursts = group.otherJobs.some(({ standby }) => standby === undefined)
  if (hasBursts || (isRegular && !isAlone(group)) || !Number.isFinite(unit)) return null
  if (unit === 0 || stocks.some(({ restock }) => mean(restock) === Infinity)) return unit === 0 ? [] : null
  const ofKind = kinds.map((_, k) => members.filter(c => model.components[c].dependence!.kind === k))
  const rates = kinds.map(({ life, rate }, k) => {
    const early = earlyFactorsOf(model, ofKind[k])[0] ?? 1
    // A part that fails again soon after its repair meets the same queue.
    return (rate * early) / (isExponential(life) || isAlone(group) ? 1 : survival(life, 2 * unit))
  })
  const failovers = group.otherJobs.map(({ standby }, i) => failoverKind(model, group.group, standby!, i))
  const options = { unit, rates: [...rates, ...failovers.map(({ rate }) => rate)], isAnyTime: isAnyTime(model, group) }
  const known = knownTails.get(group) ?? knownTails.set(group, new Map()).get(group)!
  const key = JSON.stringify(options)
  if (!known.has(key)) {
    const sizes = [...group.group.sizes, ...failovers.map(() => 1)]
    known.set(
      key,
      repairTails(
        { ...group.group, sizes, kinds: [...kinds, ...failovers.map(one => withResponse(group.group, one, 'slower'))] },
        options,
      ),
    )
  }
  const tails = known.get(key)!
  if (tails === null) return null
  return kinds.flatMap((kind, k) =>
    mayQueue(kind) && ofKind[k].length > 0
      ? [{ components: ofKind[k], failed: GRID.map(time => time * unit * rates[k]), tails: tails[k] }]
      : [],
  )
}

/** The manual failovers of a service as the `i`th further class of a group. Any failure behind it may begin one. */
function failoverKind({ scenario, components }: Model, { sizes, crews }: Group, s: number, i: number): Kind {
  const { fails, time, crew } = scenario.services[s].manual!
  const rate =
    fails * sum(componentsBehind(scenario, components, s).map(one => one.rate * (one.dependence?.slowedBy ?? 1)))
  const own = crews.findIndex(({ id }) => id === scenario.crews![crew!].id)
  return {
    of: sizes.length + i,
    family: '',
    life: NO_TIME,
    rate,
    scale: 1,
    boot: NO_TIME,
    stock: null,
    // It comes with a failure, whose repair may then have to wait for it, as for a job that is ready out of order.
    detect: exponential(1),
    work: [time],
    response: crews[own].response ?? NO_TIME,
    crew: own,
  }
}
