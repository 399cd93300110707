import { abortError, whenAborted } from './abort.js'
import { Agent, type Created } from './http-agent.js'
import { type HeaderList, type IncomingMessage, OutgoingMessage, readMessages } from './http-messages.js'
import { hasNoBody } from './http-server.js'
import type { Socket, SocketOptions } from './net.js'
import { bound, coded, ignoring, nextTick, noteIgnored, rememberCaller } from './system.js'

interface RequestOptions extends SocketOptions {
  readonly protocol?: string
  readonly hostname?: string
  readonly defaultPort?: number
  readonly socketPath?: string
  readonly method?: string
  readonly headers?: HeaderList
  readonly auth?: string
  readonly setHost?: boolean
  readonly maxHeaderSize?: number
  readonly agent?: Agent | false
  readonly createConnection?: (options: SocketOptions, created: Created) => Socket | undefined
}

const hangUp = (): Error => coded('ECONNRESET', 'socket hang up')

export class ClientRequest extends OutgoingMessage {
  readonly #blameCaller = rememberCaller()
  readonly method: string
  readonly path: string
  readonly host: string
  readonly protocol: string
  readonly agent: Agent
  res: IncomingMessage | null = null
  reusedSocket = false
  aborted = false
  shouldKeepAlive: boolean
  readonly #options: RequestOptions
  #error: Error | undefined

  /** `given` are the arguments of `http.request`. */
  constructor(given: readonly unknown[], globalAgent?: Agent) {
    super()
    const callback = given.find(value => typeof value === 'function') as (() => void) | undefined
    if (callback) this.once('response', callback)
    const options: RequestOptions = Object.assign({}, ...given.filter(value => value !== callback).map(optionsOf))
    const { hostname, host, socketPath, auth, signal, createConnection } = options
    noteIgnored('http.request', options, 'insecureHTTPParser joinDuplicateHeaders uniqueHeaders')
    this.#options = options
    const hasOwnConnection = options.agent === false || (!options.agent && createConnection !== undefined)
    this.agent = hasOwnConnection ? new Agent() : options.agent || globalAgent!
    if (hasOwnConnection && createConnection) this.agent.createConnection = createConnection
    this.shouldKeepAlive = this.agent.keepAlive || Number.isFinite(this.agent.maxSockets)
    this.protocol = options.protocol ?? globalAgent?.options.protocol ?? 'http:'
    const defaultPort = options.defaultPort || (this.protocol === 'https:' ? 443 : 80)
    const port = Number(options.port || defaultPort)
    this.method = (options.method ?? 'GET').toUpperCase()
    this.path = options.path || '/'
    this.host = hostname || host || 'localhost'
    this.addHeaders(options.headers)
    if (!this.hasHeader('host') && options.setHost !== false)
      this.setHeader('Host', port === defaultPort ? this.host : `${this.host}:${port}`)
    if (auth && !this.hasHeader('authorization')) this.setHeader('Authorization', `Basic ${btoa(auth)}`)
    if (this.hasHeader('expect')) this.flushHeaders()
    this.once(
      'close',
      whenAborted(signal, () => this.destroy(abortError(signal))),
    )
    this.agent.addRequest(this, { ...options, host: this.host, port, path: socketPath, signal: null })
  }

  /** The agent gives the request its connection, or the reason why there is none. */
  readonly onSocket: (socket: Socket | null, error?: Error | null) => void = bound((socket, error) =>
    nextTick(() => {
      if (socket !== null && !this.destroyed) return this.#use(socket)
      socket?.emit('free')
      const reason = error ?? this.#error ?? (this.aborted ? null : hangUp())
      this.destroyed = true
      this.#blameCaller(reason)
      if (reason !== null) this.emit('error', reason)
      this.emit('close')
    }),
  )

  #use(socket: Socket): void {
    let hasFailed = false
    // Agents from packages look here for the listeners of a request.
    Object.assign(socket, { _httpMessage: this })
    // A connection from the pool has the stores of `AsyncLocalStorage` of its first request.
    const emit = bound((name: string, ...values: unknown[]) => this.emit(name, ...values))
    const failed = (error: Error): void => {
      hasFailed = true
      this.#blameCaller(error)
      if (!this.res?.complete) emit('error', error)
    }
    const closed = (): void => {
      if (this.res === null && !hasFailed) failed(hangUp())
      this.destroyed = true
      emit('close')
    }
    const timedOut = (): void => {
      emit('timeout')
      this.res?.emit('timeout')
    }
    const leave = (): void => {
      stopReading()
      socket.off('error', failed).off('close', closed).off('timeout', timedOut)
      this.destroyed = true
    }
    const release = (): void => {
      if (!this.shouldKeepAlive || socket.destroyed) return socket.destroySoon()
      leave()
      Object.assign(socket, { _httpMessage: null })
      nextTick(() => {
        emit('close')
        socket.emit('free')
      })
    }
    socket.on('error', failed).on('close', closed).on('timeout', timedOut)
    const stopReading = readMessages(socket, 'RESPONSE', {
      maxHeaderSize: this.#options.maxHeaderSize,
      head: (response, keepsAlive) => {
        const { statusCode } = response
        if (statusCode === 100) emit('continue')
        if (statusCode! < 200) return emit('information', response) || true
        this.res = Object.assign(response, { req: this })
        this.shouldKeepAlive &&= keepsAlive
        // A response that is never read keeps its connection.
        response.on('end', () =>
          this.writableFinished || !this.shouldKeepAlive ? release() : this.once('finish', release),
        )
        if (!emit('response', response)) response.resume()
        return this.method === 'HEAD' || hasNoBody(statusCode!)
      },
      upgrade: (response, rest) => {
        this.res = response
        if (this.listenerCount('upgrade') === 0) return false
        leave()
        socket.setTimeout(0).emit('agentRemove')
        emit('upgrade', response, socket, rest)
        return emit('close') || true
      },
      malformed: error => void socket.destroy(error),
    })
    const { timeout } = this.#options
    if (timeout !== undefined) socket.setTimeout(timeout)
    this.assignSocket(socket)
    // It can close between two requests.
    if (socket.destroyed && !this.destroyed) setImmediate(() => this.destroyed || closed())
  }

  protected startLine(): string {
    if (!this.hasHeader('connection')) this.setHeader('Connection', this.shouldKeepAlive ? 'keep-alive' : 'close')
    else this.shouldKeepAlive = !/close/i.test(String(this.getHeader('connection')))
    return `${this.method} ${this.path} HTTP/1.1`
  }

  protected expectsBody(): boolean {
    return ['POST', 'PUT', 'PATCH'].includes(this.method)
  }

  /** Unlike the option `timeout`, this begins only when the connection is made. */
  override setTimeout(delay: number, expired?: () => void): this {
    if (expired) this.once('timeout', expired)
    return this.#whenConnected(socket => socket.setTimeout(delay))
  }

  clearTimeout(expired?: () => void): void {
    this.setTimeout(0, expired)
  }

  setSocketKeepAlive(isOn?: boolean, delay?: number): void {
    this.#whenConnected(socket => socket.setKeepAlive(isOn, delay))
  }

  #whenConnected(act: (socket: Socket) => void): this {
    const { socket } = this
    if (socket === null) this.once('socket', () => this.#whenConnected(act))
    else if (socket.connecting) socket.once('connect', () => act(socket))
    else if (!this.destroyed) act(socket)
    return this
  }

  override destroy(error?: Error): this {
    this.#error ??= error
    return super.destroy(error)
  }

  abort(): void {
    if (!this.aborted) nextTick(() => this.emit('abort'))
    this.aborted = true
    this.destroy()
  }
}

ignoring(ClientRequest.prototype, 'setNoDelay')

function optionsOf(given: unknown): RequestOptions {
  if (typeof given !== 'string' && !(given instanceof URL)) return given as RequestOptions
  const { protocol, hostname, port, pathname, search, username, password } = new URL(given)
  return {
    protocol,
    hostname,
    port,
    path: pathname + search,
    auth: username && decodeURIComponent(`${username}:${password}`),
  }
}
