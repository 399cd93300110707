import { BLIND, type Exclusion, type PolicyTraits } from '../traits.js'
import type { GrpcConfig } from './config.js'
import { type GrpcOutlierConfig, grpcIntervalOf } from './outliers.js'

const OF_POLICY: Record<GrpcConfig['policy']['by'], Partial<PolicyTraits>> = {
  pick_first: {},
  round_robin: {},
  least_request: { watchesRequests: true },
  ring_hash: { hashesKeys: true, runTimeWeights: 'taken' },
  weighted_round_robin: { watchesRequests: true, usesLoadReports: true },
}

/** gRPC has no rule for failures in a row, and rounds the number of servers that it may eject up. */
function ejectionOf(outliers: GrpcOutlierConfig, servers: number): Exclusion | null {
  const { baseEjection = 30e6, maxEjected = 10, successRate, successRateHosts = 5 } = outliers
  const { failurePercentage, failureHosts = 5, failureThreshold = 85, failureRequests = 50 } = outliers
  const window = grpcIntervalOf(outliers)
  const compares = successRate === true && servers >= successRateHosts
  const hasThreshold = failurePercentage === true && servers >= failureHosts
  if (!compares && !hasThreshold) return null
  return {
    length: baseEjection,
    failures: Infinity,
    ...(compares && { comparesEvery: window }),
    ...(hasThreshold && { byShare: { share: failureThreshold / 100, window, minimum: failureRequests } }),
    countsErrorAnswers: true,
    most: Math.ceil((maxEjected * servers) / 100),
  }
}

export function grpcTraits({ servers = [], policy, outliers }: Partial<GrpcConfig>): PolicyTraits {
  return {
    ...BLIND,
    isProduct: true,
    runTimeWeights: 'ignored',
    obstacleToConnections: { kind: 'picks-each-call', option: null },
    runsInClient: true,
    ...(policy && OF_POLICY[policy.by]),
    ...(outliers && { watchesRequests: true, exclusion: ejectionOf(outliers, servers.length) }),
  }
}
