/** Distributions as finitely many values, for sums and order statistics. */
export {
  allValuesOf,
  certainly,
  chanceAbove,
  type Discrete,
  discreteMean,
  discreteOf,
  discreteSum,
  kthSmallest,
} from './discrete.js'
