/** Stale reads and conflicts as they follow from the rates of a service's load. The simulator and the solver share them. */

export { remembered } from '../remembered.js'
export {
  type Coordinator,
  clocksDiffer,
  hasTooManyChoices,
  quorumsOverlap,
  type RoundTrip,
  readersOf,
  sidesOf,
  writesOverlap,
} from './coordinator.js'
export { type KeyClass, keyClassesOf, keysWrittenByBoth, readSharesOf, writeSharesOf } from './key-classes.js'
export { withMarginsOfRates } from './margins.js'
export { coordinatorsOf, type ShardRates, shardRatesOf } from './shard-rates.js'
export { SteadyRates } from './steady-rates.js'
