/**
 * Every key of a scenario with the assumptions that it can break; null for none. A new key does not compile without an
 * entry, however deep it lies. If only the simulation knows it, its entry is `simulatedOnly`.
 */

import { type BuiltInKind, builtIn } from '../../algorithms/protocols/index.js'
import type {
  ClusterNode,
  FailureMode,
  Fault,
  Operation,
  Scenario,
  Service,
  Workload,
  WRITTEN_FILE,
} from '../scenario.js'
import type { ProcessSettings } from '../services/processes.js'
import { type Breach, type Method, neededBy } from './assumptions.js'
import { endlessLives } from './endless-lives.js'
import * as inner from './inner-keys.js'
import { findersIn, forKinds, type KeyTable, knownToAll } from './key-table.js'
import { hiddenFailures, pagedRepairs, silentFailures } from './pagers.js'
import { backups, unreadableBlocks } from './recovery.js'
import {
  autoscalers,
  type BreachFinder,
  changedVoters,
  controllerQuorums,
  crewsOnCall,
  earlyWarnings,
  faultsWithHours,
  gracefulStops,
  hangsEndedEarly,
  lastingQueues,
  lastingShocks,
  movingPods,
  periodicFailures,
  periodicFaults,
  replacements,
  replicatedRequests,
  rollingRestarts,
  scheduledFaults,
  shards,
  strikesOnLeaders,
  supervisors,
  transfers,
  uncertainFaults,
  waitingRepairs,
  warnedMembers,
} from './rules.js'
import { hoursBesideCalendar } from './service-hours.js'
import { findSimulatedOnly, markedPaths } from './simulated-only.js'
import { dormantMembers, manualFailovers } from './standby.js'
import { cutDependencies, stalledDisks } from './working-members.js'
import { circuitBreakers, heldConnections, placedOrHedged } from './workloads.js'

const ofProcess: KeyTable<ProcessSettings> = {
  start: [supervisors],
  supervisor: {
    $: [supervisors],
    ...knownToAll('firstAtOnce', 'delay', 'factor', 'maxDelay', 'resetAfter', 'watchdog'),
    startLimit: knownToAll('burst', 'interval'),
  },
  shutdown: [gracefulStops],
  grace: [gracefulStops],
}

const ofPage = { $: [pagedRepairs, silentFailures, hiddenFailures], ...inner.ofPageWait }

const ofFailureMode: KeyTable<FailureMode> = {
  ...knownToAll('name', 'erases', 'factor', 'aging'),
  lifetime: [periodicFailures, endlessLives],
  repair: inner.ofRepair,
  effect: [hangsEndedEarly],
  page: ofPage,
  warning: { $: [warnedMembers, earlyWarnings], ...knownToAll('share', 'lead', 'falseEvery') },
  crew: [waitingRepairs],
  spares: [waitingRepairs],
}

const ofNode: KeyTable<ClusterNode> = {
  ...knownToAll('id', 'group', 'domain', 'boot', 'speed', 'timerSlack'),
  process: ofProcess,
  failures: ofFailureMode,
  disk: { ...knownToAll('sync', 'stall'), stallEvery: [stalledDisks] },
  clock: knownToAll('drift'),
  unreadable: [unreadableBlocks],
  pod: { $: [movingPods], ...knownToAll('home', 'vacant') },
}

const ofEdit = knownToAll('path', 'value')

const ofService: KeyTable<Service> = {
  ...knownToAll('id', 'members', 'of', 'needsMajority', 'concurrency', 'slots', 'queue', 'whenFull', 'work', 'errors'),
  ...knownToAll('errorStatus', 'stateful', 'forecastFactor', 'notModelled', 'readsOf', 'readsFrom'),
  ...knownToAll('checkTime', 'turnedOff', 'ofFallbacks'),
  uncountedCall: { ...knownToAll('why', 'purpose'), lines: ofEdit, atWorst: ofEdit },
  standby: {
    ...knownToAll('promotion', 'clientsLearn', 'resync', 'failback', 'stale', 'elect'),
    monitor: inner.ofMonitor,
  },
  dormancy: [dormantMembers],
  manual: { $: [manualFailovers], ...knownToAll('fails', 'time', 'crew') },
  redundancy: {
    byKind: {
      'k-of-n': knownToAll('needs'),
      own: { ...knownToAll('name', 'digest'), config: knownToAll('members') },
      ...forKinds(Object.keys(builtIn) as BuiltInKind[], { config: null, monitor: inner.ofMonitor }),
    },
  },
  dependsOn: knownToAll('service', 'kind', 'share', 'ofCall'),
  balancer: inner.ofBalancer,
  cache: knownToAll('entries', 'miss'),
  warmUp: knownToAll('window', 'factor'),
  calls: {
    ...knownToAll('blocking', 'after'),
    stages: knownToAll('workload', 'requests', 'each', 'needs', 'share', 'optional', 'ownKeys', 'isFallback'),
  },
  pods: { $: [movingPods], ...inner.ofPods },
  replacement: { $: [replacements], ...knownToAll('after', 'remove') },
  sharding: { $: [shards], ...inner.ofSharding },
  replication: { $: [replicatedRequests, controllerQuorums], ...inner.ofReplication },
  provider: knownToAll('unavailability', 'hasDefaultOutages'),
  hours: { $: [hoursBesideCalendar], ...inner.ofHours },
  backup: { $: [backups], ...inner.ofBackup },
  nearest: [placedOrHedged],
  storage: knownToAll('holders', 'rebuildFrom'),
}

const ofFault: KeyTable<Fault> = {
  // `noticed` is refused without a backup, and changes only what restores lose.
  ...knownToAll('id', 'planned', 'erases', 'noticed', 'duration'),
  probability: [uncertainFaults],
  hits: {
    $: [uncertainFaults, lastingShocks],
    byKind: { each: knownToAll('probability'), count: knownToAll('count') },
  },
  when: {
    $: [scheduledFaults, periodicFaults, faultsWithHours, endlessLives],
    byKind: { at: inner.ofTimetable, law: { ...knownToAll('law', 'waits'), hours: inner.ofHours } },
  },
  page: ofPage,
  crew: [waitingRepairs],
  repair: inner.ofRepair,
  effect: {
    $: [strikesOnLeaders, hangsEndedEarly, cutDependencies, stalledDisks],
    byKind: {
      ...forKinds(['crash', 'pause', 'kill-process', 'stop-process', 'hang-process'], knownToAll('nodes', 'leaderOf')),
      'crash-loop': knownToAll('nodes', 'leaderOf', 'after'),
      ...forKinds(['power', 'network'], knownToAll('domain')),
      slow: knownToAll('nodes', 'factor'),
      partition: knownToAll('groups', 'domains'),
      'one-way': knownToAll('from', 'to', 'domains'),
      loss: knownToAll('from', 'to', 'domains', 'both', 'loss'),
      delay: knownToAll('from', 'to', 'domains', 'both', 'by'),
      'clock-step': knownToAll('nodes', 'by'),
      'disk-stall': knownToAll('nodes'),
      errors: knownToAll('service', 'share'),
      'bad-release': knownToAll('set', 'nodes'),
    },
  },
}

const ofOrder: KeyTable<Operation['order']> = {
  byKind: {
    transfer: { to: [transfers] },
    members: { members: [changedVoters] },
    snapshot: {},
    propose: knownToAll('value', 'by'),
    ...forKinds(['drain', 'maintenance', 'ready'], knownToAll('members')),
    weight: { weights: knownToAll('member', 'weight') },
  },
}

const ofWorkload: KeyTable<Workload> = {
  ...knownToAll('id', 'caller', 'forwards', 'forwarded', 'service', 'rate', 'serviceTime', 'timeout', 'retries'),
  ...knownToAll('deadline', 'cancel', 'hasFallback'),
  queueTimeout: null,
  breaker: {
    $: [circuitBreakers],
    ...knownToAll('failures', 'minimum', 'openFor', 'probes'),
    window: knownToAll('kind', 'size'),
  },
  domain: [placedOrHedged],
  hedge: [placedOrHedged],
  connections: { $: [heldConnections], ...knownToAll('count', 'lifetime', 'deadAfter') },
  backOff: knownToAll('delay', 'factor', 'max', 'jitter'),
  retryBudget: knownToAll('share', 'burst'),
  arrivals: inner.ofArrivals,
  keys: inner.ofKeys,
  classes: knownToAll('id', 'share', 'serviceTime'),
  orders: knownToAll('reads', 'pause'),
}

/** The two that are left out only say what figures lack. */
const ofScenario: KeyTable<Omit<Scenario, 'doubts' | 'withRequests' | typeof WRITTEN_FILE>> = {
  kubernetes: { $: [movingPods, autoscalers], ...inner.ofKubernetes },
  services: ofService,
  nodes: ofNode,
  domains: { ...knownToAll('id', 'kind', 'parent', 'linkClass'), failures: ofFailureMode },
  faults: ofFault,
  operations: {
    ...knownToAll('id', 'service'),
    ...inner.ofTimetable,
    order: ofOrder,
  },
  restarts: {
    $: [rollingRestarts, hangsEndedEarly],
    ...knownToAll('id', 'service', 'members', 'atOnce', 'drain', 'preStop', 'endpointLag', 'down', 'pause'),
    ...inner.ofTimetable,
  },
  start: [periodicFaults, periodicFailures],
  crews: {
    $: [waitingRepairs, lastingQueues, crewsOnCall],
    ...knownToAll('id', 'count', 'response'),
    hours: inner.ofHours,
    onCall: { ...knownToAll('within', 'outside'), hours: inner.ofHours },
  },
  spares: { $: [waitingRepairs, lastingQueues], ...knownToAll('id', 'count', 'restock') },
  network: inner.ofNetwork,
  detectors: { ...knownToAll('id', 'members'), monitor: inner.ofMonitor },
  pagers: inner.ofPager,
  workloads: ofWorkload,
  traffic: knownToAll('precision', 'floor', 'quiet', 'requests', 'byShare'),
  expectations: { ...inner.ofTarget, span: null },
  differences: { ...inner.ofTarget, variants: null },
  compared: inner.ofMeasure,
  costs: knownToAll('currency', 'nodes', 'transfers', 'other', 'perIncident', 'perOutageHour', 'isOfMainService'),
  limits: knownToAll('eventsPerTrial', 'outagesKept'),
  schedule: inner.ofSchedule,
  ...knownToAll(
    'version',
    'name',
    'question',
    'description',
    'seed',
    'horizon',
    'trials',
    'defaultTrials',
    'precision',
  ),
  ...knownToAll('warmup', 'warmupWithoutLockDelay', 'earlierWarmup', 'placeholders', 'statedSettings', 'variant'),
  ...knownToAll('variants', 'fidelity', 'calendar', 'startDate', 'uncertain', 'certainty'),
}

const simulatedOnlyPaths = markedPaths(ofScenario)

/** The keys of a scenario that only the simulation knows. */
export const simulatedOnlyKeys = (scenario: Scenario): Breach[] => findSimulatedOnly(scenario, simulatedOnlyPaths)

const rules: readonly BreachFinder[] = [{ breaks: 'known-keys', find: simulatedOnlyKeys }, ...findersIn(ofScenario)]

/** Everything in a scenario that breaks an assumption of a method. */
export function breaches(scenario: Scenario, method: Method): Breach[] {
  return rules.flatMap(({ breaks, find }) => {
    const methods: readonly Method[] = neededBy[breaks]
    if (!methods.includes(method)) return []
    // A fault of links may name the clients, which have no index among the nodes.
    return find(scenario).map(found => ({ assumption: breaks, ...found, nodes: found.nodes.filter(n => n >= 0) }))
  })
}

/** Whether requests change which pods run. */
export const scalesWithLoad = (scenario: Scenario): boolean => breaches(scenario, 'time-only').length > 0

/** Says what reacts to faults, so that a member is not down for just the length of its fault. Formulas assume that. */
export function controllersOf(scenario: Scenario): string[] {
  return [...new Set(breaches(scenario, 'rare-outages').map(({ reason }) => reason))]
}
