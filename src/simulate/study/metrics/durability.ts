/** The chance of a loss of data in a year, from the years that trials have. */

import { clopperPearson } from '../../../base/statistics/index.js'
import { formatAvailability } from '../../../base/units/index.js'
import type { Estimate, ExpectationResult } from '../../../results/index.js'
import { canLoseData, placesErased } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import type { DurabilityTally } from '../../tallies/index.js'
import { trialCount } from '../estimates/batch.js'
import { exactly } from '../estimates/index.js'
import { type StudyTrials, summariesOf, total } from '../run/study-trials.js'
import { durabilityByFormula } from '../unseen/index.js'
import { hasUnreadableBlocks, isScheduled } from './determined.js'

export const durabilityTallies = ({ trials }: StudyTrials, s: number): DurabilityTally[] =>
  summariesOf(trials, s).flatMap(summary => summary.durability ?? [])

/** Why no erasure can destroy the data of a service in its first year; null if one can. */
export function whyDurable(plan: Plan, s: number): string | null {
  const store = plan.dataStores.find(({ service }) => service === s)
  if (store === undefined) return 'nothing erases its nodes'
  if (hasUnreadableBlocks(plan, s)) return null
  const erasers = store.erasers.map(source => plan.sources[source])
  const erased = new Set(erasers.flatMap(({ effect, nodes }) => placesErased(plan.scenario, s, effect, nodes)))
  const isSafe =
    !canLoseData(store, erased) ||
    (erasers.every(({ lifetime }) => lifetime === null) && durabilityByFormula(plan, s)?.loss.high === 0)
  return isSafe ? 'erasures cannot take enough replicas of a shard' : null
}

/** Null if no trial began a year from all new. A year that the horizon cuts short may end either way. */
export function lossOfData(study: StudyTrials, s: number, level: number): Estimate | null {
  const { plan } = study
  const tallies = durabilityTallies(study, s)
  const [lost, intact, censored] = (['lost', 'intact', 'censored'] as const).map(key => total(tallies, one => one[key]))
  const why = lost === 0 ? whyDurable(plan, s) : null
  if (why !== null) return exactly(0, level, why)
  const years = lost + intact + censored
  if (years === 0) return null
  const { erasers, isPlaced } = plan.dataStores.find(({ service }) => service === s)!
  if (
    isPlaced &&
    censored === 0 &&
    !hasUnreadableBlocks(plan, s) &&
    erasers.every(source => isScheduled(plan, plan.sources[source]))
  )
    return exactly(lost / years, level, 'nothing is random')
  const seen = clopperPearson(lost, years, level)
  if (censored === 0) return seen
  return {
    ...seen,
    high: clopperPearson(lost + censored, years, level).high,
    method: `${seen.method}, ${censored} censored`,
  }
}

/** With more trials than this, `solve` is the way to a verdict. */
const PRACTICAL = 100_000

/** Says why trials leave a target on durability open, and what would decide it. */
export function withLossRemedy(study: StudyTrials, s: number, result: ExpectationResult): ExpectationResult {
  if (result.verdict !== 'unknown' || study.trials.length === 0) return result
  const { observed, threshold, op } = result
  const solved = durabilityByFormula(study.plan, s)?.loss
  const isKnown = solved !== undefined && solved.high <= 2 * solved.low
  const figure = !isKnown
    ? undefined
    : `${solved.low === solved.high ? '' : 'about '}${formatAvailability(solved.value)}`
  const remedy = figure === undefined ? '' : `; \`nines solve\` gives ${figure}`
  const open = (why: string): ExpectationResult => ({ ...result, why: why + remedy, moreTrials: null })
  if (observed === null) return open('no trial starts new, as with `start: new`')
  if (durabilityTallies(study, s).some(({ censored }) => censored > 0)) return open('a trial is shorter than a year')
  if (observed.value > 0) return result
  // Without a loss, the bound falls with the number of trials.
  const needed = Math.ceil((trialCount(study.trials) * observed.high) / threshold) - trialCount(study.trials)
  const mayPass = op.startsWith('>') && needed <= PRACTICAL && (solved?.value ?? 0) < threshold / 4
  return mayPass ? { ...open('no trial lost data'), moreTrials: Math.max(1, needed) } : open('no trial lost data')
}
