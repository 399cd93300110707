import type { Admission } from './admission.js'

/** The state of one server, as in HAProxy's `struct server` (include/haproxy/server-t.h). */
export interface HaproxyServer {
  /** The weight in the configuration, and the weight that was set last. */
  readonly initialWeight: number
  weight: number
  /** The values that the balancing algorithm uses: those committed last. */
  now: ServerMode
  /** The next values, which the algorithm compares with the present ones and commits. */
  next: ServerMode
  /** Second of the last change of state. */
  changed: number
  /** When slow start continues, in µs; -1 without slow start. */
  warmup: number
  /** Requests that have a slot at this server. */
  served: number
  /** Requests in flight at this server, with or without a slot. */
  sessions: number
  /** Ids of the requests that wait for this server only, in order of arrival. */
  queue: QueuedRequest[]
  /** Place in the trees of `roundrobin`, `leastconn`, `first`. */
  place: TreePosition
  /** The present number of points on the ring, and the maximum so far. */
  points: number
  mostPoints: number
  /** The sum of the weights of the servers declared before, as counted at the start. */
  cumulative: number
}

export interface ServerMode {
  up: 'stopped' | 'starting' | 'running'
  drain: boolean
  maintenance: boolean
  /** Effective weight. */
  weight: number
}

/** The tree that contains a server: none, one of the two that are swapped, or the current one. */
export type TreeName = 'none' | 't0' | 't1' | 'curr'

export interface TreePosition {
  tree: TreeName
  /** Whether the server is in its tree. It is taken out for a moment while it moves. */
  queued: boolean
  key: number
  /** The order of insertion, which decides between equal keys. */
  turn: number
  npos: number
  lpos: number
  rest: number
}

/** The window of weighted round robin, for the active servers or for the backups. */
export interface WeightWindow {
  init: 't0' | 't1'
  position: number
  weight: number
  nextWeight: number
}

export interface QueuedRequest {
  readonly id: number
  /** Millisecond at which the wait began. */
  readonly since: number
}

/** A request in flight, in a queue, or between two attempts. */
export interface Open {
  /** Its present or last server; -1 for none. */
  server: number
  retries: number
  /** The request keeps its server and its slot for the next attempt. */
  stay: boolean
  /** Whether it counts as served by its server. */
  slot: boolean
  /** Whether a cookie chose its present server (`SF_DIRECT`). */
  isDirect?: boolean
}

export interface HaproxyState {
  readonly servers: HaproxyServer[]
  readonly groups: { readonly active: WeightWindow; readonly backup: WeightWindow }
  /** Usable servers, and the backup that replaces all of them; -1 for none. */
  active: number
  backups: number
  firstBackup: number
  activeWeight: number
  backupWeight: number
  /** For the servers in use: the active ones, or else the backups. */
  usedWeight: number
  used: number
  served: number
  queue: QueuedRequest[]
  /** Requests by id. */
  readonly open: Record<string, Open>
  opened: number
  /** Counts insertions, which keeps equal keys in order. */
  turns: number
  /** The server of each slot of the map; empty without a map. */
  map: number[]
  slot: number
  /** The last point of round robin on the ring; -1 for none. */
  lastPoint: number
  /** Counts changes of the ring. */
  ring: number
  /** Absent without `totalMaxconn`. */
  readonly admission?: Admission
}

export function isUsable(standing: ServerMode): boolean {
  return standing.weight > 0 && !standing.maintenance && !standing.drain && standing.up !== 'stopped'
}

export function hasChanged({ now, next }: HaproxyServer): boolean {
  return (
    now.up !== next.up || now.drain !== next.drain || now.maintenance !== next.maintenance || now.weight !== next.weight
  )
}

export function commit(server: HaproxyServer): void {
  server.now = { ...server.next }
}
