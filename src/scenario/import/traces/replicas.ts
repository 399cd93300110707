/** How many replicas a service has. Worker processes die with their pod or host, so they are not counted. */
import type { Sender } from './spans.js'

/** The times of the first and the last span. */
export interface Life {
  readonly first: number
  readonly last: number
}

export interface Replicas {
  /** Those that were alive at once, and all that were seen; 0 if spans do not tell them apart. */
  readonly alive: number
  readonly seen: number
  /** The hosts that were alive at once; 0 if none is named. */
  readonly hosts: number
  /** Whether only ids tell them apart, which each worker process may have. */
  readonly mayBeWorkers: boolean
}

export const NO_REPLICAS: Replicas = { alive: 0, seen: 0, hosts: 0, mayBeWorkers: false }

/** @param environment the one that is imported; processes of others count only if the service has none in it */
export function replicasOf(lives: ReadonlyMap<Sender, Life>, environment: string): Replicas {
  const all = [...lives.keys()]
  const inEnvironment = all.filter(sender => sender.environment === environment)
  const senders = inEnvironment.length > 0 ? inEnvironment : all
  const livesOf = (unit: 'pod' | 'container' | 'host' | 'instance'): Life[] =>
    [...Map.groupBy(senders, sender => sender[unit])].flatMap(([name, own]) =>
      name === '' ? [] : own.map(sender => lives.get(sender)!).reduce(joined),
    )
  const hosts = livesOf('host')
  const instances = livesOf('instance')
  const hostsOfProcesses = senders.some(({ hasProcessId }) => hasProcessId) ? hosts : []
  const units =
    [livesOf('pod'), livesOf('container'), hostsOfProcesses, instances].find(some => some.length > 0) ?? hosts
  const alive = aliveAtOnce(units)
  const hostsAlive = aliveAtOnce(hosts)
  return {
    alive,
    seen: units.length,
    hosts: hostsAlive,
    mayBeWorkers: units === instances && alive > Math.max(1, hostsAlive),
  }
}

export const joined = (a: Life, b: Life): Life => ({
  first: Math.min(a.first, b.first),
  last: Math.max(a.last, b.last),
})

/** Old and new instances overlap for a moment in a rolling update. A number counts if it lasts for this share of the time. */
const LASTING = 0.1

function aliveAtOnce(lives: readonly Life[]): number {
  const changes = lives.flatMap(({ first, last }) => [
    { time: first, by: 1 },
    { time: last, by: -1 },
  ])
  changes.sort((a, b) => a.time - b.time || b.by - a.by)
  const timeWith = new Array<number>(lives.length + 1).fill(0)
  let alive = 0
  for (const [i, { time, by }] of changes.entries()) {
    alive += by
    if (alive > 0) timeWith[alive] += changes[i + 1].time - time
  }
  let missing = LASTING * timeWith.reduce((sum, time) => sum + time, 0)
  for (let count = lives.length; count > 1; count--) {
    missing -= timeWith[count]
    if (missing < 0) return count
  }
  return Math.min(1, lives.length)
}
