/** The tables of inner types whose keys break no assumption beyond those of the key that holds them. */
import type { Hours } from '../../base/units/index.js'
import type { Timetable } from '../faults/calendar.js'
import type { Monitor, Repair, Scenario, Service, Workload } from '../scenario.js'
import { harmless, type KeyTable } from './key-table.js'

export const ofHours: KeyTable<Hours> = harmless('text', 'windows')
export const ofRepair: KeyTable<Repair> = harmless('detect', 'diagnose', 'repair', 'restore')
export const ofPageWait = harmless('pager', 'least', 'most', 'isOutage')

export const ofTimetable: KeyTable<Timetable> = {
  ...harmless('times', 'planned'),
  recurs: { ...harmless('first', 'every', 'waits'), hours: ofHours },
}

export const ofMonitor: KeyTable<Monitor> = {
  heartbeat: null,
  detector: harmless('kind', 'timeout', 'beats', 'grace', 'threshold', 'window', 'minStdDev', 'pause', 'tail'),
}

export const ofKeys: KeyTable<Workload['keys']> = harmless(
  'kind',
  'count',
  'exponent',
  'hot',
  'share',
  'active',
  'requests',
)

export const ofArrivals: KeyTable<Workload['arrivals']> = {
  ...harmless('kind', 'period', 'times', 'work', 'keys', 'classes', 'every', 'count', 'think'),
  phases: harmless('rate', 'mean', 'next', 'share'),
  pieces: harmless('at', 'rate', 'end'),
}

const ofDataLoad = { ...harmless('workload', 'rate', 'reads', 'timeout', 'work'), keys: ofKeys, arrivals: ofArrivals }

/** The formulas of these keys, and what they leave out, are in `solve/model/replication`. */
export const ofReplication: KeyTable<Service['replication']> = {
  ...harmless(
    'onlyObserves',
    'copies',
    'acks',
    'minAcks',
    'fallBack',
    'awaits',
    'lag',
    'lacksLag',
    'readFrom',
    'hints',
  ),
  ...harmless('preset', 'cutOff', 'maxLag', 'byDefault', 'eligibleBelow', 'controllers', 'spread'),
  writers: { domains: null, callers: null },
  batches: harmless('every', 'lag'),
  load: ofDataLoad,
}

export const ofBackup: KeyTable<Service['backup']> = { ...harmless('every', 'restore', 'fails'), load: ofDataLoad }

export const ofSharding: KeyTable<Service['sharding']> = {
  ...harmless('shards', 'replicas', 'needs'),
  spread: harmless('kind', 'domains'),
  copysets: harmless('members', 'shards'),
}

export const ofBalancer: KeyTable<Service['balancer']> = {
  connectTimeout: null,
  config: harmless('policy', 'weights', 'name', 'config'),
  monitor: ofMonitor,
  check: harmless('name', 'work', 'connectOnly', 'config'),
}

const ofWait = harmless('setting', 'value')

export const ofPods: KeyTable<Service['pods']> = {
  ...harmless('set', 'replicas'),
  waits: { detect: ofWait, agree: ofWait, promote: ofWait, learn: ofWait },
}

const ofTopology = harmless('over', 'places')
const ofProbe = harmless('initialDelay', 'period', 'timeout', 'failures', 'successes')
const ofAmount = harmless('value', 'isPercent')

export const ofKubernetes: KeyTable<Scenario['kubernetes']> = {
  ...harmless('leaseRenewal', 'monitorPeriod', 'gracePeriod', 'evictionInterval', 'endpointLag'),
  ...harmless('deleteLostNode', 'podGc', 'maxPods'),
  controlPlane: harmless('nodes', 'needs'),
  sets: {
    ...harmless(
      'id',
      'kind',
      'hosts',
      'slots',
      'replicas',
      'antiAffinity',
      'preStop',
      'toleration',
      'minReady',
      'ordered',
    ),
    ...{ volume: ofTopology, readiness: ofProbe, liveness: ofProbe, startup: ofProbe },
    apart: { required: ofTopology, preferred: ofTopology },
    spread: { ...ofTopology, ...harmless('maxSkew', 'required', 'minDomains', 'honorsTaints', 'byRevision') },
    rolling: { surge: ofAmount, unavailable: ofAmount },
    budget: { of: null, amount: ofAmount },
    autoscaler: harmless('min', 'max', 'target', 'tolerance', 'period', 'window'),
  },
  orders: {
    ...{ id: null, ...ofTimetable },
    order: { ...harmless('kind', 'set', 'nodes', 'atOnce', 'down'), sizes: harmless('set', 'replicas') },
  },
}

export const ofPager: KeyTable<Scenario['pagers']> = {
  ...harmless('id', 'service', 'memory', 'minOutage', 'tickets'),
  config: {
    ...harmless('rate', 'counters', 'scrapeInterval', 'evaluationInterval', 'groupWait', 'groupInterval'),
    rules: harmless('kind', 'name', 'interval', 'queryOffset', 'for', 'keepFiringFor', 'labels', 'expression'),
    series: harmless('of', 'labels'),
  },
  offsets: harmless('scrape', 'evaluation'),
  mapping: harmless('role', 'selector', 'isInferred'),
  leftOut: harmless('name', 'reason'),
}

export const ofNetwork: KeyTable<Scenario['network']> = {
  ...harmless('between', 'clients'),
  classes: harmless('name', 'latency', 'loss', 'duplicate', 'reorder', 'overtaking'),
  links: harmless('between', 'linkClass'),
}

export const ofMeasure = harmless(
  'metric',
  'subject',
  'quantile',
  'errorShare',
  'period',
  'minLength',
  'ofWorkload',
  'unplanned',
)
export const ofTarget = { ...ofMeasure, ...harmless('text', 'name', 'op', 'threshold', 'level') }

export const ofSchedule: KeyTable<Scenario['schedule']> = {
  ...harmless('service', 'breaks', 'properties', 'faults', 'searchedMembers', 'lateTimers', 'loses', 'drift', 'draws'),
  steps: {
    ...harmless('at', 'kind', 'member', 'peer', 'text', 'nth', 'sent', 'value', 'session', 'members', 'draws'),
    ...harmless('optional', 'span'),
    operation: harmless('op', 'key', 'expected', 'client'),
  },
}
