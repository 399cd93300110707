/** The ways to an answer that rest on assumptions. Simulating every event from a new start rests on none. */
const METHODS = [
  /** Fault trees. They refuse a scenario with a breach, because their figure would not even be a bound. */
  'fault-tree',
  /** The same, with all causes of downtime. With a breach, their figure is a bound. */
  'complete-fault-tree',
  /** The bound on outages that are too rare to be seen. With a breach it is rough. */
  'rare-outages',
  'steady-start',
  /** One interval for all nodes with equal failures. */
  'pooling',
  /** Sampling by configurations. With a breach, requests are sampled in windows if `sampled-traffic.ts` lists it, and otherwise not at all. */
  'sampled-traffic',
  'time-only',
  /** Importance sampling. With a breach, side runs would not know what to force, and do not run. */
  'forcing',
] as const

export type Method = (typeof METHODS)[number]

/** Each assumption with the methods that need it. */
export const neededBy = {
  /** The scenario has no key that only the simulation knows. Every method needs this. */
  'known-keys': METHODS,
  /** Members stay on their nodes. */
  'fixed-members': ['fault-tree', 'rare-outages', 'steady-start', 'pooling', 'sampled-traffic', 'forcing'],
  /** A member is down for the length of its own fault, whatever happens to others. */
  'independent-repairs': ['fault-tree', 'rare-outages', 'pooling', 'sampled-traffic', 'forcing'],
  /** A repair waits for no crew and no spare. */
  'no-waiting': ['pooling', 'sampled-traffic'],
  /** The response of a crew does not depend on the hour. */
  'constant-response': ['forcing'],
  /** The past of queues is short enough to be simulated before each trial. */
  'brief-queues': ['steady-start'],
  /** A node ages at the same speed whichever member serves. */
  'constant-ageing': ['steady-start', 'pooling', 'sampled-traffic'],
  /** No failover waits for a person. */
  'automatic-failovers': ['steady-start', 'sampled-traffic'],
  /** A failure is detected after a time of its own, whatever else has failed. */
  'own-detection': ['rare-outages', 'pooling', 'sampled-traffic', 'forcing'],
  /** No failure delays the detection of another for as long as it lasts. */
  'visible-failures': ['fault-tree', 'forcing'],
  /** Every failure is detected at some time. */
  'sure-detection': ['fault-tree', 'steady-start', 'forcing'],
  /** The same members vote all the time. */
  'fixed-quorums': ['fault-tree', 'forcing'],
  /** A service elects its leader without another one. */
  'own-elections': ['fault-tree', 'forcing', 'sampled-traffic'],
  /** The time of one fault says nothing about that of another. */
  'independent-failures': ['complete-fault-tree', 'forcing'],
  /** Every life has a mean. Without one the long run has no failures, and any horizon may have many. */
  'finite-lives': ['complete-fault-tree'],
  /** A fault strikes the same nodes each time. */
  'fixed-targets': ['complete-fault-tree', 'pooling', 'forcing'],
  /** A fault happens at each of its times, and all its nodes return together. */
  'certain-faults': ['sampled-traffic', 'forcing'],
  /** The shocks that may still have victims are few enough to be drawn. */
  'brief-shocks': ['steady-start'],
  /** A member that runs and reaches the clients also reaches its dependencies, and its disk syncs. */
  'working-members': ['complete-fault-tree', 'sampled-traffic', 'forcing'],
  /** A member stops when its fault begins. */
  'immediate-stops': ['complete-fault-tree', 'pooling', 'forcing'],
  /** Nothing disturbs members at given times. */
  'no-calendar': ['complete-fault-tree', 'forcing'],
  /** A service with `hours` is down for the same share of them as of all time. */
  'even-hours': ['fault-tree'],
  /** Only faults stop members. */
  'no-restarts': ['complete-fault-tree', 'pooling', 'sampled-traffic', 'forcing'],
  /** What requests meet depends only on the members that run. */
  'no-warnings': ['sampled-traffic', 'forcing'],
  /** Few warnings begin before a trial and last into it. */
  'brief-warnings': ['steady-start'],
  /** Any member can answer any request. */
  'undivided-data': ['sampled-traffic'],
  /** The members that run decide who takes a request, and how long it waits. */
  'no-replication': ['sampled-traffic'],
  /** A service is up again as soon as enough members are. */
  'no-restores': ['complete-fault-tree', 'steady-start', 'sampled-traffic', 'forcing'],
  /** Only erasures lose blocks. */
  'readable-blocks': ['forcing'],
  /** Equal members are equally near to all clients, and a request has one attempt at a time. */
  'plain-clients': ['sampled-traffic'],
  /** The balancer picks a member for each request, so where one goes does not depend on faults that are over. */
  'no-connections': ['sampled-traffic'],
  /** Whether a call is made does not depend on earlier calls. */
  'no-breakers': ['sampled-traffic'],
  /** Requests change the state of no node. */
  'passive-traffic': ['time-only', 'forcing'],
} as const satisfies Record<string, readonly Method[]>

export type Assumption = keyof typeof neededBy

/** Something in a scenario that breaks an assumption. */
export interface Breach {
  readonly assumption: Assumption
  readonly reason: string
  /** The id of the service, set of pods, operation or fault in the file; of a failure mode, `db-1/crash`. */
  readonly of: string
  /** The nodes that it concerns. */
  readonly nodes: readonly number[]
  /** True if it stops no member and cuts no link, so that it concerns only requests and protocols. */
  readonly onlyDisturbs?: boolean
}

export const touches = ({ nodes }: Breach, members: readonly number[]): boolean => {
  const among = new Set(members)
  return nodes.some(n => among.has(n))
}
