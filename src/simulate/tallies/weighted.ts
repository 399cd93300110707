import { byText } from '../../base/numerics/index.js'
import { emptyHistogram, type Histogram } from '../../base/statistics/index.js'
import type { BreakerTally, RetryTally } from './requests.js'
import type { WorkloadSummary } from './trial-summary.js'

/** A weighted sum of tallies. A count in a sample represents more than one request. */
export class WeightedTally {
  #requests = 0
  #failed = 0
  #cancelled = 0
  #hedged = 0
  #retrying: RetryTally | null = null
  #breaker: BreakerTally | null = null
  readonly #errors = new Map<string, number>()
  readonly #charges = new Map<number, number>()
  readonly #latency = new WeightedHistogram()
  readonly #classes: { answered: number; failed: number; readonly latency: WeightedHistogram }[] = []

  add(summary: WorkloadSummary, weight: number): this {
    const { errors, charges = [], classes = [], retrying, breaker } = summary
    this.#requests += weight * summary.requests
    this.#failed += weight * summary.failed
    this.#cancelled += weight * (summary.cancelled ?? 0)
    this.#hedged += weight * (summary.hedged ?? 0)
    for (const { kind, count } of errors) this.#errors.set(kind, (this.#errors.get(kind) ?? 0) + weight * count)
    for (const { cause, count } of charges) this.#charges.set(cause, (this.#charges.get(cause) ?? 0) + weight * count)
    this.#latency.add(summary.latency, weight)
    for (const [c, tally] of classes.entries()) {
      const own = (this.#classes[c] ??= { answered: 0, failed: 0, latency: new WeightedHistogram() })
      own.answered += weight * tally.answered
      own.failed += weight * tally.failed
      own.latency.add(tally.latency, weight)
    }
    if (retrying !== undefined) {
      this.#retrying ??= { retries: 0, denied: 0, openBefore: 0, openAfter: 0 }
      this.#retrying.retries += weight * retrying.retries
      this.#retrying.denied += weight * retrying.denied
    }
    if (breaker !== undefined) {
      this.#breaker ??= { opened: 0, rejected: 0, withoutFault: { attempts: 0, failed: 0, opened: 0 } }
      this.#breaker.opened += weight * breaker.opened
      this.#breaker.rejected += weight * breaker.rejected
      for (const field of ['attempts', 'failed', 'opened'] as const)
        this.#breaker.withoutFault[field] += weight * breaker.withoutFault[field]
    }
    return this
  }

  /** The sum as a summary. Counts of latencies are rounded to whole numbers, and other counts are not. */
  summary(): WorkloadSummary {
    return {
      requests: Math.max(this.#requests, this.#failed),
      failed: this.#failed,
      errors: [...this.#errors].sort(([a], [b]) => byText(a, b)).map(([kind, count]) => ({ kind, count })),
      latency: this.#latency.whole(),
      charges: [...this.#charges].sort(([a], [b]) => a - b).map(([cause, count]) => ({ cause, count })),
      ...(this.#classes.length > 0 && {
        classes: this.#classes.map(({ answered, failed, latency }) => ({ answered, failed, latency: latency.whole() })),
      }),
      ...(this.#cancelled > 0 && { cancelled: this.#cancelled }),
      ...(this.#hedged > 0 && { hedged: this.#hedged }),
      ...(this.#retrying !== null && { retrying: { ...this.#retrying } }),
      ...(this.#breaker !== null && { breaker: structuredClone(this.#breaker) }),
    }
  }
}

const PART = 134217728

/** A histogram with fractional counts. */
export class WeightedHistogram {
  #first = 0
  #counts: number[] = []
  #sum = 0
  #min = 0
  #max = 0
  #any = false

  add(histogram: Histogram, weight: number): void {
    const { count, counts, first, min, max, sumHigh, sumLow } = histogram
    if (count === 0 || weight === 0) return
    if (!this.#any) this.#first = first
    if (first < this.#first) {
      this.#counts.unshift(...new Array<number>(this.#first - first).fill(0))
      this.#first = first
    }
    while (this.#first + this.#counts.length < first + counts.length) this.#counts.push(0)
    for (let i = 0; i < counts.length; i++) this.#counts[first + i - this.#first] += weight * counts[i]
    this.#sum += weight * (sumHigh * PART + sumLow)
    this.#min = this.#any ? Math.min(this.#min, min) : min
    this.#max = Math.max(this.#max, max)
    this.#any = true
  }

  /** Rounds the counts such that the count up to any bucket is exact to within a half. */
  whole(): Histogram {
    let exact = 0
    let given = 0
    const counts = this.#counts.map(count => {
      exact += count
      const all = Math.max(given, Math.round(exact))
      const own = all - given
      given = all
      return own
    })
    if (given === 0) return emptyHistogram()
    const sum = Math.max(0, Math.round(this.#sum))
    const sumHigh = Math.floor(sum / PART)
    return {
      count: given,
      min: this.#min,
      max: this.#max,
      sumHigh,
      sumLow: sum - sumHigh * PART,
      first: this.#first,
      counts,
    }
  }
}
