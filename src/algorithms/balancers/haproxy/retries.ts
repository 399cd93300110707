import type { Ending, Request, Retry } from '../contract.js'
import { type HaproxyConfig, type HaproxyRetryOn, hashes } from './config.js'
import type { HaproxyState, Open } from './state.js'

const onlyConnections: readonly HaproxyRetryOn[] = ['conn-failure']

function reasonOf({ outcome, status }: Ending): string | number | null {
  if (outcome === 'ok') return status
  // A timeout after the connection was made is reported with status 504.
  if (outcome === 'timeout') return status > 0 ? 'response-timeout' : 'conn-failure'
  if (outcome === 'refused') return 'conn-failure'
  return status > 0 ? null : 'empty-response'
}

const halt: Retry = Object.freeze({ again: false, delay: 0 })

/**
 * Whether a failed attempt is repeated, and where (`back_handle_st_cer`, backend.c; `stream_choose_redispatch`,
 * stream.h; for answers, `do_l7_retry`, http_ana.c). Only failed connections are retried unless `retry-on` names more.
 * A request normally stays with its server, and waits for a second or the connect timeout. It may go to another server
 * in these cases: its server is down; `option redispatch` allows it for this retry; or neither a cookie nor a hash chose it and
 * other servers are up, and then there is no wait.
 */
export function retryAfter(config: HaproxyConfig, state: HaproxyState, request: Request, ending: Ending): Retry {
  const open = state.open[request.id]
  const retries = config.retries ?? 3
  const { retryOn = onlyConnections } = config
  const reason = reasonOf(ending)
  if (!retryOn.some(one => one === reason)) return halt
  if (open === undefined || open.retries >= retries) return halt
  open.retries++
  open.stay = !mayRedispatch(config, state, open, retries)
  // A retry waits only after an error. A connection that timed out has already taken that time.
  const waits = ending.outcome === 'refused' && (open.stay || state.active <= 1)
  return { again: true, delay: waits ? Math.min(1e6, config.connectTimeout ?? 1e6) : 0 }
}

function mayRedispatch(
  config: HaproxyConfig,
  state: HaproxyState,
  { server, retries: attempt, isDirect }: Open,
  retries: number,
): boolean {
  const every = config.redispatch ?? 0
  if (every === 0) return false
  const { balance } = config
  if (state.servers[server].now.up !== 'running') return true
  if (every > 0 && attempt % every === 0) return true
  if (every < 0 && attempt % (retries + 1 + every) === 0) return true
  return !isDirect && state.active > 1 && !hashes(balance)
}
