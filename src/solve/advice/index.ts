/**
 * Which changes to a scenario would reduce its downtime: a table of remedies, a search, and formulas as one judge.
 *
 * Advice is one table, one search and two judges. `remedies.ts` maps causes to edits of the file, and `to-target.ts`
 * chooses among them. Formulas judge here. A comparison judges in `app/library/advice`, because `simulate` and
 * `solve/advice` may not import each other. Both count work, not time, so every machine gives the same advice. A
 * passing run loads neither. `changes` and `nextNine` need no edits, so they tune the model where that is quicker than
 * reading the file again.
 */
export { AT_LIMIT, adviceByFormula, adviceByShares, adviceOf, adviceOnTarget, NO_FILE, noAdvice } from './advise.js'
export { withDurabilityAdvice } from './durability.js'
export { adviceOnLosses, lossOptions } from './keeping-data.js'
export { improvements } from './next-nine.js'
export { providersAlone } from './providers.js'
export { type Blame, unavailabilityOf } from './remedies.js'
export { LOAD } from './request-settings.js'
export { designWork, REREAD, readWork, Search } from './search.js'
export { downtimeTarget } from './targets.js'
export {
  awaitChangesToTarget,
  type Found,
  type Goal,
  type Judged,
  LEAST_GAIN,
  type Piece,
} from './to-target.js'
export { WorkPool } from './work-pool.js'
