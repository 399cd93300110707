import { hasDensity, mean } from '../../../base/distributions/index.js'
import { breaches, type FaultEffect, standbyOf, touches } from '../../../scenario/index.js'
import type { Source } from '../faults/source.js'
import type { Plan } from '../world/plan.js'
import { hiddenFailoverOf } from './failovers.js'
import { type ForcedEvent, gatesOf, servicesBehind, sourcesOf, treeOf } from './top-event.js'

/**
 * `forced`: side runs make such faults likely. `left`: they take no member away, and occur at their own rate.
 * `refused`: the fault tree does not know what they take down. A kind without an entry does not compile.
 */
const treatments: { readonly [K in FaultEffect['kind']]: 'forced' | 'left' | 'refused' } = {
  crash: 'forced',
  power: 'forced',
  network: 'forced',
  pause: 'forced',
  errors: 'forced',
  slow: 'left',
  'disk-stall': 'left',
  'clock-step': 'left',
  delay: 'left',
  loss: 'refused',
  partition: 'refused',
  'one-way': 'refused',
  'kill-process': 'refused',
  'stop-process': 'refused',
  'hang-process': 'refused',
  'crash-loop': 'refused',
  'bad-release': 'refused',
}

/** With more faults than this under way on average, side runs hardly ever end. */
const MOST_AT_ONCE = 3
/** Each side run copies and weighs all services. With more, the work that is allowed gives too few side runs. */
const MOST_SERVICES = 100

/** Says why side runs cannot be relied on to find what leads to a top event; null if they can. */
export function obstacleToForcing(plan: Plan, topEvent: ForcedEvent): string | null {
  const { scenario } = plan
  if (scenario.services.length > MOST_SERVICES) return `the scenario has more than ${MOST_SERVICES} services`
  const { id: own, hours } = scenario.services[topEvent.service]
  // A side run begins at any time, and knows no week. Data is lost at all hours.
  if (hours !== undefined && topEvent.of !== 'losses') return `${own} counts only its hours`
  const gates = gatesOf(treeOf(plan, topEvent))
  const forced = sourcesOf(plan, topEvent, gates).map(s => plan.sources[s])
  const nodes = [...gates.flatMap(gate => gate.nodes), ...forced.flatMap(source => source.nodes)]
  // Side runs simulate the whole system without its requests, so no part of it may need them.
  const [breach] = [
    ...breaches(scenario, 'forcing').filter(one => one.nodes.length === 0 || touches(one, nodes)),
    ...breaches(scenario, 'time-only'),
  ]
  if (breach !== undefined) return breach.reason
  for (const s of servicesBehind(plan, topEvent.service)) {
    const { id, redundancy, replication, readsOf } = scenario.services[s]
    if (redundancy.kind === 'own') return `${id} runs a protocol of your own`
    if (topEvent.of === 'losses') continue
    if (replication !== undefined || readsOf !== undefined) return `${id} copies writes between members`
    if (standbyOf(scenario.services[s])?.stale === 'refuse') return `${id} refuses stale members`
  }
  const hidden = hiddenFailoverOf(plan, topEvent)
  if (hidden !== undefined) return `${hidden} has failovers inside a redundant service`
  const among = new Set(nodes)
  const refused = plan.sources.find(
    source => treatments[source.effect.kind] === 'refused' && source.nodes.some(n => among.has(n)),
  )
  if (refused !== undefined) return `${refused.label} is a fault of the kind \`${refused.effect.kind}\``
  if (forced.length === 0) return 'no fault with a rate takes it down'
  const atOnce = forced.reduce((all, source) => all + shareOf(source), 0)
  return (
    forced.map(obstacleOf).find(reason => reason !== null) ??
    (atOnce > MOST_AT_ONCE ? 'its parts are hardly ever all up at once' : null)
  )
}

function obstacleOf({ label, lifetime, repair, begins, hits, probability }: Source): string | null {
  if (lifetime === null || begins !== undefined) return `${label} follows the calendar`
  if (hits !== undefined || probability !== undefined) return `${label} happens by chance`
  if (!hasDensity(lifetime)) return `the lifetimes of ${label} have fixed values`
  const distributions = [lifetime, ...repair.map(({ law: distribution }) => distribution)]
  return distributions.every(distribution => Number.isFinite(mean(distribution)))
    ? null
    : `a distribution of ${label} has no mean`
}

function shareOf({ lifetime, repair }: Source): number {
  const down = repair.reduce((all, { law: distribution }) => all + mean(distribution), 0)
  return lifetime === null ? 0 : down / (down + mean(lifetime))
}
