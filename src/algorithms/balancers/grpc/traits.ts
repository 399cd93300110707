import { BLIND, type PolicyTraits } from '../traits.js'
import type { GrpcConfig } from './config.js'

const OF_POLICY: Record<GrpcConfig['policy']['by'], Partial<PolicyTraits>> = {
  pick_first: {},
  round_robin: {},
  least_request: { watchesRequests: true },
  ring_hash: { hashesKeys: true, runTimeWeights: 'taken' },
  weighted_round_robin: { watchesRequests: true, usesLoadReports: true },
}

export function grpcTraits({ policy, outliers }: Partial<GrpcConfig>): PolicyTraits {
  return {
    ...BLIND,
    isProduct: true,
    runTimeWeights: 'ignored',
    obstacleToConnections: { kind: 'picks-each-call', option: null },
    runsInClient: true,
    ...(policy && OF_POLICY[policy.by]),
    ...(outliers && { watchesRequests: true }),
  }
}
