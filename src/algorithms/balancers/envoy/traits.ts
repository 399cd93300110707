import { BLIND, type Exclusion, type PolicyTraits, type RequestLimit } from '../traits.js'
import type { EnvoyBreakers, EnvoyConfig, EnvoyOutlierConfig } from './config.js'
import { intervalOf } from './outliers.js'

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

/** A count of 0 turns its rule off. Envoy rounds the number of hosts that it may eject down. */
function ejectionOf(outliers: EnvoyOutlierConfig, hosts: number): Exclusion {
  const { consecutive5xx = 5, consecutiveGateway = 0, consecutiveLocalOrigin = 5, splitLocalOrigin } = outliers
  const { successRate = true, localOriginSuccessRate = true, successRateHosts = 5 } = outliers
  const { baseEjection = 30e6, maxEjected = 10, alwaysEjectOne } = outliers
  const { failurePercentage, localOriginFailurePercentage } = outliers
  const { failureHosts = 5, failureThreshold = 85, failureRequests = 50 } = outliers
  const window = intervalOf(outliers)
  const counts = [consecutive5xx, consecutiveGateway, splitLocalOrigin ? consecutiveLocalOrigin : 0]
  const compares = (successRate || (splitLocalOrigin === true && localOriginSuccessRate)) && hosts >= successRateHosts
  const hasThreshold = (failurePercentage === true || localOriginFailurePercentage === true) && hosts >= failureHosts
  const failures = Math.min(...counts.filter(count => count > 0))
  return {
    length: baseEjection,
    failures,
    ...(failures === consecutive5xx && !splitLocalOrigin && { sureFor: baseEjection }),
    ...(compares && { comparesEvery: window }),
    ...(hasThreshold && { byShare: { share: failureThreshold / 100, window, minimum: failureRequests } }),
    countsErrorAnswers: true,
    most: Math.max(Math.floor((maxEjected * hosts) / 100), alwaysEjectOne ? 1 : 0),
  }
}

export function envoyTraits({
  servers = [],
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
    ...(outliers && {
      watchesRequests: true,
      obstacleToConnections: { kind: 'reads-answers', option: 'outliers' },
      exclusion: ejectionOf(outliers, servers.length),
    }),
  }
}
