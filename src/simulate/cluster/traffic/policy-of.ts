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
import type { BalancerUse, PolicyUse, Service } from '../../../scenario/index.js'

/** A balancing policy with its configuration. The world does not inspect the configuration. */
export interface HostedPolicy {
  readonly policy: Policy<object, object>
  readonly config: object
  /** Whether the policy uses load reports, which servers send with their answers. */
  readonly reports: boolean
  /** Whether the policy is part of the client, and so knows of its deadline. Any other is a proxy. */
  readonly runsInClient: boolean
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

function hostedOf({ config: use, instances }: BalancerUse, members: number): HostedPolicy {
  const { name, config } = 'policy' in use ? plainUse(use, members) : use
  const described = policyNamed(name)
  if (described === null) throw new Error(`there is no policy ${name}`)
  const { usesLoadReports, runsInClient } = described.traitsOf(config)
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
    probes: one.probes === undefined ? null : probes,
  }
}

/** Converts a simple rule to a policy whose servers have weights and no other settings. */
function plainUse({ policy, weights }: BalancerConfig, members: number): PolicyUse {
  const servers = Array.from({ length: members }, (_, m) => ({ name: String(m), weight: weights?.[m] ?? 1 }))
  return { name: policy, config: { servers } }
}
