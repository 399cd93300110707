/**
 * Decides which plans the fast path may run. Each list has the keys that it simulates, or that have no effect on such a
 * plan. Any other key must be absent or empty. So a new key leads to the general world until it is listed here.
 */
import {
  type ClusterNode,
  type Domain,
  type FailureMode,
  type Fault,
  type FaultEffect,
  isProtocol,
  type Scenario,
  type Service,
  simulatedOnlyKeys,
} from '../../../scenario/index.js'
import type { Source } from '../faults/source.js'
import { hasOnly, type Keys } from '../world/has-only.js'
import type { Plan } from '../world/plan.js'

// biome-ignore format: a key on each line would fill pages
const ofScenario: Keys<Scenario> = [
  'version', 'name', 'description', 'seed', 'horizon', 'warmup', 'earlierWarmup', 'trials', 'precision', 'fidelity',
  'defaultTrials', 'placeholders', 'statedSettings', 'doubts', 'withRequests', 'question', 'variant', 'variants',
  'start', 'calendar', 'startDate', 'domains', 'nodes', 'network', 'services', 'faults', 'expectations', 'compared',
  'differences', 'costs', 'uncertain', 'certainty', 'limits', 'warmupWithoutLockDelay',
]
// biome-ignore format: as above
const ofPlan: Keys<Plan> = [
  'scenario', 'from', 'to', 'causes', 'firstCause', 'channels', 'firstChannel', 'domainsOfNode', 'domainsOfDomain',
  'domainsInside', 'nodesOfDomain', 'servicesOfNode', 'sources', 'nodeSources', 'domainSources', 'ageingGroups',
  'serviceOrder', 'placeInOrder', 'dependents', 'settle', 'months', 'years', 'windows', 'firstProcess', 'beatsOfNode',
  'checkChannels', 'probeChannels', 'groupOfService', 'errorSources', 'meetsShares', 'uncalled', 'standbys', 'groups',
  'sourcesOfNode', 'managed',
]
// biome-ignore format: as above
const ofSource: Keys<Source> = [
  'id', 'label', 'lifetime', 'repair', 'effect', 'aging', 'node', 'domain', 'nodes', 'services', 'link', 'times',
  'recurs', 'probability', 'failure',
]
const ofDomain: Keys<Domain> = ['id', 'kind', 'parent', 'failures', 'linkClass']
const ofNode: Keys<ClusterNode> = ['id', 'group', 'domain', 'failures', 'disk', 'clock', 'boot', 'speed', 'timerSlack']
const ofMode: Keys<FailureMode> = ['name', 'lifetime', 'repair', 'effect', 'factor', 'aging']
const ofFault: Keys<Fault> = ['id', 'when', 'duration', 'repair', 'effect', 'probability']
// biome-ignore format: as above
const ofService: Keys<Service> = [
  'id', 'members', 'of', 'redundancy', 'dependsOn', 'concurrency', 'slots', 'queue', 'provider', 'stateful', 'forecastFactor', 'hours',
  'notModelled', 'uncountedCall', 'checkTime', 'turnedOff', 'ofFallbacks',
]
const ofEffect = ['kind', 'nodes', 'domain', 'factor', 'service', 'share']

/** What a fault does to its nodes: they stop, they run without serving, or they serve as before. */
export const impacts: { readonly [K in FaultEffect['kind']]?: 'stops' | 'blocks' | 'none' } = {
  crash: 'stops',
  power: 'stops',
  network: 'blocks',
  pause: 'blocks',
  slow: 'none',
  'disk-stall': 'none',
  errors: 'none',
}

/** The timers of standbys need half microseconds, which a double has up to this time: 142 years. */
const LAST_HALF = 2 ** 52

/** Whether a plan has only nodes, domains, faults, providers, services of k of n, and standbys without messages. */
export function fitsFastPath(plan: Plan): boolean {
  const { domains, nodes, faults, services } = plan.scenario
  return (
    simulatedOnlyKeys(plan.scenario).length === 0 &&
    hasOnly(plan, ofPlan) &&
    hasOnly(plan.scenario, ofScenario) &&
    domains.every(domain => hasOnly(domain, ofDomain) && domain.failures.every(mode => hasOnly(mode, ofMode))) &&
    nodes.every(node => hasOnly(node, ofNode) && node.failures.every(mode => hasOnly(mode, ofMode))) &&
    faults.every(fault => hasOnly(fault, ofFault)) &&
    plan.sources.every(isSimpleSource) &&
    services.every((service, s) => hasOnly(service, ofService) && (plan.standbys?.[s] || isKOfN(service))) &&
    (plan.standbys === undefined || plan.to < LAST_HALF)
  )
}

/** A fault of the calendar has one step. Only there may an occurrence fail to happen. */
function isSimpleSource(source: Source): boolean {
  const { lifetime, repair, probability, effect } = source
  const isKnown = lifetime === null ? repair.length === 1 : probability === undefined
  return hasOnly(source, ofSource) && isKnown && effect.kind in impacts && hasOnly(effect, ofEffect)
}

const isKOfN = ({ redundancy, of, members }: Service): boolean =>
  !isProtocol(redundancy) && hasOnly(redundancy, ['kind', 'needs']) && redundancy.needs <= (of ?? members).length
