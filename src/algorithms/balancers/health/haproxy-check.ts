import type { Ending } from '../contract.js'
import { afterFailuresInRow } from '../traits.js'
import type { HealthCheck } from './contract.js'
import { connecting, silence } from './haproxy-timers.js'

/** `check` on a server line; times in µs. */
export interface HaproxyCheckConfig {
  /** 2 s by default. */
  readonly inter?: number
  /** The interval while the server is between up and down; `inter` by default. */
  readonly fastinter?: number
  /** The interval while the server is down; `inter` by default. */
  readonly downinter?: number
  readonly fall?: number
  readonly rise?: number
  /** `spread-checks`: random variation of intervals, in percent. */
  readonly spread?: number
  /** `timeout check`, which begins with the connection. Without it, `inter` limits the whole check. */
  readonly timeout?: number
  /** `timeout connect`, which is used only together with `timeout check`. */
  readonly connectTimeout?: number
  /** `observe`: requests count as checks too, by their connections or also by their responses. */
  readonly observe?: 'layer4' | 'layer7'
  /** `error-limit`, 10 by default. */
  readonly errorLimit?: number
  /** `fail-check` by default. */
  readonly onError?: OnError
}

export interface HaproxyCheckState {
  /** 0 is down. From `rise` on the server is up, and the maximum is rise + fall - 1. */
  health: number
  /** Consecutive failed requests, for `observe`. */
  errors: number
}

/**
 * HAProxy's checks (`set_server_check_status`, `process_chk_conn`, check.c; `srv_getinter`, server.c). A server is up
 * at first, and its first failure takes it down. Later it goes down after `fall` consecutive failures, and comes up
 * after `rise` consecutive successes.
 */
export const haproxyCheck: HealthCheck<HaproxyCheckConfig, HaproxyCheckState> = {
  name: 'haproxy',
  init: ({ rise = 2 }) => ({ health: rise, errors: 0 }),
  period: ({ inter = 2e6 }) => inter,
  fall: ({ fall = 3 }) => fall,
  exclusion: ({ observe, errorLimit = 10, onError }) =>
    observe === undefined || onError === 'fastinter'
      ? null
      : { ...afterFailuresInRow(errorLimit), countsErrorAnswers: observe === 'layer7' },
  held: ({ rise = 2 }, { health }) => health >= rise,
  // start_checks: first checks are spread evenly, in whole milliseconds, over the interval between up and down.
  first: (config, place, servers) =>
    Math.floor((Math.floor(interval(config, haproxyCheck.init(config)) / 1000) * place) / servers) * 1000,
  // `timeout check` begins with the connection.
  patience(config) {
    const connect = connecting(config)
    return { connect, answer: Math.max(connect, config.timeout ?? 0) }
  },
  silence,
  hear(config, state, { outcome }, stream) {
    const change = move(config, state, outcome === 'ok')
    const { spread = 0 } = config
    const inter = interval(config, state)
    const vary = spread > 0 ? Math.floor((inter * spread) / 100) : 0
    return { change, wait: inter + (vary > 0 ? vary - Math.floor(2 * vary * stream.unit()) : 0) }
  },
  observes: ({ observe }) => observe !== undefined,
  observe(config, state, ending) {
    const ok = judge(config, ending)
    if (ok === null) return null
    const { change, hurry } = observeRequest(config, state, ok, config.onError, config.errorLimit)
    return change === null && !hurry ? null : { change, wait: hurry ? config.fastinter! : Infinity }
  },
  // srv_update_status, server.c: the server is up at once, and one failure takes it down again.
  resume({ rise = 2 }, state) {
    state.health = rise
    state.errors = 0
  },
}

/** The status that proxies log for a request whose client has left. */
const CLIENT_LEFT = 499

/**
 * Whether an attempt counts as a success; null if it does not count (`analyze_statuses`, check.c). A client can provoke
 * the statuses 501 and 505, so they do not count against the server.
 */
function judge({ observe }: HaproxyCheckConfig, { outcome, status }: Ending): boolean | null {
  if (status === CLIENT_LEFT) return null
  const hasConnected = outcome === 'reset' || status > 0
  if (observe === 'layer4') return hasConnected
  return outcome === 'ok' && (status < 500 || status === 501 || status === 505)
}

function move({ rise = 2, fall = 3 }: HaproxyCheckConfig, state: HaproxyCheckState, ok: boolean): 'up' | 'down' | null {
  const wasUp = state.health >= rise
  const full = rise + fall - 1
  if (ok) {
    state.errors = 0
    if (state.health < full && ++state.health >= rise) state.health = full
  } else if (state.health > 0 && --state.health < rise) {
    state.health = 0
  }
  const isUp = state.health >= rise
  return isUp === wasUp ? null : isUp ? 'up' : 'down'
}

function interval(config: HaproxyCheckConfig, { health }: HaproxyCheckState): number {
  const { inter = 2e6, fastinter = inter, downinter = inter, rise = 2, fall = 3 } = config
  if (health === rise + fall - 1) return inter
  return health === 0 ? downinter : fastinter
}

/** `on-error`: the effect of too many consecutive failed requests. */
export type OnError = 'fastinter' | 'fail-check' | 'sudden-death' | 'mark-down'

/**
 * `observe` (`__health_adjust`, check.c). After `limit` consecutive failed requests (10 by default) the server's
 * health changes as after a failed check, or to one step before down, or to down.
 *
 * @returns the change, and whether the next check comes after `fastinter`.
 */
export function observeRequest(
  config: HaproxyCheckConfig,
  state: HaproxyCheckState,
  ok: boolean,
  onError: OnError = 'fail-check',
  limit = 10,
): { change: 'up' | 'down' | null; hurry: boolean } {
  const { rise = 2 } = config
  if (ok) state.errors = 0
  if (ok || ++state.errors < limit) return { change: null, hurry: false }
  state.errors = 0
  const hurry = config.fastinter !== undefined
  if (onError === 'fastinter') return { change: null, hurry }
  if (onError === 'sudden-death' && state.health > rise) state.health = rise + 1
  const wasUp = state.health >= rise
  if (onError === 'mark-down') state.health = rise
  const change = move(config, state, false)
  return { change: wasUp ? change : null, hurry }
}
