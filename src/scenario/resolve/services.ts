import { NEAREST } from '../../algorithms/balancers/index.js'
import { say, words } from '../../base/diagnostics/index.js'
import type { Distribution } from '../../base/distributions/index.js'
import { leastOf, type NeededMembers } from '../language/needs.js'
import type { ServiceEntry } from '../language/services.js'
import type { Redundancy, Service } from '../scenario.js'
import { keepsLog } from '../services/keeps-log.js'
import type { Kubernetes } from '../services/kubernetes.js'
import { time } from '../shape/distribution.js'
import { type Reading, readingAside, report } from '../shape/reading.js'
import type { Place } from '../text/tree.js'
import { detectionTime } from '../traffic/balancer-times.js'
import { namedPolicy } from '../traffic/policy-traits.js'
import { backupFieldOf } from './backups.js'
import { balancerOf, type Machines, settingsByNode } from './balancer.js'
import { builtInOf, consensusOf, withJoined } from './consensus.js'
import { membersOf, type NameIndex, reportUnknownService } from './context.js'
import { findCycles } from './cycles.js'
import { checkChainsOfShares, checkDependencyDepth } from './dependency-depth.js'
import { podsAmong } from './kubernetes.js'
import { checkNeeds } from './needs.js'
import { checkNesting, memberServicesOf, nestedStandbyOf } from './nesting.js'
import type { PlacedGroup } from './protocol-settings.js'
import { withReplication } from './replication.js'
import { errorsOf } from './retries.js'
import { withRouting } from './routing.js'
import { shardedOf, withImpliedShards } from './sharding.js'
import { slotFieldsOf } from './slots.js'
import { checkDormancy, standbyFieldsOf } from './standby.js'
import { withStorage } from './storage.js'
import { checkStoreSize } from './stores.js'

/** Maximum number of members of a consensus group or a standby. Real groups have three to seven. */
const mostMembers = 31

export function resolveServices(
  entries: readonly ServiceEntry[],
  machines: Machines & {
    readonly kubernetes: Kubernetes | null
    readonly durable: readonly string[] | null
    readonly hasLinkFaults: boolean
  },
  called: ReadonlySet<string>,
  reading: Reading,
): readonly Service[] {
  const { names } = machines
  const nodeIds = machines.nodes.map(({ id }) => id)
  const services = entries.map((written): Service => {
    if (written.value.of !== null) {
      const nested = {
        ...nestedService(written, names, reading),
        ...majorityFieldOf(written, machines.hasLinkFaults || called.has(written.name)),
      }
      return withReplication(nested, written, nested.of?.length ?? 0, reading)
    }
    const own = membersOf(reading, names, written.value.on ?? [], nodeIds)
    const entry = withImpliedShards(written, own?.length ?? null, reading)
    const { name, namePlace, value } = entry
    checkStoreSize(written, own?.length ?? 0, reading)
    const members = own && withJoined(own, value.protocol?.value, { names, nodeIds, reading })
    const pods = podsAmong(own ?? [], machines.nodes, machines.kubernetes)
    const counted =
      value.protocol === null && value.standby === null ? (members?.slice(0, pods?.replicas) ?? null) : members
    const redundancy = redundancyOf(entry, counted, own?.length ?? 0, { names, nodeIds, machines }, reading)
    const led = keepsLog({ redundancy })
    if (led && value.balancer !== null) {
      const why = say`${words('`balancer`')} is not supported for ${name}, because clients of a replicated log look for its leader`
      report(reading, 'S110', value.protocol?.place ?? namePlace, why)
    }
    const isBalanced = called.has(name) && !led && value.on !== null
    const service: Service = {
      id: name,
      members: members ?? [],
      ...standbyFieldsOf(value.standby, names, reading),
      redundancy,
      ...majorityFieldOf(entry, machines.hasLinkFaults || called.has(name)),
      dependsOn: dependenciesOf(entry, names, reading),
      ...balancerFieldsOf(value.balancer, isBalanced, members ?? [], machines, reading),
      ...slotFieldsOf(entry, { own: own ?? [], members: members ?? [] }, machines, reading),
      queue: value.queue,
      ...(value['when-full'] === 'refuse' && { whenFull: 'refuse' as const }),
      ...resolveWork(entry, members ?? [], machines, reading),
      ...errorsOf(value.errors, members ?? [], machines, reading),
      ...(value['error-status'] !== null && { errorStatus: value['error-status'] }),
      ...providerFieldsOf(value),
      ...(value.stateful !== null && { stateful: value.stateful }),
      ...(value['forecast-factor'] !== null && { forecastFactor: value['forecast-factor'] }),
      ...backupFieldOf(value, reading),
      ...(value.balancer?.policy.name === NEAREST && { nearest: true }),
      ...(pods !== null && { pods }),
      ...shardedOf(entry, members, machines, reading),
      ...(value.replacement !== null && { replacement: value.replacement.value }),
      ...(value.cache !== null && { cache: value.cache }),
      ...(value['warm-up'] !== null && { warmUp: { window: value['warm-up'].for, factor: value['warm-up'].factor } }),
    }
    const controllers = names.services.get(value.store?.value.controllers?.value ?? '')
    const replicated = withReplication(service, entry, own?.length ?? 0, reading, controllers)
    return withStorage(replicated, entry, { own: own?.length ?? 0, durable: machines.durable }, reading)
  })
  for (const cycle of findCycles(services.map(service => service.dependsOn.map(d => d.service)))) {
    const [first, second] = cycle
    const place = entries[first].value['depends-on'].find(d => d.service.value === entries[second].name)!.service.place
    const chain = cycle.map(i => say`${entries[i].name}`)
    const message = chain
      .slice(1)
      .reduce((text, link) => say`${text} on ${link}`, say`services depend on each other in a circle: ${chain[0]}`)
    report(reading, 'S202', place, message)
  }
  checkDependencyDepth(entries, services, reading)
  checkChainsOfShares(entries, services, reading)
  checkDormancy(entries, services, nodeIds, reading)
  const routed = services.map((service, s) => withRouting(service, entries[s], reading))
  return checkNesting(entries, routed, names, reading)
}

function majorityFieldOf({ value }: ServiceEntry, matters: boolean): Pick<Service, 'needsMajority'> {
  const isQuorum = value.needs?.value.kind === 'majority' && value.shards === null
  return isQuorum && matters ? { needsMajority: true } : {}
}

function balancerFieldsOf(
  body: ServiceEntry['value']['balancer'],
  isInUse: boolean,
  members: readonly number[],
  machines: Machines,
  reading: Reading,
): Pick<Service, 'balancer' | 'checkTime' | 'turnedOff'> {
  if (!isInUse && !body) return { balancer: null }
  const balancer = balancerOf(body, members, machines, isInUse ? reading : readingAside())
  const servers: readonly { down?: unknown; disabled?: unknown; weight: number }[] =
    namedPolicy(balancer).config.servers
  const turnedOff = [...servers.keys()].filter(
    m => servers[m].down === true || servers[m].disabled === true || servers[m].weight === 0,
  )
  return {
    balancer: isInUse ? balancer : null,
    ...(!isInUse && body?.['health-check'] && { checkTime: detectionTime(balancer) }),
    ...(turnedOff.length > 0 && { turnedOff }),
  }
}

function providerFieldsOf({ availability, mttr }: ServiceEntry['value']): Pick<Service, 'provider'> {
  if (availability === null) return {}
  if (availability.value === Infinity) return { provider: { unavailability: 0 } }
  return {
    provider: { unavailability: 1 / (1 + availability.value), ...(mttr === null && { hasDefaultOutages: true }) },
  }
}

/** A service whose members are services. */
function nestedService(entry: ServiceEntry, names: NameIndex, reading: Reading): Service {
  const { name, namePlace, value } = entry
  const of = memberServicesOf(entry, names, reading)
  const needs = value.needs ?? { value: { kind: 'any' } as NeededMembers, place: namePlace }
  if (of !== null) checkNeeds(needs.value, of.length, name, needs.place, reading)
  if (of?.length === 1 && value.standby !== null)
    report(reading, 'S205', namePlace, say`${name} needs at least two members for a standby`)
  return {
    id: name,
    members: [],
    of: of ?? [],
    ...(value.standby !== null && { standby: nestedStandbyOf(value.standby, reading) }),
    ...standbyFieldsOf(value.standby, names, reading),
    redundancy: { kind: 'k-of-n', needs: leastOf(needs.value, of?.length ?? 0) },
    ...(value.balancer !== null && { nearest: true }),
    ...(value.stateful === false && { stateful: false }),
    ...(value['forecast-factor'] !== null && { forecastFactor: value['forecast-factor'] }),
    dependsOn: dependenciesOf(entry, names, reading),
    balancer: null,
    concurrency: typeof value.concurrency === 'number' ? value.concurrency : 1,
    queue: value.queue,
  }
}

function redundancyOf(
  { name, namePlace, value }: ServiceEntry,
  members: readonly number[] | null,
  own: number,
  known: Pick<PlacedGroup, 'names' | 'nodeIds' | 'machines'>,
  reading: Reading,
): Redundancy {
  const n = members?.length ?? 0
  if (value.on === null) return { kind: 'k-of-n', needs: 0 }
  if (value.protocol !== null) {
    const { value: body, place } = value.protocol
    if (n > mostMembers) reportTooManyMembers(name, n, place, reading)
    return consensusOf(body, { name, members: members ?? [], ...known, place, reading }, own)
  }
  if (value.standby !== null) {
    if (n > mostMembers) reportTooManyMembers(name, n, namePlace, reading)
    if (members !== null && n < 2)
      report(reading, 'S205', namePlace, say`${name} needs at least two members for a standby`)
    return builtInOf(value.standby, { name, members: members ?? [], ...known, place: namePlace, reading })
  }
  const needs = value.needs ?? { value: { kind: 'any' } as NeededMembers, place: namePlace }
  if (members !== null && value.shards === null) checkNeeds(needs.value, n, name, needs.place, reading)
  return { kind: 'k-of-n', needs: leastOf(needs.value, n) }
}

function resolveWork(
  { name, namePlace, value }: ServiceEntry,
  members: readonly number[],
  machines: Machines,
  reading: Reading,
): Pick<Service, 'work'> {
  const forAll = (distribution: Distribution): Pick<Service, 'work'> => {
    if (value.on === null) {
      report(reading, 'S216', namePlace, say`${name} has no nodes, so it has no ${'service-time'}`, {
        help: [say`write the time as ${'service'} in the workload or the call that reaches it`],
      })
    }
    return { work: members.map(() => distribution) }
  }
  const written = value['service-time']
  if ('forAll' in written) return forAll(written.forAll)
  const { byName, ambiguous } = written
  if (ambiguous !== undefined && !machines.names.groups.has(byName[0].name))
    return forAll(time.read(ambiguous, reading))
  if (byName.length === 0) return {}
  const told = settingsByNode(byName, new Set(members), machines, reading)
  return { work: members.map(n => told.get(n) ?? null) }
}

function reportTooManyMembers(name: string, members: number, place: Place, reading: Reading): void {
  report(
    reading,
    'S207',
    place,
    say`${name} has ${members} members that communicate with each other; the maximum is ${mostMembers}`,
  )
}

function dependenciesOf({ name, value }: ServiceEntry, names: NameIndex, reading: Reading): Service['dependsOn'] {
  const out: Service['dependsOn'][number][] = []
  const seen = new Set<number>()
  for (const { service, ...need } of value['depends-on']) {
    const index = names.services.get(service.value)
    if (index === undefined) {
      reportUnknownService(reading, names, service)
    } else if (seen.has(index)) {
      report(reading, 'S212', service.place, say`${name} names ${service.value} twice`)
    } else {
      seen.add(index)
      out.push({ service: index, ...need })
    }
  }
  return out
}
