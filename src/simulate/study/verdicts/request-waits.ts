/**
 * One long wait fails many requests together, so a million requests prove no more than the few draws of that wait. This
 * is the rule of `metrics/long-draws.ts` for requests. They also fail while their service is up, so every wait counts,
 * also one with a light tail, until the trials have seen it settle.
 */
import { mean } from '../../../base/distributions/index.js'
import {
  connectedTo,
  countedShare,
  keepsUpWith,
  longestRequest,
  ORDINARY_WORK,
  serviceWithHours,
  unseenCollapses,
  unseenStalls,
} from '../../../scenario/index.js'
import { askedBy } from '../../../solve/model/outage-kinds/index.js'
import { trialCount } from '../estimates/batch.js'
import { subjectOf } from '../estimates/subject.js'
import { atWorstCount } from '../metrics/long-draws.js'
import { measured } from '../metrics/metric-values.js'
import { type StudyTrials, total } from '../run/study-trials.js'
import { statesInSample } from '../sampled/index.js'
import {
  hasLightTail,
  longestDrawn,
  longestTimerOf,
  meanExcess,
  meanShortfall,
  type RandomTime,
  randomTimesOf,
} from '../unseen/index.js'
import type { AskedMetric } from './run-doubt.js'
import { countRemainingMembers, unseenInRun } from './strained-members.js'
import { unluckyShare } from './unlucky-connections.js'
import { unluckyShareOfShards } from './unlucky-shards.js'

/** The share of the requests, or of the time, that the unseen values of one random time can fail. */
export interface UnseenShare {
  readonly label: string
  readonly share: number
  /** What the trials may lack, if it is not a rare value of `label`. */
  readonly lacking?: string
}

/** Requests take this many of their longest waits to settle after a change. */
const SETTLING = 10

/** Empty unless the target is about a workload. */
export function findUnseenWaits(study: StudyTrials, target: AskedMetric): UnseenShare[] {
  const { scenario } = study.plan
  const { kind, place } = subjectOf(scenario, target)
  if (kind !== 'workload') return []
  const counted = countedShare(scenario.services[serviceWithHours(scenario, target)])
  const all = [
    ...ofRequests(study, place, target),
    ofCollapses(study, place),
    ...ofPlacements(study, place, target.level),
    ...ofShards(study, place, target.level),
  ]
  return all.flatMap(one => (one.share > 0 ? [{ ...one, share: one.share / counted }] : []))
}

function ofRequests(study: StudyTrials, w: number, { metric, level }: AskedMetric): UnseenShare[] {
  const { plan, sample } = study
  const { workloads, traffic, horizon } = plan.scenario
  const asked = askedBy(plan.scenario, workloads[w].service)
  const keepsUp =
    sample !== undefined || asked.every(s => keepsUpWith(plan.scenario, s, countRemainingMembers(plan, s)))
  // A timer may start another, as the grace period of a node starts the toleration of its pods.
  const timers = asked.map(s => Math.max(plan.settle[s], 2 * longestTimerOf(plan.scenario, s)))
  const settling = Math.max(SETTLING * longestRequest(workloads[w]), ...timers)
  const failed = measured(study, { metric: 'request-availability', subject: workloads[w].id, quantile: 0, level })

  const harmOf = ({ law, drawnFor, mayBeTooShort, holds = 1 }: RandomTime, draws: number): number => {
    if (drawnFor === 'request') {
      const simulated = Math.min(draws, sample?.simulated ?? traffic?.requests ?? Infinity)
      return holds * meanExcess(law, Math.max(ORDINARY_WORK * mean(law), longestDrawn(law, simulated, level)), horizon)
    }
    const longest = longestDrawn(law, draws, level)
    const shortfall = mayBeTooShort ? meanShortfall(law, draws, level) : 0
    const excess = meanExcess(law, longest, horizon)
    if (!keepsUp || longest < settling) return shortfall + excess
    // The trials have seen this wait settle, so a longer one fails no higher share of requests. That share is at
    // most all failures over the time in such waits. With a light tail, the interval over trials covers the rest.
    if (hasLightTail(law)) return shortfall
    const waiting = (draws / trialCount(study.trials)) * ((mean(law) - meanExcess(law, longest)) / horizon)
    return shortfall + excess * (waiting > 0 ? Math.min(1, (failed?.high ?? 1) / waiting) : 1)
  }
  const shares = randomTimesOf(plan, asked).map(time => ({
    label: time.label,
    share: atWorstCount(study, time, draws => harmOf(time, draws)),
    isOfWork: time.isWork === true,
  }))
  // Stalls also have rare classes of requests, and the backlog of a long one. The larger bound on the same draws counts.
  const stalls = unseenInRun(study, asked, simulated =>
    unseenStalls(plan.scenario, simulated, metric === 'latency' ? 'long-delay' : 'failure'),
  )
  const ofWork = shares.filter(({ isOfWork }) => isOfWork)
  const further = stalls - total(ofWork, ({ share }) => share)
  return further > 0 ? [...shares, { label: `the work of the requests of ${workloads[w].id}`, share: further }] : shares
}

function ofCollapses(study: StudyTrials, w: number): UnseenShare {
  const { scenario } = study.plan
  const { id, service } = scenario.workloads[w]
  const services = askedBy(scenario, service)
  const states = study.sample ? statesInSample(study.sample.strata) : []
  const ofStates = total(
    states,
    ({ share, simulated }) => share * unseenCollapses(scenario, { ...simulated, services }),
  )
  return {
    label: id,
    lacking: `a rare timeout or error of ${id} that gets members excluded, starts a retry storm or opens a breaker`,
    share: ofStates + unseenInRun(study, services, simulated => unseenCollapses(scenario, simulated)),
  }
}

function ofPlacements(study: StudyTrials, w: number, level: number): UnseenShare[] {
  const { scenario } = study.plan
  return askedBy(scenario, scenario.workloads[w].service)
    .flatMap(s => connectedTo(scenario, s))
    .map(one => ({
      label: `the number of connections of ${one.id} on one member`,
      share: unluckyShare(study, one, level),
    }))
}

function ofShards(study: StudyTrials, w: number, level: number): UnseenShare[] {
  const { scenario } = study.plan
  return askedBy(scenario, scenario.workloads[w].service).map(s => ({
    label: `the load of the shards of ${scenario.services[s].id} on one member`,
    share: unluckyShareOfShards(study, s, level),
  }))
}
