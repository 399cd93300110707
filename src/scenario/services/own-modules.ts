/** The modules of users that scenarios need. */
import { type AdoptedPolicy, adoptedPolicies } from '../../algorithms/balancers/index.js'
import { ownProtocol } from '../../algorithms/protocols/index.js'
import { operand } from '../../base/diagnostics/index.js'
import type { Scenario, Service } from '../scenario.js'

/** Null unless the balancer of the service has a user's policy. */
export const findOwnPolicy = ({ balancer }: Service): AdoptedPolicy | null =>
  balancer === null || 'policy' in balancer.config ? null : (adoptedPolicies.get(balancer.config.name) ?? null)

/** The variants of a file are not resolved with it, so they may use any policy that is loaded. */
export function policiesNeeded(scenarios: readonly Scenario[]): AdoptedPolicy[] {
  return [...adoptedPolicies.values()].filter(own =>
    scenarios.some(
      ({ variant, variants, services }) =>
        (variant ?? variants) !== undefined || services.some(one => findOwnPolicy(one) === own),
    ),
  )
}

export const policyOptions = (scenarios: readonly Scenario[]): string[] =>
  policiesNeeded(scenarios).flatMap(({ source }) => ['--policy', operand(source.file)])

/** The words that make a command load the protocols and policies of these scenarios. */
export function moduleOptions(scenarios: readonly Scenario[]): string[] {
  const services = scenarios.flatMap(scenario => scenario.services)
  const names = new Set(services.flatMap(({ redundancy }) => (redundancy.kind === 'own' ? [redundancy.name] : [])))
  return [
    ...[...names].flatMap(name => ['--protocol', operand(ownProtocol(name)?.file ?? name)]),
    ...policyOptions(scenarios),
  ]
}
