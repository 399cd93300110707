import type { Effects } from '../contract.js'
import { defaultDelayedAcknowledgement, defaultRetransmission, type ZabConfig } from './config.js'
import type { Ends, Packet, Segment, ZabMessage } from './messages.js'

type Out = Effects<ZabMessage>

/**
 * One end of a connection with the guarantees of TCP: packets arrive in order and once, or the connection breaks (DSN
 * 2011, section II asks for FIFO channels). In quiet time no messages are sent only for the connection:
 * acknowledgements are part of packets, of pings and of their answers, and are sent alone only if there is no other
 * message for a while.
 */
export interface Channel {
  link: number
  grant: number
  /** Number of the last packet, and the packets that the other end has not acknowledged. */
  sent: number
  unheard: NumberedPacket[]
  /** Number of the next packet to send, which may be new or a repeat. */
  next: number
  /** Maximum number of unacknowledged packets. */
  window: number
  /** All packets up to this number were received, and these packets arrived before their turn. */
  heard: number
  held: NumberedPacket[]
  /** True if a received packet is not acknowledged yet. */
  owes: boolean
  /** Times the oldest unacknowledged packet was repeated. */
  repeats: number
}

export interface NumberedPacket {
  readonly number: number
  readonly body: Packet
}

/**
 * Maximum number of packets that wait for their turn, and so of unacknowledged ones (RFC 9293, 3.8.6); also repeated at
 * once. After a loss the window grows by the number of acknowledged packets (slow start, RFC 5681, 3.1), so that the
 * rest follows at the pace of the answers and not of the timer.
 */
const mostHeld = 256
const mostRepeated = 16
/** Maximum number of times that the wait before a repeat doubles. */
const mostDoublings = 6

export function newChannel({ link, grant }: Ends): Channel {
  return { link, grant, sent: 0, unheard: [], next: 1, window: mostHeld, heard: 0, held: [], owes: false, repeats: 0 }
}

export function sameEnds(a: Ends, b: Ends): boolean {
  return a.link === b.link && a.grant === b.grant
}

/** Sends a packet to the other end, `to`. */
export function sendPacket(config: ZabConfig, channel: Channel, out: Out, to: number, body: Packet): void {
  channel.sent += 1
  channel.unheard.push({ number: channel.sent, body })
  if (channel.unheard.length === 1) armRepeat(config, channel, out, to)
  sendOn(channel, out, to)
}

/** Sends packets as far as the window allows. */
function sendOn(channel: Channel, out: Out, to: number): void {
  const { unheard } = channel
  if (unheard.length === 0) return
  const first = unheard[0].number
  const last = Math.min(channel.sent, first + channel.window - 1)
  for (; channel.next <= last; channel.next++) sendNumbered(channel, out, to, unheard[channel.next - first])
}

/** Sends a ping, its answer or a mere acknowledgement: not numbered, never repeated. */
export function sendLoose(
  channel: Channel,
  out: Out,
  to: number,
  loose: { readonly type: 'ping' | 'heard' } | { readonly type: 'pong'; readonly touched: readonly number[] },
): void {
  const { link, grant, heard } = channel
  sendOwedAck(channel, out, to)
  out.send(to, { ...loose, link, grant, heard })
}

/** Takes in a segment of this connection. Returns the packets whose turn has come. */
export function receive(config: ZabConfig, channel: Channel, out: Out, from: number, segment: Segment): Packet[] {
  if (!('heard' in segment)) return []
  recordAck(config, channel, out, from, segment.heard)
  if (segment.type !== 'data') return []
  const { number, body } = segment
  if (number <= channel.heard) {
    // The packet was repeated because its acknowledgement was lost.
    sendLoose(channel, out, from, { type: 'heard' })
    return []
  }
  if (number > channel.heard + 1) {
    hold(channel, { number, body })
    return []
  }
  channel.heard = number
  const turn: Packet[] = [body]
  while (channel.held.length > 0 && channel.held[0].number === channel.heard + 1) {
    channel.heard += 1
    turn.push((channel.held.shift() as NumberedPacket).body)
  }
  if (!channel.owes) {
    channel.owes = true
    const value = config.delayedAcknowledgement ?? defaultDelayedAcknowledgement
    out.after(acknowledgeTimer(from), { kind: 'constant', value })
  }
  return turn
}

/** No answer came in time. The oldest unacknowledged packets are sent again, and the next wait is twice as long. */
export function repeat(config: ZabConfig, channel: Channel, out: Out, to: number): void {
  if (channel.unheard.length === 0) return
  channel.repeats += 1
  armRepeat(config, channel, out, to)
  channel.window = mostRepeated
  channel.next = channel.unheard[0].number
  sendOn(channel, out, to)
}

/** Cancels all timers of the connection with `peer`. */
export function cancelTimers(out: Out, peer: number): void {
  out.cancel(repeatTimer(peer))
  out.cancel(acknowledgeTimer(peer))
}

export function repeatTimer(peer: number): string {
  return `repeat-${peer}`
}

export function acknowledgeTimer(peer: number): string {
  return `acknowledge-${peer}`
}

function sendNumbered(channel: Channel, out: Out, to: number, { number, body }: NumberedPacket): void {
  const { link, grant, heard } = channel
  sendOwedAck(channel, out, to)
  out.send(to, { type: 'data', link, grant, heard, number, body })
}

function sendOwedAck(channel: Channel, out: Out, to: number): void {
  if (!channel.owes) return
  channel.owes = false
  out.cancel(acknowledgeTimer(to))
}

function recordAck(config: ZabConfig, channel: Channel, out: Out, from: number, heard: number): void {
  const { unheard } = channel
  let done = 0
  while (done < unheard.length && unheard[done].number <= heard) done += 1
  if (done === 0) return
  unheard.splice(0, done)
  channel.repeats = 0
  channel.next = Math.max(channel.next, heard + 1)
  channel.window = Math.min(mostHeld, channel.window + done)
  if (unheard.length === 0) {
    out.cancel(repeatTimer(from))
    return
  }
  armRepeat(config, channel, out, from)
  sendOn(channel, out, from)
}

function hold(channel: Channel, packet: NumberedPacket): void {
  const { held } = channel
  let place = held.length
  while (place > 0 && held[place - 1].number > packet.number) place -= 1
  const known = place > 0 && held[place - 1].number === packet.number
  if (!known && held.length < mostHeld) held.splice(place, 0, packet)
}

function armRepeat(config: ZabConfig, channel: Channel, out: Out, to: number): void {
  const first = config.retransmission ?? defaultRetransmission
  const value = first * (1 << Math.min(channel.repeats, mostDoublings))
  out.after(repeatTimer(to), { kind: 'constant', value })
}
