import { say, words } from '../../base/diagnostics/index.js'
import type { ServiceEntry } from '../language/services.js'
import type { Service } from '../scenario.js'
import {
  alwaysNeeded,
  dependenciesFirst,
  hasPartialDependency,
  partialDependencies,
  servicesUsed,
} from '../services/nesting.js'
import { type Reading, report } from '../shape/reading.js'

/** Maximum length of a chain of dependencies. Each service reports on all below it, so work grows with its square. */
const longestChain = 2000

/** Reports a chain of `depends-on` and `of` that is too long. Circles are reported elsewhere, and end the count. */
export function checkDependencyDepth(
  entries: readonly ServiceEntry[],
  services: readonly Service[],
  reading: Reading,
): void {
  if (services.length <= longestChain) return
  const below = services.map(servicesUsed)
  const above: number[][] = services.map(() => [])
  for (const [s, needed] of below.entries()) for (const one of needed) above[one].push(s)
  const waiting = below.map(needed => needed.length)
  let level = [...services.keys()].filter(s => waiting[s] === 0)
  for (let depth = 0; depth <= longestChain; depth++)
    level = level.flatMap(s => above[s].filter(next => --waiting[next] === 0))
  if (level.length === 0) return
  const { name, namePlace } = entries[level[0]]
  report(reading, 'S204', namePlace, say`${name} has a chain of more than ${longestChain} dependencies below it`, {
    help: [words('name the services of a chain directly in one `depends-on`')],
  })
}

/** The simulator follows every chain of shares from a service to one that fails, and their number can double with each layer. */
const MOST_CHAINS = 10_000

export function checkChainsOfShares(
  entries: readonly ServiceEntry[],
  services: readonly Service[],
  reading: Reading,
): void {
  const s = findTooManyChains(services)
  if (s === null) return
  const { name, namePlace } = entries[s]
  report(reading, 'S204', namePlace, say`${name} has more than ${MOST_CHAINS} chains of shares below it`, {
    help: [words('name all that a route reaches in its own `depends-on`, each with its share of the requests')],
  })
}

/** The first service with more chains of shares than the simulator follows; null if there is none. */
export function findTooManyChains(services: readonly Service[]): number | null {
  if (!services.some(hasPartialDependency)) return null
  const chains = services.map(() => 0)
  for (const s of dependenciesFirst(services)) {
    const reached = new Set([s])
    for (const user of reached) {
      for (const next of [...(services[user].of ?? []), ...alwaysNeeded(services[user])]) reached.add(next)
      for (const { service } of partialDependencies(services[user])) chains[s] += 1 + chains[service]
    }
    if (chains[s] > MOST_CHAINS) return s
  }
  return null
}
