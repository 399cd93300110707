/**
 * The `maxconn` of the process or of a frontend. At that limit HAProxy accepts no connection, so further ones wait in the
 * listen queue of the kernel, whichever server they would go to (configuration.txt, `maxconn`).
 */
import { noReleases, type PolicyEvent, type Release } from '../contract.js'
import type { HaproxyConfig } from './config.js'

export interface Admission {
  /** The open requests, by id. */
  readonly requests: Record<string, 'accepted' | 'waiting'>
  accepted: number
  waiting: number
  /** Ids in order of arrival, from `next` on. Those that have left stay in it, because a backlog can be very long. */
  backlog: number[]
  next: number
  /** Since when a request of the backlog could be accepted, in µs; -1 if none can. */
  due: number
}

export const newAdmission = (): Admission => ({ requests: {}, accepted: 0, waiting: 0, backlog: [], next: 0, due: -1 })

/** Accepts a request, or lets it wait. Returns whether it is accepted. */
export function admit({ totalMaxconn = 0 }: HaproxyConfig, admission: Admission, id: number): boolean {
  if (admission.requests[id] === 'accepted') return true
  const mustWait = admission.accepted >= totalMaxconn || admission.waiting > 0
  const standing = mustWait ? 'waiting' : 'accepted'
  admission.requests[id] = standing
  admission[standing]++
  if (mustWait) admission.backlog.push(id)
  return !mustWait
}

/**
 * Returns the requests that are accepted now, and must ask for a server. That waits for a `clock` event. A request that is
 * refused frees its place at once, so a long backlog would otherwise end in as deep a recursion of the host.
 */
export function updateAdmission(config: HaproxyConfig, admission: Admission, event: PolicyEvent): readonly Release[] {
  if (event.kind === 'clock') return acceptBacklog(config, admission)
  if (event.kind === 'gone' || (event.kind === 'ended' && !event.again && !event.isAwaited)) {
    free(admission, event.id, event.now)
  }
  return noReleases
}

function acceptBacklog({ totalMaxconn = 0 }: HaproxyConfig, admission: Admission): Release[] {
  const released: Release[] = []
  while (admission.waiting > 0 && admission.accepted < totalMaxconn) {
    const id = admission.backlog[admission.next++]
    if (admission.requests[id] === undefined) continue
    admission.requests[id] = 'accepted'
    admission.waiting--
    admission.accepted++
    released.push({ id, server: -1 })
  }
  if (2 * admission.next > admission.backlog.length) {
    admission.backlog = admission.backlog.slice(admission.next)
    admission.next = 0
  }
  admission.due = -1
  return released
}

function free(admission: Admission, id: number, now: number): void {
  const standing = admission.requests[id]
  if (standing === undefined) return
  delete admission.requests[id]
  admission[standing]--
  if (standing === 'accepted' && admission.waiting > 0 && admission.due < 0) admission.due = now
}
