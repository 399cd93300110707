import type { RunResult } from '../run/result.js'

/**
 * The service whose worst outage `nines trace FILE` shows: the first that misses a target, else the first with a target,
 * else the first. Services without an outage are passed over, so it is null if none has one.
 */
export function tracedService({ services, workloads, expectations }: RunResult): string | null {
  const missed = expectations.filter(({ verdict }) => verdict === 'fail')
  const targeted = [...missed, ...expectations].map(
    ({ subject }) =>
      services.find(({ id }) => id === subject)?.id ?? workloads.find(({ id }) => id === subject)?.service,
  )
  const down = services.filter(({ outages }) => outages.longest !== null).map(({ id }) => id)
  return [...targeted, ...down].find(id => id !== undefined && down.includes(id)) ?? null
}
