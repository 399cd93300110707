/**
 * The downtime that trials lack because they have not drawn the rare long values of a random time X. There is one rule.
 * n draws reach a length x (`longestDrawn`), and each draw lacks e = E[max(0, X − x)] on average. If the subject is down
 * for all that time, trials of the length T in all lack the share n e / T.
 *
 * That is the bound for a time that may do anything. A repair only keeps its own victims down, which a redundant
 * service mostly survives, so `long-repairs.ts` finds the part of n e / T that counts.
 *
 * For example, a patch takes 1 h, but once in a thousand times 1,441 h. 400 draws may well miss that, so x = 1 h and
 * e = 1.44 h. Four patches a year then add 5.76 h to the 4 h that the trials show.
 */
import { survival } from '../../../base/distributions/index.js'
import type { Estimate } from '../../../results/index.js'
import { countedShare, type Measure, natureOf, serviceWithHours } from '../../../scenario/index.js'
import { askedBy, neededBy } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { trialCount } from '../estimates/batch.js'
import { type MetricSubject, subjectOf } from '../estimates/subject.js'
import { type StudyTrials, total } from '../run/study-trials.js'
import {
  causes,
  hasLightTail,
  longestDrawn,
  type MissedCause,
  meanExcess,
  outagesAtAllHours,
  type RandomTime,
  randomTimesOf,
  randomTimesOfPart,
  sourcesWithoutFormula,
} from '../unseen/index.js'
import { failingOfService, sourcesOfPart } from './determined.js'
import { type Exposed, type Lack, lackOfRepair } from './long-repairs.js'
import { isScripted } from './timing-of-faults.js'

/** What the long values of one random time may add to the outages of the trials. */
export interface LongDraws extends Pick<MissedCause, 'label' | 'share' | 'rate' | 'longest'> {
  readonly drawnFor: RandomTime['drawnFor']
}

/** Ends the `method` of an estimate. */
export const WITH_LONG_DRAWS = 'with longer waits than the trials drew'

const mayBeLacking = ({ drawnFor, law }: RandomTime): boolean => drawnFor !== 'request' && !hasLightTail(law)

/** Most files have no such time, and then no service needs to be looked at. */
const hasLongDraws = (plan: Plan): boolean => randomTimesOf(plan, [...plan.scenario.services.keys()]).some(mayBeLacking)

/** The random times whose long values the trials may lack, for the outages that a measure counts. */
export function findLongDraws(study: StudyTrials, measure: Measure, level: number): LongDraws[] {
  const { plan } = study
  const subject = subjectOf(plan.scenario, measure)
  const isPart = subject.kind === 'node' || subject.kind === 'domain'
  if (subject.kind === 'detector' || !(isPart || hasLongDraws(plan))) return []
  const exposed = isPart ? exposePart(plan, subject) : exposeServices(plan, subject, measure.metric)
  const times = exposed.times.filter(mayBeLacking)
  // All of it may fall within the hours of a service.
  const counted = countedShare(plan.scenario.services[serviceWithHours(plan.scenario, measure)])
  return times
    .map(time => {
      const lack = lackOf(study, { ...exposed, times }, time, level)
      return { ...lack, label: time.label, drawnFor: time.drawnFor, share: Math.min(1, lack.share / counted) }
    })
    .filter(({ share }) => share > 0)
}

/** The unavailability of a service, with the long values that its trials may lack. */
export function withLongDraws(study: StudyTrials, s: number, seen: Estimate): Estimate {
  const measure = { metric: 'availability', subject: study.plan.scenario.services[s].id, quantile: 0 }
  const draws = findLongDraws(study, measure, seen.level)
  if (draws.length === 0) return seen
  const high = Math.min(1, seen.high + total(draws, ({ share }) => share))
  return { ...seen, high, method: `${seen.method}; ${WITH_LONG_DRAWS}` }
}

function exposePart(plan: Plan, part: MetricSubject): Exposed {
  const isNode = part.kind === 'node'
  return {
    times: randomTimesOfPart(plan, sourcesOfPart(plan, part), isNode ? part.place : undefined),
    causes: (isNode ? causes.node : causes.domain)(plan, part.place),
    services: null,
  }
}

function exposeServices(plan: Plan, { kind, place }: MetricSubject, metric: string): Exposed {
  const { scenario } = plan
  if (kind === 'workload') {
    // Requests have their own bound for all that trials show, so only outages by formula count here.
    const s = scenario.workloads[place].service
    const repairs = randomTimesOf(plan, askedBy(scenario, s)).filter(({ drawnFor }) => drawnFor === 'repair')
    return { times: repairs, causes: causes.requests(plan, s), services: [] }
  }
  const soft = scenario.services[place].dependsOn.flatMap(one => (one.kind === 'soft' ? [one.service] : []))
  const services = (metric === 'degraded' ? soft : [place]).filter(s => failingOfService(plan, s) === 'random')
  return {
    times: randomTimesOf(plan, [...new Set(services.flatMap(s => neededBy(scenario, s)))]),
    causes: metric === 'shards-down' ? causes.shards(plan, place) : services.flatMap(s => outagesAtAllHours(plan, s)),
    services,
  }
}

function lackOf(study: StudyTrials, exposed: Exposed, time: RandomTime, level: number): Lack {
  if (time.drawnFor !== 'repair') return lackOfReaction(study, time, level)
  const ofRepair = lackOfRepair(study, exposed, time, level)
  // A stalled disk or a bad link may be harmless until an election needs it, so few of its draws may count.
  const mayHinder = (exposed.services ?? []).some(s =>
    [...time.prolongs!.keys()].some(
      source => natureOf(source.effect.kind) !== 'stop' && sourcesWithoutFormula(study.plan, s).has(source),
    ),
  )
  if (!mayHinder) return ofRepair
  const ofReaction = lackOfReaction(study, { ...time, isAtMost: true }, level)
  return ofReaction.share > ofRepair.share ? ofReaction : ofRepair
}

function lackOfReaction(study: StudyTrials, time: RandomTime, level: number): Lack {
  const { law } = time
  const { horizon } = study.plan.scenario
  const share = atWorstCount(study, time, draws => meanExcess(law, longestDrawn(law, draws, level), horizon))
  const reached = longestDrawn(law, time.isAtMost ? 1 : time.perTrial * trialCount(study.trials), level)
  return { share, rate: 0, longest: reached + meanExcess(law, reached, horizon) / survival(law, reached) }
}

/**
 * The share of the time that the draws of a random time fail. Where only an upper bound on the draws is known, all
 * smaller numbers are tried, each half of the one before. That also covers long values that do harm only together, as
 * the election timeouts of two members do. In a script, a time with a light tail is drawn in every trial or in none.
 *
 * @param harm the mean time for which one draw fails everything, if the study has so many draws
 */
export function atWorstCount({ plan, trials }: StudyTrials, time: RandomTime, harm: (draws: number) => number): number {
  const count = trialCount(trials)
  const fewestIfUnknown = isScripted(plan) && hasLightTail(time.law) ? count : 1
  const fewest = time.isAtMost ? fewestIfUnknown : Infinity
  let draws = time.perTrial * count
  let worst = draws * harm(draws)
  while (draws > fewest) {
    draws = Math.max(fewest, draws / 2)
    worst = Math.max(worst, draws * harm(draws))
  }
  return worst / (count * plan.scenario.horizon)
}
