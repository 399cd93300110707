/**
 * Connections that fall unevenly by chance can overload a member for as long as they stay. So a million requests prove
 * no more than the few placements that the trials drew.
 */
import { mean } from '../../../base/laws/index.js'
import { binomialTail, sum } from '../../../base/numerics/index.js'
import {
  BUSY_SHARE,
  type ConnectedWorkload,
  chanceInPlacement,
  hashesKeys,
  peakFactor,
} from '../../../scenario/index.js'
import { trialCount } from '../estimates/batch.js'
import { talliesOf } from '../metrics/traffic.js'
import { type StudyTrials, total } from '../run/study-trials.js'
import { missedShare } from '../unseen/index.js'

/**
 * The share of the time with a placement that overloads a member, and is worse than all that the trials drew. It is at
 * most the chance of an overload, and at most the chance that so many draws can miss. A trial draws one placement for
 * each lifetime.
 */
export function unluckyShare(study: StudyTrials, workload: ConnectedWorkload, level: number): number {
  const { scenario } = study.plan
  const chance = chanceInPlacement(scenario, workload)
  if (chance === 'never') return 0
  const { lifetime } = workload.connections
  // A hash sends the next connection of a client to the same member, and those that begin even have drawn nothing yet.
  const lifetimes =
    lifetime === undefined || hashesKeys(scenario.services[workload.service])
      ? 0
      : Math.floor(scenario.horizon / Math.max(1, mean(lifetime)))
  const draws = trialCount(study.trials) * (lifetimes + Number(chance === 'at-once'))
  return Math.min(chanceOfOverload(study, workload), draws === 0 ? 1 : missedShare(draws, level))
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
    return binomialTail(connections.count, most + 1, share)
  })
  return Math.min(1, sum(chances))
}
