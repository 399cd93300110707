/**
 * Decides which scenarios may be divided into independent subsystems. Each list has the keys that `subsystems.ts` and
 * `excerpt.ts` know. Any other key must be absent or empty. So a new key leads to the whole simulation until it is
 * listed here.
 */
import {
  type ClusterNode,
  type FailureMode,
  type Fault,
  type FaultEffect,
  mayWait,
  type Scenario,
  type Service,
  simulatedOnlyKeys,
} from '../../../scenario/index.js'
import { hasOnly, type Keys } from '../world/has-only.js'

/** These keys say what is asked and how it is shown. No history depends on them. */
// biome-ignore format: a key on each line would fill pages
export const withoutEffect = [
  'earlierWarmup', 'warmupWithoutLockDelay', 'defaultTrials', 'placeholders', 'statedSettings', 'doubts', 'withRequests', 'question', 'variant', 'variants',
  'compared', 'differences', 'costs', 'uncertain', 'certainty',
] as const satisfies Keys<Scenario>

// biome-ignore format: as above
const ofScenario: Keys<Scenario> = [
  ...withoutEffect, 'version', 'name', 'description', 'seed', 'horizon', 'warmup', 'trials', 'precision', 'fidelity',
  'start', 'calendar', 'startDate', 'domains', 'nodes', 'network', 'services', 'faults', 'operations', 'crews',
  'spares', 'restarts', 'kubernetes', 'expectations', 'limits',
]
// biome-ignore format: as above
const ofNode: Keys<ClusterNode> = [
  'id', 'group', 'domain', 'failures', 'disk', 'clock', 'boot', 'speed', 'timerSlack', 'process', 'pod',
]
// biome-ignore format: as above
const ofMode: Keys<FailureMode> = ['name', 'lifetime', 'repair', 'effect', 'factor', 'aging', 'warning', 'crew', 'spares']
const ofFault: Keys<Fault> = ['id', 'when', 'planned', 'duration', 'repair', 'crew', 'effect', 'probability', 'hits']
// biome-ignore format: as above
const ofService: Keys<Service> = [
  'id', 'members', 'of', 'standby', 'dormancy', 'manual', 'redundancy', 'dependsOn', 'concurrency', 'slots', 'queue', 'whenFull',
  'work', 'errors', 'cache', 'warmUp', 'pods', 'replacement', 'sharding', 'replication', 'provider', 'nearest',
  'readsOf', 'readsFrom', 'stateful', 'forecastFactor', 'notModelled', 'hours', 'uncountedCall', 'checkTime', 'ofFallbacks',
]
/** Faults of links are missing, because they also concern the nodes that they do not name. */
// biome-ignore format: as above
const effects: readonly FaultEffect['kind'][] = [
  'crash', 'power', 'network', 'pause', 'slow', 'clock-step', 'disk-stall', 'errors', 'bad-release', 'kill-process',
  'stop-process', 'hang-process', 'crash-loop',
]

/** A fault of a domain belongs to no subsystem. Each simulates it again, with the same random stream. */
export const isOfDomain = ({ effect }: Fault): boolean => 'domain' in effect

export function isDivisible(scenario: Scenario): boolean {
  const { domains, nodes, faults, services } = scenario
  return (
    simulatedOnlyKeys(scenario).length === 0 &&
    hasOnly(scenario, ofScenario) &&
    // A steady start draws the first state of several nodes together.
    scenario.start === 'new' &&
    nodes.every(node => hasOnly(node, ofNode) && node.failures.every(mode => hasOnly(mode, ofMode))) &&
    faults.every(fault => hasOnly(fault, ofFault) && effects.includes(fault.effect.kind)) &&
    services.every(service => hasOnly(service, ofService)) &&
    // The repair of a domain must not depend on any subsystem.
    domains.every(({ failures }) => failures.every(mode => hasOnly(mode, ofMode) && !mayWait(mode))) &&
    faults.filter(isOfDomain).every(fault => !mayWait(fault) && fault.hits === undefined)
  )
}
