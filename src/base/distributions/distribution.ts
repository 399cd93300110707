/**
 * A probability distribution as plain data. Times are in microseconds and not rounded. The code that turns a draw into an event
 * rounds the absolute time.
 *
 * Every distribution describes a non-negative quantity.
 */
export type Distribution =
  | { readonly kind: 'constant'; readonly value: number }
  | { readonly kind: 'uniform'; readonly low: number; readonly high: number }
  | { readonly kind: 'exponential'; readonly mean: number }
  /** Survival exp(-(x/scale)^shape). */
  | { readonly kind: 'weibull'; readonly shape: number; readonly scale: number }
  /** The logarithm is normal with mean `mu` and standard deviation `sigma`. */
  | { readonly kind: 'lognormal'; readonly mu: number; readonly sigma: number }
  /** Mean shape * scale. A whole shape makes it an Erlang distribution. */
  | { readonly kind: 'gamma'; readonly shape: number; readonly scale: number }
  /** Survival (minimum/x)^shape for x >= minimum. */
  | { readonly kind: 'pareto'; readonly minimum: number; readonly shape: number }
  /** A draw of each part has the probability `weight`; the weights sum to one. A hyperexponential distribution is a mixture. */
  | { readonly kind: 'mixture'; readonly parts: readonly { readonly weight: number; readonly law: Distribution }[] }
  /**
   * The distribution under the condition that it is in [low, high]. `high` may be Infinity; files leave out the bound instead.
   */
  | { readonly kind: 'truncated'; readonly law: Distribution; readonly low: number; readonly high: number }
  | { readonly kind: 'shifted'; readonly law: Distribution; readonly by: number }
  /** Values with equal probability, in ascending order. */
  | { readonly kind: 'empirical'; readonly values: readonly number[] }
