/** A record and the service that `--against` compares it with must count the same hours. */
import { hoursOf, parseHours } from '../../base/units/index.js'
import { shellCommand } from '../../results/index.js'
import type { Environment } from './environment.js'
import { usageError } from './failure.js'

function windowsIn(texts: readonly string[]): string {
  const windows = texts.map(parseHours).flatMap(parsed => (parsed.ok ? parsed.value.windows : []))
  return hoursOf('', windows).windows.join()
}

/** @param own the hours of the service as they are written; null if it counts all */
export function requireSameHours(
  recorded: readonly string[],
  own: string | null,
  file: string,
  environment: Environment,
): void {
  const listed = recorded.join('; ')
  if (own === null) {
    if (recorded.length === 0) return
    const message = `\`${file}\` counts only service hours, and the service counts all hours`
    throw usageError(environment, message, `write it again without --hours, or give the service \`hours: ${listed}\``)
  }
  // A record may have its zone in --zone, where a scenario has an offset.
  const local = own.replace(/\s+(?:UTC)?[+-]\d\d:?\d\d/g, '')
  if (recorded.length > 0 && [own, local].some(text => windowsIn([text]) === windowsIn(recorded))) return
  const message = `\`${file}\` counts ${listed || 'all hours'}, and the service counts ${own}`
  throw usageError(environment, message, `write it again with ${shellCommand(['--hours', own])}`)
}
