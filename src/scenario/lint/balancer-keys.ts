/** Warns of `retry-elsewhere` where a product has a rule of its own. An error would keep `compare` from changing the policy. */
import { say } from '../../base/diagnostics/index.js'
import type { Root } from '../language/root.js'
import type { Scenario } from '../scenario.js'
import { namedPolicy, policyTraits } from '../traffic/policy-traits.js'
import type { Warn } from './warn.js'

export function warnOfRetryRules(root: Root, { services }: Scenario, warn: Warn): void {
  for (const [s, { value }] of root.services.entries()) {
    const { balancer } = services[s]
    const written = value.balancer?.['retry-elsewhere'] ?? null
    if (balancer === null || written === null || !policyTraits(balancer).isProduct) continue
    const { name } = namedPolicy(balancer)
    warn('S367', written.place, say`${'retry-elsewhere'} has no effect, because ${name} has its own rule for retries`, [
      say`remove it; the options of ${name} say where its retries go`,
    ])
  }
}
