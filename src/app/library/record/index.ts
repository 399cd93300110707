/** Holds a model against a record of real outages. */
export { withRecord } from './against.js'
export { UnfitPeriodError } from './periods.js'
