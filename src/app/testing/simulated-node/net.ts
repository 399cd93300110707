import { Buffer } from 'node:buffer'
import { EventEmitter } from 'node:events'
import { Duplex } from 'node:stream'
import type { NodeTimer, Timeout } from '../adapters/timers.js'
import { type Abortable, abortError, whenAborted } from './abort.js'
import { bindError, freePort, memberAt, noteAttempt, notFound, resolved, seenAs, socketError } from './addresses.js'
import {
  after,
  bound,
  coded,
  completed,
  ignoring,
  kernel,
  nextTick,
  noteIgnored,
  pure,
  rememberCaller,
} from './system.js'
import { Connection, listeners } from './tcp.js'

export type Listener = (...values: never[]) => void
type Done = (error?: Error | null) => void

export interface SocketOptions extends Abortable {
  readonly port?: number | string
  readonly host?: string
  readonly path?: string
  readonly timeout?: number
  readonly allowHalfOpen?: boolean
  readonly keepAlive?: boolean
  readonly keepAliveInitialDelay?: number
  readonly pauseOnConnect?: boolean
}

/** Milliseconds of silence before the first probe, if a program asks for less than a second: the default of Linux. */
const USUAL_KEEP_ALIVE = 7_200_000

/** The arguments of `connect` and `listen`: options, a path, or a port and a host; then a callback. */
function optionsOf(values: readonly unknown[]): [SocketOptions, (() => void) | undefined] {
  const [first, second] = values
  const callback = values.find(value => typeof value === 'function') as (() => void) | undefined
  if (Array.isArray(first)) return optionsOf(first)
  if (typeof first === 'object' && first !== null) return [first, callback]
  if (typeof first === 'string' && Number.isNaN(Number(first))) return [{ path: first }, callback]
  return [{ port: Number(first) || 0, host: typeof second === 'string' ? second : undefined }, callback]
}

export class Socket extends Duplex {
  /** For a socket that a server has accepted, the caller is the one that made the server. */
  blameCaller = rememberCaller()
  connecting = false
  bytesRead = 0
  bytesWritten = 0
  timeout: number | undefined
  localAddress: string | undefined
  localPort: number | string | undefined
  remoteAddress: string | undefined
  remotePort: number | string | undefined
  readonly remoteFamily = 'IPv4'
  #connection: Connection | null = null
  #timer: Timeout | null = null
  /** The silence after which the connection probes its peer. */
  #keepAlive = Infinity
  /** A write or an end that waits for the connection. */
  #waiting: (() => void) | null = null

  constructor(options: SocketOptions = {}) {
    const { allowHalfOpen = false, signal, keepAlive, keepAliveInitialDelay } = options
    super({ allowHalfOpen, emitClose: false })
    noteIgnored('net.Socket', options, 'fd onread blockList')
    if (keepAlive) this.setKeepAlive(true, keepAliveInitialDelay)
    whenAborted(signal, () => this.destroy(abortError(signal)))
  }

  static accepted(connection: Connection, options: SocketOptions): Socket {
    const { allowHalfOpen, keepAlive, keepAliveInitialDelay, pauseOnConnect } = options
    const socket = new Socket({ allowHalfOpen, keepAlive, keepAliveInitialDelay })
    if (pauseOnConnect) socket.pause()
    socket.#attach(connection, connection.port, connection.clientPort)
    return socket
  }

  get pending(): boolean {
    return this.#connection === null || this.connecting
  }

  get readyState(): string {
    if (this.connecting) return 'opening'
    return this.readable ? (this.writable ? 'open' : 'readOnly') : this.writable ? 'writeOnly' : 'closed'
  }

  connect(...values: unknown[]): this {
    const [options, connected] = optionsOf(values)
    const { port, timeout } = options
    const host = options.host || 'localhost'
    const path = options.path || undefined
    noteIgnored('net.connect', options, 'lookup localAddress localPort')
    if (options.keepAlive) this.setKeepAlive(true, options.keepAliveInitialDelay)
    // A socket may connect again after it was closed.
    if (this.destroyed) (this as unknown as { _undestroy(): void })._undestroy()
    if (connected) this.once('connect', connected)
    if (timeout) this.setTimeout(timeout)
    this.connecting = true
    const place = path === undefined ? ([host, port] as const) : (['unix', path] as const)
    noteAttempt(...place)
    if (memberAt(host) >= 0) {
      const connection = new Connection(memberAt(host), path ?? Number(port))
      this.#attach(connection, connection.clientPort, connection.port, () => noteAttempt(...place, true))
    } else {
      nextTick(() => this.destroy(resolved(host) ? socketError('connect', 'EHOSTUNREACH', host, port) : notFound(host)))
    }
    return this
  }

  #attach(connection: Connection, localPort: number | string, remotePort: number | string, opened = () => {}): void {
    const { self } = kernel()
    const remoteAddress = seenAs(connection.peer)
    const localAddress = connection.peer === self ? remoteAddress : resolved(kernel().names[self])
    Object.assign(this, { localAddress, localPort, remoteAddress, remotePort })
    this.#connection = connection
    connection.setKeepAlive(this.#keepAlive)
    connection.receiver = {
      opened: bound(() => {
        opened()
        this.connecting = false
        this.#timer?.refresh()
        this.#waiting?.()
        this.emit('connect')
        this.emit('ready')
      }),
      data: bound(bytes => {
        this.bytesRead += bytes.length
        this.#timer?.refresh()
        this.push(Buffer.from(bytes, 'latin1'))
      }),
      ended: bound(() => {
        this.push(null)
        // As in Node, a socket without unread data ends even if it is not read.
        this.read(0)
      }),
      failed: bound(code => {
        const syscall = code === 'EPIPE' ? 'write' : 'read'
        this.destroy(
          this.connecting ? socketError('connect', code, remoteAddress, remotePort) : socketError(syscall, code),
        )
      }),
    }
  }

  override _read(): void {}

  override _write(bytes: Buffer, _encoding: string, done: Done): void {
    this.#whenOpen(done, connection => {
      this.bytesWritten += bytes.length
      this.#timer?.refresh()
      connection.write(bytes.toString('latin1'))
    })
  }

  override _final(done: Done): void {
    if (this.#connection === null && !this.connecting) done()
    else this.#whenOpen(done, connection => connection.end())
  }

  #whenOpen(done: Done, act: (connection: Connection) => void): void {
    this.#waiting = null
    if (this.connecting) {
      this.#waiting = () => this.#whenOpen(done, act)
    } else if (this.#connection === null) {
      done(coded('ERR_SOCKET_CLOSED', 'Socket is closed'))
    } else {
      act(this.#connection)
      done()
    }
  }

  override _destroy(error: Error | null, done: Done): void {
    this.connecting = false
    this.setTimeout(0)
    this.#connection?.close()
    this.#connection = null
    this.blameCaller(error)
    done(error)
    this.#waiting?.()
    setImmediate(() => this.emit('close', error !== null))
  }

  resetAndDestroy(): this {
    this.#connection?.reset()
    return this.destroy()
  }

  destroySoon(): void {
    this.end(() => this.destroy())
  }

  setTimeout(delay: number, expired?: () => void): this {
    this.setNamedTimeout(delay, 'socket-timeout')
    if (expired) this[delay > 0 ? 'once' : 'removeListener']('timeout', expired)
    return this
  }

  /** The name tells a timeout of the program from one that Node sets by itself. */
  setNamedTimeout(delay: number, name: 'socket-timeout' | NodeTimer): void {
    this.timeout = delay
    if (this.#timer) kernel().clearTimer(this.#timer)
    const expire = (): void => {
      kernel().account().event = `finds its connection on port ${this.#connection?.port} silent for ${delay}ms`
      this.emit('timeout')
    }
    this.#timer = delay > 0 && !this.destroyed ? after(name, delay, expire) : null
  }

  /** The system counts whole seconds, and takes 0 for no change. */
  setKeepAlive(isOn = false, delay = 0): this {
    const unchanged = this.#keepAlive === Infinity ? USUAL_KEEP_ALIVE : this.#keepAlive
    this.#keepAlive = isOn ? 1000 * Math.floor(delay / 1000) || unchanged : Infinity
    this.#connection?.setKeepAlive(this.#keepAlive)
    return this
  }

  address(): object {
    return { address: this.localAddress, family: 'IPv4', port: this.localPort }
  }
}

export class Server extends EventEmitter {
  maxConnections = Infinity
  readonly #blameCaller = rememberCaller()
  protected readonly sockets = new Set<Socket>()
  readonly #options: SocketOptions
  #bound: { readonly port: number | string; readonly host: string } | null = null

  constructor(options?: SocketOptions | Listener, listener?: Listener) {
    super()
    this.#options = typeof options === 'object' ? (options ?? {}) : {}
    noteIgnored('net.Server', this.#options, 'blockList')
    const accepted = typeof options === 'function' ? options : listener
    if (accepted) this.on('connection', accepted as () => void)
  }

  get listening(): boolean {
    return this.#bound !== null
  }

  listen(...values: unknown[]): this {
    if (this.listening)
      throw coded('ERR_SERVER_ALREADY_LISTEN', 'Listen method has been called more than once without closing.')
    const [options, ready] = optionsOf(values)
    const { path, port: asked, signal } = options
    const host = options.host ?? ''
    noteIgnored('server.listen', options, 'backlog fd ipv6Only reusePort')
    const port = path ?? (Number(asked) || freePort())
    if (ready) this.once('listening', ready)
    const error = bindError('listen', host, port, listeners().has(port))
    if (error === null) {
      this.#bound = { port, host }
      listeners().set(port, { host, accept: bound(connection => this.#accept(connection)) })
      whenAborted(signal, () => this.close())
    }
    this.#blameCaller(error)
    nextTick(() => (error ? this.emit('error', error) : this.listening && this.emit('listening')))
    return this
  }

  #accept(connection: Connection): void {
    if (this.sockets.size >= this.maxConnections) {
      connection.close()
      return void this.emit('drop', { remoteAddress: seenAs(connection.peer), remotePort: connection.clientPort })
    }
    const socket = Socket.accepted(connection, this.#options)
    socket.blameCaller = this.#blameCaller
    this.sockets.add(socket)
    socket.on('close', () => this.sockets.delete(socket) && this.#closeIfDrained())
    this.emit('connection', socket)
  }

  close(done?: Done): this {
    const error = this.listening ? undefined : coded('ERR_SERVER_NOT_RUNNING', 'Server is not running.')
    if (done) this.once('close', () => done(error))
    if (this.#bound) listeners().delete(this.#bound.port)
    this.#bound = null
    this.#closeIfDrained()
    return this
  }

  #closeIfDrained(): void {
    if (!this.listening && this.sockets.size === 0) nextTick(() => this.emit('close'))
  }

  address(): object | string | null {
    if (this.#bound === null) return null
    const { port, host } = this.#bound
    return typeof port === 'string' ? port : { address: resolved(host || '0.0.0.0'), family: 'IPv4', port }
  }

  getConnections(done: (error: null, count: number) => void): this {
    nextTick(() => done(null, this.sockets.size))
    return this
  }
}

ignoring(Socket.prototype, 'ref unref setNoDelay')
ignoring(Server.prototype, 'ref unref')

export const connect = (...values: unknown[]): Socket => new Socket(optionsOf(values)[0]).connect(...values)

/** Older packages call these classes without `new`. */
export const callable = <T extends new (...values: never[]) => object>(Class: T): T =>
  new Proxy(Class, { apply: (_, __, values) => Reflect.construct(Class, values) })

export const net = (): object =>
  completed('net', {
    ...pure('net', 'isIP isIPv4 isIPv6 BlockList SocketAddress'),
    Socket: callable(Socket),
    Stream: Socket,
    // Every member has one address.
    getDefaultAutoSelectFamily: () => true,
    setDefaultAutoSelectFamily() {},
    setDefaultAutoSelectFamilyAttemptTimeout() {},
    Server: callable(Server),
    connect,
    createConnection: connect,
    createServer: (options?: SocketOptions | Listener, listener?: Listener) => new Server(options, listener),
  })
