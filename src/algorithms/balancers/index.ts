/**
 * Balancing policies and health checks, from textbooks and from products.
 *
 * Like protocols, they are state machines that a host drives. A policy is notified of attempts, health and load, and
 * says when it must be called next. The host also tells it where a request comes from, so the zones of clients are in
 * no digest. A user's policy is adapted to that contract (`algorithms/balancers/own`).
 * `scenario/services/own-modules.ts` tells workers and printed commands which modules to load.
 *
 * What other code needs to know of a policy is a required trait (`traits.ts`), never a list of names.
 */
export type { Cases, Kind, Option, Options, Unit } from '../../base/options/index.js'
export { filled } from '../../base/options/index.js'
export { canonicalPolicy, policyAliases } from './aliases.js'
export { LineError, VariableError } from './at-line.js'
export type { BalancerConfig, BalancerPolicy, BalancerState } from './balancer-for.js'
export { balancerFor, balancerPolicies } from './balancer-for.js'
export type {
  Backend,
  Balancer,
  Choice,
  Ending,
  LoadReport,
  Policy,
  PolicyEvent,
  Release,
  Request,
  RequestOrigin,
  Retry,
  ServerConfig,
} from './contract.js'
export type { DescribedPolicy, PlainDescription } from './description.js'
export type { EnvoyConfig, EnvoyOutlierConfig, EnvoyServerConfig } from './envoy/config.js'
export { envoy } from './envoy/envoy.js'
export type { FinagleConfig } from './finagle/config.js'
export { finagle } from './finagle/finagle.js'
export { weightedRandom } from './generic/draws.js'
export { hashModulo } from './generic/hash-modulo.js'
export { jump } from './generic/jump.js'
export { ewma, peakEwma } from './generic/latencies.js'
export { joinIdleQueue, joinShortestQueue, leastRequest } from './generic/loads.js'
export { maglev } from './generic/maglev.js'
export type { PrequalConfig, PrequalState } from './generic/prequal.js'
export { prequal } from './generic/prequal.js'
export { rendezvous } from './generic/rendezvous.js'
export { reportedLoad } from './generic/reported-load.js'
export { boundedLoads, ringHash } from './generic/ring-rules.js'
export { smoothWeighted } from './generic/rotations.js'
export { subset } from './generic/subsets.js'
export type { ZoneConfig } from './generic/zones.js'
export { zoneAware } from './generic/zones.js'
export type { GrpcConfig } from './grpc/config.js'
export { grpc } from './grpc/grpc.js'
export type { GrpcOutlierConfig } from './grpc/outliers.js'
export type {
  HaproxyBalance,
  HaproxyConfig,
  HaproxyHashing,
  HaproxyRetryOn,
  HaproxyServerConfig,
} from './haproxy/config.js'
export { haproxyConfig } from './haproxy/config-text.js'
export { haproxy } from './haproxy/haproxy.js'
export type { HaproxyState } from './haproxy/state.js'
export type { CheckResult, CheckTimeouts, HealthCheck, Verdict } from './health/contract.js'
export type { DescribedCheck } from './health/descriptor.js'
export { healthCheckNamed, healthChecks } from './health/descriptor.js'
export { envoyCheck } from './health/envoy-check.js'
export type { HaproxyCheckConfig, OnError } from './health/haproxy-check.js'
export { haproxyCheck, observeRequest } from './health/haproxy-check.js'
export { readinessProbe, targetGroupCheck } from './health/thresholds.js'
export { type InstancesState, instanceOf, type Probe, probesOfInstances, withInstances } from './instances.js'
export { ketama } from './ketama/ketama.js'
export { linkerd } from './linkerd/linkerd.js'
export type { NginxConfig, NginxNextOn, NginxServerConfig } from './nginx/config.js'
export { nginxConfig } from './nginx/config-text.js'
export { nginx } from './nginx/nginx.js'
export type { NginxState } from './nginx/state.js'
export { adoptPolicy } from './own/adopt.js'
export { type OwnPolicy, PolicyError, type PolicyMember, type PolicySource } from './own/contract.js'
export { type PlainState, withoutTried } from './plain-policies.js'
export type { Played, PlayedPick } from './playing.js'
export { playPicks } from './playing.js'
export { type AdoptedPolicy, adoptedPolicies, NEAREST, policies, policyNamed, runTimeWeights } from './policies.js'
export type { ConnectionObstacle, Exclusion, PolicyTraits, RunTimeWeights, ShareOfFailures } from './traits.js'
