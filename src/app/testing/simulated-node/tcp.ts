import { freePort, isLoopback } from './addresses.js'
import { assert, kernel, perMachine, type Segment } from './system.js'

// A reliable stream over the checker's messages, after RFC 9293. A handshake of three steps keeps old segments out of
// new connections. In the stream, place 0 opens it, each byte has a place, and one more closes it.

/** Milliseconds: the least retransmission timeout of Linux. It doubles with each retry, and the eighth gives up. */
const TIMEOUT = 200
const RETRIES = 7
/** With keep-alive, Node sends so many probes at this interval before it gives up. */
const PROBES = 10
const PROBE_INTERVAL = 1000
/**
 * How the writes of one step are put into segments. Each entry is as likely, and a schedule without draws gets the
 * middle one. `split`: in two, at any byte.
 */
const SEGMENTATIONS = ['joined', 'joined', 'joined', 'joined', 'joined', 'apart', 'split', 'split'] as const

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

const stack = perMachine(() => ({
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
  /** The silence after which it probes its peer. */
  #keepAlive = Infinity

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
    if (bytes !== '' && this.#fin === 'no') this.#writes.push(bytes)
  }

  setKeepAlive(silence: number): void {
    this.#keepAlive = silence
    if (this.#state === 'open' && this.#acknowledged === this.#next) this.due = kernel().now() + silence
  }

  /** Whether a program uses it, and it crosses the network. */
  get isExposed(): boolean {
    return this.#state === 'open' && this.receiver !== null && this.peer !== kernel().self
  }

  /** The other end in a counterexample. */
  get peerName(): string {
    return `${kernel().names[this.peer]} on port ${this.port}`
  }

  /** Something between the members tells both ends that the connection is gone. */
  breakOff(): void {
    this.reset()
    kernel().account().event = `has its connection with ${this.peerName} reset by the network`
    this.receiver?.failed('ECONNRESET')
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
    if (type === 'connect') {
      this.#owed = this.#state === 'accepting' ? 'accept' : this.#owed
    } else if (this.#state === 'connecting') {
      if (type === 'reset') {
        this.#fail('ECONNREFUSED')
      } else {
        kernel().account().event = `is connected to ${this.peerName}`
        this.#open(source, 'data')
      }
    } else if (source !== this.#peerId) {
      return false
    } else if (type === 'reset') {
      this.#fail(this.#hasEnded ? 'EPIPE' : 'ECONNRESET')
    } else if (type !== 'accept') {
      return this.#takeData(segment)
    }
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
      if (segment.data === '' && !segment.fin)
        Object.assign(kernel().account(), { event: `accepts a connection from ${this.peerName}`, isNoticed: true })
      listener.accept(this)
    }
    this.#acknowledge(segment.ack)
    if (segment.type !== 'ack') this.#owed ??= 'ack'
    this.#expected ||= 1
    if (segment.type === 'data') this.#early.push(segment)
    let bytes = ''
    let ends = false
    for (const { seq, data, fin } of this.#early.sort((a, b) => a.seq - b.seq)) {
      const known = this.#expected - seq
      if (known < 0 || known > data.length) continue
      bytes += data.slice(known)
      ends ||= fin
      this.#expected = seq + data.length + Number(fin)
    }
    this.#early = this.#early.filter(({ seq }) => seq > this.#expected)
    if (bytes !== '' && this.receiver === null) return this.#remove()
    if ((bytes !== '' || ends) && this.receiver !== null) kernel().account().isNoticed = true
    if (bytes !== '') this.receiver?.data(bytes)
    this.#hasEnded ||= ends
    if (ends) this.receiver?.ended()
    return true
  }

  #acknowledge(place: number): void {
    assert(place <= this.#next, 'only what was sent is acknowledged')
    if (place <= this.#acknowledged && this.#acknowledged < this.#next) return
    this.#acknowledged = Math.max(this.#acknowledged, place)
    const left = this.#next - Number(this.#fin === 'sent') - this.#acknowledged
    this.#unacknowledged = left > 0 ? this.#unacknowledged.slice(-left) : ''
    this.#retries = 0
    this.due = kernel().now() + (this.#acknowledged < this.#next ? TIMEOUT : this.#keepAlive)
  }

  /** Sends what the step has written. */
  flush(): void {
    if (this.#state === 'open' && (this.#writes.length > 0 || this.#fin === 'wanted')) {
      if (this.#acknowledged === this.#next) {
        this.due = kernel().now() + TIMEOUT
        this.#retries = 0
      }
      const pieces = piecesOf(this.#writes.splice(0))
      for (const [i, data] of pieces.entries()) {
        const fin = this.#fin === 'wanted' && i === pieces.length - 1
        this.#send('data', this.#next, data, fin)
        this.#unacknowledged += data
        this.#next += data.length + Number(fin)
      }
      if (this.#fin === 'wanted') this.#fin = 'sent'
    } else if (this.#owed !== null) {
      this.#send(this.#owed)
    }
    this.#owed = null
    assert(
      this.#state !== 'open' || this.#acknowledged === this.#next || this.due < Infinity,
      'what is lost is sent again',
    )
    const isDelivered = this.#fin === 'sent' && this.#acknowledged === this.#next
    if (isDelivered && (this.#hasEnded || this.receiver === null)) this.#remove()
  }

  expire(): void {
    const isIdle = this.#acknowledged === this.#next
    if (this.#retries === (isIdle ? PROBES : RETRIES)) return this.#fail('ETIMEDOUT')
    this.#retries += 1
    this.due = kernel().now() + (isIdle ? PROBE_INTERVAL : TIMEOUT << this.#retries)
    const fin = this.#fin === 'sent'
    if (this.#state === 'connecting') this.#send('connect')
    else if (isIdle) this.#send('probe')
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
    if (this.receiver === null || (this.#hasEnded && this.#fin !== 'no')) return
    const account = kernel().account()
    account.event = `gets ${code} for its connection with ${this.peerName}`
    account.isNoticed = true
    this.receiver.failed(code)
  }

  #remove(): false {
    stack().connections.delete(this.#id)
    return false
  }
}

/** The segments for the writes of one step: mostly one, or one for each write, or two that are split at any byte. */
function piecesOf(writes: readonly string[]): readonly string[] {
  const all = writes.join('')
  const way = all.length < 2 ? 'joined' : SEGMENTATIONS[kernel().choose('segments', SEGMENTATIONS.length)]
  if (way === 'joined') return [all]
  if (way === 'apart') return writes
  const at = 1 + kernel().choose('split', all.length - 1)
  return [all.slice(0, at), all.slice(at)]
}

export function deliverSegment(from: number, segment: Segment): void {
  const { connections, listeners } = stack()
  kernel().account().isNoticed = false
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
  let exposed = 0
  for (const connection of own.connections.values()) {
    due = Math.min(due, connection.due)
    exposed += Number(connection.isExposed)
  }
  kernel().openConnections = exposed
  if (due !== own.due) kernel().wakeAfter(due === Infinity ? null : due - kernel().now())
  own.due = due
}

export function expireConnections(): void {
  const own = stack()
  const now = Math.max(own.due, kernel().now())
  own.due = Infinity
  Object.assign(kernel().account(), { event: 'sends again what has no answer', isNoticed: false })
  for (const connection of [...own.connections.values()]) if (connection.due <= now) connection.expire()
}

export function resetConnection(): void {
  const exposed = [...stack().connections.values()].filter(({ isExposed }) => isExposed)
  assert(exposed.length > 0, 'only an open connection is reset')
  const connection = exposed[exposed.length === 1 ? 0 : kernel().choose('connection', exposed.length)]
  connection.breakOff()
}

/** The process ends. As in Linux, its peers get what it has written and then an ordinary end. */
export function closeConnections(): void {
  const { listeners, connections } = stack()
  listeners.clear()
  for (const connection of [...connections.values()]) connection.close()
}
