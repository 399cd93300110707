import { BY_OPEN_REQUESTS, limitOfServers, type PolicyTraits } from '../traits.js'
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

/** Under every method, nginx counts the failures of its requests. */
export function nginxTraits({ method = 'round-robin', servers = [] }: Partial<NginxConfig>): PolicyTraits {
  const limits = servers.map(({ maxConns = 0 }) => maxConns)
  return {
    ...BY_OPEN_REQUESTS,
    ...OF_METHOD[method],
    retries: 'own',
    isProduct: true,
    limit: limitOfServers(limits, { queues: false }),
  }
}
