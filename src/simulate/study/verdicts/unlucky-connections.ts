/**
 * Connections that fall unevenly by chance can overload a member for as long as they stay. So a million requests prove
 * no more than the few placements that the trials drew.
 */
import { mean } from '../../../base/distributions/index.js'
import { binomialTail, normalQuantile, sum } from '../../../base/numerics/index.js'
import type { Estimate } from '../../../results/index.js'
import {
  BUSY_SHARE,
  type ConnectedWorkload,
  chanceInPlacement,
  connectedTo,
  findOwnPolicy,
  hashesKeys,
  peakFactor,
} from '../../../scenario/index.js'
import { trialCount } from '../estimates/batch.js'
import { subjectOf } from '../estimates/subject.js'
import { talliesOf } from '../metrics/traffic.js'
import { type StudyTrials, total } from '../run/study-trials.js'
import { missedShare } from '../unseen/index.js'
import type { AskedMetric, RunDoubt } from './run-doubt.js'

/** The placements that the trials have drawn: one for each lifetime, and the first one unless it is even. */
function placementsDrawn({ plan: { scenario }, trials }: StudyTrials, workload: ConnectedWorkload): number {
  const { lifetime } = workload.connections
  const service = scenario.services[workload.service]
  // A hash sends the next connection of a client to the same member, and a user's policy may do so.
  const staysPut = lifetime === undefined || hashesKeys(service) || findOwnPolicy(service) !== null
  const lifetimes = staysPut ? 0 : Math.floor(scenario.horizon / Math.max(1, mean(lifetime)))
  return trialCount(trials) * (lifetimes + Number(chanceInPlacement(scenario, workload) === 'at-once'))
}

/**
 * The share of the time with a placement that overloads a member, and is worse than all that the trials drew. It is at
 * most the chance of an overload, and at most the chance that so many draws can miss.
 */
export function unluckyShare(study: StudyTrials, workload: ConnectedWorkload, level: number): number {
  if (chanceInPlacement(study.plan.scenario, workload) === 'never') return 0
  const draws = placementsDrawn(study, workload)
  return Math.min(chanceOfOverload(study, workload), draws === 0 ? 1 : missedShare(draws, level))
}

/**
 * Few trials of few connections may all be even by luck, and their interval then has no width. But with n connections
 * on m members, the binomial load of a member has a standard deviation of √((m − 1) / n) times its mean. So the upper
 * end of an imbalance is at least that of a mean of so many draws. For example, four trials of two connections on two
 * members that all show 1 give 1 + 1.96 × 0.71 / 2 = 1.69. The true value is 1.5.
 */
export function luckyBalanceDoubt(study: StudyTrials, target: AskedMetric, before: Estimate): RunDoubt | null {
  if (target.metric !== 'imbalance') return null
  const { scenario } = study.plan
  const s = subjectOf(scenario, target).place
  const { length: members } = scenario.services[s].members
  const errors = connectedTo(scenario, s)
    .filter(workload => chanceInPlacement(scenario, workload) === 'at-once')
    .map(workload => Math.sqrt((members - 1) / workload.connections.count / placementsDrawn(study, workload)))
  const high = Math.min(members, before.value + normalQuantile((1 + target.level) / 2) * Math.max(0, ...errors))
  if (high <= before.high) return null
  const method = `${before.method}; with the spread of connections that are placed at random`
  return { ...before, high, method, kind: 'heavy-tail', why: 'the connections of these trials may be even by chance' }
}

/**
 * A member that gets the share p of the attempts holds a binomial number of the n connections, if each is placed by
 * itself. Its utilisation u at the mean n p grows in proportion, so it is overloaded above n p × 90% / u. The chances
 * of the members add up to a bound. For example, 12 connections keep three members 40% busy: one is overloaded with 10
 * or more, which has the chance 3 × 0.054%.
 */
function chanceOfOverload({ plan, trials }: StudyTrials, { service: s, connections }: ConnectedWorkload): number {
  const { scenario } = plan
  const { members, concurrency } = scenario.services[s]
  const tallies = talliesOf(trials, s)
  const measured = scenario.horizon * trialCount(trials)
  const attempts = total(tallies, tally => total(tally.members, ({ sent }) => sent))
  const peak = peakFactor(scenario)
  const chances = members.map((_, m) => {
    const own = tallies.map(tally => tally.members[m])
    const present = measured - total(own, ({ absent = 0 }) => absent)
    const busy = total(own, one => one.busy)
    if (present <= 0 || busy === 0) return 0
    const share = Math.min(1, ((total(own, ({ sent }) => sent) / attempts) * measured) / present)
    const utilization = (peak * busy) / (present * concurrency)
    const most = Math.floor((connections.count * share * BUSY_SHARE) / utilization)
    // A user's policy need not place each connection by itself, so any overload that is possible counts.
    if (findOwnPolicy(scenario.services[s]) !== null) return Number(most < connections.count)
    return binomialTail(connections.count, most + 1, share)
  })
  return Math.min(1, sum(chances))
}
