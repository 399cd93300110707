/**
 * Every key of a scenario with the assumptions that it can break; null for none. A new key does not compile without an
 * entry.
 */

import type { ClusterNode, Domain, FailureMode, Fault, Operation, Repair, Scenario, Service } from '../scenario.js'
import type { ProcessSettings } from '../services/processes.js'
import { type Breach, type Method, neededBy } from './assumptions.js'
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
import { dormantMembers, manualFailovers } from './standby.js'
import { heldConnections, placedOrHedged } from './workloads.js'

type Rules<Key extends string> = { readonly [K in Key]: readonly BreachFinder[] | null }

const ofProcess: Rules<keyof ProcessSettings> = {
  start: [supervisors],
  supervisor: [supervisors],
  shutdown: [gracefulStops],
  grace: [gracefulStops],
}

const ofRepair: Rules<keyof Repair> = { detect: null, diagnose: null, repair: null, restore: null }

const ofFailureMode: Rules<keyof FailureMode> = {
  name: null,
  lifetime: [periodicFailures],
  repair: all(ofRepair),
  effect: [hangsEndedEarly],
  erases: null,
  factor: null,
  aging: null,
  page: [pagedRepairs, silentFailures, hiddenFailures],
  warning: [warnedMembers, earlyWarnings],
  crew: [waitingRepairs],
  spares: [waitingRepairs],
}

const ofDomain: Rules<keyof Domain> = {
  id: null,
  kind: null,
  parent: null,
  failures: all(ofFailureMode),
  linkClass: null,
}

const ofNode: Rules<keyof ClusterNode> = {
  id: null,
  group: null,
  domain: null,
  process: all(ofProcess),
  failures: all(ofFailureMode),
  disk: null,
  clock: null,
  boot: null,
  speed: null,
  timerSlack: null,
  unreadable: [unreadableBlocks],
  pod: [movingPods],
}

/** The keys of each protocol have their table beside its formula, in `solve/model/failover/protocol-keys.ts`. */
const ofService: Rules<keyof Service> = {
  id: null,
  members: null,
  of: null,
  standby: null,
  dormancy: [dormantMembers],
  manual: [manualFailovers],
  redundancy: null,
  needsMajority: null,
  dependsOn: null,
  balancer: null,
  concurrency: null,
  queue: null,
  whenFull: null,
  work: null,
  errors: null,
  cache: null,
  warmUp: null,
  calls: null,
  pods: [movingPods],
  replacement: [replacements],
  sharding: [shards],
  // The formulas of its keys, and what they leave out, are in `solve/model/replication`.
  replication: [replicatedRequests, controllerQuorums],
  provider: null,
  stateful: null,
  forecastFactor: null,
  hours: [hoursBesideCalendar],
  backup: [backups],
  nearest: [placedOrHedged],
  readsOf: null,
  readsFrom: null,
  storage: null,
}

const ofFault: Rules<keyof Fault> = {
  id: null,
  probability: [uncertainFaults],
  hits: [uncertainFaults, lastingShocks],
  when: [scheduledFaults, periodicFaults, faultsWithHours],
  planned: null,
  erases: null,
  // It is refused without a backup, and changes only what restores lose.
  noticed: null,
  page: [pagedRepairs, silentFailures, hiddenFailures],
  crew: [waitingRepairs],
  duration: null,
  repair: all(ofRepair),
  effect: [strikesOnLeaders, hangsEndedEarly],
}

const ofOrder: Rules<Operation['order']['kind']> = {
  transfer: [transfers],
  members: [changedVoters],
  snapshot: null,
  propose: null,
  drain: null,
  maintenance: null,
  ready: null,
  weight: null,
}

const ofScenario: Rules<keyof Scenario> = {
  kubernetes: [movingPods, autoscalers],
  services: all(ofService),
  nodes: all(ofNode),
  domains: all(ofDomain),
  faults: all(ofFault),
  operations: all(ofOrder),
  restarts: [rollingRestarts, hangsEndedEarly],
  start: [periodicFaults, periodicFailures],
  crews: [waitingRepairs, lastingQueues, crewsOnCall],
  spares: [waitingRepairs, lastingQueues],
  network: null,
  detectors: null,
  pagers: null,
  workloads: [placedOrHedged, heldConnections],
  traffic: null,
  version: null,
  name: null,
  question: null,
  description: null,
  seed: null,
  horizon: null,
  warmup: null,
  warmupWithoutLockDelay: null,
  earlierWarmup: null,
  trials: null,
  defaultTrials: null,
  placeholders: null,
  statedSettings: null,
  variant: null,
  variants: null,
  precision: null,
  fidelity: null,
  calendar: null,
  startDate: null,
  expectations: null,
  differences: null,
  compared: null,
  costs: null,
  uncertain: null,
  certainty: null,
  limits: null,
  schedule: null,
}

function all(rules: Rules<string>): BreachFinder[] {
  return [...new Set(Object.values(rules).flatMap(some => some ?? []))]
}

const rules = all(ofScenario)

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
