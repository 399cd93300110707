/**
 * One long wait fails many requests together, so a million requests prove no more than the few draws of that wait. A
 * trial draws it d times, and the study has seen it up to a length x. Everything may fail during the rest, which is the
 * share d × E[max(0, X − x)] / horizon of the time.
 */
import { mean } from '../../../base/distributions/index.js'
import { log10, pow, sum } from '../../../base/numerics/index.js'
import { type Estimate, INFINITE_LATENCY } from '../../../results/index.js'
import {
  connectedTo,
  countedShare,
  isProtocol,
  keepsUpWith,
  longestRequest,
  type Scenario,
  serviceWithHours,
  yearCountedBy,
} from '../../../scenario/index.js'
import { askedBy, neededBy } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { trialCount } from '../estimates/batch.js'
import { subjectOf } from '../estimates/subject.js'
import { isHeavyTailed } from '../metrics/heavy-tails.js'
import { measured } from '../metrics/metric-values.js'
import { isScripted } from '../metrics/timing-of-faults.js'
import type { StudyTrials } from '../run/study-trials.js'
import {
  longestDrawn,
  longestTimerOf,
  meanExcess,
  meanShortfall,
  type RandomTime,
  randomTimesOf,
} from '../unseen/index.js'
import type { AskedMetric, RunDoubt } from './run-doubt.js'
import { unluckyShare } from './unlucky-connections.js'

const OF_REQUESTS = ['request-availability', 'latency', 'good-minutes']
const OF_TIME = ['availability', 'nines', 'downtime']

export function rareDrawDoubt(study: StudyTrials, target: AskedMetric, before: Estimate): RunDoubt | null {
  const { kind, place } = subjectOf(study.plan.scenario, target)
  const shares =
    kind === 'workload' && OF_REQUESTS.includes(target.metric)
      ? [...ofRequests(study, place, target.level), ...ofPlacements(study, place, target.level)]
      : kind === 'service' && OF_TIME.includes(target.metric) && before.low < before.high
        ? ofTime(study, place, target.level)
        : []
  // All of it may fall within the hours of a service.
  const counted = countedShare(study.plan.scenario.services[serviceWithHours(study.plan.scenario, target)])
  const share = Math.min(1, sum(shares.map(unseen => unseen.share)) / counted)
  const bounds = share > 0 ? widenedByShare(study, target, before, share) : before
  if (bounds.low === before.low && bounds.high === before.high) return null
  const { label } = shares.reduce((most, unseen) => (unseen.share > most.share ? unseen : most))
  const method = `${before.method}; with longer waits than the trials drew`
  return {
    ...bounds,
    method,
    kind: 'heavy-tail',
    why: `the trials may lack rare values of ${label}`,
  }
}

/** The share of the requests, or of the time, that the unseen values of one random time can fail. */
interface Unseen {
  readonly label: string
  readonly share: number
}

/** The intervals of downtime cover light tails, and `tailDoubt` covers repairs. */
function ofTime(study: StudyTrials, s: number, level: number): Unseen[] {
  return randomTimesOf(study.plan, neededBy(study.plan.scenario, s))
    .filter(({ drawnFor, law: distribution }) => drawnFor === 'reaction' && isHeavyTailed([distribution]))
    .map(time =>
      atWorstCount(study, time, draws =>
        meanExcess(time.law, longestDrawn(time.law, draws, level), study.plan.scenario.horizon),
      ),
    )
}

/** A request's own draws up to this many times their mean are the ordinary variation that queues are made for. */
const ORDINARY = 20
/** Requests take this many of their longest waits to settle after a change. */
const SETTLING = 10

function ofRequests(study: StudyTrials, w: number, level: number): Unseen[] {
  const { plan, sample } = study
  const { workloads, traffic, horizon } = plan.scenario
  const asked = askedBy(plan.scenario, workloads[w].service)
  const keepsUp = sample !== undefined || asked.every(s => keepsUpWith(plan.scenario, s, remainingOf(plan, s)))
  // A timer may start another, as the grace period of a node starts the toleration of its pods.
  const timers = asked.map(s => Math.max(plan.settle[s], 2 * longestTimerOf(plan.scenario, s)))
  const settling = Math.max(SETTLING * longestRequest(workloads[w]), ...timers)
  const failed = measured(study, { metric: 'request-availability', subject: workloads[w].id, quantile: 0, level })
  return randomTimesOf(plan, asked).map(time =>
    atWorstCount(study, time, draws => {
      const { law: distribution, drawnFor, mayBeTooShort, holds = 1 } = time
      if (drawnFor === 'request') {
        const simulated = Math.min(draws, sample?.simulated ?? traffic?.requests ?? Infinity)
        return (
          holds *
          meanExcess(
            distribution,
            Math.max(ORDINARY * mean(distribution), longestDrawn(distribution, simulated, level)),
            horizon,
          )
        )
      }
      const longest = longestDrawn(distribution, draws, level)
      const shortfall = mayBeTooShort ? meanShortfall(distribution, draws, level) : 0
      const excess = meanExcess(distribution, longest, horizon)
      if (!keepsUp || longest < settling) return shortfall + excess
      // The trials have seen this wait settle, so a longer one fails no higher share of requests. That share is at
      // most all failures over the time in such waits. With a light tail, the interval over trials covers the rest.
      if (!isHeavyTailed([distribution])) return shortfall
      const waiting =
        (draws / trialCount(study.trials)) * ((mean(distribution) - meanExcess(distribution, longest)) / horizon)
      return shortfall + excess * (waiting > 0 ? Math.min(1, (failed?.high ?? 1) / waiting) : 1)
    }),
  )
}

function ofPlacements(study: StudyTrials, w: number, level: number): Unseen[] {
  const { scenario } = study.plan
  return askedBy(scenario, scenario.workloads[w].service)
    .flatMap(s => connectedTo(scenario, s))
    .map(one => ({
      label: `the number of connections of ${one.id} on one member`,
      share: unluckyShare(study, one, level),
    }))
}

/**
 * Where only an upper bound on the draws is known, all smaller numbers are tried, each half of the one before. In a
 * script, a time is drawn in every trial or in none.
 *
 * @param harm the mean time for which one draw fails everything, if the study has so many draws
 */
function atWorstCount({ plan, trials }: StudyTrials, time: RandomTime, harm: (draws: number) => number): Unseen {
  const count = trialCount(trials)
  const fewest = time.isAtMost ? (isScripted(plan) ? count : 1) : Infinity
  let draws = time.perTrial * count
  let worst = draws * harm(draws)
  while (draws > fewest) {
    draws = Math.max(fewest, draws / 2)
    worst = Math.max(worst, draws * harm(draws))
  }
  return { label: time.label, share: worst / (count * plan.scenario.horizon) }
}

/** The members that serve while the largest fault or operation lasts that leaves any. Pods can share a node, and connections a member. */
function remainingOf({ scenario, sources }: Plan, s: number): number {
  const { members, pods, redundancy, sharding } = scenario.services[s]
  if (pods !== undefined || sharding !== undefined || isProtocol(redundancy) || connectedTo(scenario, s).length > 0)
    return 1
  const own = new Set(members)
  const struck = sources.map(({ nodes, services }) => (services.includes(s) ? nodes.filter(n => own.has(n)).length : 0))
  const away = [...struck, ...restartsOf(scenario, s)].filter(count => count < members.length)
  return Math.max(1, members.length - away.reduce((most, count) => Math.max(most, count), 1))
}

const restartsOf = ({ restarts = [] }: Scenario, s: number): number[] =>
  restarts.filter(({ service }) => service === s).map(({ atOnce }) => atOnce)

/** The bounds of a metric if everything may fail for a further `share` of the time. */
export function widenedByShare(study: StudyTrials, target: AskedMetric, before: Estimate, share: number): Estimate {
  const { low, high } = before
  if (target.metric === 'downtime')
    return { ...before, high: high + share * yearCountedBy(study.plan.scenario, target) }
  if (target.metric === 'nines') return { ...before, low: Math.max(0, -log10(pow(10, -low) + share)) }
  // A wait spoils a minute once it fails `errorShare` of its requests.
  if (target.metric !== 'latency') return { ...before, high: Math.min(1, high + share / (target.errorShare ?? 1)) }
  // These requests may be the slowest of all, which moves the quantile up by their share.
  if (target.quantile === 1) return before
  const later = target.quantile + share < 1 ? measured(study, { ...target, quantile: target.quantile + share }) : null
  return { ...before, high: Math.max(high, later?.high ?? INFINITE_LATENCY) }
}
