import { isProtocol, type Service } from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import type { Model } from '../model.js'

/** Short outages may make up this share of the downtime of a store's nodes. */
const MOST_SHORT = 0.1

/** A service with a lock whose downtime the formulas would overstate by far. */
export function outlastingService({ scenario, components }: Model): Service | undefined {
  return scenario.services.find(service => outlastsStore(service, components))
}

/** Formulas count an outage of a store in full, but the holder of a lock serves on for up to its time to live. */
function outlastsStore({ redundancy, members }: Service, components: readonly Component[]): boolean {
  if (!isProtocol(redundancy) || redundancy.kind === 'own' || !('contenders' in redundancy.config)) return false
  const { store, contenders, ttl, failsafe } = redundancy.config
  if (failsafe) return false
  const nodes = store.filter(m => !contenders.includes(m)).map(m => members[m])
  const outages = components.filter(
    ({ effect, rate }) =>
      rate > 0 &&
      nodes.some(n =>
        effect.kind === 'stop' ? effect.nodes.includes(n) : contenders.some(m => effect.separates(members[m], n)),
      ),
  )
  const shareOf = (some: readonly Component[]): number => some.reduce((sum, one) => sum + one.unavailability, 0)
  return shareOf(outages.filter(({ meanDown }) => meanDown < 2 * ttl)) > MOST_SHORT * shareOf(outages)
}
