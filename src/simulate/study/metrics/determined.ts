/**
 * Proves from the scenario that a part is up and down at the same times in every trial, so that its figures are exact.
 * Whatever these rules do not cover counts as random.
 */
import { mean } from '../../../base/distributions/index.js'
import {
  type ClusterNode,
  dependenciesOf,
  domainStruck,
  followsPrimary,
  hasPrimary,
  isProtocol,
  leaderStruck,
  natureOf,
  needsAll,
  needsDisks,
  type PodSet,
  partialDependencies,
  replicationOf,
  type Service,
  scalesWithLoad,
  servicesNeeded,
  simulatedOnlyKeys,
  standbyOf,
  strikesProcess,
  timeToStart,
  timetablesOf,
  writtenIndex,
} from '../../../scenario/index.js'
import { IndependentMembers, neededBy } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { anyAmongSources } from '../estimates/needed-services.js'
import type { MetricSubject } from '../estimates/subject.js'
import { maySuspectWrongly, remembered } from '../unseen/index.js'

type Source = Plan['sources'][number]

/** `never`: it cannot fail. `scheduled`: it fails at given times, for given lengths. */
export type Failing = 'never' | 'scheduled' | 'random'

const ORDER: readonly Failing[] = ['never', 'scheduled', 'random']

export const leastCertain = (all: readonly Failing[]): Failing =>
  ORDER.findLast(failing => all.includes(failing)) ?? 'never'

/** Whether a fault can keep a node from serving. Slow nodes and lossy links fail requests, but leave it in service. */
export function stopsServing({ effect, link }: Source): boolean {
  return ['stop', 'pause'].includes(natureOf(effect.kind)) || link?.loss === 1
}

/** A time beyond the horizon is left to the bounds for the long run. Supervisors decide when a process is back. */
export function isScheduled(
  { scenario }: Plan,
  { lifetime, times, repair, effect, probability, hits }: Source,
): boolean {
  if (probability !== undefined || hits !== undefined || repair.some(({ waits }) => waits !== undefined)) return false
  const isFixed =
    times.every(time => time < scenario.horizon) &&
    repair.every(({ law: distribution }) => distribution.kind === 'constant')
  return lifetime === null && isFixed && leaderStruck(effect) < 0 && !strikesProcess(effect.kind)
}

const startsOnTime = ({ boot, process }: ClusterNode): boolean =>
  boot.kind === 'constant' && (process === undefined || process.start.kind === 'constant')

/** Whether nothing happens to any node: no fault, no operation, no request, and no disk or clock that misbehaves. */
const isUndisturbed = ({ sources, scenario }: Plan): boolean =>
  sources.length + timetablesOf(scenario).length + scenario.workloads.length === 0 &&
  simulatedOnlyKeys(scenario).length === 0 &&
  scenario.nodes.every(node => startsOnTime(node) && node.disk.stallEvery === null && node.clock.drift === 0)

/** Once a protocol of ours has its leader, only a false suspicion could take it away. */
function staysUp(plan: Plan, s: number): boolean {
  const written = writtenIndex(plan.scenario, s)
  const { redundancy, pods } = plan.scenario.services[written]
  return isUndisturbed(plan) && redundancy.kind !== 'own' && pods === undefined && !maySuspectWrongly(plan, written)
}

/** A probe that gives up before a container has started would restart it, at times that depend on its phase. */
const startsQuietly = ({ scenario }: Plan, set: PodSet): boolean =>
  set.autoscaler === null &&
  set.slots.every(n => mean(scenario.nodes[n].process?.start ?? scenario.nodes[n].boot) < timeToStart(set))

/** The nodes that a controller or an operator may stop. A key that only the simulation knows may stop any. */
function controlledNodes(plan: Plan): number[] {
  const { services, restarts = [], kubernetes } = plan.scenario
  if (simulatedOnlyKeys(plan.scenario).length > 0) return [...plan.scenario.nodes.keys()]
  const isQuiet = isUndisturbed(plan)
  const sets = (kubernetes?.sets ?? []).filter(set => !(isQuiet && startsQuietly(plan, set)))
  return [
    ...services.flatMap(({ members, replacement }) => (replacement === undefined ? [] : members)),
    ...restarts.flatMap(({ service }) => services[service].members),
    ...sets.flatMap(({ slots }) => slots),
    ...(kubernetes?.orders ?? []).flatMap(({ order }) => ('nodes' in order ? order.nodes : [])),
  ]
}

const ofNodes = remembered<readonly Failing[]>()

export function failingOfNode(plan: Plan, n: number): Failing {
  return ofNodes(plan, '', () => {
    const { nodes } = plan.scenario
    const found = nodes.map((): Failing => 'never')
    for (const source of plan.sources.filter(stopsServing)) {
      const scheduled = isScheduled(plan, source)
      for (const struck of source.nodes) {
        if (found[struck] !== 'random')
          found[struck] = scheduled && startsOnTime(nodes[struck]) ? 'scheduled' : 'random'
      }
    }
    for (const controlled of controlledNodes(plan)) found[controlled] = 'random'
    return found
  })[n]
}

const ofDomains = remembered<readonly Failing[]>()

export function failingOfDomain(plan: Plan, d: number): Failing {
  return ofDomains(plan, '', () => {
    const found = plan.scenario.domains.map((): Failing => 'never')
    for (const source of plan.sources) {
      for (const inside of plan.domainsInside[domainStruck(source.effect)] ?? [])
        if (found[inside] !== 'random') found[inside] = isScheduled(plan, source) ? 'scheduled' : 'random'
    }
    return found
  })[d]
}

/** The sources whose faults take a node or a domain down. */
export function sourcesOfPart({ sources, domainsInside }: Plan, { kind, place }: MetricSubject): Source[] {
  return sources.filter(source =>
    kind === 'node'
      ? stopsServing(source) && source.nodes.includes(place)
      : domainsInside[domainStruck(source.effect)]?.includes(place),
  )
}

/** Each trial draws its own random placement, so scheduled faults too take down other shards each time. */
export function failingOfShards(plan: Plan, s: number): Failing {
  const service = plan.scenario.services[s]
  const ofMembers = failingOfMembers(plan, s)
  const failing = new Set([...ofMembers.keys()].filter(m => ofMembers[m] !== 'never'))
  if (new IndependentMembers(service, 'any').spare(failing) > 0) return 'never'
  return service.sharding!.copysets === undefined ? 'random' : leastCertain(ofMembers)
}

const hasUnplannedSource = anyAmongSources((_, cause, { plannedCauses }) => !plannedCauses.has(cause))

/** Whether only maintenance can take a service down. Detectors may err, and an autoscaler follows the requests. */
function hasOnlyMaintenance(plan: Plan, s: number): boolean {
  const { scenario } = plan
  const isPassive = (service: Service): boolean => !hasPrimary(service)
  return (
    !hasUnplannedSource(plan, s) &&
    !scalesWithLoad(scenario) &&
    timetablesOf(scenario).every(({ planned }) => planned) &&
    neededBy(scenario, s).every(n => isPassive(scenario.services[n]) && !followsPrimary(scenario, n))
  )
}

const awaitsReplicas = ({ scenario }: Plan, s: number): boolean => (scenario.services[s].replication?.acks ?? 1) > 1

/** The stalls of the disks for which the writes of a service wait. */
const stallsOf = (plan: Plan, s: number): Source[] =>
  awaitsReplicas(plan, s) || needsDisks(plan.scenario.services[s])
    ? plan.sources.filter(({ effect, services }) => effect.kind === 'disk-stall' && services.includes(s))
    : []

function failingOfMembers(plan: Plan, s: number): Failing[] {
  const stalls = stallsOf(plan, s)
  const { members } = plan.scenario.services[s]
  if (stalls.length === 0) return members.map(n => failingOfNode(plan, n))
  const ofStall = (source: Source): Failing => (isScheduled(plan, source) ? 'scheduled' : 'random')
  return members.map(n =>
    leastCertain([failingOfNode(plan, n), ...stalls.filter(({ nodes }) => nodes.includes(n)).map(ofStall)]),
  )
}

/** Whether the first member of a standby with `replication` is its primary throughout, because nothing touches it. */
function keepsPrimary(plan: Plan, s: number): boolean {
  const { services, operations = [] } = plan.scenario
  const { redundancy, replication, members } = services[s]
  if (redundancy.kind !== 'standby' || replication === undefined) return false
  const spares = ({ effect, nodes, services }: Source): boolean =>
    !services.includes(s) ||
    effect.kind === 'errors' ||
    (['stop', 'pause', 'stall'].includes(natureOf(effect.kind)) && !nodes.includes(members[0]))
  return (
    (redundancy.config.elect ?? 'newest') === 'newest' &&
    failingOfNode(plan, members[0]) === 'never' &&
    plan.sources.every(spares) &&
    operations.every(({ service }) => service !== s) &&
    !maySuspectWrongly(plan, s)
  )
}

/** A service with a protocol, or its reads. While the primary stays, only its replicas can hold them up. */
function failingOfReplicas(plan: Plan, s: number): Failing {
  const { services } = plan.scenario
  const written = writtenIndex(plan.scenario, s)
  if (!keepsPrimary(plan, written)) return 'random'
  const { acks, awaits, fallBack, cutOff } = replicationOf(services[written])
  const [, ...replicas] = failingOfMembers(plan, written)
  const needed = s === written ? acks - 1 : Number(services[s].readsFrom === 'replicas')
  const asked = s === written && awaits === 'first' ? replicas.slice(0, needed) : replicas
  if (asked.filter(failing => failing === 'never').length >= needed) return 'never'
  const waits = [fallBack, cutOff, standbyOf(services[written])!.resync]
  return waits.every(distribution => distribution === undefined || distribution.kind === 'constant')
    ? leastCertain(replicas)
    : 'random'
}

const ofServices = remembered<readonly Failing[]>()

/** With its hard dependencies. */
export function failingOfService(plan: Plan, s: number): Failing {
  return ofServices(plan, '', () => {
    const { services } = plan.scenario
    const [ofErrors, inSeries, found] = [0, 1, 2].map(() => services.map((): Failing => 'never'))
    for (const one of plan.serviceOrder) {
      const service = services[one]
      const needed = servicesNeeded(service)
      const required = service.of === undefined || needsAll(service) ? needed : dependenciesOf(service, 'hard')
      const errors = (plan.errorSources[one] ?? []).map(
        (source): Failing => (isScheduled(plan, plan.sources[source]) ? 'scheduled' : 'random'),
      )
      // A partial outage of a member makes no other one take over.
      const ofShares = partialDependencies(service).map(dependency => found[dependency.service])
      ofErrors[one] = leastCertain([...errors, ...ofShares, ...needed.map(other => ofErrors[other])])
      inSeries[one] = leastCertain([
        failingAlone(plan, one, found),
        failingOfHindrances(plan, one),
        failingOfBackup(plan, writtenIndex(plan.scenario, one)),
        ...required.map(other => inSeries[other]),
      ])
      if (!(plan.withoutMaintenance && hasOnlyMaintenance(plan, one)))
        found[one] = leastCertain([ofErrors[one], inSeries[one]])
    }
    return found
  })[s]
}

export const hasUnreadableBlocks = ({ scenario: { services, nodes } }: Plan, s: number): boolean =>
  services[s].storage?.holders.some(n => nodes[n].unreadable !== undefined) === true

/** A stall or a cut acts together with whatever takes members away, and with the place of a leader. */
function failingOfHindrances(plan: Plan, s: number): Failing {
  const sources = plan.hindrances?.[s] ?? []
  if (sources.length === 0) return 'never'
  const isFixed = (service: Service): boolean =>
    !hasPrimary(service) &&
    (service.sharding === undefined || service.sharding.copysets !== undefined) &&
    service.members.every(n => failingOfNode(plan, n) !== 'random')
  const isScript =
    sources.every(source => isScheduled(plan, plan.sources[source])) &&
    neededBy(plan.scenario, s).every(one => isFixed(plan.scenario.services[one]))
  return isScript ? 'scheduled' : 'random'
}

/** A restore may follow an erasure that the members alone would survive. */
function failingOfBackup(plan: Plan, s: number): Failing {
  const { backup } = plan.scenario.services[s]
  if (backup === undefined) return 'never'
  const isFixed = backup.restore.kind === 'constant' && backup.fails === 0 && !hasUnreadableBlocks(plan, s)
  return isFixed ? leastCertain(failingOfMembers(plan, s)) : 'random'
}

/** Without errors and dependencies. A protocol can lose its leader, if only by a false suspicion. */
function failingAlone(plan: Plan, s: number, ofOthers: readonly Failing[]): Failing {
  const { redundancy, of, standby, sharding } = plan.scenario.services[s]
  if (sharding !== undefined) return stallsOf(plan, s).length > 0 ? 'random' : failingOfShards(plan, s)
  if (isProtocol(redundancy) || followsPrimary(plan.scenario, s))
    return staysUp(plan, s) ? 'never' : failingOfReplicas(plan, s)
  const ofMembers = of?.map(m => ofOthers[m]) ?? failingOfMembers(plan, s)
  // The detection depends on the time of the last heartbeat.
  if (standby !== undefined) return ofMembers[0] === 'never' && !awaitsReplicas(plan, s) ? 'never' : 'random'
  return ofMembers.filter(failing => failing === 'never').length >= redundancy.needs ? 'never' : leastCertain(ofMembers)
}
