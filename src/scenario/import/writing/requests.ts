/** The keys with which a workload in the user's own file finds its way through the services of containers and pods. */
import { entry, guess, type OutputEntry, quoted, unlessEmpty } from '../entry.js'
import { figures } from '../figures.js'
import { concurrencyOf } from '../products/concurrency.js'
import { isTool } from '../products/roles.js'
import { type JoinedService, unitsOf } from './service.js'

/** Each request calls each dependency once, one after the other. A store only coordinates with what it depends on. */
export function callsOf(service: JoinedService): OutputEntry[] {
  if (service.product !== undefined || unitsOf(service).every(isTool)) return []
  const calls = [...service.dependencies].flatMap(([other, { value, off }]) => {
    const isCalled = unitsOf(other).length > 0 || other.provider !== undefined || other.pool !== undefined
    const settings = [entry('to', quoted(other.name)), figures.callTime, figures.callTimeout]
    return off || !isCalled ? [] : [entry('-', value === 'soft' ? [...settings, entry('optional', true)] : settings)]
  })
  return unlessEmpty('calls', calls)
}

/** That of the first unit stands for all, because the units of a service replace each other. */
export function concurrencyIn(service: JoinedService): OutputEntry[] {
  const [unit] = unitsOf(service)
  const found = unit === undefined ? figures.concurrency : concurrencyOf(unit)
  // A proxy's file says nothing of its servers, so each backend has a guess of its own.
  if (service.pool !== undefined && found === figures.concurrency)
    return [guess('concurrency', 100, 'requests at once in a member')]
  return unit === undefined || unitsOf(service).every(isTool) ? [] : [found]
}

/** The same services without `calls`, for a graph that is too deep or too wide for them. */
export const withoutCalls = (entries: readonly OutputEntry[]): OutputEntry[] =>
  entries
    .filter(({ key }) => key !== 'calls')
    .map(one => (typeof one.value === 'string' ? one : { ...one, value: withoutCalls(one.value) }))
