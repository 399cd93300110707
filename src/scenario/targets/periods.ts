import { say, words } from '../../base/diagnostics/index.js'
import {
  formatDuration,
  MINUTE,
  parseDate,
  printDuration,
  windowBoundaries,
  yearLength,
} from '../../base/units/index.js'
import { isAbout, traitsOf } from '../../results/index.js'
import type { Root } from '../language/root.js'
import type { Scenario } from '../scenario.js'
import { type Reading, report } from '../shape/reading.js'
import { type Period, periodOf } from './metrics.js'

/** Boundaries of a trial's months or years from the start of measuring, without an incomplete last one. */
export function periodBoundaries({ calendar, startDate, horizon }: Scenario, period: Period): number[] {
  if (calendar !== 'gregorian') return windowBoundaries(calendar, period, horizon)
  const start = parseDate(startDate)
  return start.ok ? windowBoundaries(calendar, period, horizon, start.value) : []
}

/** The period that a metric counts if a trial contains no whole one; otherwise null. */
export function missingPeriod(scenario: Scenario, metric: string): Period | 'minute' | null {
  if (isAbout(metric, 'minutes')) return scenario.horizon < MINUTE ? 'minute' : null
  const period = periodOf(metric)
  return period === null || periodBoundaries(scenario, period).length > 1 ? null : period
}

/** Horizons that contain a whole period in every calendar. */
const longEnough = { minute: '1m', month: '31d', year: '366d' } as const

/** Warns of expectations about periods that are longer than a trial. */
export function warnOfShortTrials({ expect }: Root, scenario: Scenario, reading: Reading): void {
  for (const [i, { metric, subject, period: asked }] of scenario.expectations.entries()) {
    const period = missingPeriod(scenario, metric)
    const line = expect[i].line
    const needed = asked ?? yearLength(scenario.calendar)
    if (traitsOf(metric).overPeriod && line !== null && needed > scenario.horizon) {
      const message = say`a trial of ${formatDuration(scenario.horizon)} cannot show ${formatDuration(needed)} without an outage`
      const help = [say`for ${'nines run'}, write ${`horizon: ${printDuration(needed)}`} or longer`]
      report(reading, 'S360', line.place, message, { help }, 'warning')
    }
    if (period === null || line === null) continue
    const { horizon, calendar } = scenario
    const whole = period === 'minute' ? period : `${period} of the ${calendar} calendar`
    const message = say`${`${metric}(${subject})`} cannot be checked: a trial of ${formatDuration(horizon)} contains no whole ${words(whole)}`
    const help = [say`write ${`horizon: ${longEnough[period]}`} or longer`]
    report(reading, 'S318', line.place, message, { help }, 'warning')
  }
}
