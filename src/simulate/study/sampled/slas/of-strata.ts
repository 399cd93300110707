/** What the sample says about the months and minutes of one workload. */
import { sum } from '../../../../base/numerics/index.js'
import { MINUTE } from '../../../../base/units/index.js'
import { errorSharesOf } from '../../../../scenario/index.js'
import { type ClusterCondition, isBadMinute, requestsBetween } from '../../../tallies/index.js'
import { describeCondition } from '../course.js'
import { boundUnseen, findError } from '../errors.js'
import type { Strata } from '../strata.js'
import type { Occurrence, StateStratum } from '../stratum.js'
import type { SettledShare } from './chances.js'
import { loadStepsOf } from './drawn-trial.js'
import type { ChangePool, Piece, WorkloadSample } from './sampled-counts.js'

/** The names of time that no simulation stands for. Any number of its requests may fail. */
const UNSIMULATED = { outage: '\nan outage', other: '\na change' }

export function sampleOfWorkload(strata: Strata, w: number): WorkloadSample {
  const { plan } = strata
  // Months and minutes are not sampled beside slow phases, so all trials have one load.
  const [levels] = strata.loads
  const { full } = plan.sampling!
  const pools = new Map<Occurrence['stratum'], ChangePool>()
  for (const stratum of strata.changes.values()) {
    const records = stratum.draws.map(({ counted }) => counted.records[w]!)
    if (records.length > 0) pools.set(stratum, { changes: stratum.count, records })
  }
  const conditions = new Map<string, ClusterCondition>()
  const piecesFor = (occurrence: Occurrence): Piece[] => {
    const { from, to, until, after, hasOutage } = occurrence.change
    const pool = pools.get(occurrence.stratum)
    const configuration = describeCondition(after)
    conditions.set(configuration, after)
    // A record begins one longest request before its change.
    const end = until < plan.scenario.horizon ? until - full.longestOpen : until
    const settled = { configuration, until: end }
    // An outage fails the requests up to its own end. A longer record would add those of the longer of two outages.
    const latest = after.isOutage && end >= from ? end : Infinity
    const skip = Math.max(0, full.longestOpen - from)
    if (pool !== undefined) return [{ pool, skip, latest, next: settled }, settled]
    const aftermath = { configuration: UNSIMULATED.other, until: Math.min(end, strata.endOfHarm(occurrence)) }
    return [...(hasOutage ? [{ configuration: UNSIMULATED.outage, until: Math.min(end, to) }] : []), aftermath, settled]
  }
  const steps = loadStepsOf(plan.scenario, levels.profile, w)
  const shares = new Map(
    strata.states.filter(one => one.draws.length > 0).map(one => [one, measureShare(strata, one, w)]),
  )
  return {
    steps,
    pools: [...pools.values()],
    trials: strata.courses.map(course => course.flatMap(piecesFor)),
    settled(configuration, load) {
      if (steps.loads[load].mean === 0) return undefined
      const condition = conditions.get(configuration)
      const state = condition && strata.stateAt(condition, levels.levelAt(steps.rates[load]))
      const isOutage = condition?.isOutage ?? configuration === UNSIMULATED.outage
      return (
        (state && shares.get(state)) ?? {
          requests: 0,
          failed: 0,
          share: Number(isOutage),
          variance: 0,
          dof: 1,
          unseen: () => 1,
        }
      )
    },
  }
}

function measureShare(strata: Strata, state: StateStratum, w: number): SettledShare {
  const { scenario } = strata.plan
  const error = findError(strata, state, { workload: w })
  const all = error.requests || 1
  const minutes = state.draws.flatMap(({ counted }) => {
    const record = counted.records[w]!
    return Array.from({ length: Math.floor(record.length / MINUTE) }, (_, i) =>
      requestsBetween(record, i * MINUTE, (i + 1) * MINUTE),
    )
  })
  const errorShares = errorSharesOf(scenario, { subject: scenario.workloads[w].id, ofWorkload: true })!
  return {
    requests: sum(state.draws.map(({ counted }) => counted.parts[w].requests)),
    failed: sum(state.draws.map(({ counted }) => counted.parts[w].failed)),
    share: error.failed / all,
    variance: error.variance / (all * all),
    dof: Math.max(1, state.draws.length - 1),
    unseen: level => boundUnseen([error], level) / all,
    minutes: {
      all: minutes.length,
      bad: errorShares.map(share => minutes.filter(one => isBadMinute(one, share)).length),
    },
  }
}
