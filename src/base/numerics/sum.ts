/**
 * The sum of the values in the given order, with compensation (Neumaier 1974). The error does not grow with their
 * number unless they cancel. An empty sum is 0.
 */
export function sum(values: ArrayLike<number>): number {
  let total = 0
  let lost = 0
  for (let i = 0; i < values.length; i++) {
    const value = values[i]
    const next = total + value
    lost += Math.abs(total) >= Math.abs(value) ? total - next + value : value - next + total
    total = next
  }
  // `lost` is NaN if a value is infinite, and the plain total is then the result.
  return Number.isFinite(lost) ? total + lost : total
}

/** For each outcome of a distribution, the probability of it or a later one. */
export function tailsOf(masses: Iterable<number>): number[] {
  const tails = [...masses]
  for (let i = tails.length - 2; i >= 0; i--) tails[i] += tails[i + 1]
  return tails
}
