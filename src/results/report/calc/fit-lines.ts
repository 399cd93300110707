/** The lines of a fit for a scenario. Pasted into a node, they must give the outages and the downtime of their data. */

import { coefficientOfVariation, mean, quantile } from '../../../base/distributions/index.js'
import type { SampleKind } from '../../../base/incidents/index.js'
import type { FittedDistribution, FittedSample } from '../../../base/statistics/fit/index.js'
import { formatRounded, YEAR } from '../../../base/units/index.js'
import { asSetting, nearestMean } from '../format/duration-text.js'
import { threeDigits } from '../format/numbers.js'
import { plainNumber } from './numbers.js'

export type SampleWithKind = FittedSample & { readonly kind: SampleKind }
type BestFit = FittedDistribution['law']

/** What a list of incidents or a log says about one part. Times are in microseconds. */
export interface FittedRecord {
  /** The time in which it was observed. */
  readonly length: number
  /** Over the whole period, with overlapping incidents merged. Null if parts that never failed may be missing. */
  readonly means: { readonly up: number; readonly down: number } | null
}

export interface PastedLines {
  /** The line to paste, and the best fit as a comment if that is another. */
  readonly lines: readonly string[]
  readonly mean: number
  /** Why the line is not the best fit. */
  readonly reasons: readonly string[]
}

export const TITLES = { 'up-time': 'up time', 'repair-time': 'repair time', 'between-starts': 'time between starts' }

/** With a smaller share of ended times, the data says little about the mean. */
export const MOSTLY_ENDED = 0.8

/** How far a fitted mean may be from that of a record, and from that of a table of times. */
const MEAN_TOLERANCE = { record: 0.05, table: 0.1 }

/** The share by which a shape may change the number of failures. */
const COUNT_TOLERANCE = 0.1

/** Times of zero count here, although no fit has them: failures at one moment are still failures. */
export const observedMean = ({ total, ended, zeros }: FittedSample): number => total / (ended + zeros)

const censoredShare = ({ ended, censored }: FittedSample): number => censored / (ended + censored)
const hasMostlyEnded = (sample: FittedSample): boolean => 1 - censoredShare(sample) >= MOSTLY_ENDED

const timeText = (us: number, digits = 4): string => asSetting(nearestMean(us), digits)

export function printDistribution(distribution: BestFit): string {
  if (distribution.kind === 'exponential') return `{ exponential: ${timeText(distribution.mean)} }`
  if (distribution.kind === 'weibull')
    return `{ weibull: { shape: ${plainNumber(distribution.shape)}, scale: ${timeText(distribution.scale)} } }`
  // Four digits would lose a small spread.
  const digits = distribution.sigma < 0.05 ? 6 : 4
  const [median, p99] = [0.5, 0.99].map(p => timeText(quantile(distribution, p), digits))
  return median === p99 ? `{ constant: ${median} }` : `{ lognormal: { median: ${median}, p99: ${p99} } }`
}

function printWithMean(distribution: BestFit, average: number): string {
  if (distribution.kind === 'exponential') return printDistribution({ ...distribution, mean: average })
  const variation = coefficientOfVariation(distribution)
  if (distribution.kind === 'lognormal' && variation === 0) return `{ constant: ${timeText(average)} }`
  const shape =
    distribution.kind === 'weibull' ? `shape: ${plainNumber(distribution.shape)}` : `cv: ${plainNumber(variation)}`
  return `{ ${distribution.kind}: { mean: ${timeText(average)}, ${shape} } }`
}

/** @param record null for a table of times. The sample must have a fit. */
export function pastedLines(sample: SampleWithKind, record: FittedRecord | null): PastedLines {
  const isRepair = sample.kind === 'repair-time'
  const key = isRepair ? 'mttr' : 'mtbf'
  const [{ law: distribution }] = sample.fits
  const recorded = record?.means?.[isRepair ? 'down' : 'up']
  const observed = recorded ?? observedMean(sample)
  const ratio = mean(distribution) / observed
  // Censoring makes the time observed for each end differ from the true mean, so it widens the tolerance, and much of it
  // leaves nothing to compare.
  const isMeanOff =
    recorded === undefined
      ? hasMostlyEnded(sample) && Math.abs(ratio - 1) > MEAN_TOLERANCE.table + 2 * censoredShare(sample)
      : Math.abs(ratio - 1) > MEAN_TOLERANCE.record
  const reasons = isMeanOff ? [explainMean(sample, ratio, record)] : []
  const instead = (line: string, more: readonly string[]): PastedLines => ({
    lines: [`${key}: ${line}`, `# ${key}: ${printDistribution(distribution)}   # the best fit`],
    mean: observed,
    reasons: [...reasons, ...more],
  })
  if (!isRepair && changesCount(sample, record, observed)) {
    const how = coefficientOfVariation(distribution) > 1 ? 'more' : 'less'
    return instead(printDistribution({ kind: 'exponential', mean: observed }), [
      `A simulated part starts new, and with the fitted shape it would fail ${how} often than in the file. So the line to paste is exponential. To keep the shape, write \`${key}: ${printWithMean(distribution, observed)}\`, and \`start: steady\` at the top of the scenario.`,
    ])
  }
  // The coefficient of variation of n positive numbers is below the root of n. A fit that varies more has much of its
  // mean in repairs far longer than any in the file, which few trials see and the horizon cuts off.
  const widest = Math.sqrt(sample.ended)
  if (
    isRepair &&
    distribution.kind !== 'exponential' &&
    hasMostlyEnded(sample) &&
    coefficientOfVariation(distribution) > widest
  ) {
    return instead(`{ lognormal: { mean: ${timeText(observed)}, cv: ${plainNumber(widest)} } }`, [
      `The fit of the repair time varies more than ${sample.ended} times can, so the line to paste has a shorter tail.`,
    ])
  }
  if (isMeanOff) return instead(printWithMean(distribution, observed), [])
  return { lines: [`${key}: ${printDistribution(distribution)}`], mean: mean(distribution), reasons }
}

function explainMean({ kind }: SampleWithKind, ratio: number, record: FittedRecord | null): string {
  const whose = !record?.means
    ? 'the observed one'
    : kind === 'repair-time'
      ? 'that of the outages, in which overlapping incidents count once'
      : `that of the whole period of ${formatRounded(record.length)}, which \`--from\` and \`--to\` set`
  const pasted = record?.means ? 'the latter' : whose
  return `The fitted mean of the ${TITLES[kind]} is ${threeDigits(ratio)} times ${whose}. Availability depends mostly on the mean, so the line to paste has ${pasted}.`
}

/**
 * Whether a part that starts new would fail much more or less often than its mean says. By the renewal theorem, it has
 * t / mean + (cv² − 1) / 2 failures in a long time t. Most scenarios last a year, so a longer record counts as one.
 */
function changesCount(sample: SampleWithKind, record: FittedRecord | null, average: number): boolean {
  // Lives that are mostly unfinished are those of new parts, as in a simulation.
  if (record === null && !hasMostlyEnded(sample)) return false
  const variation = coefficientOfVariation(sample.fits[0].law)
  const failures = record === null ? sample.ended : Math.min(record.length, YEAR) / average
  return Math.abs(variation * variation - 1) / 2 > COUNT_TOLERANCE * failures
}
