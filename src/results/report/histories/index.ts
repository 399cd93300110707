export type { BrokenHistory, Judged } from './facts.js'
export { type HistoryFormat, renderHistories } from './report.js'
