import { type PolicyTraits, policyNamed } from '../../algorithms/balancers/index.js'
import type { BalancerUse, PolicyUse } from '../services/services.js'

/** The policy of a balancer by its name. A plain rule has no settings. */
export const namedPolicy = ({ config }: BalancerUse): PolicyUse =>
  'policy' in config ? { name: config.policy, config: { servers: [] } } : config

/** Where the retries of a balancer go. */
export function retryRule(balancer: BalancerUse): PolicyTraits['retries'] {
  const { retries, isProduct } = policyTraits(balancer)
  if (isProduct || balancer.retryElsewhere === undefined) return retries
  return balancer.retryElsewhere ? 'elsewhere' : 'anywhere'
}

/** @throws Error if this thread has not loaded the module of a custom policy */
export function policyTraits(balancer: BalancerUse): PolicyTraits {
  const { name, config } = namedPolicy(balancer)
  const known = policyNamed(name)
  if (known === null) throw new Error(`there is no policy ${name}`)
  const traits = known.traitsOf(config)
  // Each instance places its own connections evenly, which says little about their sum.
  return balancer.instances === undefined ? traits : { ...traits, placement: 'other' }
}
