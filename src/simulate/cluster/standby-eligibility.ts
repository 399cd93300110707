/**
 * Decides which standbys need no messages. Each list has the keys that `services/standby` simulates, or that cannot
 * reach a standby. Any other key must be absent or empty. So a new key brings the messages back until it is listed here.
 *
 * Such a standby has no processes. The times of its failovers are computed from the protocol's rules and random streams,
 * and a test compares each outage with a simulation of the messages. Traces use `compileWithMessages`. Consensus groups
 * keep their messages, because their users ask about split votes and random timeouts.
 */
import type { PrimaryBackupConfig } from '../../algorithms/protocols/index.js'
import { type Distribution, mean, survivalQuantile } from '../../base/distributions/index.js'
import {
  type ClusterNode,
  type LinkClass,
  type Scenario,
  type Service,
  simulatedOnlyKeys,
} from '../../scenario/index.js'
import type { Source } from './faults/source.js'
import { classBetween } from './network/links.js'
import type { StandbyPlan } from './services/standby/plan.js'
import { hasOnly, type Keys } from './world/has-only.js'
import type { NodeIndex, ServiceIndex } from './world/indices.js'
import type { Plan } from './world/plan.js'

/** `nodesInUse` has the nodes that the last three act on. */
// biome-ignore format: a key on each line would fill pages
const ofScenario: Keys<Scenario> = [
  'version', 'name', 'description', 'seed', 'horizon', 'warmup', 'earlierWarmup', 'trials', 'precision', 'fidelity',
  'defaultTrials', 'placeholders', 'statedSettings', 'doubts', 'withRequests', 'question', 'variant', 'variants', 'start', 'calendar', 'startDate', 'domains',
  'nodes', 'network', 'services', 'faults', 'expectations', 'compared', 'differences', 'costs', 'uncertain', 'certainty', 'limits',
  'warmupWithoutLockDelay', 'detectors', 'crews', 'spares', 'operations', 'restarts', 'kubernetes',
]
// biome-ignore format: as above
const ofSource: Keys<Source> = [
  'id', 'label', 'lifetime', 'times', 'recurs', 'begins', 'repair', 'effect', 'probability', 'hits', 'aging', 'node',
  'domain', 'nodes', 'services', 'crew', 'spares', 'failure',
]
const ofEffect = ['kind', 'nodes', 'domain']
/** These lists hold for every service on the nodes of a standby. */
const ofService: Keys<Service> = [
  'id',
  'members',
  'redundancy',
  'manual',
  'dependsOn',
  'concurrency',
  'slots',
  'queue',
  'stateful',
  'forecastFactor',
  'notModelled',
  'uncountedCall',
  'checkTime',
  'turnedOff',
  'hours',
]
const ofNode: Keys<ClusterNode> = ['id', 'group', 'domain', 'failures', 'disk', 'clock', 'boot', 'speed']
const ofMode = ['name', 'lifetime', 'repair', 'effect', 'factor', 'aging', 'crew', 'spares']
const ofConfig: Keys<PrimaryBackupConfig> = ['members', 'heartbeat', 'promotion', 'resync', 'failback', 'stale']
const ofLink: Keys<LinkClass> = ['name', 'latency', 'loss', 'duplicate', 'reorder', 'overtaking']

/** Messages and writes count with their mean times. So 99.9% of them must take at most this share of a heartbeat interval. */
const SHORT = 0.1

/** For each service, its plan as a standby without messages, or null. */
export function standbysOf(plan: Plan): (StandbyPlan | null)[] {
  const { scenario } = plan
  const isAllowed =
    scenario.fidelity === 'leap' && hasOnly(scenario, ofScenario) && simulatedOnlyKeys(scenario).length === 0
  const inUse = nodesInUse(scenario)
  return scenario.services.map(({ members }, s) =>
    isAllowed && !members.some(n => inUse.has(n)) ? standbyPlanOf(plan, s) : null,
  )
}

function standbyPlanOf(plan: Plan, s: ServiceIndex): StandbyPlan | null {
  const { scenario } = plan
  const { id, members, redundancy } = scenario.services[s]
  if (redundancy.kind !== 'standby') return null
  const { config } = redundancy
  const { heartbeat, detector } = redundancy.monitor
  if (!hasOnly(config, ofConfig) || config.failback === true || config.stale === 'refuse') return null
  // A member that starts hears every running peer before it suspects one, and the warm-up has a first promotion.
  if (detector.kind !== 'timeout' || Math.min(detector.timeout, scenario.warmup) < 2 * heartbeat) return null
  // The leap has computed whether a member may be suspected without a fault.
  const { treatment, sources } = plan.groups[plan.groupOfService[s]]
  if (treatment !== 'certain' && treatment !== 'neglected') return null
  if (!sources.every(f => onlyStops(plan.sources[f])) || !members.every(n => isPlainNode(plan, n))) return null
  const links = members.map(from => members.map(to => scenario.network.classes[classBetween(plan, from, to)]))
  const syncs = members.map(n => scenario.nodes[n].disk.sync)
  const isShort = (distribution: Distribution): boolean => survivalQuantile(distribution, 0.001) <= SHORT * heartbeat
  const used = links.flatMap((row, from) => row.filter((_, to) => to !== from))
  if (!used.every(link => isReliable(link) && isShort(link.latency)) || !syncs.every(isShort)) return null
  return {
    id,
    nodes: members.map(n => scenario.nodes[n].id),
    heartbeat,
    timeout: detector.timeout,
    promotion: config.promotion,
    resync: config.resync,
    latencies: links.map((row, from) => row.map(({ latency }, to) => (to === from ? 0 : Math.round(mean(latency))))),
    syncs: syncs.map(sync => Math.round(mean(sync))),
  }
}

/** The nodes that operators, rolling restarts or Kubernetes act on. */
function nodesInUse({ services, operations = [], restarts = [], kubernetes }: Scenario): ReadonlySet<NodeIndex> {
  return new Set([
    ...[...operations, ...restarts].flatMap(({ service }) => services[service].members),
    ...(kubernetes?.sets ?? []).flatMap(({ hosts, slots }) => [...hosts, ...slots]),
    ...(kubernetes?.controlPlane?.nodes ?? []),
  ])
}

const onlyStops = (source: Source): boolean =>
  hasOnly(source, ofSource) && ['crash', 'power'].includes(source.effect.kind) && hasOnly(source.effect, ofEffect)

function isPlainNode({ scenario, servicesOfNode }: Plan, n: NodeIndex): boolean {
  const node = scenario.nodes[n]
  return (
    hasOnly(node, ofNode) &&
    node.clock.drift === 0 &&
    node.failures.every(mode => hasOnly(mode, ofMode)) &&
    servicesOfNode[n].every(s => hasOnly(scenario.services[s], ofService))
  )
}

const isReliable = (link: LinkClass): boolean =>
  hasOnly(link, ofLink) && link.loss === 0 && link.duplicate === 0 && link.reorder === 0
