/** The parameters of a distribution are not allowed, or the distribution has no such quantity. */
export class DistributionError extends RangeError {
  /** Kind of distribution, as in `Distribution['kind']`. */
  readonly distribution: string
  /** The invalid parameter. */
  readonly field: string
  readonly value: number
  /** What the parameter must be: `greater than zero`. */
  readonly requirement: string

  constructor(distribution: string, field: string, value: number, requirement: string) {
    super(`${distribution}: ${field} must be ${requirement}, not ${value}`)
    this.name = 'DistributionError'
    this.distribution = distribution
    this.field = field
    this.value = value
    this.requirement = requirement
  }
}

/** @throws {DistributionError} unless `value` is finite and above zero. */
export function requirePositive(distribution: string, field: string, value: number): void {
  if (!(value > 0 && value < Infinity))
    throw new DistributionError(distribution, field, value, 'finite and greater than zero')
}

/** @throws {DistributionError} unless `value` is finite and not negative. */
export function requireNonNegative(distribution: string, field: string, value: number): void {
  if (!(value >= 0 && value < Infinity))
    throw new DistributionError(distribution, field, value, 'finite and not negative')
}
