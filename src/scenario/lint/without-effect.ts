/** Faults and settings that certainly change no target. Whatever might act is left alone. */
import { type Phrase, say, words } from '../../base/diagnostics/index.js'
import { groupBy } from '../../base/numerics/index.js'
import { mayWait } from '../faults/crews.js'
import { nodesStruck } from '../faults/fault-kinds.js'
import type { Root } from '../language/root.js'
import { nodesInside } from '../resolve/domain-nodes.js'
import type { FaultEffect, Scenario, Service } from '../scenario.js'
import { servicesUsed } from '../services/nesting.js'
import { providerFaultId } from '../services/providers.js'
import { isProtocol } from '../services/service-shape.js'
import type { Place } from '../text/tree.js'
import { nodesBehind, targetedServices } from './targeted-services.js'
import type { Warn } from './warn.js'

export const UNTARGETED_FAULT = 'S396'

const CLIENTS = -1
const MOST_NAMED = 3

/** A fault or a setting, and why it does nothing. */
interface Finding {
  readonly name: Phrase
  readonly place: Place
  readonly why: Phrase
}

/** Says why a fault does nothing; null if it may act. */
type Reason = (effect: FaultEffect) => Phrase | null

/** What happens on the nodes of a scenario, beyond being up or down. */
interface Activity {
  /** Nodes of protocols, replication and pods, which may use everything. */
  readonly stateful: ReadonlySet<number>
  /** Nodes that send heartbeats to a detector or a balancer. */
  readonly watched: ReadonlySet<number>
  /** Pairs of sets of nodes that may exchange messages. */
  readonly links: readonly (readonly [ReadonlySet<number>, ReadonlySet<number>])[]
}

export function warnOfIneffective(root: Root, scenario: Scenario, warn: Warn): void {
  // A variant may add the protocol or the requests that its file has prepared for.
  if (root.variants.length > 0) return
  // A file of nodes alone is a part that others extend.
  if (scenario.services.length === 0) return
  warnOfAll('S394', settingsWithoutRequests(root, scenario), warn)
  // An alert rule may read any series of any node.
  if (scenario.pagers !== undefined) return
  const activity = activityOf(scenario)
  const unfelt = (effect: FaultEffect): Phrase | null => whyUnfelt(effect, activity)
  warnOfAll('S393', [...faultsWith(root, scenario, unfelt), ...failuresWith(root, scenario, unfelt)], warn)
  if (root.faults.length === 0) return
  const untargeted = untargetedIn(scenario)
  const onlyUntargeted: Reason = effect => (unfelt(effect) === null ? untargeted(effect) : null)
  warnOfAll(UNTARGETED_FAULT, faultsWith(root, scenario, onlyUntargeted), warn)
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

/** The failures of groups of nodes that leave them up. */
function failuresWith(root: Root, scenario: Scenario, reason: Reason): Finding[] {
  const groups = groupBy(scenario.nodes.keys(), n => scenario.nodes[n].group)
  return root.nodes.flatMap(({ name, namePlace }) => {
    const nodes = groups.get(name)
    if (nodes === undefined) return []
    const { disk, failures } = scenario.nodes[nodes[0]]
    const slow = failures.find(mode => mode.effect === 'slow' && !mayWait(mode))
    const finding = (what: Phrase, effect: FaultEffect): Finding[] => {
      const why = reason(effect)
      return why === null ? [] : [{ name: say`${what} of ${name}`, place: namePlace, why }]
    }
    return [
      ...(disk.stallEvery === null ? [] : finding(say`a disk stall`, { kind: 'disk-stall', nodes })),
      ...(slow === undefined ? [] : finding(say`failure ${slow.name}`, { kind: 'slow', nodes, factor: slow.factor })),
    ]
  })
}

const isStateful = ({ redundancy, replication, pods }: Service): boolean =>
  isProtocol(redundancy) || replication !== undefined || pods !== undefined

function activityOf(scenario: Scenario): Activity {
  const { services, workloads, detectors, kubernetes } = scenario
  // The copies of a service of services are on the nodes of its members, and its requests go there.
  const nodesOf = (s: number): number[] => {
    const within = new Set([s])
    for (const one of within) if (services[s].of) for (const used of servicesUsed(services[one])) within.add(used)
    return [...within].flatMap(one => nodesBehind(scenario, one))
  }
  const groups = [
    ...services.flatMap((service, s) => (isStateful(service) ? [nodesOf(s)] : [])),
    ...(kubernetes?.sets ?? []).map(set => [...set.hosts, ...set.slots, ...(kubernetes?.controlPlane?.nodes ?? [])]),
  ]
  const heartbeats = detectors.map(({ members }) => members)
  const amongPeers = [...groups, ...heartbeats].map(nodes => new Set([CLIENTS, ...nodes]))
  // Health checks and probes come from the clients, also where only other services call.
  const ofRequests = workloads.map(({ caller, service }) => {
    const senders = new Set([CLIENTS, ...(caller === undefined ? [] : nodesOf(caller))])
    return [senders, new Set(nodesOf(service))] as const
  })
  const monitored = services.flatMap(({ balancer, members }) => (balancer?.monitor ? members : []))
  return {
    stateful: new Set(groups.flat()),
    watched: new Set([...heartbeats.flat(), ...monitored]),
    links: [...amongPeers.map(peers => [peers, peers] as const), ...ofRequests],
  }
}

const hasAny = (nodes: readonly number[], among: ReadonlySet<number>): boolean => nodes.some(n => among.has(n))

/** Why nothing on its nodes notices a fault of this kind; null if something may. */
function whyUnfelt(effect: FaultEffect, { stateful, watched, links }: Activity): Phrase | null {
  const because = (reason: string): Phrase => words(`has no effect, because ${reason}`)
  const exchange = (from: readonly number[], to: readonly number[]): boolean =>
    links.some(([a, b]) => (hasAny(from, a) && hasAny(to, b)) || (hasAny(from, b) && hasAny(to, a)))
  const silent = because('no protocol, replication or request uses these links')
  // A domain that a fault names may have clients in it.
  if ('domains' in effect && effect.domains?.some(side => side.length > 0)) return null
  switch (effect.kind) {
    case 'disk-stall':
      return hasAny(effect.nodes, stateful) ? null : because('only protocols and `replication` wait for a disk')
    case 'clock-step':
      return hasAny(effect.nodes, stateful) || hasAny(effect.nodes, watched)
        ? null
        : because('no protocol, replication or detector reads these clocks')
    case 'slow':
      return links.some(pair => pair.some(side => hasAny(effect.nodes, side)))
        ? null
        : because('a slow node is up, and no protocol or request waits for it')
    case 'delay':
      return exchange(effect.from, effect.to) ? null : silent
    case 'loss':
    case 'one-way': {
      // A node that is cut off from the clients is down, even if they send nothing.
      const isCut = effect.kind === 'one-way' || effect.loss === 1
      const isolates = isCut && [...effect.from, ...effect.to].includes(CLIENTS)
      return isolates || exchange(effect.from, effect.to) ? null : silent
    }
    case 'partition': {
      const { groups } = effect
      const separates = groups.some((group, g) => exchange(group, groups.slice(g + 1).flat()))
      return separates || groups.flat().includes(CLIENTS) ? null : silent
    }
    default:
      return null
  }
}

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
