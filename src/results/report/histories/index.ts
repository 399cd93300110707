export type { BrokenHistory, HistoryOutcome } from './facts.js'
export { type HistoryFormat, renderHistories } from './report.js'
