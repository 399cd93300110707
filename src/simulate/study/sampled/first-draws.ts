/** Which strata get a simulation at all. The interval assumes that all requests of the others fail, and are slow. */
import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import { withMetric } from '../../../results/index.js'
import { COMMON, lengthOfWindows, shareOfRequests } from './draws.js'
import { type AnyStratum, boundUnseen } from './errors.js'
import { type Goal, LEVEL } from './goals.js'
import type { Strata } from './strata.js'
import { StateStratum } from './stratum.js'

/** The strata without a draw may have this share of the tolerance. The rest is for the errors of those with draws. */
const SHARE_OF_UNKNOWN = 1 / 4
/** Beyond the usual budget that share is this many times larger, so that it is the whole estimate, and grows with the square of the work. */
const OVER_BUDGET = 4
/** An outage surely fails requests, and other changes mostly fail few. So a bound in its place would bias the estimate more. */
const WEIGHT_OF_OUTAGE = 4
/** At least so many strata get their first draw in a round. Not all do, because what they show changes the tolerance. */
const FIRST_BATCH = 12

/**
 * The strata without a draw that could matter if all their requests failed, the largest first.
 *
 * @param budgets the work so far, as a multiple of the usual budget
 */
export function firstToSimulate(strata: Strata, goals: readonly Goal[], budgets: number): AnyStratum[] {
  const changes = [...strata.changes.values()]
  const all = [...strata.states.filter(({ settling }) => settling !== null), ...changes]
  const harm = (one: AnyStratum): number => shareOfRequests(strata, one) * (one.hasOutage ? WEIGHT_OF_OUTAGE : 1)
  const left = all.filter(one => one.draws.length === 0 && one.requests > 0).sort((a, b) => harm(a) - harm(b))
  const drawnChanges = changes.filter(({ draws }) => draws.length > 0).length
  const ofFailures = goals.map(goal => toleratedShare(strata, goal, budgets, drawnChanges >= FIRST_BATCH))
  let room = SHARE_OF_UNKNOWN * Math.min(...ofFailures, ...sharesAboveQuantiles(strata))
  // One change is always simulated, so that the report can show what it does.
  const shown = drawnChanges === 0 ? left.findLast(one => !(one instanceof StateStratum)) : undefined
  const large = left.filter(one => (room -= harm(one)) < 0 || one === shown).reverse()
  // States are cheap, and their failures may make most changes negligible.
  const states = large.filter(one => one instanceof StateStratum)
  const next = left.length === all.length && states.length > 0 ? states : large
  return next.slice(0, Math.max(FIRST_BATCH, all.length - left.length))
}

function toleratedShare({ plan }: Strata, { error }: Goal, budgets: number, hasLargestChanges: boolean): number {
  const { floor, precision } = plan.scenario.traffic!
  const share = error.failed / (error.requests || 1)
  if (budgets < 1) return Math.max(precision * share, Math.min(floor, share))
  // While the simulated strata may hide far more, further draws of those come first.
  const unseen = hasLargestChanges ? boundUnseen(error.parts, LEVEL) / (error.requests || 1) : 0
  return Math.max(precision * share, Math.min(floor, OVER_BUDGET * budgets * budgets * share || floor), unseen)
}

/** Unknown requests move the upper end of a quantile by their share of those above it, however many requests fail. */
const sharesAboveQuantiles = ({ plan: { scenario } }: Strata): number[] =>
  withMetric(scenario.expectations, 'latency').flatMap(({ quantile }) => (quantile < 1 ? [1 - quantile] : []))

/**
 * The requests in windows that give quantiles of the latency. Without a target they put 200 above the p99 of the report.
 * With one, the 400 above its quantile are a Poisson count that varies by 5%, which is the default `precision`.
 */
const FOR_LATENCY = { usual: 20_000, withTarget: 100_000, above: 400 }

/**
 * With eight windows, Student's t is within a fifth of its limit. Three must do where eight would take more than this share
 * of the sample, which changes may need. Latency alone asks for at most 64.
 */
const WINDOWS = { usual: 8, least: 3, share: 1 / 4, most: 64 }

/** The draws that a simulated stratum has in any case. */
export function leastDraws(strata: Strata, stratum: AnyStratum): number {
  if (!(stratum instanceof StateStratum)) return 1
  const forTargets = withMetric(strata.plan.scenario.expectations, 'latency').map(({ quantile }) =>
    Math.max(FOR_LATENCY.withTarget, quantile < 1 ? FOR_LATENCY.above / (1 - quantile) : 0),
  )
  const share = shareOfRequests(strata, stratum)
  const requests = share * Math.min(strata.size, Math.max(FOR_LATENCY.usual, ...forTargets))
  const inWindow = (sum(stratum.rates) * lengthOfWindows(strata, stratum)) / SECOND
  const affordable = Math.max(WINDOWS.least, (WINDOWS.share * strata.size) / inWindow)
  return Math.ceil(
    Math.max(share >= COMMON ? Math.min(WINDOWS.usual, affordable) : 1, Math.min(WINDOWS.most, requests / inWindow)),
  )
}
