/** Which changes to a scenario would reduce its downtime, by formula. */
export { improvements } from './next-nine.js'
