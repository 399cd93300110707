/**
 * What trials may lack of the downtime that queues, closed hours and empty stocks add. The general rule does not cover
 * it: a failure may be common, and its long wait rare.
 *
 * A load is a set of equal failures that wait for the same crew or stock. Its hold-up is the random time for which its
 * repairs stand still, and `wait-times.ts` gives that distribution. Each hold-up is rounded up to one of a few levels w.
 * By the law of total probability:
 *
 *     added share = Σ P(w) × (U(w) − U₀)
 *
 *     P(w)  the chance of level w (`chanceOfLevel`)
 *     U(w)  the unavailability of a kind of outage by formula, with independent repairs that all wait w (`levelOf`)
 *     U₀    the same with only the mean response and closed hours, which the other bounds already count
 *
 * The outages within one hold-up are one occasion to see it, and `largestFirst` keeps those that trials may lack.
 *
 * For example, a node fails once in 100 days, and 1% of its repairs are held up for a day. That level adds about
 * 0.01 × 0.01 = 0.01% of the time. The result is an approximation that errs on the long side, and is not a proved
 * bound.
 */
import { constant, exponential, PER_OCTAVE } from '../../../../base/distributions/index.js'
import { sum, tailsOf } from '../../../../base/numerics/index.js'
import { type RepairLoad, repairLoadsOf, type Scenario } from '../../../../scenario/index.js'
import { isLostForGood, type OutageKind, OutageKinds } from '../../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../../cluster/index.js'
import { largestFirst, type Occurrences } from '../largest-first.js'
import { FOREVER, longRunKindsOf, type MissedCause, outageKindsOf, remembered } from '../missed.js'
import { withHoldUp, withLeastWaits } from './stand-in.js'
import { type HoldUp, holdUpsOf, WAITS } from './wait-times.js'

/** Less probable hold-ups are left out. */
const NEGLIGIBLE = 1e-14
/** Each level costs one evaluation of the formulas. Fewer levels give a higher bound. */
const mostLevels = (nodes: number): number => (nodes <= 200 ? 24 : nodes <= 5000 ? 12 : 6)

/** A load with its tail: `beyond[0]` is the chance of any hold-up, and `beyond[i + 1]` of one beyond level i. */
interface LoadTail extends HoldUp {
  readonly beyond: readonly number[]
}

interface Levels {
  /** Ascending. A hold-up counts as the next of them. */
  readonly waits: readonly number[]
  readonly loads: readonly LoadTail[]
  /** The load of each fault, by its id. */
  readonly ofCause: ReadonlyMap<string, LoadTail>
}

const failoverId = (crew: number): string => `failover by ${crew}`

/**
 * A manual failover waits like a repair. Its own time is counted elsewhere, so its wait is that of a job without work.
 * The failovers of each service are a further load, which holds up the others.
 */
function failoverLoadsOf(plan: Plan): RepairLoad[] {
  const { services, crews = [] } = plan.scenario
  const none = constant(0)
  const job = { detect: none, jobs: 1, mostJobs: 1 }
  const ofServices = services.flatMap(({ id, manual }, s): RepairLoad[] => {
    if (manual?.crew === undefined) return []
    const { crew, time } = manual
    const kinds = longRunKindsOf(plan).of(s)
    const rate = sum(kinds.map(kind => (kind.crew === crew ? kind.rate : 0)))
    const life = exponential(Math.min(FOREVER, 1 / rate))
    return [{ ...job, crew, ids: [`failover of ${id}`], life, work: [crews[crew].response ?? none, time] }]
  })
  // This load never fails and has no work, so its hold-up is only the wait that the other loads cause.
  const waits = [...new Set(ofServices.map(({ crew }) => crew!))].map(crew => ({
    ...job,
    crew,
    ids: [failoverId(crew)],
    life: exponential(FOREVER),
    work: [none],
    mostJobs: 0,
  }))
  return [...waits, ...ofServices]
}

/**
 * The levels begin where the chance of a longer hold-up has fallen to this share of the chance of any. Shorter hold-ups
 * are rounded up to the first level, so the choice changes only how tight the result is.
 */
const FIRST_LEVEL_TAIL = 0.7

const knownLevels = remembered<Levels>()

/** Levels are points of the logarithmic grid `WAITS`, evenly spaced and at least a factor of √2 apart. */
const levelsOf = (plan: Plan): Levels =>
  knownLevels(plan, '', () => {
    const { scenario } = plan
    const holdUps = holdUpsOf(scenario, [...repairLoadsOf(scenario), ...failoverLoadsOf(plan)])
    // For each point, the probability of a longer wait.
    const tails = holdUps.map(({ masses }) => [...tailsOf(masses).slice(1), 0])
    const waitingTails = tails.filter(tail => tail[0] > NEGLIGIBLE)
    const firstPoint = Math.min(
      ...waitingTails.map(tail => tail.findIndex(chance => chance < FIRST_LEVEL_TAIL * tail[0])),
    )
    const lastPoint = Math.max(...waitingTails.map(tail => tail.findIndex(chance => chance <= NEGLIGIBLE)))
    const step = Math.max(PER_OCTAVE / 2, Math.ceil((lastPoint - firstPoint) / mostLevels(scenario.nodes.length)))
    // Counting down makes the longest hold-up a level. Point 0 has the time zero.
    const points: number[] = []
    for (let at = lastPoint; at >= 1 && (at >= firstPoint || points.length === 0); at -= step) points.unshift(at)
    const loads = holdUps.map((one, i) => ({ ...one, beyond: [0, ...points].map(at => tails[i][at]) }))
    const ofCause = new Map(loads.flatMap(one => one.load.ids.map(id => [id, one] as const)))
    return { waits: points.map(at => WAITS.times[at]), loads, ofCause }
  })

/** The formulas with one fixed wait, and the loads behind each kind of part. */
interface Level {
  readonly kinds: OutageKinds
  readonly loadsOfPart: ReadonlyMap<number, ReadonlySet<LoadTail>>
}

/** Whether some part is not repaired at all, so that the long run says nothing. */
const isMission = (plan: Plan): boolean =>
  levelsOf(plan).loads.some(({ load: { life, work, spares } }) => {
    const repair = spares === undefined ? work : [...work, plan.scenario.spares![spares].restock]
    return isLostForGood({ life, repair }, plan.scenario.horizon)
  })

/** The formulas for a system that has been in operation, where a wait may be longer than a trial. */
const inOperation = (plan: Plan, scenario: Scenario): OutageKinds =>
  new OutageKinds(isMission(plan) ? scenario : { ...scenario, start: 'steady' }, 'long run')

const knownWithoutQueues = remembered<OutageKinds>()
const knownKinds = remembered<Level>()

const levelOf = (plan: Plan, wait: number): Level =>
  knownKinds(plan, `${wait}`, () => {
    const kinds = inOperation(plan, withHoldUp(plan.scenario, levelsOf(plan).loads, wait))
    return { kinds, loadsOfPart: loadsOfParts(plan, kinds) }
  })

function loadsOfParts(plan: Plan, kinds: OutageKinds): Level['loadsOfPart'] {
  const loads = new Map<number, Set<LoadTail>>()
  for (const [id, load] of levelsOf(plan).ofCause) {
    const part = kinds.partKind(id)
    if (part !== undefined) loads.set(part, (loads.get(part) ?? new Set<LoadTail>()).add(load))
  }
  return loads
}

export const hasQueues = ({ scenario }: Plan): boolean => scenario.crews !== undefined || scenario.spares !== undefined

/**
 * P(w), as the chance to exceed the level before less the chance to exceed this one. Of several loads the highest chance
 * counts, as if their hold-ups came together.
 */
function chanceOfLevel(loads: readonly LoadTail[], level: number): number {
  const beyond = (at: number): number => loads.reduce((most, load) => Math.max(most, load.beyond[at]), 0)
  return Math.max(0, beyond(level) - beyond(level + 1))
}

const persistenceOf = (loads: readonly LoadTail[]): number => Math.max(...loads.map(({ persistence }) => persistence))

/**
 * A trial that starts with empty queues lacks the hold-ups that would have begun before it. If one takes the time B to
 * build up, those that reach a trial of length T begin within T + B, and the trial has the share T / (T + B) of them.
 */
function shareInTrials(plan: Plan, loads: readonly LoadTail[], wait: number): number {
  const { start, horizon } = plan.scenario
  if (start === 'steady' || isMission(plan)) return 1
  const buildUpTime = wait * persistenceOf(loads)
  return horizon / (horizon + buildUpTime)
}

const labelOf = (label: string): string => `a long wait after ${label}`

/** The sum at the top of this file for the chosen kinds of outages, and the waits of their manual failovers. */
export function ofLongWaits(plan: Plan, choose: (kinds: OutageKinds) => readonly OutageKind[]): MissedCause[] {
  if (!hasQueues(plan)) return []
  const byKey = (kinds: OutageKinds) => new Map(choose(kinds).map(kind => [kind.key, kind]))
  const inTrialsByKey = byKey(outageKindsOf(plan))
  const withoutWaitsByKey = byKey(knownWithoutQueues(plan, '', () => inOperation(plan, withLeastWaits(plan.scenario))))
  const all = levelsOf(plan).waits.flatMap((wait, level) => {
    const { kinds, loadsOfPart } = levelOf(plan, wait)
    const waitingKinds = choose(kinds).flatMap(kind => {
      const loads = kind.parts.flatMap(part => [...(loadsOfPart.get(part) ?? [])])
      // `withHoldUp` may lengthen a repair by more than the hold-up. Such an outage is cut to its real length, and its
      // rate is raised so that it keeps its share of the time.
      const longest = Math.min(kind.longest, wait + (withoutWaitsByKey.get(kind.key)?.longest ?? kind.longest))
      const rate = Math.max(kind.rate, kind.unavailability / longest)
      return loads.length === 0 ? [] : [{ kind: { ...kind, longest, rate }, loads }]
    })
    const rateOfAllKinds = sum(waitingKinds.map(({ kind }) => kind.rate))
    return waitingKinds.map(({ kind, loads }): Occurrences => {
      const { label, key, longest, failing } = kind
      const chance = chanceOfLevel(loads, level)
      const kindWithoutWaits = withoutWaitsByKey.get(key)
      // New parts fail less often than those in operation, or with early failures more often. Trials have this
      // factor times the long run: a factor above 1 goes into `weight`, and one below 1 into `inTrials`.
      const newPartFactor = kindWithoutWaits?.rate ? (inTrialsByKey.get(key)?.rate ?? 0) / kindWithoutWaits.rate : 1
      const weight = chance * Math.max(1, newPartFactor)
      const outagesPerHoldUp = rateOfAllKinds * wait * persistenceOf(loads)
      const occasions = weight * kind.rate * Math.min(1, 1 / outagesPerHoldUp)
      return {
        label: labelOf(label),
        events: 1,
        longest,
        exact: false,
        assumed: 0,
        occasions,
        parts: inTrialsByKey.get(key)?.parts ?? [],
        waits: true,
        ...(failing !== undefined && { failing }),
        share: weight * (kind.unavailability - (kindWithoutWaits?.unavailability ?? 0)),
        // A wait may lengthen outages and add none. Each occasion still counts as one.
        rate: Math.max(occasions, weight * (kind.rate - (kindWithoutWaits?.rate ?? 0))),
        inTrials: Math.min(1, newPartFactor) * shareInTrials(plan, loads, wait),
      }
    })
  })
  const failovers = [...withoutWaitsByKey.values()].flatMap(({ crew, label, rate }) =>
    crew === undefined ? [] : ofWaitingFault(plan, failoverId(crew), label, rate),
  )
  return [...largestFirst(all, plan.scenario), ...failovers]
}

/** What long waits add to a cause that lasts as long as one fault of rate λ. Here U(w) − U₀ is at most λ w. */
export function ofWaitingFault(plan: Plan, id: string, label: string, rate: number): MissedCause[] {
  const load = levelsOf(plan).ofCause.get(id)
  return load === undefined ? [] : ofLoad(plan, load, rate).map(cause => ({ ...cause, label: labelOf(label) }))
}

const knownParts = remembered<ReadonlyMap<number, ReadonlySet<LoadTail>>>()

/** `ofWaitingFault` for each load of a kind of part of `longRunKindsOf`. */
export function ofWaitingPart(plan: Plan, part: number, label: string, rate: number): MissedCause[] {
  const loads = knownParts(plan, '', () => loadsOfParts(plan, longRunKindsOf(plan))).get(part) ?? []
  return [...loads].flatMap(({ load }) => ofWaitingFault(plan, load.ids[0], label, rate))
}

const knownLoads = remembered<readonly MissedCause[]>()

const ofLoad = (plan: Plan, load: LoadTail, rate: number): readonly MissedCause[] =>
  knownLoads(plan, `${load.load.ids[0]} ${rate}`, () => {
    const all = levelsOf(plan).waits.map((wait, level): Occurrences => {
      const chance = chanceOfLevel([load], level)
      // The faults within one hold-up are one occasion.
      const occasions = chance * Math.min(rate, 1 / (wait * load.persistence))
      return {
        label: '',
        events: 1,
        longest: wait,
        exact: false,
        parts: [],
        assumed: 0,
        occasions,
        share: chance * Math.min(1, rate * wait),
        rate: occasions,
        inTrials: shareInTrials(plan, [load], wait),
      }
    })
    return largestFirst(all, plan.scenario)
  })
