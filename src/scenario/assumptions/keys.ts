/**
 * Every key of a scenario with the assumptions that it can break; null for none. A new key does not compile without an
 * entry, however deep it lies. If only the simulation knows it, give it a rule that makes the other methods decline.
 */

import type { ClusterNode, FailureMode, Fault, Operation, Scenario, Service, Workload } from '../scenario.js'
import type { ProcessSettings } from '../services/processes.js'
import { type Breach, type Method, neededBy } from './assumptions.js'
import * as inner from './inner-keys.js'
import { type Entry, findersIn, harmless, type KeyTable } from './key-table.js'
import { hiddenFailures, pagedRepairs, silentFailures } from './pagers.js'
import { backups, unreadableBlocks } from './recovery.js'
import {
  autoscalers,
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
import { dormantMembers, manualFailovers } from './standby.js'
import { circuitBreakers, heldConnections, placedOrHedged } from './workloads.js'

const ofProcess: KeyTable<ProcessSettings> = {
  start: [supervisors],
  supervisor: {
    $: [supervisors],
    ...harmless('firstAtOnce', 'delay', 'factor', 'maxDelay', 'resetAfter', 'watchdog'),
    startLimit: harmless('burst', 'interval'),
  },
  shutdown: [gracefulStops],
  grace: [gracefulStops],
}

const ofPage = { $: [pagedRepairs, silentFailures, hiddenFailures], ...inner.ofPageWait }

const ofFailureMode: KeyTable<FailureMode> = {
  ...harmless('name', 'erases', 'factor', 'aging'),
  lifetime: [periodicFailures],
  repair: inner.ofRepair,
  effect: [hangsEndedEarly],
  page: ofPage,
  warning: { $: [warnedMembers, earlyWarnings], ...harmless('share', 'lead', 'falseEvery') },
  crew: [waitingRepairs],
  spares: [waitingRepairs],
}

const ofNode: KeyTable<ClusterNode> = {
  ...harmless('id', 'group', 'domain', 'boot', 'speed', 'timerSlack'),
  process: ofProcess,
  failures: ofFailureMode,
  disk: harmless('sync', 'stallEvery', 'stall'),
  clock: harmless('drift'),
  unreadable: [unreadableBlocks],
  pod: { $: [movingPods], ...harmless('home', 'vacant') },
}

const ofService: KeyTable<Service> = {
  ...harmless('id', 'members', 'of', 'needsMajority', 'concurrency', 'queue', 'whenFull', 'work', 'errors'),
  ...harmless('stateful', 'forecastFactor', 'readsOf', 'readsFrom'),
  standby: {
    ...harmless('promotion', 'clientsLearn', 'resync', 'failback', 'stale', 'elect'),
    monitor: inner.ofMonitor,
  },
  dormancy: [dormantMembers],
  manual: { $: [manualFailovers], ...harmless('fails', 'time', 'crew') },
  redundancy: { ...harmless('kind', 'needs', 'name', 'digest', 'config'), monitor: inner.ofMonitor },
  dependsOn: harmless('service', 'kind', 'share'),
  balancer: inner.ofBalancer,
  cache: harmless('entries', 'miss'),
  warmUp: harmless('window', 'factor'),
  calls: {
    ...harmless('blocking', 'after'),
    stages: harmless('workload', 'requests', 'each', 'needs', 'share', 'optional', 'ownKeys', 'isFallback'),
  },
  pods: { $: [movingPods], ...inner.ofPods },
  replacement: { $: [replacements], ...harmless('after', 'remove') },
  sharding: { $: [shards], ...inner.ofSharding },
  replication: { $: [replicatedRequests, controllerQuorums], ...inner.ofReplication },
  provider: harmless('unavailability', 'hasDefaultOutages'),
  hours: { $: [hoursBesideCalendar], ...inner.ofHours },
  backup: { $: [backups], ...inner.ofBackup },
  nearest: [placedOrHedged],
  storage: harmless('holders', 'rebuildFrom'),
}

const ofFault: KeyTable<Fault> = {
  // `noticed` is refused without a backup, and changes only what restores lose.
  ...harmless('id', 'planned', 'erases', 'noticed', 'duration'),
  probability: [uncertainFaults],
  hits: { $: [uncertainFaults, lastingShocks], ...harmless('kind', 'probability', 'count') },
  when: {
    $: [scheduledFaults, periodicFaults, faultsWithHours],
    ...harmless('kind', 'law', 'waits'),
    ...inner.ofTimetable,
    hours: inner.ofHours,
  },
  page: ofPage,
  crew: [waitingRepairs],
  repair: inner.ofRepair,
  effect: {
    $: [strikesOnLeaders, hangsEndedEarly],
    ...harmless('kind', 'nodes', 'leaderOf', 'after', 'domain', 'factor', 'groups', 'domains', 'from', 'to', 'both'),
    ...harmless('loss', 'by', 'service', 'share', 'set'),
  },
}

const ofOrderKinds: Record<Operation['order']['kind'], Entry> = {
  transfer: [transfers],
  members: [changedVoters],
  ...harmless('snapshot', 'propose', 'drain', 'maintenance', 'ready', 'weight'),
}

const ofWorkload: KeyTable<Workload> = {
  ...harmless('id', 'caller', 'forwards', 'forwarded', 'service', 'rate', 'serviceTime', 'timeout', 'retries'),
  ...harmless('deadline', 'cancel', 'hasFallback'),
  breaker: {
    $: [circuitBreakers],
    ...harmless('failures', 'minimum', 'openFor', 'probes'),
    window: harmless('kind', 'size'),
  },
  domain: [placedOrHedged],
  hedge: [placedOrHedged],
  connections: { $: [heldConnections], ...harmless('count', 'lifetime', 'deadAfter') },
  backOff: harmless('delay', 'factor', 'max', 'jitter'),
  retryBudget: harmless('share', 'burst'),
  arrivals: inner.ofArrivals,
  keys: inner.ofKeys,
  classes: harmless('id', 'share', 'serviceTime'),
  orders: harmless('reads', 'pause'),
}

const ofScenario: KeyTable<Scenario> = {
  kubernetes: { $: [movingPods, autoscalers], ...inner.ofKubernetes },
  services: ofService,
  nodes: ofNode,
  domains: { ...harmless('id', 'kind', 'parent', 'linkClass'), failures: ofFailureMode },
  faults: ofFault,
  operations: {
    ...harmless('id', 'service'),
    ...inner.ofTimetable,
    order: {
      ...harmless('to', 'members', 'value', 'by'),
      kind: findersIn(ofOrderKinds),
      weights: harmless('member', 'weight'),
    },
  },
  restarts: {
    $: [rollingRestarts, hangsEndedEarly],
    ...harmless('id', 'service', 'members', 'atOnce', 'drain', 'preStop', 'endpointLag', 'down', 'pause'),
    ...inner.ofTimetable,
  },
  start: [periodicFaults, periodicFailures],
  crews: {
    $: [waitingRepairs, lastingQueues, crewsOnCall],
    ...harmless('id', 'count', 'response'),
    hours: inner.ofHours,
    onCall: { ...harmless('within', 'outside'), hours: inner.ofHours },
  },
  spares: { $: [waitingRepairs, lastingQueues], ...harmless('id', 'count', 'restock') },
  network: inner.ofNetwork,
  detectors: { ...harmless('id', 'members'), monitor: inner.ofMonitor },
  pagers: inner.ofPager,
  workloads: ofWorkload,
  traffic: harmless('precision', 'floor', 'quiet', 'requests', 'byShare'),
  expectations: { ...inner.ofTarget, span: null },
  differences: { ...inner.ofTarget, variants: null },
  compared: inner.ofMeasure,
  costs: harmless('currency', 'nodes', 'transfers', 'other', 'perIncident', 'perOutageHour', 'isOfMainService'),
  limits: harmless('eventsPerTrial', 'outagesKept'),
  schedule: inner.ofSchedule,
  ...harmless('version', 'name', 'question', 'description', 'seed', 'horizon', 'trials', 'defaultTrials', 'precision'),
  ...harmless('warmup', 'warmupWithoutLockDelay', 'earlierWarmup', 'placeholders', 'statedSettings', 'variant'),
  ...harmless('variants', 'fidelity', 'calendar', 'startDate', 'uncertain', 'certainty'),
}

const rules = findersIn(ofScenario)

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
