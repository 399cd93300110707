/**
 * Parses and prints quantities exactly. Durations and simulated times are whole microseconds in a number, up to 285
 * years. Availabilities are stored as unavailabilities, which keep their digits.
 */
export { type Allowance, isAllowance, parseAllowance } from './allowance.js'
export { formatAvailability, formatNines, isNines, nines, parseNines } from './availability.js'
export {
  BUDGET_WINDOWS,
  type BudgetWindow,
  type Calendar,
  describeCalendar,
  monthLength,
  quarterLength,
  windowBoundaries,
  windowLength,
  yearLength,
} from './calendar.js'
export { addMonths, type CivilDate, dateOfDay, dayNumber, daysInMonth, parseDate, printDate } from './civil.js'
export { grouped, inPercent, shareOf } from './decimal.js'
export {
  LONGEST_DURATION,
  LONGEST_MEAN,
  parseDuration,
  parseMeanDuration,
  parseSignedDuration,
} from './duration.js'
export { formatDuration, formatRounded, LONGEST_SHOWN, printDuration } from './duration-format.js'
export { DURATION_PATTERN, POSITIVE_DURATION_PATTERN } from './duration-pattern.js'
export {
  DAY,
  DURATION_UNITS,
  HOUR,
  MILLISECOND,
  MINUTE,
  SECOND,
  unitLength,
  WEEK,
  YEAR,
} from './duration-units.js'
export { FAILURE_RATE_PATTERN, isFailureRate, parseFailureRate } from './failure-rate.js'
export {
  afterOpenTime,
  closedTimes,
  type Hours,
  hoursFrom,
  hoursOf,
  isOpen,
  longestClosed,
  meanWait,
  nextOpening,
  openShare,
  openTimeUntil,
} from './hours.js'
export { namesWeekday, parseHours, parseTimeOfWeek, parseTimesOfWeek, printTimeOfWeek } from './hours-text.js'
export { fromIso } from './iso-duration.js'
export { countIn, NINES_IN_WORDS } from './nines-in-words.js'
export {
  awaitsRepair,
  byPhase,
  CHARGE_PHASES,
  type ChargePhase,
  OUTAGE_PHASES,
} from './outage-phases.js'
export { type Parsed, parseCorrecting, type Refusal } from './parsed.js'
export { formatRate, POSITIVE_RATE_PATTERN, parseRate, RATE_PATTERN } from './rate.js'
export {
  DRIFT_PATTERN,
  parsePartsPerMillion,
  parseRatio,
  printAvailability,
  printRatio,
  RATIO_PATTERN,
  type Ratio,
} from './ratio.js'
export { parseSize, SIZE_PATTERN } from './size.js'
