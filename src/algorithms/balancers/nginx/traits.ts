import { BY_OPEN_REQUESTS, type Exclusion, limitOfServers, type PolicyTraits } from '../traits.js'
import type { NginxConfig } from './config.js'

/** nginx computes the tables of random choice and of hashes when it reads its configuration, so later weights are ignored. */
const OF_METHOD: Record<NginxConfig['method'], Partial<PolicyTraits>> = {
  'round-robin': { placement: 'in-turn' },
  'least-conn': { placement: 'fewest' },
  random: { runTimeWeights: 'ignored' },
  'random-two': {},
  'ip-hash': { hashesKeys: true, runTimeWeights: 'ignored' },
  hash: { hashesKeys: true, runTimeWeights: 'ignored' },
  'hash-consistent': { hashesKeys: true, runTimeWeights: 'ignored' },
}

/** nginx counts in whole seconds, and never gives up its only server. It holds an error answer against a server only if `next-on` has its status. */
function exclusionOf({ servers = [], nextOn = [] }: Partial<NginxConfig>): Exclusion | null {
  const counted = servers.filter(({ maxFails = 1 }) => maxFails > 0)
  if (counted.length === 0 || servers.length < 2) return null
  const length = counted.reduce((most, { failTimeout = 10 }) => Math.max(most, (failTimeout + 1) * 1e6), 0)
  const shortest = counted.reduce((least, { failTimeout = 10 }) => Math.min(least, failTimeout * 1e6), Infinity)
  return {
    length,
    failures: counted.reduce((least, { maxFails = 1 }) => Math.min(least, maxFails), Infinity),
    ...(servers.every(({ maxFails = 1 }) => maxFails === 1) && { sureFor: shortest }),
    within: length,
    countsErrorAnswers: nextOn.some(one => typeof one === 'number'),
    most: Infinity,
  }
}

/** Under every method, nginx counts the failures of its requests. */
export function nginxTraits(config: Partial<NginxConfig>): PolicyTraits {
  const { method = 'round-robin', servers = [] } = config
  const limits = servers.map(({ maxConns = 0 }) => maxConns)
  return {
    ...BY_OPEN_REQUESTS,
    ...OF_METHOD[method],
    retries: 'own',
    isProduct: true,
    limit: limitOfServers(limits, { queues: false }),
    exclusion: exclusionOf(config),
  }
}
