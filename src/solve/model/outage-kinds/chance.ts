/**
 * The share of time in which something is true, and how often it begins: the derivative of the share along the failure
 * rates, per microsecond (Vesely 1970).
 */
export interface ShareAndRate {
  readonly share: number
  readonly rate: number
}

export const never: ShareAndRate = { share: 0, rate: 0 }
export const always: ShareAndRate = { share: 1, rate: 0 }

export const not = ({ share, rate }: ShareAndRate): ShareAndRate => ({ share: 1 - share, rate: -rate })

/** Both at once, for independent events. */
export const both = (a: ShareAndRate, b: ShareAndRate): ShareAndRate => ({
  share: a.share * b.share,
  rate: a.rate * b.share + a.share * b.rate,
})

export const plus = (a: ShareAndRate, b: ShareAndRate, times = 1): ShareAndRate => ({
  share: a.share + times * b.share,
  rate: a.rate + times * b.rate,
})

/** At least one of two independent events. This form keeps small shares exact. */
export const either = (a: ShareAndRate, b: ShareAndRate): ShareAndRate => plus(a, both(not(a), b))

/** Parts with equal failures. */
export interface EqualParts {
  readonly chance: ShareAndRate
  readonly count: number
}

/** Smaller probabilities are ignored. */
const negligible = 1e-40

/**
 * At least `needed` of the parts are down. Only the number of parts that are down is computed, and not which. The run
 * time is the number of parts times the width of that number's distribution.
 */
export function atLeast(needed: number, groups: readonly EqualParts[]): ShareAndRate {
  if (needed <= 0) return always
  const shares = new Float64Array(needed)
  const rates = new Float64Array(needed)
  shares[0] = 1
  let low = 0
  let high = 0
  let reached = never
  for (const { chance, count } of groups) {
    const { share: p, rate: w } = chance
    if (p === 0 && w === 0) continue
    for (let i = 0; i < count; i++) {
      if (high === needed - 1) reached = plus(reached, both({ share: shares[high], rate: rates[high] }, chance))
      else high++
      for (let j = high; j >= low; j--) {
        const [below, rateBelow] = j > low ? [shares[j - 1], rates[j - 1]] : [0, 0]
        rates[j] = rates[j] * (1 - p) - shares[j] * w + rateBelow * p + below * w
        shares[j] = shares[j] * (1 - p) + below * p
      }
      while (high > low && shares[high] < negligible) high = dropped(high, -1)
      while (low < high && shares[low] < negligible) low = dropped(low, 1)
    }
  }
  return reached

  function dropped(number: number, step: number): number {
    shares[number] = 0
    rates[number] = 0
    return number + step
  }
}
