/** Reports of `nines check` on protocols. Other commands do not load them. */
export { type CheckOutcome, renderChecks } from './documents.js'
export { renderCheckText } from './text.js'
