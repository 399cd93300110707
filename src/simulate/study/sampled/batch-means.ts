/**
 * Estimates the share of failed requests in one long run by the method of batch means (Simulation Modeling and
 * Analysis, 2015, section 9.5.3). Successive requests are correlated, but long batches of them are nearly independent.
 *
 * Batch i of b has fᵢ failures among nᵢ requests. The share is the ratio estimate p = Σ fᵢ / Σ nᵢ. By the delta method
 * its variance is Σ rᵢ² / (b (b - 1)), with b - 1 degrees of freedom. The residual rᵢ is (fᵢ - p nᵢ) / n, where n is
 * the mean number of requests in a batch.
 */
import { studentQuantile, sum } from '../../../base/numerics/index.js'
import { type Moments, moments } from '../../../base/statistics/index.js'

/** With this many batches neighbours are joined, so that half as many batches are twice as long. */
export const mostBatches = 64

/** The batches of one run. They grow longer as the run goes on, which weakens their correlation. */
export class BatchMeans {
  failed: number[] = []
  total: number[] = []
  /** Mean number of requests under way in each batch. */
  open: number[] = []

  /** Number of parts in a batch, and the sums of the parts in the current one. */
  #stretches = 1
  #begun = { stretches: 0, failed: 0, total: 0, open: 0 }

  /** Adds a part. All parts have the same length. */
  add(failed: number, total: number, open: number): void {
    const begun = this.#begun
    begun.stretches++
    begun.failed += failed
    begun.total += total
    begun.open += open
    if (begun.stretches < this.#stretches) return
    this.failed.push(begun.failed)
    this.total.push(begun.total)
    this.open.push(begun.open / begun.stretches)
    this.#begun = { stretches: 0, failed: 0, total: 0, open: 0 }
    if (this.total.length < mostBatches) return
    this.#stretches *= 2
    this.failed = pairs(this.failed)
    this.total = pairs(this.total)
    this.open = pairs(this.open).map(two => two / 2)
  }

  get count(): number {
    return this.total.length
  }

  share(): ShareOfBatches {
    const requests = sum(this.total)
    const failed = sum(this.failed)
    const b = this.count
    if (requests === 0 || b < 2) return { share: 0, variance: 0, dof: 1, half: 0, requests, failed, follows: 0 }
    const share = failed / requests
    const meanRequests = requests / b
    const residuals = this.failed.map((f, i) => (f - share * this.total[i]) / meanRequests)
    const squares = sum(residuals.map(r => r * r))
    const lagOneProducts = sum(residuals.slice(1).map((r, i) => r * residuals[i]))
    // Batches can agree by chance. So the variance is at least that of a Poisson count of the rarer outcome, failure or
    // success, with one more event than was seen.
    const varianceFloor = (Math.min(failed, requests - failed) + 1) / (requests * requests)
    const variance = Math.max(squares / (b * (b - 1)), varianceFloor)
    const half = studentQuantile(0.975, b - 1) * Math.sqrt(variance)
    return { share, variance, dof: b - 1, half, requests, failed, follows: squares > 0 ? lagOneProducts / squares : 0 }
  }

  /**
   * Whether neighbouring batches are positively correlated, by a one-sided test at 5 %. The lag-one autocorrelation of
   * b independent batches is approximately normal, with the standard deviation 1 / √b.
   */
  dependent(): boolean {
    return this.share().follows > 1.645 / Math.sqrt(this.count)
  }

  /**
   * Why the run has not settled, or empty if it has. It has not if its second half has more requests under way than its
   * first, or a different share of failures. A change of the share up to `floor` is ignored.
   */
  unsettled(floor: number): string {
    const shares = this.failed.map((f, i) => (this.total[i] > 0 ? f / this.total[i] : 0))
    if (directionOfChange(this.open, 5) > 0) return 'ever more requests are under way'
    if (directionOfChange(shares, floor) !== 0) return 'the share that fails changes on the way'
    return ''
  }
}

export interface ShareOfBatches {
  readonly share: number
  readonly variance: number
  readonly dof: number
  /** Half-width at 95 %. */
  readonly half: number
  readonly requests: number
  readonly failed: number
  /** The lag-one autocorrelation of the residuals. */
  readonly follows: number
}

function pairs(values: readonly number[]): number[] {
  return Array.from({ length: Math.floor(values.length / 2) }, (_, i) => values[2 * i] + values[2 * i + 1])
}

/**
 * The sign of the change in the mean from the first half of the values to the second, or 0 if it may be chance. The
 * test is Welch's t, two-sided at 0.1 %, with the degrees of freedom of the smaller half. A long run would detect even
 * irrelevant changes, so the change must also exceed `smallestChange` and half of the smaller mean.
 */
function directionOfChange(values: readonly number[], smallestChange: number): number {
  const middle = Math.floor(values.length / 2)
  const early = moments(values.slice(0, middle)) as Moments | null
  const late = moments(values.slice(middle)) as Moments | null
  if (early === null || late === null) return 0
  const change = late.mean - early.mean
  if (Math.abs(change) <= smallestChange || Math.abs(change) <= Math.min(early.mean, late.mean) / 2) return 0
  const standardError = Math.sqrt(early.variance / early.count + late.variance / late.count)
  const limit = studentQuantile(0.9995, Math.max(1, Math.min(early.count, late.count) - 1)) * standardError
  return Math.abs(change) > limit ? Math.sign(change) : 0
}
