/** The tables of inner types whose keys break no assumption beyond those of the key that holds them. */
import type { Hours } from '../../base/units/index.js'
import type { Timetable } from '../faults/calendar.js'
import type { Monitor, Repair, Scenario, Service, Workload } from '../scenario.js'
import { type KeyTable, knownToAll } from './key-table.js'

export const ofHours: KeyTable<Hours> = knownToAll('text', 'windows')
export const ofRepair: KeyTable<Repair> = knownToAll('detect', 'diagnose', 'repair', 'restore')
export const ofPageWait = knownToAll('pager', 'least', 'most', 'isOutage')

export const ofTimetable: KeyTable<Timetable> = {
  ...knownToAll('times', 'planned'),
  recurs: { ...knownToAll('first', 'every', 'waits'), hours: ofHours },
}

export const ofMonitor: KeyTable<Monitor> = {
  heartbeat: null,
  detector: {
    byKind: {
      timeout: knownToAll('timeout'),
      missed: knownToAll('beats', 'grace'),
      phi: knownToAll('threshold', 'window', 'minStdDev', 'pause', 'tail'),
    },
  },
}

export const ofKeys: KeyTable<Workload['keys']> = {
  byKind: {
    uniform: knownToAll('count'),
    zipf: knownToAll('count', 'exponent'),
    hot: knownToAll('count', 'hot', 'share'),
    sessions: knownToAll('active', 'requests'),
  },
}

export const ofArrivals: KeyTable<Workload['arrivals']> = {
  byKind: {
    regular: {},
    phases: { phases: knownToAll('rate', 'mean', 'next', 'share') },
    profile: { period: null, pieces: knownToAll('at', 'rate', 'end') },
    replay: knownToAll('times', 'work', 'keys', 'writtenKeys', 'classes', 'every'),
    clients: knownToAll('count', 'think'),
  },
}

const ofDataLoad = { ...knownToAll('workload', 'rate', 'reads', 'timeout', 'work'), keys: ofKeys, arrivals: ofArrivals }

/** The formulas of these keys, and what they leave out, are in `solve/model/replication`. */
export const ofReplication: KeyTable<Service['replication']> = {
  ...knownToAll(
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
  ...knownToAll('preset', 'cutOff', 'maxLag', 'byDefault', 'eligibleBelow', 'controllers', 'spread'),
  writers: { domains: null, callers: null },
  batches: knownToAll('every', 'lag'),
  load: ofDataLoad,
}

export const ofBackup: KeyTable<Service['backup']> = { ...knownToAll('every', 'restore', 'fails'), load: ofDataLoad }

export const ofSharding: KeyTable<Service['sharding']> = {
  ...knownToAll('shards', 'replicas', 'needs'),
  spread: knownToAll('kind', 'domains'),
  copysets: knownToAll('members', 'shards'),
}

export const ofBalancer: KeyTable<Service['balancer']> = {
  connectTimeout: null,
  // It changes only requests. A sample of them waits until each instance has had some (`simulate/cluster/sampling/timing.ts`).
  instances: null,
  // These change only requests too. `scenario/traffic/sticky.ts` says when a sample represents cookies.
  ...knownToAll('sticky', 'retryElsewhere'),
  config: knownToAll('policy', 'weights', 'name', 'config'),
  monitor: ofMonitor,
  check: knownToAll('name', 'work', 'connectOnly', 'config'),
}

const ofWait = knownToAll('setting', 'value')

export const ofPods: KeyTable<Service['pods']> = {
  ...knownToAll('set', 'replicas'),
  waits: { detect: ofWait, agree: ofWait, promote: ofWait, learn: ofWait },
}

const ofTopology = knownToAll('over', 'places')
const ofProbe = knownToAll('initialDelay', 'period', 'timeout', 'failures', 'successes')
const ofAmount = knownToAll('value', 'isPercent')

export const ofKubernetes: KeyTable<Scenario['kubernetes']> = {
  ...knownToAll('leaseRenewal', 'monitorPeriod', 'gracePeriod', 'evictionInterval', 'endpointLag'),
  ...knownToAll('deleteLostNode', 'podGc', 'maxPods'),
  controlPlane: knownToAll('nodes', 'needs'),
  sets: {
    ...knownToAll(
      'id',
      'kind',
      'hosts',
      'slots',
      'replicas',
      'antiAffinity',
      'attaches',
      'preStop',
      'toleration',
      'minReady',
      'ordered',
    ),
    volume: ofTopology,
    readiness: ofProbe,
    liveness: ofProbe,
    startup: ofProbe,
    apart: { required: ofTopology, preferred: ofTopology },
    spread: { ...ofTopology, ...knownToAll('maxSkew', 'required', 'minDomains', 'honorsTaints', 'byRevision') },
    rolling: { surge: ofAmount, unavailable: ofAmount },
    budget: { of: null, amount: ofAmount },
    autoscaler: knownToAll('min', 'max', 'target', 'tolerance', 'period', 'window'),
  },
  orders: {
    id: null,
    ...ofTimetable,
    order: {
      byKind: {
        rollout: knownToAll('set'),
        scale: { sizes: knownToAll('set', 'replicas') },
        'delete-node': knownToAll('nodes'),
        'drain-nodes': knownToAll('nodes', 'atOnce', 'down'),
      },
    },
  },
}

export const ofPager: KeyTable<Scenario['pagers']> = {
  ...knownToAll('id', 'service', 'memory', 'minOutage', 'tickets'),
  config: {
    ...knownToAll('rate', 'counters', 'scrapeInterval', 'evaluationInterval', 'groupWait', 'groupInterval'),
    rules: knownToAll(
      'kind',
      'name',
      'interval',
      'queryOffset',
      'for',
      'keepFiringFor',
      'labels',
      'writtenLabels',
      'expression',
    ),
    series: knownToAll('of', 'labels'),
  },
  offsets: knownToAll('scrape', 'evaluation'),
  mapping: knownToAll('role', 'selector', 'isInferred'),
  leftOut: knownToAll('name', 'reason'),
}

export const ofNetwork: KeyTable<Scenario['network']> = {
  ...knownToAll('between', 'clients'),
  classes: knownToAll('name', 'latency', 'loss', 'duplicate', 'reorder', 'overtaking'),
  links: knownToAll('between', 'linkClass'),
}

export const ofMeasure = knownToAll(
  'metric',
  'subject',
  'quantile',
  'errorShare',
  'period',
  'minLength',
  'ofWorkload',
  'unplanned',
)
export const ofTarget = { ...ofMeasure, ...knownToAll('text', 'name', 'op', 'threshold', 'level') }

export const ofSchedule: KeyTable<Scenario['schedule']> = {
  ...knownToAll(
    'service',
    'breaks',
    'properties',
    'faults',
    'searchedMembers',
    'lateTimers',
    'loses',
    'drift',
    'draws',
  ),
  steps: {
    ...knownToAll('at', 'kind', 'member', 'peer', 'text', 'nth', 'sent', 'value', 'session', 'members', 'draws'),
    ...knownToAll('optional', 'span'),
    operation: knownToAll('op', 'key', 'expected', 'client'),
  },
}
