import { emptyHistogram } from '../../../base/statistics/index.js'
import { type RequestTally, summariseRequests, type WorkloadSummary } from '../../tallies/index.js'

/** Resets the outcomes, latencies and causes of a tally, and returns its previous content. */
export function takeTally(tally: RequestTally): WorkloadSummary {
  const { charges: _, ...taken } = summariseRequests(structuredClone(tally))
  for (const one of [tally, ...tally.classes]) {
    one.answered = 0
    one.failed = 0
    Object.assign(one.latency, emptyHistogram())
  }
  for (const kind of Object.keys(tally.errors)) delete tally.errors[kind]
  if (tally.charges !== null) for (const cause of Object.keys(tally.charges)) delete tally.charges[Number(cause)]
  return taken
}
