import type { HaproxyCheckConfig } from './haproxy-check.js'

/**
 * Since version 2.6 HAProxy has a resolver for its own requests. It wakes every second (`timeout resolve`,
 * resolvers.c).
 */
const second = 1e6

/** µs for which a check waits for the connection: `tcpcheck_eval_connect`, tcpcheck.c. */
export function connecting({ inter = 2e6, timeout, connectTimeout = inter }: HaproxyCheckConfig): number {
  return timeout === undefined ? inter : Math.min(connectTimeout, inter)
}

/**
 * µs after which a check fails if its server accepts the connection and does not answer. Null if `timeout check` is
 * not the shortest of the times, because the check then ends on time.
 *
 * A check stays in the queue of timers at the time limit of its connection (`task_queue`, task.h). HAProxy examines it
 * earlier only if another timer goes off and no other timer is between them (`wake_expired_tasks`, task.c). Then it
 * ends the check if `timeout check` is over, or moves it to the right place. `others` are the times at which the
 * checks of other servers begin next, or began if they are under way. `began` is in µs of a clock on whose whole
 * seconds the resolver wakes.
 */
export function silence(config: HaproxyCheckConfig, began: number, others: readonly number[]): number | null {
  const { inter = 2e6, timeout } = config
  const most = connecting(config)
  if (timeout === undefined || timeout >= most) return null
  const due = began + most
  const within = (at: number) => at > began && at < due
  // The latest check of another server is still in the queue, whether it was answered or not.
  const left = others.map(at => (at > began ? at - inter : at) + most).filter(within)
  const checks = others.filter(within)
  const last = checks.reduce((latest, at) => Math.max(latest, at), began)
  const lastTick = Math.ceil(due / second - 1) * second
  const looks = [...left, ...checks].filter(at => at >= last && at >= lastTick)
  for (let tick = lastTick; tick > last; tick -= second) looks.push(tick)
  const first = looks.reduce((earliest, at) => Math.min(earliest, at), due)
  return first === due ? most : Math.max(timeout, first - began)
}
