import { say, words } from '../../base/diagnostics/index.js'
import { constant, mean } from '../../base/distributions/index.js'
import { lengthOfRepair } from '../faults/fault-kinds.js'
import { type EffectKey, effectNames, type FaultEntry } from '../language/faults.js'
import type { Fault, FaultEffect, NamedDomains } from '../scenario.js'
import type { PodSet } from '../services/kubernetes.js'
import type { Named } from '../shape/collection.js'
import { type Reading, report } from '../shape/reading.js'
import type { Reference } from '../shape/reference.js'
import { type TrialCalendar, whenOf } from './calendar.js'
import { commonCausesOf } from './common-causes.js'
import { domainNamed, type NameIndex, reportUnknownName, reportUnknownService } from './context.js'
import { crewOfFault } from './crews.js'
import { rolledSet } from './kubernetes.js'
import { clients } from './nodes.js'
import { whenNoticed } from './noticed.js'

/** The data for resolving names in faults. */
export interface FaultContext {
  readonly names: NameIndex
  readonly calendar: TrialCalendar
  readonly nodeIds: readonly string[]
  readonly sets: readonly PodSet[]
  readonly hasPlacedClients: boolean
  readonly nodesOfDomain: (domain: number) => readonly number[]
  /** Whether the members of a service run a protocol with a leader. */
  readonly hasLeader: (service: number) => boolean
  readonly hasMembers: (service: number) => boolean
}

type Direction = NonNullable<FaultEntry['loss']>

export function resolveFaults(entries: readonly Named<FaultEntry>[], context: FaultContext, reading: Reading): Fault[] {
  return entries.map(({ name, namePlace, value }): Fault => {
    const distribution = value.every?.value ?? value.mtbf
    if (value.at === null && distribution !== null && !(mean(distribution) >= 1))
      report(reading, 'S107', namePlace, say`the time between two faults ${name} must be above zero`)
    const effect = effectOf(value, context, reading)
    const length = value.for ?? constant(0)
    // Without any time, the data would be back before it is gone.
    const isInstant = value.erase !== null && mean(length) === 0
    const when = whenOf({ name, namePlace, value }, context.calendar, reading)
    return {
      id: name,
      ...(value.noticed === null ? { when } : whenNoticed(when, value.noticed, context.calendar, reading)),
      ...(value.planned === true && { planned: true }),
      duration: value.repair !== null ? lengthOfRepair(value.repair) : isInstant ? constant(1) : length,
      ...(value.repair !== null && { repair: value.repair }),
      ...crewOfFault(value, context.names.crewOf, reading),
      effect,
      ...(value.erase !== null && { erases: true }),
      ...commonCausesOf(value, effect, reading),
    }
  })
}

/** Converts the value of each effect key, with names resolved. */
const effects: { readonly [K in EffectKey]: ResolveEffect<K> } = {
  crash: (of, look) => ({ kind: 'crash', nodes: nodesNamed(of, look) }),
  erase: (of, look) => erasure(of, ...look),
  pause: (of, look) => ({ kind: 'pause', nodes: nodesNamed(of, look) }),
  'crash-leader': (of, look) => ({ kind: 'crash', nodes: [], leaderOf: ledService(of, ...look) }),
  'pause-leader': (of, look) => ({ kind: 'pause', nodes: [], leaderOf: ledService(of, ...look) }),
  'kill-process': (of, look) => ({ kind: 'kill-process', nodes: nodesNamed(of, look) }),
  'kill-leader': (of, look) => ({ kind: 'kill-process', nodes: [], leaderOf: ledService(of, ...look) }),
  'stop-process': (of, look) => ({ kind: 'stop-process', nodes: nodesNamed(of, look) }),
  'stop-leader': (of, look) => ({ kind: 'stop-process', nodes: [], leaderOf: ledService(of, ...look) }),
  'hang-process': (of, look) => ({ kind: 'hang-process', nodes: nodesNamed(of, look) }),
  'hang-leader': (of, look) => ({ kind: 'hang-process', nodes: [], leaderOf: ledService(of, ...look) }),
  'crash-loop': (of, look, { after }) => ({ kind: 'crash-loop', nodes: nodesNamed(of, look), after: after ?? 0 }),
  slow: (of, look, { factor }) => ({ kind: 'slow', nodes: nodesNamed(of, look), factor: factor ?? 1 }),
  'disk-stall': (of, look) => ({ kind: 'disk-stall', nodes: nodesNamed(of, look) }),
  power: (of, look) => ({ kind: 'power', domain: domainNamed(of, look[0].names, look[1]) ?? 0 }),
  network: (of, look) => ({ kind: 'network', domain: domainNamed(of, look[0].names, look[1]) ?? 0 }),
  'clock-step': ({ node, by }, look) => ({ kind: 'clock-step', nodes: nodesNamed(node, look), by }),
  'one-way': ({ from, to }, look) => ({
    kind: 'one-way',
    from: endpoints(from, true, ...look),
    to: endpoints(to, true, ...look),
    ...domainsIn([from, to], look[0]),
  }),
  loss: (of, look) => ({ kind: 'loss', ...sides(of, ...look), loss: of.probability }),
  delay: (of, look) => ({ kind: 'delay', ...sides(of, ...look), by: of.by }),
  errors: ({ service, share }, look) => ({ kind: 'errors', service: serviceNamed(service, ...look), share }),
  'bad-release': (of, [{ sets }, reading]) => {
    const set = rolledSet(of, sets, reading)
    return { kind: 'bad-release', set, nodes: sets[set]?.slots ?? [] }
  },
  partition: (of, look) => ({ kind: 'partition', groups: partition(of, ...look), ...domainsIn(of, look[0]) }),
}

type Written<K extends EffectKey> = NonNullable<FaultEntry[K]>
type FaultLookup = readonly [context: FaultContext, reading: Reading]

type ResolveEffect<K extends EffectKey> = (value: Written<K>, look: FaultLookup, fault: FaultEntry) => FaultEffect

const nodesNamed = (refs: readonly Reference[], look: FaultLookup): number[] => endpoints(refs, false, ...look)

/** Nodes and domains come before a service of the same name. A service without nodes is down while it is erased. */
function erasure(refs: readonly Reference[], context: FaultContext, reading: Reading): FaultEffect {
  const { services, nodes, groups, domains } = context.names
  const named = refs.find(({ value }) => services.has(value) && ![nodes, groups, domains].some(ids => ids.has(value)))
  if (named === undefined) return { kind: 'crash', nodes: endpoints(refs, false, context, reading) }
  const service = services.get(named.value)!
  if (context.hasMembers(service)) {
    report(reading, 'S171', named.place, say`${named.value} keeps its data on its members`, {
      help: [say`name their nodes under ${'erase'}`],
    })
  } else if (refs.length > 1) {
    report(reading, 'S171', named.place, say`a fault that erases ${named.value} can name nothing else`, {
      help: [words('write a fault for each provider')],
    })
  }
  return { kind: 'errors', service, share: 1 }
}

/** A fault without any effect was reported elsewhere. It becomes a partition of no groups. */
function effectOf<K extends EffectKey>(fault: FaultEntry, context: FaultContext, reading: Reading): FaultEffect {
  const key = (effectNames.find(name => fault[name] !== null) ?? 'partition') as K
  return effects[key]((fault[key] ?? []) as Written<K>, [context, reading], fault)
}

function sides(value: Omit<Direction, 'probability'>, context: FaultContext, reading: Reading) {
  if (value.between === null) {
    return {
      from: endpoints(value.from ?? [], true, context, reading),
      to: endpoints(value.to ?? [], true, context, reading),
      ...domainsIn([value.from ?? [], value.to ?? []], context),
    }
  }
  const groups = apart(value.between, context, reading)
  if (groups.length !== 2) {
    const place = value.between[0]?.[0]?.place
    if (place !== undefined)
      report(reading, 'S107', place, words('`between` needs two groups, such as `[[db-1], [db-2, db-3]]`'))
  }
  return { from: groups[0] ?? [], to: groups[1] ?? [], both: true, ...domainsIn(value.between, context) }
}

/** The domains that each side names. Clients in them are on that side. */
function domainsIn(sides: readonly (readonly Reference[])[], { names, hasPlacedClients }: FaultContext): NamedDomains {
  return hasPlacedClients
    ? { domains: sides.map(refs => refs.flatMap(({ value }) => names.domains.get(value) ?? [])) }
    : {}
}

function partition(
  written: readonly (readonly Reference[])[],
  context: FaultContext,
  reading: Reading,
): (readonly number[])[] {
  const groups = apart(written, context, reading)
  if (groups.length !== 1) return groups
  const cut = new Set(groups[0])
  const place = written[0][0]?.place
  if (place === undefined || !context.names.memberships.take(context.nodeIds.length, place, reading)) return groups
  const others = [-1, ...context.nodeIds.keys()].filter(node => !cut.has(node))
  return [groups[0], others]
}

/** Groups of endpoints. An endpoint must not be in two groups. */
function apart(
  written: readonly (readonly Reference[])[],
  context: FaultContext,
  reading: Reading,
): (readonly number[])[] {
  const groupOf = new Map<number, number>()
  return written.map((refs, g) => {
    const members = endpoints(refs, true, context, reading)
    for (const member of members) {
      if ((groupOf.get(member) ?? g) !== g && refs.length > 0) {
        const who = member < 0 ? clients : context.nodeIds[member]
        report(reading, 'S212', refs[0].place, say`${who} is on both sides`)
        break
      }
      groupOf.set(member, g)
    }
    return members
  })
}

/** Nodes (and -1 for the clients) of names that refer to nodes, groups, domains or the clients, ascending. */
function endpoints(
  refs: readonly Reference[],
  withClients: boolean,
  context: FaultContext,
  reading: Reading,
): number[] {
  const found = new Set<number>()
  for (const ref of refs) {
    if (withClients && ref.value === clients) {
      found.add(-1)
    } else {
      const nodes = nodesOf(ref, withClients, context, reading)
      if (!context.names.memberships.take(nodes.length, ref.place, reading)) return []
      for (const node of nodes) found.add(node)
    }
  }
  return [...found].sort((a, b) => a - b)
}

function nodesOf(ref: Reference, withClients: boolean, context: FaultContext, reading: Reading): readonly number[] {
  const { domains, nodes, groups, brokenGroups } = context.names
  const domain = domains.get(ref.value)
  const group = groups.get(ref.value)
  const node = nodes.get(ref.value)
  if (domain !== undefined && (group !== undefined || node !== undefined)) {
    report(reading, 'S213', ref.place, say`${ref.value} is the name of both a domain and nodes`)
  }
  if (group !== undefined) return group
  if (node !== undefined) return [node]
  if (domain !== undefined) return context.nodesOfDomain(domain)
  if (brokenGroups.has(/^(.+)-\d+$/.exec(ref.value)?.[1] ?? '')) return []
  if (context.names.unread.size > 0) return []
  const known = [...groups.keys(), ...domains.keys(), ...nodes.keys(), ...(withClients ? [clients] : [])]
  const isRole = /^(leader|primary|master)$/i.test(ref.value)
  reportUnknownName(reading, 'node, group or domain', ref, known, isRole ? OF_LEADER : undefined)
  return []
}

const OF_LEADER =
  'to crash the node that leads a service at that time, write `crash-leader` with the name of the service'

function serviceNamed(ref: Reference, { names }: FaultContext, reading: Reading): number {
  const found = names.services.get(ref.value)
  if (found === undefined) reportUnknownService(reading, names, ref)
  return found ?? 0
}

function ledService(ref: Reference, context: FaultContext, reading: Reading): number {
  const found = context.names.services.get(ref.value)
  if (found === undefined) {
    reportUnknownService(reading, context.names, ref)
  } else if (!context.hasLeader(found)) {
    report(
      reading,
      'S107',
      ref.place,
      say`${ref.value} has no leader, because it has no protocol, or one without a leader`,
    )
  }
  return found ?? 0
}
