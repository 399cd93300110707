/** A record and the service that `--against` holds it to must count the same hours. */
import { type Hours, hoursFrom, hoursOf, parseHours } from '../../base/units/index.js'
import { shellCommand } from '../../results/index.js'
import { type Scenario, startInWeek } from '../../scenario/index.js'
import type { Environment } from './environment.js'
import { usageError } from './failure.js'

/** The hours of a service from Monday 00:00 UTC; null if it counts all. */
export function hoursInWeek({ services, startDate }: Scenario, service: string): Hours | null {
  const hours = services.find(({ id }) => id === service)?.hours
  return hours === undefined ? null : hoursFrom(hours, -startInWeek(startDate))
}

function windowsIn(texts: readonly string[]): string {
  const windows = texts.map(parseHours).flatMap(parsed => (parsed.ok ? parsed.value.windows : []))
  return hoursOf('', windows).windows.join()
}

/** @param recorded the field `serviceTime.hours` of a record */
export function requireSameHours(recorded: unknown, own: Hours | null, file: string, environment: Environment): void {
  const texts = Array.isArray(recorded) ? recorded.map(String) : []
  if (own === null) {
    if (texts.length === 0) return
    const message = `\`${file}\` counts only service hours, and the service counts all hours`
    throw usageError(
      environment,
      message,
      `write it again without --hours, or give the service \`hours: ${texts.join('; ')}\``,
    )
  }
  // A record has its zone in --zone, where a scenario has an offset.
  const local = own.text.replace(/\s+(?:UTC)?[+-]\d\d:?\d\d/g, '')
  if (texts.length > 0 && [own.windows.join(), windowsIn([local])].includes(windowsIn(texts))) return
  const message = `\`${file}\` counts ${texts.join('; ') || 'all hours'}, and the service counts ${own.text}`
  throw usageError(environment, message, `write it again with ${shellCommand(['--hours', own.text])}`)
}
