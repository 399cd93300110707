import { MILLISECOND, SECOND } from '../../../base/units/index.js'
import { entry, type OutputEntry } from '../entry.js'
import { count, taken, takenIfSet, time } from '../values.js'
import { duration, rulesAt } from './passes.js'
import { inStream, type NginxStatement, parametersOf } from './statements.js'

const plainMilliseconds = time(text => Number(text) * MILLISECOND)

/**
 * The active check of an upstream: `check` of Tengine, or `health_check` of NGINX Plus. Both count consecutive results
 * as Envoy does, whose model stands in for them.
 */
export function checkOf(
  upstream: NginxStatement,
  passes: readonly NginxStatement[],
  http: readonly NginxStatement[],
): OutputEntry[] {
  const check = (line: NginxStatement, connectOnly: boolean, settings: OutputEntry[]): OutputEntry[] => {
    const model = entry('envoy', settings, undefined, 'the nearest model')
    return [entry('health-check', [model, entry('connect-only', connectOnly)], line.place)]
  }
  const own = upstream.inner.find(({ key }) => key === 'check')
  if (own !== undefined) {
    const given = parametersOf(own, 0)
    return check(own, (given.get('type')?.text ?? 'tcp') === 'tcp', [
      taken('interval', given.get('interval'), plainMilliseconds, 30 * SECOND),
      taken('timeout', given.get('timeout'), plainMilliseconds, SECOND),
      taken('unhealthy-threshold', given.get('fall'), count, 5),
      taken('healthy-threshold', given.get('rise'), count, 2),
    ])
  }
  for (const pass of passes) {
    const line = pass.parent?.inner.find(({ key }) => key === 'health_check')
    if (line === undefined) continue
    const given = parametersOf(line, 0)
    const { balancer, timeout } = rulesAt(pass, http)
    return check(line, inStream(line) && !given.has('match'), [
      taken('interval', given.get('interval'), duration, 5 * SECOND),
      { ...(balancer.find(({ key }) => key === 'connect-timeout') ?? timeout), key: 'timeout' },
      taken('unhealthy-threshold', given.get('fails'), count, 1),
      taken('healthy-threshold', given.get('passes'), count, 1),
      ...takenIfSet('jitter', given.get('jitter'), duration, 0),
    ])
  }
  return []
}
