/** Numbers that several formulas share. */

/** A time counts as long at this quantile. It is a convention for lengths that few occurrences exceed, and no bound. */
export const LONG_QUANTILE = 0.99

/** A chance that is 1 except for the rounding of many terms. */
export const NEARLY_CERTAIN = 1 - 1e-9
