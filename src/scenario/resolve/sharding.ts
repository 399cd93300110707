import { inPlural, inSingular, say, words } from '../../base/diagnostics/index.js'
import { leastOf } from '../language/needs.js'
import type { ServiceEntry } from '../language/services.js'
import type { ClusterNode, Service } from '../scenario.js'
import { type Copyset, MOST_DRAWN_REPLICAS, placementUnits, type Sharding } from '../services/sharding.js'
import { type Reading, report } from '../shape/reading.js'
import type { Reference } from '../shape/reference.js'
import type { Place } from '../text/tree.js'
import { meansKind, type Placed, reportUnknownKind } from './domains.js'

interface Machines {
  readonly nodes: readonly ClusterNode[]
  readonly domains: readonly Pick<Placed, 'id' | 'kind' | 'parent'>[]
}

/**
 * Without `shards`, `replicas` must name the nodes of each group: all of them, or those of a fixed placement. Each group
 * then has one shard. Otherwise the figures depend on the number of shards, and any default would flatter them.
 */
export function withImpliedShards(entry: ServiceEntry, nodes: number | null, reading: Reading): ServiceEntry {
  const { name, value } = entry
  if (value.shards !== null || value.replicas === null || nodes === null) return entry
  const { value: replicas, place } = value.replicas
  if (nodes > 0 && (value.standby ?? value.protocol) !== null) {
    const other = replicas === nodes ? (value.placement ?? value.spread) : value.replicas
    if (other !== null) {
      report(
        reading,
        'S234',
        other.place,
        say`each of the ${nodes} nodes of ${name} has a copy of its primary's data`,
        {
          help: [say`remove this key; the ${'count'} of the nodes is the number of copies`],
        },
      )
    }
    return entry
  }
  if (replicas >= nodes || value.placement?.value === 'fixed')
    return { ...entry, value: { ...value, shards: { value: Math.max(1, Math.ceil(nodes / replicas)), place } } }
  report(reading, 'S102', place, say`${'replicas'} needs ${'shards'}, because ${name} has ${nodes} nodes`, {
    help: [
      say`say how many pieces of data there are, such as ${'shards: 1000'}: more pieces fail more often`,
      say`for a copy on each node, write ${`replicas: ${nodes}`}`,
    ],
  })
  return entry
}

/** What `shards` adds to a service on these members; null without the key, or after an error. */
export function shardedOf(
  entry: ServiceEntry,
  members: readonly number[] | null,
  machines: Machines,
  reading: Reading,
): Pick<Service, 'redundancy' | 'sharding'> | null {
  const { name, value } = entry
  if (value.shards === null || members === null || !checkAlone(entry, members, machines, reading)) return null
  const shards = value.shards.value
  const replicas = value.replicas?.value ?? 1
  const place = (value.replicas ?? value.shards).place
  if (replicas > members.length) {
    report(reading, 'S231', place, say`${name} has ${replicas} replicas of each shard, but ${members.length} nodes`, {
      help: [say`a node holds at most one replica of a shard: add nodes, or write ${`replicas: ${members.length}`}`],
    })
    return null
  }
  const needs = replicasNeeded(entry, replicas, reading)
  const spread = value.spread && spreadOf(name, value.spread, members, replicas, machines, reading)
  if (value.spread !== null && spread === null) return null
  const random: Sharding = { shards, replicas, needs, ...(spread !== null && { spread }) }
  const redundancy = { kind: 'k-of-n', needs: members.length - replicas + needs } as const
  if (value.placement?.value === 'fixed') {
    const copysets = copysetsOf(name, value.placement.place, { members, sharding: random }, machines, reading)
    return copysets && { redundancy, sharding: { ...random, copysets } }
  }
  if (shards * replicas > MOST_DRAWN_REPLICAS) {
    const message = say`only ${'nines solve'} can take the ${shards * replicas} replicas of ${name}; a trial draws at most ${MOST_DRAWN_REPLICAS}`
    const help = [words('to simulate it, count data that is placed together as one shard, such as a placement group')]
    report(reading, 'S385', value.shards.place, message, { help }, 'warning')
  }
  return { redundancy, sharding: random }
}

/** Reports the keys that `shards` cannot be combined with. Returns whether there are none. */
function checkAlone(
  { name, value }: ServiceEntry,
  members: readonly number[],
  { nodes }: Machines,
  reading: Reading,
): boolean {
  const refuse = (what: string, help: string): false => {
    const message = say`${name} cannot have ${'shards'} ${words(what)}`
    report(reading, 'S234', value.shards!.place, message, { help: [words(help)] })
    return false
  }
  if (value.protocol !== null)
    return refuse('and a `protocol`', 'write `needs: majority` in place of the protocol; elections are then left out')
  if (value.standby !== null) {
    return refuse(
      'and a `standby`',
      'write `needs: any` or `needs: majority` in its place; failovers are then left out',
    )
  }
  if (members.length === 0) return refuse('without nodes', 'name the nodes that hold the shards with `on`')
  if (members.some(n => nodes[n].pod !== undefined))
    return refuse('on pods', 'pods move, and shards stay where they are: name the nodes that hold the data with `on`')
  return true
}

function replicasNeeded({ name, value }: ServiceEntry, replicas: number, reading: Reading): number {
  if (value.needs === null) return 1
  const { value: needs, place } = value.needs
  if (needs.kind === 'number' && (needs.least > replicas || (needs.of ?? replicas) !== replicas)) {
    report(reading, 'S205', place, say`a shard of ${name} has ${replicas} replicas, not ${needs.of ?? needs.least}`, {
      help: [say`${'needs'} counts the replicas of one shard: write ${'needs: majority'}, or change ${'replicas'}`],
    })
  }
  return Math.min(replicas, leastOf(needs, replicas))
}

function spreadOf(
  name: string,
  written: Reference,
  members: readonly number[],
  replicas: number,
  { nodes, domains }: Machines,
  reading: Reading,
): NonNullable<Sharding['spread']> | null {
  const kind = domains.find(domain => meansKind(written.value, domain.kind))?.kind
  if (kind === undefined) {
    reportUnknownKind(reading, written, domains)
    return null
  }
  const around = (d: number): number => (d < 0 || domains[d].kind === kind ? d : around(domains[d].parent))
  const found = members.map(n => around(nodes[n].domain))
  const outside = nodes[members[found.indexOf(-1)]]
  if (outside !== undefined) {
    report(reading, 'S232', written.place, say`${outside.id} holds shards of ${name}, but is in no ${words(kind)}`, {
      help: [say`give the nodes ${outside.group} the key ${`spread: ${written.value}`}, or ${'in'}`],
    })
    return null
  }
  const used = new Set(found).size
  if (used >= replicas) return { kind, domains: found }
  const where = words(`${used} ${used === 1 ? inSingular(kind) : inPlural(kind)}`)
  report(reading, 'S231', written.place, say`${name} has ${replicas} replicas of each shard, but nodes in ${where}`, {
    help: [
      say`put its nodes into ${replicas} ${words(inPlural(kind))}, write ${`replicas: ${used}`}, or remove ${'spread'}`,
    ],
  })
  return null
}

/** Groups of consecutive members. If that would break `spread`, the members of each domain are dealt to the groups. */
function copysetsOf(
  name: string,
  place: Place,
  service: { readonly members: readonly number[]; readonly sharding: Sharding },
  { domains }: Machines,
  reading: Reading,
): Copyset[] | null {
  const { shards, replicas, spread } = service.sharding
  const { length } = service.members
  const groups = Math.floor(length / replicas)
  if (length % replicas !== 0) {
    report(reading, 'S233', place, say`the ${length} nodes of ${name} do not divide into groups of ${replicas}`, {
      help: [say`use ${groups * replicas} or ${(groups + 1) * replicas} nodes, or write ${'placement: random'}`],
    })
    return null
  }
  const units = placementUnits(service)
  const crowded = units.find(unit => unit.length > groups)
  if (crowded !== undefined) {
    const { id, kind } = domains[spread!.domains[crowded[0]]]
    const message = say`${words(kind)} ${id} has ${crowded.length} nodes of ${name}, but there are ${groups} groups`
    report(reading, 'S233', place, message, {
      help: [
        say`a group takes one node of a ${words(inSingular(kind))}: spread the nodes evenly, or write ${'placement: random'}`,
      ],
    })
    return null
  }
  const dealt = units.flat()
  const grouped = (member: (group: number, replica: number) => number): Copyset[] =>
    Array.from({ length: groups }, (_, g) => ({
      members: Array.from({ length: replicas }, (_, r) => member(g, r)).sort((a, b) => a - b),
      shards: Math.ceil((shards - g) / groups),
    }))
  const consecutive = grouped((g, r) => g * replicas + r)
  const isSpread = ({ members }: Copyset): boolean =>
    new Set(members.map(m => spread?.domains[m] ?? m)).size === replicas
  return (consecutive.every(isSpread) ? consecutive : grouped((g, r) => dealt[r * groups + g])).slice(0, shards)
}
