import { BLIND, limitOfServers, type PolicyTraits } from '../traits.js'
import type { HaproxyBalance, HaproxyConfig } from './config.js'
import { mostAtOnce } from './limits.js'

/** By the management guide (`set weight`), algorithms on a static map accept only 0 and the weight of the configuration. */
function traitsOfAlgorithm(balance: HaproxyBalance): Partial<PolicyTraits> {
  switch (balance.by) {
    case 'roundrobin':
      return { placement: 'in-turn' }
    case 'static-rr':
      return { placement: 'in-turn', runTimeWeights: 'fixed' }
    case 'leastconn':
      return { placement: 'fewest', watchesRequests: true }
    case 'first':
      // It goes by the numbers of the servers.
      return { watchesRequests: true, runTimeWeights: 'ignored' }
    case 'random':
      return { watchesRequests: balance.draws !== 1 || Boolean(balance.balanceFactor) }
    case 'source':
    case 'uri':
    case 'key':
    case 'hash':
    case 'url_param':
      return {
        hashesKeys: true,
        watchesRequests: Boolean(balance.balanceFactor),
        runTimeWeights: balance.type === 'consistent' ? 'taken' : 'fixed',
      }
  }
}

function traitsOfServers({ servers = [], queueTimeout }: Partial<HaproxyConfig>): Partial<PolicyTraits> {
  const limited = servers.find(server => mostAtOnce(server) > 0)
  if (limited === undefined) return {}
  return {
    watchesRequests: true,
    obstacleToConnections: { kind: 'queues', option: limited.maxconn ? 'maxconn' : 'minconn' },
    // A server may have its `maxconn` only from `fullconn` requests in the whole backend. Those are reached as a queue grows.
    limit: limitOfServers(servers.map(mostAtOnce), { queues: true, timeout: queueTimeout }),
  }
}

export function haproxyTraits(config: Partial<HaproxyConfig>): PolicyTraits {
  const { balance = { by: 'roundrobin' }, totalMaxconn = 0 } = config
  const traits: PolicyTraits = {
    ...BLIND,
    retries: 'own',
    isProduct: true,
    ...traitsOfAlgorithm(balance),
    ...traitsOfServers(config),
  }
  if (totalMaxconn === 0) return traits
  const { limit, obstacleToConnections } = traits
  return {
    ...traits,
    obstacleToConnections: obstacleToConnections ?? { kind: 'queues', option: 'total-maxconn' },
    limit: {
      ...limit,
      perServer: serving => Math.min(totalMaxconn / serving, limit?.perServer(serving) ?? Infinity),
      queues: true,
      // Without `option abortonclose`, HAProxy takes a closed connection for a client that has only finished sending.
      outlastsClients: true,
    },
  }
}
