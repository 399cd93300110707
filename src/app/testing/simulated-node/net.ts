import { Buffer } from 'node:buffer'
import { EventEmitter } from 'node:events'
import { Duplex } from 'node:stream'
import type { Timeout } from '../adapters/timers.js'
import { type Abortable, abortError, whenAborted } from './abort.js'
import { bindError, freePort, memberAt, noteAttempt, notFound, resolved, seenAs, socketError } from './addresses.js'
import { after, bound, coded, completed, ignoring, kernel, nextTick, pure } from './system.js'
import { Connection, listeners } from './tcp.js'

export type Listener = (...values: never[]) => void
type Done = (error?: Error | null) => void

export interface SocketOptions extends Abortable {
  readonly port?: number | string
  readonly host?: string
  readonly path?: string
  readonly timeout?: number
  readonly allowHalfOpen?: boolean
}

/** The arguments of `connect` and `listen`: options, a path, or a port and a host; then a callback. */
function optionsOf(values: readonly unknown[]): [SocketOptions, (() => void) | undefined] {
  const [first, second] = values
  const callback = values.find(value => typeof value === 'function') as (() => void) | undefined
  if (typeof first === 'object' && first !== null) return [first, callback]
  if (typeof first === 'string' && Number.isNaN(Number(first))) return [{ path: first }, callback]
  return [{ port: Number(first) || 0, host: typeof second === 'string' ? second : undefined }, callback]
}

export class Socket extends Duplex {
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
  /** A write or an end that waits for the connection. */
  #waiting: (() => void) | null = null

  constructor({ allowHalfOpen = false, signal }: SocketOptions = {}) {
    super({ allowHalfOpen, emitClose: false })
    whenAborted(signal, () => this.destroy(abortError(signal)))
  }

  static accepted(connection: Connection, options: SocketOptions): Socket {
    const socket = new Socket({ allowHalfOpen: options.allowHalfOpen })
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
    const [{ host = 'localhost', port, path, timeout }, connected] = optionsOf(values)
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
    } else
      nextTick(() => this.destroy(resolved(host) ? socketError('connect', 'EHOSTUNREACH', host, port) : notFound(host)))
    return this
  }

  #attach(connection: Connection, localPort: number | string, remotePort: number | string, opened = () => {}): void {
    const { self } = kernel()
    const remoteAddress = seenAs(connection.peer)
    const localAddress = connection.peer === self ? remoteAddress : resolved(kernel().names[self])
    Object.assign(this, { localAddress, localPort, remoteAddress, remotePort })
    this.#connection = connection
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
    if (this.connecting) this.#waiting = () => this.#whenOpen(done, act)
    else if (this.#connection === null) done(coded('ERR_SOCKET_CLOSED', 'Socket is closed'))
    else {
      act(this.#connection)
      done()
    }
  }

  override _destroy(error: Error | null, done: Done): void {
    this.connecting = false
    this.setTimeout(0)
    this.#connection?.close()
    this.#connection = null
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
    this.timeout = delay
    if (this.#timer) kernel().clearTimer(this.#timer)
    this.#timer = delay > 0 && !this.destroyed ? after('socket-timeout', delay, () => this.emit('timeout')) : null
    if (expired) this[delay > 0 ? 'once' : 'removeListener']('timeout', expired)
    return this
  }

  address(): object {
    return { address: this.localAddress, family: 'IPv4', port: this.localPort }
  }
}

export class Server extends EventEmitter {
  maxConnections = Infinity
  protected readonly sockets = new Set<Socket>()
  readonly #options: SocketOptions
  #bound: { readonly port: number | string; readonly host: string } | null = null

  constructor(options?: SocketOptions | Listener, listener?: Listener) {
    super()
    this.#options = typeof options === 'object' ? (options ?? {}) : {}
    const accepted = typeof options === 'function' ? options : listener
    if (accepted) this.on('connection', accepted as () => void)
  }

  get listening(): boolean {
    return this.#bound !== null
  }

  listen(...values: unknown[]): this {
    if (this.listening)
      throw coded('ERR_SERVER_ALREADY_LISTEN', 'Listen method has been called more than once without closing.')
    const [{ host = '', path, port: asked, signal }, ready] = optionsOf(values)
    const port = path ?? (Number(asked) || freePort())
    if (ready) this.once('listening', ready)
    const error = bindError('listen', host, port, listeners().has(port))
    if (error === null) {
      this.#bound = { port, host }
      listeners().set(port, { host, accept: bound(connection => this.#accept(connection)) })
      whenAborted(signal, () => this.close())
    }
    nextTick(() => (error ? this.emit('error', error) : this.listening && this.emit('listening')))
    return this
  }

  #accept(connection: Connection): void {
    if (this.sockets.size >= this.maxConnections) return connection.close()
    const socket = Socket.accepted(connection, this.#options)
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

ignoring(Socket.prototype, 'ref unref setNoDelay setKeepAlive')
ignoring(Server.prototype, 'ref unref')

export const connect = (...values: unknown[]): Socket => new Socket(optionsOf(values)[0]).connect(...values)

/** Older packages call these classes without `new`. */
const callable = <T extends new (...values: never[]) => object>(Class: T): T =>
  new Proxy(Class, { apply: (_, __, values) => Reflect.construct(Class, values) })

export const net = (): object =>
  completed('net', {
    ...pure('net', 'isIP isIPv4 isIPv6 BlockList SocketAddress'),
    Socket: callable(Socket),
    Server: callable(Server),
    connect,
    createConnection: connect,
    createServer: (options?: SocketOptions | Listener, listener?: Listener) => new Server(options, listener),
  })
