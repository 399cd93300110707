/** The figure of an advised change, with as much doubt as it has. */
import { formatNines } from '../../../base/units/index.js'
import { type Advice, type AdvisedChange, INFINITE_LATENCY, isAbout, type MetricBounds, traitsOf } from '../../index.js'
import { availabilityAfter, hedged } from '../format/exact.js'
import { duration } from '../format/numbers.js'
import { shareText } from '../format/percent-text.js'

/** An unavailability in the words of a target, such as `down`, `4m` and `a year`. */
export interface InMetric {
  readonly before: string
  figure(unavailability: number): string
  readonly after: string
  readonly isDowntime: boolean
  /** What a change leaves less of, if that is not downtime: `fewer` and `failed requests`. */
  readonly effect?: readonly [less: string, noun: string]
  /** The title of the column of figures. */
  readonly title?: string
}

/** The words for advice that stands with a target. Undefined for advice on downtime. */
export function wordsOfAdvice({ metric, target }: Pick<Advice, 'metric' | 'target'>): InMetric | undefined {
  const plain = { before: '', after: '', isDowntime: false }
  const good = (u: number): string => availabilityAfter(u, target)
  if (metric === undefined) return undefined
  if (isAbout(metric, 'latency')) return { ...plain, figure: duration, effect: ['less', 'latency'], title: 'latency' }
  if (isAbout(metric, 'minutes'))
    return { ...plain, figure: good, effect: ['fewer', 'bad minutes'], title: 'good minutes' }
  if (!isAbout(metric, 'periods'))
    return { ...plain, figure: good, effect: ['fewer', 'failed requests'], title: 'requests in time' }
  const periods = `${traitsOf(metric).counts}s`
  const title = `broken ${periods}`
  return { ...plain, figure: shareText, after: ` of ${periods}`, effect: ['fewer', title], title }
}

/** Advice on a latency with the quantiles in place of its shares, which is how reports show it. */
export function asShown(advice: Advice): Advice {
  if (advice.latency === undefined) return advice
  const shown = (all: readonly AdvisedChange[]): AdvisedChange[] =>
    all.map(one => ({ ...one, ...one.latency, unavailability: one.latency!.value }))
  return { ...advice, ...advice.latency, steps: shown(advice.steps), alternatives: shown(advice.alternatives) }
}

/** Undefined under a target on availability. Under one on another metric, a bare percentage would be taken for that. */
export function inMetricOf(target: { readonly metric: string } | undefined, year: number): InMetric | undefined {
  if (target === undefined || target.metric === 'availability') return undefined
  return target.metric === 'nines'
    ? { before: '', figure: u => formatNines(u), after: ' nines', isDowntime: false }
    : { before: 'down ', figure: u => duration(u * year), after: ' a year', isDowntime: true }
}

type Figures = Omit<AdvisedChange, 'instruction' | 'meets'> & { readonly meets?: boolean }

/** Doubts are printed if they add more than this share to the upper end of the confidence interval. */
const NOTABLE_DOUBT = 0.25

/**
 * `99.99986% ✓` from formulas, or `99.95% to 99.99%` where they have only a range. From trials, `99.954% ±0.005`, or
 * `about 99.998% (at worst 99.98%)` where the doubt is on one side.
 */
export function outcomeText(row: Figures, target?: number, inMetric?: InMetric): string {
  // The figure of such a change is only what its causes cost, and it may remove none of that.
  if (row.isBound) return 'untested'
  const words = inMetric ?? {
    before: '',
    figure: (u: number) => availabilityAfter(u, target),
    after: '',
    isDowntime: false,
  }
  const tick = row.meets ? ' ✓' : ''
  if (row.wideBounds !== undefined) return words.before + rangeText(row.wideBounds, words) + words.after + tick
  const { unavailability, isEstimate, margin = 0, high = unavailability + margin } = row
  const figure = words.figure(unavailability)
  const spread = marginText(margin, figure)
  const isDoubted = high > (1 + NOTABLE_DOUBT) * (unavailability + margin)
  // A target that the whole interval meets needs the reason why it has no tick.
  const lacksTick = !row.meets && target !== undefined && unavailability + margin <= target && high > target
  const isOneSided = spread === null || margin >= unavailability || lacksTick || isDoubted
  if (row.margin !== undefined && isOneSided) {
    const worst = high >= (row.latency ? INFINITE_LATENCY : 1) ? 'no bound' : hedged('at worst ', words.figure(high))
    return `${words.before}${hedged('about ', figure)}${words.after} (${worst})${tick}`
  }
  const qualifier = isEstimate && !spread ? 'about ' : ''
  return words.before + hedged(qualifier, figure) + words.after + (spread ?? '') + tick
}

/** A third of a second in a year. Below it, the better end of a range says nothing. */
const NEXT_TO_NOTHING = 1e-8

function rangeText({ low, high }: MetricBounds, { figure, isDowntime }: InMetric): string {
  if (high >= 1) return low === 0 ? 'no estimate' : hedged('at best ', figure(low))
  if (low < NEXT_TO_NOTHING) return hedged('at worst ', figure(high))
  const [first, last] = isDowntime ? [figure(low), figure(high)] : [figure(high), figure(low)]
  return first === last ? first : `${first} to ${last}`
}

/**
 * In points of a percentage, rounded up to its last digit. Empty where the rounding of that figure covers it, and null
 * where it would pass 100%.
 */
function marginText(margin: number, percentage: string): string | null {
  const [, whole, decimals] = /^(\d+)\.(\d+)%$/.exec(percentage) ?? []
  if (decimals === undefined) return ''
  const inLastDigits = margin * Number(`1e${decimals.length + 2}`)
  if (inLastDigits <= 0.5) return ''
  const shown = Math.ceil(inLastDigits)
  if (Number(whole + decimals) + shown > Number(`1e${decimals.length + 2}`)) return null
  return ` ±${(shown / Number(`1e${decimals.length}`)).toFixed(decimals.length)}`
}
