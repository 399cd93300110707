import type { Effects } from '../contract.js'
import { defaultRetransmission, type ZabConfig } from './config.js'
import type { Notification, ZabMessage } from './messages.js'
import type { SentNotification, ZabState } from './state.js'

type Out = Effects<ZabMessage>

const mostRepeats = 6

/** Sends a peer the present or the last vote of this process. */
export function sendNotification(config: ZabConfig, state: ZabState, out: Out, to: number): void {
  const { election, role, life } = state
  const { leader, zxid, peerEpoch, round } = election.vote
  election.told += 1
  const notification: Notification = {
    type: 'notification',
    state: role,
    leader,
    zxid,
    peerEpoch,
    round,
    life,
    number: election.told,
  }
  const sent: SentNotification = { notification, repeats: 0 }
  election.letters[to] = sent
  deliver(config, sent, out, to)
}

/** False if this notification or a later one was received before. The sender gets an acknowledgement in any case. */
export function isNews(config: ZabConfig, state: ZabState, out: Out, from: number, told: Notification): boolean {
  const { life, number } = told
  out.send(from, { type: 'told', life, number })
  const sent = state.election.letters[from]
  if (sent !== null && sent.repeats >= mostRepeats) {
    sent.repeats = 0
    deliver(config, sent, out, from)
  }
  const last = state.election.last[from]
  if (last.life === life && number <= last.number) return false
  last.life = life
  last.number = number
  return true
}

export function recordArrival(state: ZabState, out: Out, at: number, life: number, number: number): void {
  const { letters } = state.election
  const notification = letters[at]?.notification
  if (notification?.life !== life || notification.number !== number) return
  letters[at] = null
  out.cancel(resendTimer(at))
}

export function repeatNotification(config: ZabConfig, state: ZabState, out: Out, to: number): void {
  const sent = state.election.letters[to] ?? null
  if (sent === null || sent.repeats >= mostRepeats) return
  sent.repeats += 1
  deliver(config, sent, out, to)
}

/** Number of notifications that will be repeated. */
export function pendingNotifications({ election }: ZabState): number {
  return election.letters.filter(sent => sent !== null && sent.repeats < mostRepeats).length
}

export function resendTimer(peer: number): string {
  return `letter-${peer}`
}

function deliver(config: ZabConfig, { notification, repeats }: SentNotification, out: Out, to: number): void {
  out.send(to, notification)
  const value = (config.retransmission ?? defaultRetransmission) * (1 << repeats)
  if (repeats < mostRepeats) out.after(resendTimer(to), { kind: 'constant', value })
  else out.cancel(resendTimer(to))
}
