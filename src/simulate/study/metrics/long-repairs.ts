/**
 * The part of the unseen time of a repair, n e / T in `long-draws.ts`, for which a subject is down. The draws lack the
 * share b = e / (e + y) of the time for which the victims are down, where y is the mean time that they show of a fault.
 * The downtime that waits for this repair then lacks a share too, which follows from b:
 *
 * - from the formulas where they know the outages (`byFormula`);
 * - from the downtime of the trials where they do not, as for scripted faults and pods (`byTrials`).
 *
 * A longer fault may also set off what a short one did not, such as a failover (`untilSettled`).
 */
import { type Distribution, mean, survival } from '../../../base/distributions/index.js'
import { pow, sum } from '../../../base/numerics/index.js'
import { awaitsRepair } from '../../../base/units/index.js'
import { hasPrimary } from '../../../scenario/index.js'
import { neededBy } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { trialCount } from '../estimates/batch.js'
import { forcedOf, totalOf } from '../forced/index.js'
import { type StudyTrials, summariesOf, total } from '../run/study-trials.js'
import {
  bootingAfter,
  failoverBound,
  isRare,
  longestDrawn,
  longestTimerOf,
  type MissedCause,
  meanExcess,
  occurrencesOf,
  outageKindsOf,
  type RandomTime,
  sourcesWithoutFormula,
} from '../unseen/index.js'
import { ofAllHours } from './unavailability.js'

type Source = Plan['sources'][number]

/** A subject, as far as long draws can take it down. */
export interface Exposed {
  readonly times: readonly RandomTime[]
  readonly causes: readonly MissedCause[]
  /** The services whose downtime it counts; null for a node or a domain, which is down for all of its faults. */
  readonly services: readonly number[] | null
}

/** A repair time in a study. */
interface Repair {
  readonly study: StudyTrials
  readonly law: Distribution
  readonly prolongs: ReadonlyMap<Source, number>
  /** Its draws in all trials. */
  readonly draws: number
  readonly level: number
}

export type Lack = Pick<MissedCause, 'share' | 'rate' | 'longest'>

export function lackOfRepair(study: StudyTrials, exposed: Exposed, time: RandomTime, level: number): Lack {
  const { horizon } = study.plan.scenario
  const { law, perTrial } = time
  const repair = { study, law, prolongs: time.prolongs!, draws: perTrial * trialCount(study.trials), level }
  const reached = longestDrawn(law, repair.draws, level)
  const whole = (draws: number): number =>
    (perTrial * meanExcess(law, longestDrawn(law, draws, level), horizon)) / horizon
  if (whole(1) === 0) return { share: 0, rate: 0, longest: 0 }

  const formula = byFormula(repair, exposed)
  const isScripted = [...repair.prolongs.keys()].some(({ lifetime }) => lifetime === null)
  const ofPart = isScripted ? whole(repair.draws) : 0
  const seen = exposed.services === null ? ofPart : total(exposed.services, s => byTrials(repair, s))
  const settling = untilSettled(repair, exposed.services ?? [], reached)

  const isOutageLong = formula.isLong || seen > 0
  const longDraw = reached + (meanExcess(law, reached, horizon) / survival(law, reached) || 0)
  return {
    share: Math.max(formula.share, seen) + settling.share,
    rate: formula.rate + settling.rate,
    longest: Math.max(settling.longest, isOutageLong ? longDraw : 0),
  }
}

/** b: the share of the time down that so many draws lack of the faults of a source. */
function lackingShare({ study, law, prolongs, level }: Repair, source: Source, draws: number): number {
  const { nodes, horizon } = study.plan.scenario
  const reachedBy = (step: Distribution): number => Math.min(horizon, longestDrawn(step, draws, level))
  // E[min(X, x)] = E[X] − E[max(0, X − x)]. Without a finite mean, x P(X > x) is a lower bound.
  const shownOf = (step: Distribution): number => {
    const x = reachedBy(step)
    return Number.isFinite(mean(step)) ? mean(step) - meanExcess(step, x) : x * survival(step, x)
  }
  const [booting] = bootingAfter(source)
  const steps = [...source.repair.map(step => step.law), ...(booting === undefined ? [] : [nodes[booting].boot])]
  const excess = prolongs.get(source)! * meanExcess(law, reachedBy(law), horizon)
  return excess === 0 ? 0 : excess / (excess + sum(steps.map(shownOf)))
}

/** Side runs draw a repair by the downtime that it brings (`cluster/forcing/guide.ts`), so they reach as far as this many draws. */
const REACH_OF_SIDE_RUNS = 1e12

/**
 * An outage of the share u that awaits c such repairs has u ∝ (time down)ᶜ, so the draws lack u (1 − (1 − b)ᶜ). For
 * example, a pair has u = 0.001% and b = 0.5. It lacks 0.00075%, and not the half of all its repair time.
 *
 * Few of the draws fall into an outage, so the outages may lack long repairs that the draws have (`inOutages`). The
 * larger of the two counts. Rare outages are left out, because the interval already has their whole share.
 */
function byFormula(repair: Repair, { causes, times, services }: Exposed): Omit<Lack, 'longest'> & { isLong: boolean } {
  const { study, law, prolongs } = repair
  const forced = services?.length === 1 ? forcedOf(study, services[0]) : null
  const isSought = forced !== null && [...prolongs.keys()].every(source => source.repair.some(step => step.law === law))
  const draws = isSought ? REACH_OF_SIDE_RUNS : repair.draws
  const kinds = outageKindsOf(study.plan)
  const kindOf = ({ id }: Source): number | undefined => kinds.awaitedKind(id)
  const sourceOfKind = new Map([...prolongs.keys()].map(source => [kindOf(source), source]))
  const lacking = new Map([...sourceOfKind].map(([kind, source]) => [kind, lackingShare(repair, source, draws)]))
  const longKinds = new Set(times.flatMap(time => [...(time.prolongs?.keys() ?? [])].map(kindOf)))

  const trials = trialCount(study.trials)
  const awaiting = causes.filter(
    cause => !cause.cutOff && cause.awaits?.some(kind => lacking.has(kind)) && (forced || !isRare(cause, trials)),
  )
  const lostOf = ({ awaits }: MissedCause): number =>
    1 - awaits!.reduce((kept, kind) => kept * (1 - (lacking.get(kind) ?? 0)), 1)

  // An outage ends with its first repair, so it is long only if each of them can be.
  const long = awaiting.filter(({ awaits }) => awaits!.every(kind => longKinds.has(kind)))
  const ofOutages = total([...Map.groupBy(long, ({ awaits }) => awaits!.length)], ([parts, alike]) => {
    const seen = forced ? totalOf(forced.sample, 'sideRuns') : trials * total(alike, cause => cause.perTrial)
    const outages = isSought ? draws : seen
    const source = sourceOfKind.get(alike[0].awaits!.find(kind => lacking.has(kind)))!
    return total(alike, cause => cause.share) * inOutages(repair, source, outages, parts)
  })
  return {
    share: Math.max(
      ofOutages,
      total(awaiting, cause => cause.share * lostOf(cause)),
    ),
    // Other parts have more time to fail during a longer repair.
    rate: total(awaiting, cause => (cause.awaits!.length > 1 ? cause.rate * lostOf(cause) : 0)),
    isLong: ofOutages > 0,
  }
}

/**
 * The share of their downtime that m outages of c parts lack. An outage begins with the last failure, and draws one new
 * repair. It meets each of the other c − 1 repairs beyond x with the chance b. So only m bᶜ⁻¹ outages could outlast x,
 * and those that do have the share bᶜ. x is reached by that many draws, which are found by halving.
 */
function inOutages(repair: Repair, source: Source, outages: number, parts: number): number {
  let draws = outages
  while (draws > 1 && draws > outages * pow(lackingShare(repair, source, draws), parts - 1)) draws /= 2
  return pow(lackingShare(repair, source, draws), parts)
}

/**
 * If trials show the downtime u and lack the share b of the repairs, they lack at most u b / (1 − b). That is tried for
 * the upper end of the service with all draws, and for the downtime of these faults with as many draws as they have
 * outages. No fault adds more than its own unseen time.
 */
function byTrials(repair: Repair, s: number): number {
  const { study, law, prolongs, draws, level } = repair
  const { plan } = study
  const { horizon, services } = plan.scenario
  const unexplained = sourcesWithoutFormula(plan, s)
  const awaited = awaitedRepairs(study, s)
  const mayCount = (source: Source): boolean =>
    unexplained.has(source) ||
    // A patch in the night has no downtime until it overruns.
    (source.lifetime === null && (awaited.has(source) || services[s].hours !== undefined))
  const sources = [...prolongs.keys()].filter(mayCount)
  if (sources.length === 0) return 0

  const equal = [...Map.groupBy(sources, source => source.lifetime ?? source).values()]
  const perTrial = total(equal, alike => alike.length * prolongs.get(alike[0])! * occurrencesOf(plan, alike[0]))
  const lackOf = (downtime: number, count: number): number => {
    const b = Math.max(...equal.map(([source]) => lackingShare(repair, source, count)))
    const whole = (perTrial * meanExcess(law, longestDrawn(law, count, level), horizon)) / horizon
    return downtime === 0 || b === 0 ? 0 : Math.min(whole, (downtime * b) / (1 - b))
  }
  const own = sources.flatMap(source => awaited.get(source) ?? [])
  const downtime = total(own, one => one.downtime) / (trialCount(study.trials) * horizon)
  const outages = total(own, one => one.outages)
  return Math.max(lackOf(ofAllHours(study, s, level).high, draws), lackOf(downtime, Math.min(draws, outages)))
}

/** The sources for whose repairs a service waited in the trials. A failover is charged to a fault, but does not wait. */
function awaitedRepairs({ plan, trials }: StudyTrials, s: number): Map<Source, { downtime: number; outages: number }> {
  const { scenario, sources } = plan
  const failsOver = neededBy(scenario, s).some(needed => {
    const { redundancy, pods, standby } = scenario.services[needed]
    return hasPrimary({ redundancy, standby }) || pods !== undefined
  })
  const found = new Map<Source, { downtime: number; outages: number }>()
  for (const { charges, causes } of summariesOf(trials, s)) {
    const waiting = new Set(charges.flatMap(({ cause, phase }) => (!failsOver || awaitsRepair(phase) ? [cause] : [])))
    for (const { cause, downtime, shared } of causes) {
      if (!waiting.has(cause) || cause >= sources.length) continue
      const known = found.get(sources[cause]) ?? { downtime: 0, outages: 0 }
      found.set(sources[cause], { downtime: known.downtime + downtime, outages: known.outages + shared })
    }
  }
  return found
}

/**
 * Trials whose faults all end before a detector or a timer has acted say nothing of what follows. So a service counts
 * as down for the unseen time of a fault until everything has settled, and each such fault as one more outage.
 */
function untilSettled({ study, law, draws }: Repair, services: readonly number[], reached: number): Lack {
  const { plan } = study
  const { scenario } = plan
  const reacting = services
    .flatMap(s => neededBy(scenario, s))
    .filter(s => hasPrimary(scenario.services[s]) || scenario.services[s].pods !== undefined)
  // A timer may start another, as the grace period of a node starts the toleration of its pods.
  const settled = Math.max(0, ...reacting.map(s => Math.max(failoverBound(plan, s), 2 * longestTimerOf(scenario, s))))
  if (settled <= reached) return { share: 0, rate: 0, longest: 0 }
  const rate = draws / (trialCount(study.trials) * scenario.horizon)
  return { share: rate * meanExcess(law, reached, settled), rate: rate * survival(law, reached), longest: settled }
}
