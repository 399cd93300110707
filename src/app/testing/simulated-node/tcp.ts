import { freePort, isLoopback } from './addresses.js'
import { kernel, perProcess, type Segment } from './system.js'

// A reliable stream over the checker's messages, after RFC 9293. A handshake of three steps keeps old segments out of
// new connections. In the stream, place 0 opens it, each byte has a place, and one more closes it.

/** Milliseconds: the least retransmission timeout of Linux. It doubles with each retry, and the eighth gives up. */
const TIMEOUT = 200
const RETRIES = 7
/** An idle connection is probed after this time, so that it notices a crash of its peer. */
const IDLE = 2000

/** What a connection tells its socket. */
export interface Receiver {
  opened(): void
  data(bytes: string): void
  ended(): void
  failed(code: string): void
}

interface Listener {
  readonly host: string
  accept(connection: Connection): void
}

const stack = perProcess(() => ({
  listeners: new Map<number | string, Listener>(),
  connections: new Map<string, Connection>(),
  count: 0,
  /** The time for which the timer is set. */
  due: Infinity,
}))

export const listeners = (): Map<number | string, Listener> => stack().listeners

export class Connection {
  readonly peer: number
  readonly port: number | string
  readonly clientPort: number
  /** Null once the program has closed its socket. */
  receiver: Receiver | null = null
  due = Infinity
  readonly #id = `${kernel().life()}.${++stack().count}`
  #peerId: string
  #state: 'connecting' | 'accepting' | 'open'
  /** What was sent and is not acknowledged. It ends before the place `#next`. */
  #unacknowledged = ''
  #next = 1
  #acknowledged = 0
  #writes: string[] = []
  #fin: 'no' | 'wanted' | 'sent' = 'no'
  #expected = 0
  #early: Segment[] = []
  #hasEnded = false
  /** What must be sent at the end of the step, even if there is no data. */
  #owed: Segment['type'] | null = null
  #retries = 0

  /** Connects to a port, or answers a request to connect. */
  constructor(peer: number, port: number | string, request?: Segment) {
    this.peer = peer
    this.port = port
    this.clientPort = request?.clientPort ?? freePort()
    this.#peerId = request?.source ?? ''
    this.#state = request ? 'accepting' : 'connecting'
    stack().connections.set(this.#id, this)
    if (request) return
    this.#owed = 'connect'
    this.due = kernel().now() + TIMEOUT
  }

  write(bytes: string): void {
    if (bytes !== '') this.#writes.push(bytes)
  }

  end(): void {
    if (this.#fin === 'no') this.#fin = 'wanted'
  }

  /** As in Linux, what was written is still sent, and further data from the peer is answered with a reset. */
  close(): void {
    this.receiver = null
    this.end()
    if (this.#state !== 'open') this.#remove()
  }

  reset(): void {
    if (this.#state === 'open') this.#send('reset')
    this.#remove()
  }

  answers(peer: number, { source }: Segment): boolean {
    return this.peer === peer && this.#peerId === source
  }

  /** Returns false if the segment belongs to no connection. */
  take(segment: Segment): boolean {
    const { type, source } = segment
    if (type === 'connect') this.#owed = this.#state === 'accepting' ? 'accept' : this.#owed
    else if (this.#state === 'connecting') {
      if (type === 'reset') this.#fail('ECONNREFUSED')
      else this.#open(source, 'data')
    } else if (source !== this.#peerId) return false
    else if (type === 'reset') this.#fail(this.#hasEnded ? 'EPIPE' : 'ECONNRESET')
    else if (type !== 'accept') return this.#takeData(segment)
    return true
  }

  #open(peerId: string, owed: Segment['type']): void {
    this.#state = 'open'
    this.#peerId = peerId
    this.#owed = owed
    this.#retries = 0
    this.due = kernel().now() + TIMEOUT
    this.receiver?.opened()
  }

  #takeData(segment: Segment): boolean {
    if (this.#state === 'accepting') {
      const listener = stack().listeners.get(this.port)
      if (listener === undefined) return this.#remove()
      // The answer to `accept` shows that the client has the place 0 of this side.
      this.#acknowledged = 1
      this.#open(this.#peerId, 'ack')
      listener.accept(this)
    }
    this.#acknowledge(segment.ack)
    if (segment.type !== 'ack') this.#owed ??= 'ack'
    this.#expected ||= 1
    if (segment.type === 'data') this.#early.push(segment)
    let [bytes, ends] = ['', false]
    for (const { seq, data, fin } of this.#early.sort((a, b) => a.seq - b.seq)) {
      const known = this.#expected - seq
      if (known < 0 || known > data.length) continue
      bytes += data.slice(known)
      ends ||= fin
      this.#expected = seq + data.length + Number(fin)
    }
    this.#early = this.#early.filter(({ seq }) => seq > this.#expected)
    if (bytes !== '' && this.receiver === null) return this.#remove()
    if (bytes !== '') this.receiver?.data(bytes)
    this.#hasEnded ||= ends
    if (ends) this.receiver?.ended()
    return true
  }

  #acknowledge(place: number): void {
    if (place <= this.#acknowledged && this.#acknowledged < this.#next) return
    this.#acknowledged = Math.max(this.#acknowledged, place)
    const left = this.#next - Number(this.#fin === 'sent') - this.#acknowledged
    this.#unacknowledged = left > 0 ? this.#unacknowledged.slice(-left) : ''
    this.#retries = 0
    this.due = kernel().now() + (this.#acknowledged < this.#next ? TIMEOUT : IDLE)
  }

  /** Sends what the step has written. */
  flush(): void {
    if (this.#state === 'open' && (this.#writes.length > 0 || this.#fin === 'wanted')) {
      if (this.#acknowledged === this.#next) this.due = Math.min(this.due, kernel().now() + TIMEOUT)
      const pieces = piecesOf(this.#writes.splice(0))
      for (const [i, data] of pieces.entries()) {
        const fin = this.#fin === 'wanted' && i === pieces.length - 1
        this.#send('data', this.#next, data, fin)
        this.#unacknowledged += data
        this.#next += data.length + Number(fin)
      }
      if (this.#fin === 'wanted') this.#fin = 'sent'
    } else if (this.#owed !== null) this.#send(this.#owed)
    this.#owed = null
    const isDelivered = this.#fin === 'sent' && this.#acknowledged === this.#next
    if (isDelivered && (this.#hasEnded || this.receiver === null)) this.#remove()
  }

  expire(): void {
    if (this.#retries === RETRIES) return this.#fail('ETIMEDOUT')
    this.due = kernel().now() + (TIMEOUT << ++this.#retries)
    const fin = this.#fin === 'sent'
    if (this.#state === 'connecting') this.#send('connect')
    else if (this.#acknowledged === this.#next) this.#send('probe')
    else this.#send('data', this.#next - Number(fin) - this.#unacknowledged.length, this.#unacknowledged, fin)
  }

  #send(type: Segment['type'], seq = this.#next, data = '', fin = false): void {
    const { port, clientPort } = this
    const ends = { source: this.#id, target: this.#peerId }
    kernel().send(this.peer, { $socket: 'TCP', type, port, clientPort, ...ends, seq, ack: this.#expected, data, fin })
  }

  #fail(code: string): void {
    this.#remove()
    // Both sides have said all, and only the last acknowledgement was lost.
    if (!(this.#hasEnded && this.#fin !== 'no')) this.receiver?.failed(code)
  }

  #remove(): false {
    stack().connections.delete(this.#id)
    return false
  }
}

/** The segments for the writes of one step: mostly one, or one for each write, or two that are split at any byte. */
function piecesOf(writes: readonly string[]): readonly string[] {
  const all = writes.join('')
  const way = all.length < 2 ? 0 : kernel().choose('segments', 8)
  if (way < 5) return [all]
  if (way === 5) return writes
  const at = 1 + kernel().choose('split', all.length - 1)
  return [all.slice(0, at), all.slice(at)]
}

export function deliverSegment(from: number, segment: Segment): void {
  const { connections, listeners } = stack()
  let connection = connections.get(segment.target)
  if (segment.type === 'connect') {
    const listener = listeners.get(segment.port)
    connection = [...connections.values()].find(one => one.answers(from, segment))
    if (listener && (from === kernel().self || !isLoopback(listener.host)))
      connection ??= new Connection(from, segment.port, segment)
  }
  if ((connection?.peer === from && connection.take(segment)) || segment.type === 'reset') return
  const { source: target, target: source } = segment
  kernel().send(from, { ...segment, type: 'reset', source, target, data: '', fin: false })
}

export function flushConnections(): void {
  const own = stack()
  if (own.count === 0) return
  for (const connection of own.connections.values()) connection.flush()
  let due = Infinity
  for (const connection of own.connections.values()) due = Math.min(due, connection.due)
  if (due !== own.due) kernel().wakeAfter(due === Infinity ? null : due - kernel().now())
  own.due = due
}

export function expireConnections(): void {
  const own = stack()
  const now = Math.max(own.due, kernel().now())
  own.due = Infinity
  for (const connection of [...own.connections.values()]) if (connection.due <= now) connection.expire()
}
