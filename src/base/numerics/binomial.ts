import { pow } from './pow.js'

/** The number of ways to choose k of n. Each partial product is such a number, so it is exact while it is small. */
export function choose(n: number, k: number): number {
  if (k > n) return 0
  let ways = 1
  for (let i = 1; i <= k; i++) ways = (ways * (n - k + i)) / i
  return ways
}

/** P(X ≥ m) for a binomial X, as a sum of positive terms from the largest down. */
export function binomialTail(n: number, m: number, p: number): number {
  if (m <= 0 || p === 1) return 1
  if (m > n || p === 0) return 0
  if (m > n * p) return sumOf(binomial(n, m, p), i => ((n - m - i) / (m + 1 + i)) * (p / (1 - p)), n - m)
  return 1 - sumOf(binomial(n, m - 1, p), i => ((m - 1 - i) / (n - m + 2 + i)) * ((1 - p) / p), m - 1)
}

/** Terms below this share of a sum do not change it. */
const NEGLIGIBLE = 1 / 2 ** 60

function sumOf(first: number, ratio: (i: number) => number, steps: number): number {
  let total = first
  let term = first
  for (let i = 0; i < steps && term > total * NEGLIGIBLE; i++) {
    term *= ratio(i)
    total += term
  }
  return total
}

/**
 * P(X = m) for a binomial X. Factors above and below 1 alternate, so that the product neither overflows nor underflows
 * early.
 */
export function binomial(n: number, m: number, p: number, q = 1 - p): number {
  if (m < 0 || m > n) return 0
  const few = Math.min(m, n - m)
  const [rare, common] = few === m ? [p, q] : [q, p]
  let product = 1
  let left = n - few
  for (let i = 1; i <= few; i++) {
    product *= ((n - few + i) / i) * rare
    for (; left > 0 && product > 1; left--) product *= common
  }
  return product * pow(common, left)
}

/**
 * The probabilities that X is 0, 1, … n. They are computed from the most likely number outwards, so that large terms do
 * not depend on small ones. Probabilities below 1e-308 are 0.
 *
 * @param q 1 - p, which may have more precision than p gives
 */
export function binomialDistribution(n: number, p: number, q = 1 - p): Float64Array {
  const distribution = new Float64Array(n + 1)
  const mode = p === 0 ? 0 : q === 0 ? n : Math.min(n, Math.floor((n + 1) * p))
  distribution[mode] = binomial(n, mode, p, q)
  for (let m = mode; m > 0 && distribution[m] > 0; m--)
    distribution[m - 1] = distribution[m] * (m / (n - m + 1)) * (q / p)
  for (let m = mode; m < n && distribution[m] > 0; m++)
    distribution[m + 1] = distribution[m] * ((n - m) / (m + 1)) * (p / q)
  return distribution
}
