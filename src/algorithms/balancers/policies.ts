import type { KnownPolicy } from './description.js'
import { describedEnvoy } from './envoy/descriptor.js'
import { describedFinagle } from './finagle/descriptor.js'
import { describedWeightedRandom } from './generic/draws.js'
import { describedHashModulo } from './generic/hash-modulo.js'
import { describedJump } from './generic/jump.js'
import { describedEwma, describedPeakEwma } from './generic/latencies.js'
import { describedJoinIdleQueue, describedJoinShortestQueue, describedLeastRequest } from './generic/loads.js'
import { describedMaglev } from './generic/maglev.js'
import { describedPrequal } from './generic/prequal.js'
import { describedRendezvous } from './generic/rendezvous.js'
import { describedReportedLoad } from './generic/reported-load.js'
import { describedBoundedLoads, describedRing } from './generic/ring-rules.js'
import { describedSmoothWeighted } from './generic/rotations.js'
import { describedSubset } from './generic/subsets.js'
import { describedZoneAware } from './generic/zones.js'
import { describedGrpc } from './grpc/descriptor.js'
import { describedHaproxy } from './haproxy/descriptor.js'
import { describedKetama } from './ketama/ketama.js'
import { describedLinkerd } from './linkerd/descriptor.js'
import { describedNginx } from './nginx/descriptor.js'
import type { PolicySource } from './own/contract.js'
import { describedHash, describedLeastConnections, describedRandom, describedRoundRobin } from './plain-policies.js'
import type { RunTimeWeights } from './traits.js'

/** All policies, textbook ones first. */
export const policies: readonly KnownPolicy[] = [
  describedRoundRobin,
  describedSmoothWeighted,
  describedRandom,
  describedWeightedRandom,
  describedLeastConnections,
  describedHash,
  describedLeastRequest,
  describedJoinShortestQueue,
  describedJoinIdleQueue,
  describedEwma,
  describedPeakEwma,
  describedReportedLoad,
  describedHashModulo,
  describedRing,
  describedRendezvous,
  describedJump,
  describedMaglev,
  describedBoundedLoads,
  describedPrequal,
  describedZoneAware,
  describedSubset,
  describedKetama,
  describedHaproxy,
  describedNginx,
  describedEnvoy,
  describedGrpc,
  describedFinagle,
  describedLinkerd,
]

/** This policy depends on where the client is, which only the simulated world knows. */
export const NEAREST = 'nearest'

/** A policy from a user's module. */
export interface AdoptedPolicy extends KnownPolicy {
  readonly source: PolicySource
  /** Whether it can remember earlier requests and faults. For how long is not known. */
  readonly hasState: boolean
}

/** By name. `adoptPolicy` adds them before a scenario is read, and again in each worker thread. */
export const adoptedPolicies = new Map<string, AdoptedPolicy>()

/** The policy of that name, or null. */
export function policyNamed(name: string): KnownPolicy | null {
  return policies.find(({ description }) => description.name === name) ?? adoptedPolicies.get(name) ?? null
}

/** What a weight that is set at run time does, for the name of a policy and its configuration. */
export const runTimeWeights = (name: string, config: object): RunTimeWeights =>
  policyNamed(name)?.traitsOf(config).runTimeWeights ?? 'taken'
