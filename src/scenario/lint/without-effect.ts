/** Faults and settings that certainly change no target. Whatever might act is left alone. */
import { type Phrase, say, words } from '../../base/diagnostics/index.js'
import { nodesStruck } from '../faults/fault-kinds.js'
import { nodesInside } from '../faults/nodes-inside.js'
import type { Root } from '../language/root.js'
import type { FaultEffect, Scenario } from '../scenario.js'
import { providerFaultId } from '../services/providers.js'
import type { Place } from '../text/tree.js'
import { targetedServices } from './targeted-services.js'
import type { Warn } from './warn.js'

export const UNTARGETED_FAULT = 'S396'

const MOST_NAMED = 3

/** A fault or a setting, and why it does nothing. */
interface Finding {
  readonly name: Phrase
  readonly place: Place
  readonly why: Phrase
}

/** Says why a fault does nothing; null if it may act. */
type Reason = (effect: FaultEffect) => Phrase | null

export function warnOfIneffective(root: Root, scenario: Scenario, warn: Warn): void {
  // A variant may add the protocol or the requests that its file has prepared for.
  if (root.variants.length > 0) return
  // A file of nodes alone is a part that others extend.
  if (scenario.services.length === 0) return
  warnOfAll('S394', settingsWithoutRequests(root, scenario), warn)
  // An alert rule may read any series of any node.
  if (scenario.pagers !== undefined) return
  if (root.faults.length === 0) return
  warnOfAll(UNTARGETED_FAULT, faultsWith(root, scenario, untargetedIn(scenario)), warn)
}

/** One warning for all, so that a system of many services keeps its answer on the screen. */
function warnOfAll(code: string, [first, ...others]: readonly Finding[], warn: Warn): void {
  if (first === undefined) return
  const names = others.slice(0, MOST_NAMED).flatMap(({ name }, i) => (i === 0 ? name : say`, ${name}`))
  const more = others.length > MOST_NAMED ? ` and ${others.length - MOST_NAMED} more` : ''
  const help = others.length === 0 ? [] : [say`also without effect: ${names}${words(more)}`]
  warn(code, first.place, say`${first.name} ${first.why}`, help)
}

function settingsWithoutRequests(root: Root, { workloads }: Scenario): Finding[] {
  const asked = new Set(workloads.map(({ service }) => service))
  return root.services.flatMap(({ name, namePlace, value }, s) => {
    const keys = (['balancer', 'cache', 'warm-up'] as const).filter(key => !asked.has(s) && value[key] !== null)
    const why = say`has no effect, because no ${'workload'} or call sends it requests`
    return keys.map(key => ({ name: say`${key} of ${name}`, place: namePlace, why }))
  })
}

function faultsWith(root: Root, scenario: Scenario, reason: Reason): Finding[] {
  const faults = new Map(scenario.faults.map(fault => [fault.id, fault]))
  // The outages of a provider are a fault that the file does not state.
  for (const { id } of scenario.services) faults.delete(providerFaultId(id))
  return root.faults.flatMap(({ name, namePlace }) => {
    const fault = faults.get(name)
    // Even a harmless fault keeps its crew from other repairs.
    const why = fault === undefined || fault.crew !== undefined ? null : reason(fault.effect)
    return why === null ? [] : [{ name: say`fault ${name}`, place: namePlace, why }]
  })
}

const hasAny = (nodes: readonly number[], among: ReadonlySet<number>): boolean => nodes.some(n => among.has(n))

/** Finds the faults that strike nothing that a target needs. */
function untargetedIn(scenario: Scenario): Reason {
  const targeted = targetedServices(scenario)
  if (targeted === null) return () => null
  const { services, expectations, detectors, workloads } = scenario
  const needed = new Set([...[...targeted].flatMap(s => services[s].members), ...detectors.flatMap(one => one.members)])
  const nodesOfDomain = nodesInside(scenario)
  const hasPlacedClients = workloads.some(({ domain }) => domain !== undefined)
  const who = expectations.length === 0 ? 'no service' : 'no target'
  return effect => {
    if (effect.kind === 'errors') {
      const why = say`changes no target, because none depends on ${services[effect.service].id}`
      return targeted.has(effect.service) ? null : why
    }
    if (hasPlacedClients && ('domain' in effect || 'domains' in effect)) return null
    const struck = nodesStruck(scenario, effect, nodesOfDomain)
    return hasAny(struck, needed) ? null : words(`changes ${who}, because none needs the nodes that it strikes`)
  }
}
