import type { Stream } from '../../../base/random/index.js'
import {
  type Choice,
  noReleases,
  type Policy,
  type PolicyEvent,
  type Release,
  type Request,
  refused,
} from '../contract.js'
import { admit, newAdmission, updateAdmission } from './admission.js'
import { type Algorithm, recountServers, updateWeight } from './algorithm.js'
import type { HaproxyConfig } from './config.js'
import { firstAvailable, firstWithRoom } from './first-available.js'
import { hashedKey } from './hashed-key.js'
import { leastConnections, leastLoaded } from './least-connections.js'
import { hasRoom } from './limits.js'
import { dropSlot, fillSlots, leaveQueues, takeSlot } from './queues.js'
import { retryAfter } from './retries.js'
import { nearest, nextPoint, ring } from './ring.js'
import { nextInTurn, weightedRoundRobin } from './round-robin.js'
import { mapped, nextSlot, serverMap } from './server-map.js'
import { changeServer, recalculate, warmUp } from './server-states.js'
import { commit, type HaproxyState, type Open } from './state.js'

/**
 * A backend of HAProxy 2.6 on one thread. It determines the server of a request, whether the request waits, which
 * request leaves a queue for a free slot, and the effects of drains, weights and slow start. For health checks see
 * `haproxyCheck`.
 */
export const haproxy: Policy<HaproxyConfig, HaproxyState> = {
  name: 'haproxy',
  init,
  pick,
  keep,
  tell,
  retry: retryAfter,
  due,
}

function due({ servers, admission }: HaproxyState): number {
  const ofBacklog = admission === undefined || admission.due < 0 ? Infinity : admission.due
  return servers.reduce((at, { warmup }) => (warmup >= 0 ? Math.min(at, warmup) : at), ofBacklog)
}

function algorithmOf({ balance }: HaproxyConfig): Algorithm {
  switch (balance.by) {
    case 'roundrobin':
      return weightedRoundRobin
    case 'leastconn':
      return leastConnections
    case 'first':
      return firstAvailable
    case 'static-rr':
      return serverMap
    case 'random':
      return ring
    default:
      return balance.type === 'consistent' ? ring : serverMap
  }
}

function init(config: HaproxyConfig): HaproxyState {
  const group = () => ({ init: 't0' as const, position: 0, weight: 0, nextWeight: 0 })
  const state: HaproxyState = {
    servers: config.servers.map(({ weight, disabled = false }) => {
      const standing = { up: disabled ? 'stopped' : 'running', drain: false, maintenance: disabled, weight: 0 } as const
      return {
        initialWeight: weight,
        weight,
        now: { ...standing },
        next: { ...standing },
        changed: 0,
        warmup: -1,
        served: 0,
        sessions: 0,
        queue: [],
        place: { tree: 'none', queued: false, key: 0, turn: 0, npos: 0, lpos: 0, rest: 0 },
        points: 0,
        mostPoints: 0,
        cumulative: 0,
      }
    }),
    groups: { active: group(), backup: group() },
    active: 0,
    backups: 0,
    firstBackup: -1,
    activeWeight: 0,
    backupWeight: 0,
    usedWeight: 0,
    used: 0,
    served: 0,
    queue: [],
    open: {},
    opened: 0,
    turns: 0,
    map: [],
    slot: 0,
    lastPoint: -1,
    ring: 0,
    ...(Boolean(config.totalMaxconn) && { admission: newAdmission() }),
  }
  const algorithm = algorithmOf(config)
  for (let i = 0; i < state.servers.length; i++) {
    recalculate(algorithm, config, state, i, 0)
    commit(state.servers[i])
  }
  recountServers(config, state)
  updateWeight(state)
  algorithm.init(config, state)
  return state
}

const unaccepted: Choice = Object.freeze({ server: -1, wait: true, isUnaccepted: true })

/** Returns the state of a request, or null if it has to wait until HAProxy accepts it. */
function accept(config: HaproxyConfig, state: HaproxyState, id: number): Open | null {
  let open = state.open[id]
  if (open === undefined) {
    if (state.admission !== undefined && !admit(config, state.admission, id)) return null
    open = { server: -1, retries: 0, stay: false, slot: false }
    state.open[id] = open
    state.opened++
  }
  return open
}

function pick(config: HaproxyConfig, state: HaproxyState, request: Request, stream: Stream): Choice {
  const open = accept(config, state, request.id)
  if (open === null) return unaccepted
  if (open.stay) return { server: open.server, wait: false }
  if (open.isDirect) open.isDirect = false
  if (state.usedWeight === 0) return refused
  open.server = commonQueueOnly(config, state) ? -1 : assign(config, state, request, open.server, stream)
  return sendOrQueue(config, state, request, open.server)
}

/**
 * A cookie keeps its server until that is down or in maintenance. A drain and a weight of 0 stop only new users
 * (configuration.txt, `weight`). A full queue moves a user only with `option redispatch` (`srv_redispatch_connect`, backend.c).
 */
function keep(config: HaproxyConfig, state: HaproxyState, request: Request, server: number): Choice | null {
  const open = accept(config, state, request.id)
  if (open === null) return unaccepted
  const { up, maintenance } = state.servers[server].now
  if (up === 'stopped' || maintenance) return null
  open.server = server
  open.isDirect = true
  const choice = sendOrQueue(config, state, request, server)
  return choice === refused && config.redispatch ? null : choice
}

/** `assign_server_and_queue` (backend.c), once the server is known. */
function sendOrQueue(config: HaproxyConfig, state: HaproxyState, { id, now }: Request, i: number): Choice {
  const since = Math.floor(now / 1000)
  if (i === -1) {
    state.queue.push({ id, since })
    return { server: -1, wait: true }
  }
  if (hasRoom(config, state, i, now)) return { server: i, wait: false }
  const { maxqueue = 0 } = config.servers[i]
  const { queue } = state.servers[i]
  if (maxqueue > 0 && queue.length >= maxqueue) return refused
  queue.push({ id, since })
  return { server: i, wait: true }
}

/** While requests are in the common queue, these algorithms treat all servers as full (`assign_server`). */
function commonQueueOnly({ balance }: HaproxyConfig, state: HaproxyState): boolean {
  if (state.queue.length === 0 || state.queue.length === state.opened) return false
  return balance.by === 'first' || balance.by === 'roundrobin' || balance.by === 'static-rr'
}

function assign(config: HaproxyConfig, state: HaproxyState, request: Request, avoid: number, stream: Stream): number {
  const { balance } = config
  const { now } = request
  switch (balance.by) {
    case 'roundrobin':
      return nextInTurn(config, state, avoid, now)
    case 'leastconn':
      return leastLoaded(config, state, avoid, now)
    case 'first':
      return firstWithRoom(config, state, avoid, now)
    case 'static-rr':
      return nextSlot(config, state, avoid, now)
    case 'random':
      return bestOfDraws(config, state, avoid, balance, now, stream)
    default: {
      // A request without a value to hash uses round robin.
      const hash = hashedKey(balance, request, state.used)
      const consistent = balance.type === 'consistent'
      if (hash === null) return consistent ? nextPoint(config, state, avoid, now) : nextSlot(config, state, avoid, now)
      return consistent ? nearest(config, state, hash, avoid, balance.balanceFactor ?? 0) : mapped(state, hash)
    }
  }
}

/** `get_server_rnd`: the least loaded of some draws, the later one if equal. None if that server is full. */
function bestOfDraws(
  config: HaproxyConfig,
  state: HaproxyState,
  avoid: number,
  { draws = 2, balanceFactor = 0 }: Extract<HaproxyConfig['balance'], { by: 'random' }>,
  now: number,
  stream: Stream,
): number {
  let best = -1
  for (let draw = 0; draw < draws; draw++) {
    const drawn = nearest(config, state, stream.uint32(), avoid, balanceFactor)
    if (drawn === -1) return -1
    if (best !== -1 && best !== drawn) {
      const a = state.servers[drawn]
      const b = state.servers[best]
      if (a.served * b.now.weight > b.served * a.now.weight) continue
    }
    best = drawn
  }
  return best !== -1 && state.servers[best].queue.length === 0 && hasRoom(config, state, best, now) ? best : -1
}

function tell(config: HaproxyConfig, state: HaproxyState, event: PolicyEvent): readonly Release[] {
  const algorithm = algorithmOf(config)
  const warmed = warmUp(algorithm, config, state, event.now)
  const released = react(algorithm, config, state, event)
  const accepted = state.admission === undefined ? noReleases : updateAdmission(config, state.admission, event)
  return warmed.length + accepted.length === 0 ? released : [...warmed, ...released, ...accepted]
}

function react(
  algorithm: Algorithm,
  config: HaproxyConfig,
  state: HaproxyState,
  event: PolicyEvent,
): readonly Release[] {
  switch (event.kind) {
    case 'sent': {
      const open = state.open[event.id]
      if (open.stay) {
        open.stay = false
        // Every connection updates the place of its server (`connect_server`), because its queue may have changed.
        algorithm.reposition?.(config, state, event.server)
      } else {
        takeSlot(algorithm, config, state, event.server, open)
      }
      return noReleases
    }
    case 'ended': {
      const open = state.open[event.id]
      if (event.again && open.stay) return noReleases
      dropSlot(algorithm, config, state, event.server, open)
      // The request still counts as open while its slot is given to another one (`process_stream`, at SC_ST_DIS,
      // stream.c).
      const released = fillSlots(algorithm, config, state, event.server, event.now)
      if (!event.again) close(state, event.id)
      return released
    }
    case 'gone': {
      const open = state.open[event.id]
      // A request that waits for a retry at the same server has kept its place there.
      if (open?.stay) dropSlot(algorithm, config, state, open.server, open)
      leaveQueues(state, event.id)
      close(state, event.id)
      // A request that the full queue of a server refuses wakes the requests in that queue (`stream_free`, stream.c).
      if (open === undefined || open.server === -1) return noReleases
      return fillSlots(algorithm, config, state, open.server, event.now)
    }
    case 'load':
    case 'clock':
      return noReleases
    default:
      return changeServer(algorithm, config, state, event)
  }
}

function close(state: HaproxyState, id: number): void {
  if (state.open[id] === undefined) return
  delete state.open[id]
  state.opened--
}
