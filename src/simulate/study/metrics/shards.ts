import type { Estimate } from '../../../results/index.js'
import { aroundTheClock } from '../../tallies/index.js'
import { trialCount } from '../estimates/batch.js'
import * as estimates from '../estimates/index.js'
import { type StudyTrials, summariesOf } from '../run/study-trials.js'
import { causes } from '../unseen/index.js'
import { failingOfShards } from './determined.js'
import { rareAmong, withRare } from './rare.js'
import { exactIfDetermined, ofAllHours } from './unavailability.js'

/** The mean share of a service's shards that lack the replicas they need. */
export function shardsDown(study: StudyTrials, s: number, level: number): Estimate {
  const summaries = summariesOf(study.trials, s)
  const downtimes = summaries.map(({ shardDowntime = 0 }) => shardDowntime)
  const seen = estimates.componentUnavailability(
    summaries.map(aroundTheClock).map(({ measured, outages }, t) => ({
      measured,
      downtime: downtimes[t],
      failures: downtimes[t] > 0 ? outages : 0,
    })),
    level,
    trialCount(summaries),
  )
  const exact = exactIfDetermined(study, failingOfShards(study.plan, s), seen, () => downtimes)
  if (exact !== null) return exact
  // No shard is down while the service is up.
  const { high, method } = ofAllHours(study, s, level)
  if (seen.value === 0 && high < seen.high) return { ...seen, high, method }
  return withRare(seen, seen.high, rareAmong(study, causes.shards(study.plan, s)))
}
