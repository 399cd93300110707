import { binomial, binomialTail } from '../../../base/numerics/index.js'

/** A repairable unit: the share of time it is down, and its failures per microsecond; null if their rate is unknown. */
export interface Reliability {
  readonly unavailability: number
  readonly frequency: number | null
}

/**
 * Down if one of them is down: 1 − Π(1 − u). It is computed without a difference, which would lose the digits of a
 * small u.
 */
export function series(parts: readonly Reliability[]): Reliability {
  let unavailability = 0
  let frequency: number | null = 0
  for (const part of parts) {
    frequency = both(frequency, 1 - part.unavailability, part.frequency, 1 - unavailability)
    unavailability += part.unavailability * (1 - unavailability)
  }
  return { unavailability, frequency }
}

/** Down if all of them are down. */
export function parallel(parts: readonly Reliability[]): Reliability {
  let unavailability = 1
  let frequency: number | null = 0
  for (const part of parts) {
    frequency = both(frequency, part.unavailability, part.frequency, unavailability)
    unavailability *= part.unavailability
  }
  return { unavailability, frequency }
}

/** w₁x₁ + w₂x₂; unknown if a frequency with a weight above zero is unknown. */
function both(w1: number | null, x1: number, w2: number | null, x2: number): number | null {
  if ((w1 === null && x1 > 0) || (w2 === null && x2 > 0)) return null
  return (w1 ?? 0) * x1 + (w2 ?? 0) * x2
}

/**
 * Up if k of n independent copies are up. It goes down when one more copy fails while exactly n − k are down (Barlow
 * and Proschan, Statistical Theory of Reliability, 1975, chapter 7).
 */
export function copies(k: number, n: number, { unavailability: u, frequency }: Reliability): Reliability {
  const critical = n * binomial(n - 1, n - k, u)
  return {
    unavailability: binomialTail(n, n - k + 1, u),
    frequency: critical === 0 ? 0 : frequency === null ? null : critical * frequency,
  }
}

/** Up if k of these are up, computed from the number of parts that are down. */
export function choice(k: number, parts: readonly Reliability[]): Reliability {
  const least = parts.length - k + 1
  const down = countsOf(parts, least)
  let frequency: number | null = 0
  for (const part of parts) {
    const others = countsOf(
      parts.filter(other => other !== part),
      least,
    )
    frequency = both(frequency, 1, part.frequency, others[least - 1])
  }
  return { unavailability: down[least], frequency }
}

/** The probabilities that 0, 1, … are down. The last one is that of `most` or more. */
function countsOf(parts: readonly Reliability[], most: number): Float64Array {
  const counts = new Float64Array(most + 1)
  counts[0] = 1
  for (const { unavailability: u } of parts) {
    counts[most] += counts[most - 1] * u
    for (let i = most - 1; i > 0; i--) counts[i] = counts[i] * (1 - u) + counts[i - 1] * u
    counts[0] *= 1 - u
  }
  return counts
}
