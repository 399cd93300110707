/** `nines/units`: durations, rates, availabilities and calendars. */

export {
  type BudgetWindow,
  type Calendar,
  type CivilDate,
  DAY,
  formatAvailability,
  formatDuration,
  formatNines,
  HOUR,
  MILLISECOND,
  MINUTE,
  type Parsed,
  parseDuration,
  parseRate,
  parseRatio,
  parseSize,
  type Ratio,
  type Refusal,
  SECOND,
  WEEK,
  YEAR,
} from '../../base/units/index.js'
