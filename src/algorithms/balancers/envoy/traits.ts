import { BLIND, type PolicyTraits, type RequestLimit } from '../traits.js'
import type { EnvoyBreakers, EnvoyConfig } from './config.js'

function traitsOfPolicy(policy: EnvoyConfig['policy']): Partial<PolicyTraits> {
  switch (policy.by) {
    case 'round-robin':
      return { placement: 'in-turn' }
    case 'random':
      return {}
    case 'least-request':
      return { watchesRequests: true }
    case 'ring-hash':
    case 'maglev':
      return { hashesKeys: true, watchesRequests: Boolean(policy.balanceFactor) }
  }
}

/** Envoy's limits hold for all hosts together, but it opens one connection to each in any case. */
const limitOfBreakers = ({ connections = 1024, requests = 1024 }: EnvoyBreakers): RequestLimit => ({
  perServer: serving => Math.min(Math.max(1, connections / serving), requests / serving),
  queues: true,
})

export function envoyTraits({
  policy = { by: 'round-robin' },
  breakers,
  outliers,
  reselections = 0,
}: Partial<EnvoyConfig>): PolicyTraits {
  return {
    ...BLIND,
    retries: reselections > 0 ? 'elsewhere' : 'anywhere',
    isProduct: true,
    ...traitsOfPolicy(policy),
    ...(breakers && {
      watchesRequests: true,
      obstacleToConnections: { kind: 'queues', option: 'breakers' },
      limit: limitOfBreakers(breakers),
    }),
    ...(outliers && { watchesRequests: true, obstacleToConnections: { kind: 'reads-answers', option: 'outliers' } }),
  }
}
