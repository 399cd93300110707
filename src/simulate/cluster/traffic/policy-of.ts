import {
  type BalancerConfig,
  type InstancesState,
  type Policy,
  type Probe,
  policyNamed,
  probesOfInstances,
  withInstances,
} from '../../../algorithms/balancers/index.js'
import type { Stream } from '../../../base/random/index.js'
import { type BalancerUse, type PolicyUse, retryRule, type Service } from '../../../scenario/index.js'

/** A balancing policy with its configuration. The world does not inspect the configuration. */
export interface HostedPolicy {
  readonly policy: Policy<object, object>
  readonly config: object
  /** Whether the policy uses load reports, which servers send with their answers. */
  readonly reports: boolean
  /** Whether the policy is part of the client, and so knows of its deadline. Any other is a proxy. */
  readonly runsInClient: boolean
  readonly isSticky: boolean
  /** Whether the policy is told where a request has been. To any other, a retry is a new request. */
  readonly remembersTried: boolean
  /** Whether a request whose client has left keeps its place in the proxy's limit. */
  readonly outlastsClients: boolean
  /** Returns the load probes to send now. Null for a policy that sends none. */
  readonly probes: ((state: object, stream: Stream) => readonly Probe[]) | null
}

const known = new WeakMap<BalancerUse, HostedPolicy>()

/**
 * Returns the balancing policy of a service.
 *
 * @throws Error when the service has no balancer
 */
export function policyOf({ id, balancer, members }: Service): HostedPolicy {
  if (balancer === null) throw new Error(`service ${id} has no balancer`)
  let hosted = known.get(balancer)
  if (hosted === undefined) {
    hosted = hostedOf(balancer, members.length)
    known.set(balancer, hosted)
  }
  return hosted
}

/** Whether the balancer of a service sends load probes. */
export const sendsProbes = (service: Service): boolean => service.balancer !== null && policyOf(service).probes !== null

/** Whether the balancer of a service avoids a member whose process has ended, without a health check. */
export const seesClosedPorts = (service: Service): boolean =>
  service.balancer !== null && policyOf(service).policy.listening !== undefined

function hostedOf(balancer: BalancerUse, members: number): HostedPolicy {
  const { config: use, instances, sticky } = balancer
  const remembersTried = retryRule(balancer) !== 'anywhere'
  const { name, config } = 'policy' in use ? plainUse(use, members, remembersTried) : use
  const described = policyNamed(name)
  if (described === null) throw new Error(`there is no policy ${name}`)
  const { usesLoadReports, runsInClient, limit } = described.traitsOf(config)
  const one: Policy<object, object> = described.policy
  const probes: HostedPolicy['probes'] = (state, stream) =>
    instances === undefined
      ? one.probes!(config, state, stream).map(server => ({ server, instance: 0 }))
      : probesOfInstances(one, config, state as InstancesState<object>, stream)
  return {
    policy: instances === undefined ? one : withInstances(one, instances),
    config,
    reports: usesLoadReports,
    runsInClient,
    isSticky: sticky === true,
    remembersTried,
    outlastsClients: limit?.outlastsClients === true,
    probes: one.probes === undefined ? null : probes,
  }
}

/** Converts a simple rule to a policy whose servers have weights and no other settings. */
function plainUse({ policy, weights }: BalancerConfig, members: number, avoidsTried: boolean): PolicyUse {
  const servers = Array.from({ length: members }, (_, m) => ({ name: String(m), weight: weights?.[m] ?? 1 }))
  return { name: policy, config: { servers, avoidsTried } }
}
