import type { PolicyEvent, Release } from '../contract.js'
import { type Algorithm, applyWeight, setStatusDown } from './algorithm.js'
import { type HaproxyConfig, weightScale } from './config.js'
import { grabCommon, redistribute } from './queues.js'
import { commonDivisor } from './server-map.js'
import type { HaproxyState } from './state.js'

type Change = Extract<PolicyEvent, { kind: 'up' | 'down' | 'drain' | 'maintenance' | 'ready' | 'weight' }>

/** Changes the state of a server, for a health check or an operator (`srv_update_status`, server.c). */
export function changeServer(
  algorithm: Algorithm,
  config: HaproxyConfig,
  state: HaproxyState,
  change: Change,
): readonly Release[] {
  const { server: i, now } = change
  const server = state.servers[i]
  switch (change.kind) {
    case 'weight':
      return setWeight(algorithm, config, state, i, change.weight, now)
    case 'up':
      if (server.now.maintenance || server.next.up !== 'stopped') return []
      return start(algorithm, config, state, i, now)
    case 'down':
      if (server.next.up === 'stopped') return []
      server.next.up = 'stopped'
      return stop(algorithm, config, state, i, now)
    case 'maintenance':
      return maintain(algorithm, config, state, i, now)
    case 'drain':
      return drain(algorithm, config, state, i, now)
    case 'ready':
      if (server.next.drain) return undrain(algorithm, config, state, i, now)
      if (!server.now.maintenance) return []
      server.next.maintenance = false
      return start(algorithm, config, state, i, now)
  }
}

/** Maintenance ends a drain, and a drain ends maintenance (`srv_adm_set_maint`, `srv_adm_set_drain`, server.h). */
function maintain(algorithm: Algorithm, config: HaproxyConfig, state: HaproxyState, i: number, now: number): Release[] {
  const server = state.servers[i]
  if (server.now.maintenance) return []
  server.next.maintenance = true
  let released: Release[] = []
  if (server.now.up === 'stopped') {
    server.now.maintenance = true
  } else {
    server.next.up = 'stopped'
    released = stop(algorithm, config, state, i, now)
  }
  server.next.drain = false
  server.now.drain = false
  return released
}

function stop(algorithm: Algorithm, config: HaproxyConfig, state: HaproxyState, i: number, now: number): Release[] {
  const server = state.servers[i]
  server.changed = Math.floor(now / 1e6)
  setStatusDown(algorithm, config, state, i)
  return redistribute(config, state, i)
}

/**
 * Takes a server up, at once or by slow start, which changes the weight every second (`server_warmup`). If a timer
 * from its last slow start is still pending and earlier, that one is used (`task_schedule`, task.h).
 */
function start(algorithm: Algorithm, config: HaproxyConfig, state: HaproxyState, i: number, now: number): Release[] {
  const server = state.servers[i]
  const slowly = (config.servers[i].slowstart ?? 0) > 0
  server.changed = Math.floor(now / 1e6)
  server.next.up = slowly ? 'starting' : 'running'
  if (slowly) server.warmup = server.warmup < 0 ? now + 1e6 : Math.min(server.warmup, now + 1e6)
  recalculate(algorithm, config, state, i, now)
  applyWeight(algorithm, config, state, i)
  return grabCommon(algorithm, config, state, i, now)
}

function drain(algorithm: Algorithm, config: HaproxyConfig, state: HaproxyState, i: number, now: number): Release[] {
  const server = state.servers[i]
  if (server.next.drain) return []
  server.next.drain = true
  if (server.now.maintenance) {
    server.now.drain = true
    server.next.maintenance = false
    return start(algorithm, config, state, i, now)
  }
  server.changed = Math.floor(now / 1e6)
  setStatusDown(algorithm, config, state, i)
  return redistribute(config, state, i)
}

function undrain(algorithm: Algorithm, config: HaproxyConfig, state: HaproxyState, i: number, now: number): Release[] {
  const server = state.servers[i]
  server.next.drain = false
  server.changed = Math.floor(now / 1e6)
  recalculate(algorithm, config, state, i, now)
  applyWeight(algorithm, config, state, i)
  // Requests in the common queue are not woken here. They continue when a request ends.
  return []
}

/**
 * Sets a weight. Algorithms with a map accept only the first weight of a server and 0
 * (`server_parse_weight_change_request`).
 */
function setWeight(
  algorithm: Algorithm,
  config: HaproxyConfig,
  state: HaproxyState,
  i: number,
  weight: number,
  now: number,
): Release[] {
  const server = state.servers[i]
  if (!algorithm.dynamic && weight !== 0 && weight !== server.initialWeight) return []
  server.weight = weight
  return reweighServer(algorithm, config, state, i, now)
}

/** `server_recalc_eweight` and its effects in `srv_update_status`. The end of slow start wakes waiting requests. */
function reweighServer(
  algorithm: Algorithm,
  config: HaproxyConfig,
  state: HaproxyState,
  i: number,
  now: number,
): Release[] {
  const server = state.servers[i]
  recalculate(algorithm, config, state, i, now)
  if (server.now.maintenance) return []
  if (server.now.up === server.next.up) {
    if (server.now.weight !== server.next.weight) applyWeight(algorithm, config, state, i)
    return []
  }
  server.changed = Math.floor(now / 1e6)
  applyWeight(algorithm, config, state, i)
  return grabCommon(algorithm, config, state, i, now)
}

/** `server_recalc_eweight`: the effective weight, which is lower during slow start. */
export function recalculate(
  algorithm: Algorithm,
  config: HaproxyConfig,
  state: HaproxyState,
  i: number,
  now: number,
): void {
  const server = state.servers[i]
  const window = Math.ceil((config.servers[i].slowstart ?? 0) / 1e6)
  const passed = Math.floor(now / 1e6) - server.changed
  if ((passed < 0 || passed >= window) && server.next.up === 'starting') server.next.up = 'running'
  const full = algorithm.dynamic ? weightScale : 1
  const part = server.next.up === 'starting' && algorithm.dynamic ? Math.floor((full * passed + window) / window) : full
  const divisor = algorithm.dynamic ? 1 : commonDivisor(config.servers.map(s => s.weight))
  server.next.weight = Math.floor((server.weight * part + divisor - 1) / divisor)
}

/** Continues slow start: updates the weight of every server whose second is over. */
export function warmUp(algorithm: Algorithm, config: HaproxyConfig, state: HaproxyState, now: number): Release[] {
  const released: Release[] = []
  for (let i = 0; i < state.servers.length; i++) {
    const server = state.servers[i]
    while (server.warmup >= 0 && server.warmup <= now) {
      const at = server.warmup
      server.warmup = -1
      if (server.next.maintenance || server.next.up !== 'starting') break
      released.push(...reweighServer(algorithm, config, state, i, at), ...grabCommon(algorithm, config, state, i, at))
      if (server.next.up === 'starting') server.warmup = at + 1e6
    }
  }
  return released
}
