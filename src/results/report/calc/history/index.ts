/** The answer of `nines calc history`. Other commands do not load it. */
export { historyAnswer } from './history-answer.js'
