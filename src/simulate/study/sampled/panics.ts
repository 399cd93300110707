import { policyOf, type World } from '../../cluster/index.js'

/** Whether the balancer of a staged world has been in panic. Its service is the first. */
export function hasPanicked({ plan, state }: World): boolean {
  const [service] = plan.scenario.services
  return service.balancer !== null && (policyOf(service).policy.panics?.(state.pools[0].balancer as object) ?? 0) > 0
}
