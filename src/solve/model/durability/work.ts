/**
 * The rough cost of each kind of step, in multiplications. These are estimates without a derivation. They decide only when a
 * formula gives up, which it then says.
 */
export const WORK = {
  /** One term of a convolution. */
  pair: 4,
  /** One entry of a distribution in one step. */
  step: 10,
  /** One entry of a key, or of a table that is looked up. */
  lookUp: 20,
  state: 30,
  /** One value of a renewal function, or the set-up of one table. */
  renewal: 100,
  layerAtMoment: 1000,
} as const
