import { DAY, HOUR, MILLISECOND, MINUTE, SECOND } from '../../../base/units/index.js'

const ROUND_LENGTHS = [
  ...[1, 2, 5, 10, 20, 50, 100, 200, 500].map(n => n * MILLISECOND),
  ...[SECOND, MINUTE].flatMap(unit => [1, 2, 3, 5, 10, 15, 30].map(n => n * unit)),
  ...[1, 2, 3, 6, 12].map(n => n * HOUR),
]

/** The shortest round duration that is at least so long. */
export const roundLengthFrom = (least: number): number =>
  ROUND_LENGTHS.find(length => length >= least) ?? Math.ceil(least / DAY) * DAY
