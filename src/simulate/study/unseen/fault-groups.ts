/**
 * Turns the faults that no formula describes into causes. `consequences.ts` bounds what one occurrence does, equal faults
 * form a group, and `boundCause` multiplies the bound by the rate λ and the share of time u of the group's faults.
 */
import { coefficientOfVariation } from '../../../base/distributions/index.js'
import { longRepair, meanRepair } from '../../../base/distributions/renewal/index.js'
import { sum } from '../../../base/numerics/index.js'
import { mayWait } from '../../../scenario/index.js'
import { atLeast, type ShareAndRate } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import type { ConsequenceBound, FaultImpact } from './consequence.js'
import { type Consequences, consequences } from './consequences.js'
import { type FaultProcess, labelOfEqual } from './fault-process.js'
import { faultProcessesOf } from './fault-timings.js'
import { boundUnseenCause, enoughOutages, type MissedCause, type OutageCause, remembered } from './missed.js'
import { ofWaitingFault } from './waits/long-waits.js'

type Source = Plan['sources'][number]

/** A heuristic: a fault whose lives have at most this coefficient of variation is in every trial or in none. */
const REGULAR_VARIATION = 0.3

/** The faults that can have a consequence for any of these services or groups of detectors. Equal ones are joined. */
export function faultsWith(
  plan: Plan,
  consequence: keyof Consequences,
  places: readonly number[],
  skip?: (impact: FaultImpact) => boolean,
): FaultGroup[] {
  const timed = faultProcessesOf(plan)

  // For each first fault of its kind, the bound at each place that it reaches.
  const found = new Map<number, { readonly at: number; readonly bound: ConsequenceBound }[]>()
  for (const [at, place] of places.entries()) {
    for (const [first, bound] of consequencesAt(plan, consequence, place)) {
      if (!found.has(first)) found.set(first, [])
      found.get(first)!.push({ at, bound })
    }
  }

  // Faults of one kind with the same bounds everywhere are one group, whose bounds add up over the places.
  const groups = new Map<
    string,
    { readonly timed: FaultProcess; readonly bound: ConsequenceBound; readonly all: (readonly number[])[] }
  >()
  for (const [first, each] of [...found].sort(([a], [b]) => a - b)) {
    if (skip !== undefined && places.some(place => skip(impactOf(plan, timed[first], place)))) continue
    const key = `${timed[first].kind} ${JSON.stringify(each)}`
    if (!groups.has(key))
      groups.set(key, { timed: timed[first], bound: each.map(one => one.bound).reduce(sumOfBounds), all: [] })
    groups.get(key)!.all.push(equalFaultsOf(plan).alike.get(first)!)
  }
  return [...groups.values()].map(({ all, ...group }) => ({ ...group, sources: all.flat().map(i => timed[i].source) }))
}

export const impactOf = (plan: Plan, { source, cycle }: FaultProcess, place: number): FaultImpact => ({
  plan,
  effect: source.effect,
  source,
  length: meanRepair(cycle),
  place,
})

/** Indices into `faultProcessesOf`. */
interface EqualFaults {
  /** The groups of faults with equal consequences. The key of each group is its first fault. */
  readonly alike: ReadonlyMap<number, readonly number[]>
  /** For each service, the keys of the groups that reach it. */
  readonly onService: readonly (readonly number[])[]
}

const equalFaults = remembered<EqualFaults>()

/** Equal nodes of the same services and detectors have equal consequences, so a fleet is evaluated once. */
function equalFaultsOf(plan: Plan): EqualFaults {
  return equalFaults(plan, '', () => {
    const timed = faultProcessesOf(plan)
    const groups = plan.scenario.detectors.map(({ members }) => new Set(members))
    const watching = (node: number): string => groups.map(members => members.has(node)).join()
    const keyOf = ({ source: { node, services, id }, kind }: FaultProcess): string =>
      node >= 0 ? `${kind} ${services.join()} ${watching(node)}` : `${id} ${kind}`
    const leftOut = new Set(plan.withoutMaintenance ? [...plan.plannedCauses].map(cause => plan.sources[cause]) : [])
    const all = [...Map.groupBy([...timed.keys()], i => keyOf(timed[i])).values()]
    const alike = new Map(all.flatMap(some => (leftOut.has(timed[some[0]].source) ? [] : [[some[0], some] as const])))
    const onService = plan.scenario.services.map((): number[] => [])
    for (const first of alike.keys()) for (const s of timed[first].source.services) onService[s].push(first)
    return { alike, onService }
  })
}

type ConsequencesAtPlace = readonly (readonly [first: number, bound: ConsequenceBound])[]

const consequencesOfPlaces = remembered<ConsequencesAtPlace[]>()

/** What faults do to one service or group of detectors. */
function consequencesAt(plan: Plan, consequence: keyof Consequences, place: number): ConsequencesAtPlace {
  const known = consequencesOfPlaces(plan, consequence, () => [])
  if (known[place] !== undefined) return known[place]
  const { alike, onService } = equalFaultsOf(plan)
  // A service of services has no nodes, but links between those of its members matter.
  const isOnNodes =
    consequence !== 'suspicions' && consequence !== 'detection' && plan.scenario.services[place].of === undefined
  known[place] = (isOnNodes ? onService[place] : [...alike.keys()]).flatMap(first => {
    const timed = faultProcessesOf(plan)[first]
    const bound = consequences[timed.source.effect.kind][consequence]?.(impactOf(plan, timed, place)) ?? null
    return bound === null ? [] : [[first, bound] as const]
  })
  return known[place]
}

/** Equal faults with equal consequences. */
export interface FaultGroup {
  readonly timed: FaultProcess
  readonly bound: ConsequenceBound
  readonly sources: Source[]
}

/** The union bound for the consequences of one fault in two places. The optional fields hold for one place alone, so the sum has none. */
function sumOfBounds(a: ConsequenceBound, b: ConsequenceBound): ConsequenceBound {
  const chance = Math.min(1, a.chance + b.chance)
  const part = Math.min(1, a.part + b.part)
  return { chance, part, after: a.after + b.after, events: a.events + b.events }
}

/** A fault that a trial shows to its end once, up to rounding. */
const NEARLY_ONE = 0.999

/**
 * A fault of rate λ and share u has a consequence with some chance, for a part of its length and a time after it. So n
 * of them have it at the rate n λ chance, and for at most n (u part + λ after) of the time, since they may overlap.
 *
 * For example, three nodes are each slow for 1 h in 1,000 h. With a part of 1 and 36 s after, that takes
 * 3 × (0.001 + 0.00001) = 0.303% of the time.
 */
function boundCause(plan: Plan, { timed, bound, sources }: FaultGroup): OutageCause {
  const { scenario } = plan
  const count = bound.ofLeader === true ? 1 : sources.length
  const consequenceOf = ({ rate, share }: ShareAndRate): ShareAndRate => ({
    rate: count * rate * bound.chance,
    share: rate === 0 ? 0 : Math.min(1, count * (share * bound.part + rate * bound.after)),
  })
  const trials = consequenceOf(timed.trials)
  const { cycle } = timed
  const isRegular =
    timed.ended > NEARLY_ONE && bound.chance === 1 && coefficientOfVariation(cycle.life) <= REGULAR_VARIATION
  // A regular fault is in every trial, so it never counts as rare.
  const countOf = (occurrences: number): number => (isRegular ? Math.max(enoughOutages, occurrences) : occurrences)
  return {
    label: labelOfEqual(plan, timed, sources.length),
    trials,
    longRun: consequenceOf(timed.longRun),
    begun: countOf(trials.rate * scenario.horizon),
    ended: countOf(count * timed.ended * bound.chance),
    events: Math.max(1, bound.events / bound.chance),
    longest: bound.longest ?? longRepair(cycle) + bound.after / bound.chance,
    exact: false,
    parts: [],
    assumed: 0,
  }
}

/**
 * n faults of rate λ and share u overlap at most the share n (u + λ T) of the periods as long as a trial, T. A
 * consequence ends with its trial, so trials have it for no larger share, however long a queue may take to drain. For
 * example, a crash of 5 min in 30 d reaches 65 min / 30 d = 0.15% of trials of 1 h.
 */
function withinTrials({ scenario }: Plan, { timed, bound, sources }: FaultGroup, cause: MissedCause): MissedCause {
  const length = scenario.warmup + scenario.horizon
  if (bound.after <= length) return cause
  const { rate, share } = cause.cutOff ? timed.longRun : timed.trials
  const overlap = Math.min(cause.share, sources.length * (share + rate * length))
  return cause.cutOff ? { ...cause, overlap } : { ...cause, share: overlap }
}

/** No affordable number of trials sees ten of a cause that begins less often in each. */
const ALWAYS_RARE = 1e-7

/**
 * Faults that are each seen often may meet too seldom, and overload what is left only then. Every request may fail
 * while k or more are under way, until trials have seen that. Faults are independent, so the share of that time is
 * binomial. For example, two or more of three faults that each take 1% of the time are under way for 0.0298% of it.
 */
export function overlaps(
  { scenario }: Plan,
  groups: readonly FaultGroup[],
  narrow: (cause: MissedCause, count: number) => MissedCause,
): MissedCause[] {
  const chances = groups.map(({ timed: { trials }, sources }) => ({ chance: trials, count: sources.length }))
  // The sum is the mean number of faults under way. One more than that is either common, or rare only because a single
  // fault is, and single faults have their own bound. So the overlaps begin two above the mean.
  const least = Math.floor(sum(chances.map(({ chance, count }) => chance.share * count))) + 2
  const causes: MissedCause[] = []
  // "k or more" includes all higher numbers, so the list can end at a k that is rare in any affordable run.
  for (let count = least, begun = Infinity; count <= least + 1 || begun > ALWAYS_RARE; count++) {
    const trials = atLeast(count, chances)
    begun = trials.rate * scenario.horizon
    // The mean length is enough, because metrics of requests only multiply it by the rate.
    const longest = trials.rate > 0 ? trials.share / trials.rate : 0
    const label = `${['two', 'three'][count - 2] ?? count} faults at once`
    const figures = { trials, longRun: trials, begun, ended: 0, longest }
    causes.push(
      ...boundUnseenCause({ label, events: 1, exact: false, parts: [], assumed: 0, ...figures }).map(one =>
        narrow(one, count),
      ),
    )
  }
  return causes
}

/** The cause of each group, and its long waits. A wait prolongs the fault, so only the `part` of it has the consequence. */
export const missedOfGroups = (plan: Plan, groups: readonly FaultGroup[]): MissedCause[] =>
  groups.flatMap(group => {
    const cause = boundCause(plan, group)
    const { timed, bound, sources } = group
    const waits = mayWait(timed.source)
      ? ofWaitingFault(plan, timed.source.id, cause.label, sources.length * timed.longRun.rate * bound.part)
      : []
    return [...boundUnseenCause(cause).map(part => withinTrials(plan, group, part)), ...waits]
  })
