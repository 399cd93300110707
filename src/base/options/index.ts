/** Descriptions of options: their kinds, ranges and defaults. */
export { choice, flag, group, oneOf, positive, real, time, whole } from './builders.js'
export { filled } from './filled.js'
export type { Cases, Fields, Kind, Option, Options, Unit } from './option.js'
