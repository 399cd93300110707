import type { CreditTier } from '../../../scenario/index.js'

/** Tiers in ascending order. Each has a higher credit than the one before. */
export type CreditTiers = readonly CreditTier[]

/**
 * The share of the bill that is due for an unavailability, by the highest tier that it reaches; 0 if the promise is
 * kept.
 */
export function creditFor(tiers: CreditTiers, unavailability: number): number {
  let credit = 0
  for (const tier of tiers) if (unavailability > tier.above) credit = Math.max(credit, tier.credit)
  return credit
}
