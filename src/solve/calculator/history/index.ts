/** What a list of incidents says about a period: availability by month, repair times, causes, and the next year. */
export { chanceOfMeeting } from './forecast.js'
export { historyOf } from './history.js'
export type { ServiceHours } from './service-time.js'
