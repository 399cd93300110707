import { expm1, log1p } from '../../../base/numerics/index.js'
import { domainStruck } from '../../../scenario/index.js'
import type { Model } from '../model.js'
import type { Component } from './component.js'

/**
 * Share of time in which a domain or an enclosing one has failed, in any way, and the components that cause it. Boots
 * afterwards do not count.
 */
export function domainUnavailability(
  { unmerged, layout, scenario }: Model,
  domain: number,
): { readonly value: number; readonly causes: readonly Component[] } {
  const domains = [domain, ...layout.domainsAround[domain]]
  const causes = unmerged.filter(({ part }) => {
    if (part.kind === 'node') return false
    return domains.includes(part.kind === 'domain' ? part.index : domainStruck(scenario.faults[part.index].effect))
  })
  const bySet = new Map<number, number>()
  for (const { set, repairing } of causes) bySet.set(set, (bySet.get(set) ?? 0) + repairing)
  return { value: -expm1([...bySet.values()].reduce((sum, down) => sum + log1p(-down), 0)), causes }
}
