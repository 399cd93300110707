/** The answer of `nines calc history`. Other commands do not load it. */
export { type HistoryFacts, historySummary } from './figures.js'
export { historyAnswer } from './history-answer.js'
