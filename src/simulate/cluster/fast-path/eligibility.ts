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
} from '../../../scenario/index.js'
import type { Source } from '../faults/source.js'
import type { Plan } from '../world/plan.js'

type Keys<T> = readonly (keyof T)[]

// biome-ignore format: a key on each line would fill pages
const ofScenario: Keys<Scenario> = [
  'version', 'name', 'description', 'seed', 'horizon', 'warmup', 'earlierWarmup', 'trials', 'precision', 'fidelity',
  'defaultTrials', 'placeholders', 'question', 'variant', 'variants',
  'start', 'calendar', 'startDate', 'domains', 'nodes', 'network', 'services', 'faults', 'expectations', 'compared',
  'differences', 'costs', 'uncertain', 'limits', 'warmupWithoutLockDelay',
]
// biome-ignore format: as above
const ofPlan: Keys<Plan> = [
  'scenario', 'from', 'to', 'causes', 'firstCause', 'channels', 'firstChannel', 'domainsOfNode', 'domainsOfDomain',
  'domainsInside', 'nodesOfDomain', 'servicesOfNode', 'sources', 'nodeSources', 'domainSources', 'ageingGroups',
  'serviceOrder', 'placeInOrder', 'dependents', 'settle', 'months', 'years', 'windows', 'firstProcess', 'beatsOfNode',
  'checkChannels', 'probeChannels', 'groupOfService',
]
// biome-ignore format: as above
const ofSource: Keys<Source> = [
  'id', 'label', 'lifetime', 'repair', 'effect', 'aging', 'node', 'domain', 'nodes', 'services', 'link',
]
const ofDomain: Keys<Domain> = ['id', 'kind', 'parent', 'failures', 'linkClass']
const ofNode: Keys<ClusterNode> = ['id', 'group', 'domain', 'failures', 'disk', 'clock', 'boot', 'speed', 'timerSlack']
const ofMode: Keys<FailureMode> = ['name', 'lifetime', 'repair', 'effect', 'factor', 'aging']
/** A probability that is not part of the lifetime is a key of the source too. */
const ofFault: Keys<Fault> = ['id', 'when', 'duration', 'repair', 'effect', 'probability']
const ofService: Keys<Service> = ['id', 'members', 'of', 'redundancy', 'dependsOn', 'concurrency', 'queue']
const ofEffect = ['kind', 'nodes', 'domain', 'factor']

/** What a fault does to its nodes: they stop, they run without serving, or they serve as before. */
export const impacts: { readonly [K in FaultEffect['kind']]?: 'stops' | 'blocks' | 'none' } = {
  crash: 'stops',
  power: 'stops',
  network: 'blocks',
  pause: 'blocks',
  slow: 'none',
  'disk-stall': 'none',
}

/** Whether a plan has only nodes, domains, random faults and services of k of n. */
export function fitsFastPath(plan: Plan): boolean {
  const { domains, nodes, faults, services } = plan.scenario
  return (
    hasOnly(plan, ofPlan) &&
    hasOnly(plan.scenario, ofScenario) &&
    domains.every(domain => hasOnly(domain, ofDomain) && domain.failures.every(mode => hasOnly(mode, ofMode))) &&
    nodes.every(node => hasOnly(node, ofNode) && node.failures.every(mode => hasOnly(mode, ofMode))) &&
    faults.every(fault => hasOnly(fault, ofFault)) &&
    plan.sources.every(isSimpleSource) &&
    services.every(isSimpleService)
  )
}

function isSimpleSource(source: Source): boolean {
  const { lifetime, effect } = source
  return hasOnly(source, ofSource) && lifetime !== null && effect.kind in impacts && hasOnly(effect, ofEffect)
}

function isSimpleService(service: Service): boolean {
  const { redundancy, of, members } = service
  return (
    hasOnly(service, ofService) &&
    !isProtocol(redundancy) &&
    hasOnly(redundancy, ['kind', 'needs']) &&
    redundancy.needs <= (of ?? members).length
  )
}

const hasOnly = (value: object, keys: readonly string[]): boolean =>
  Object.entries(value).every(([key, field]) => keys.includes(key) || isEmpty(field))

function isEmpty(field: unknown): boolean {
  if (field instanceof Map || field instanceof Set) return field.size === 0
  return field === undefined || field === null || (Array.isArray(field) && field.length === 0)
}
