import { EventEmitter } from 'node:events'
import { type Abortable, abortError, whenAborted } from './abort.js'
import { type HeaderList, IncomingMessage, OutgoingMessage, readMessages, realHttp } from './http-messages.js'
import { connect, type Listener, Server as NetServer, type Socket } from './net.js'
import { coded, completed, ignoring, nextTick, notSimulated, pure } from './system.js'

const hasNoBody = (status: number): boolean => status < 200 || status === 204 || status === 304

class ServerResponse extends OutgoingMessage {
  statusCode = 200
  statusMessage: string | undefined
  shouldKeepAlive = true
  readonly req: IncomingMessage

  constructor(request: IncomingMessage) {
    super()
    this.req = request
  }

  writeHead(status: number, ...rest: (string | HeaderList | undefined)[]): this {
    if (this.headersSent) throw coded('ERR_HTTP_HEADERS_SENT', 'Cannot write headers after they are sent to the client')
    this.statusCode = status
    if (typeof rest[0] === 'string') this.statusMessage = rest.shift() as string
    this.addHeaders((rest[0] ?? rest[1]) as HeaderList)
    if (!this.hasHeader('connection')) this.setHeader('Connection', this.shouldKeepAlive ? 'keep-alive' : 'close')
    this.headersSent = true
    return this
  }

  protected startLine(): string {
    if (!this.headersSent) this.writeHead(this.statusCode)
    this.hasBody = this.req.method !== 'HEAD' && !hasNoBody(this.statusCode)
    this.statusMessage ??= realHttp().STATUS_CODES[this.statusCode] ?? 'unknown'
    return `HTTP/1.1 ${this.statusCode} ${this.statusMessage}`
  }

  protected expectsBody(): boolean {
    return true
  }
}

class Server extends NetServer {
  timeout = 0
  /** The connections with a request that is not answered yet. */
  readonly #busy = new Set<Socket>()

  constructor(...values: unknown[]) {
    super()
    if (typeof values.at(-1) === 'function') this.on('request', values.at(-1) as () => void)
    this.on('connection', socket => this.#serve(socket))
  }

  #serve(socket: Socket): void {
    /** Responses take the socket in the order of their requests. */
    const waiting: ServerResponse[] = []
    const finished = (response: ServerResponse): void => {
      waiting.shift()
      response.req.resume()
      nextTick(() => response.emit('close'))
      if (/close/i.test(String(response.getHeader('connection'))) || !this.listening) socket.destroySoon()
      else if (waiting.length > 0) waiting[0].assignSocket(socket)
      else this.#busy.delete(socket)
    }
    if (this.timeout > 0) socket.setTimeout(this.timeout, () => this.emit('timeout', socket) || socket.destroy())
    socket.on('error', () => {})
    socket.on('close', () => {
      this.#busy.delete(socket)
      for (const response of waiting.splice(0)) response.destroy().emit('close')
    })
    readMessages(socket, 'REQUEST', {
      head: (request, keepsAlive) => {
        const response = new ServerResponse(request)
        response.shouldKeepAlive = keepsAlive
        response.on('finish', () => finished(response))
        this.#busy.add(socket)
        if (waiting.push(response) === 1) response.assignSocket(socket)
        this.emit('request', request, response)
        return false
      },
      upgrade: (request, rest) => {
        this.#busy.add(socket)
        return this.emit(request.method === 'CONNECT' ? 'connect' : 'upgrade', request, socket, rest)
      },
      malformed: error => {
        if (this.emit('clientError', error, socket) || !socket.writable) return
        socket.write('HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n')
        socket.destroy()
      },
    })
  }

  setTimeout(delay: number, expired?: () => void): this {
    this.timeout = delay
    return expired ? this.on('timeout', expired) : this
  }

  closeAllConnections(): void {
    for (const socket of this.sockets) socket.destroy()
  }

  closeIdleConnections(): void {
    for (const socket of this.sockets) if (!this.#busy.has(socket)) socket.destroy()
  }

  override close(done?: (error?: Error | null) => void): this {
    this.closeIdleConnections()
    return super.close(done)
  }
}

interface RequestOptions extends Abortable {
  readonly protocol?: string
  readonly host?: string
  readonly hostname?: string
  readonly port?: number | string
  readonly socketPath?: string
  readonly path?: string
  readonly method?: string
  readonly headers?: HeaderList
  readonly auth?: string
  readonly timeout?: number
}

/** Each request has a connection of its own, as with `agent: false`. */
export class ClientRequest extends OutgoingMessage {
  readonly method: string
  readonly path: string
  readonly host: string
  res: IncomingMessage | null = null

  constructor(...values: unknown[]) {
    super()
    if (typeof values.at(-1) === 'function') this.once('response', values.pop() as () => void)
    const options: RequestOptions = Object.assign({}, ...values.map(optionsOf))
    const { protocol, hostname, host, socketPath, auth, timeout, signal } = options
    if (protocol === 'https:') notSimulated('HTTPS')
    const port = Number(options.port || 80)
    this.method = (options.method ?? 'GET').toUpperCase()
    this.path = options.path || '/'
    this.host = hostname || host || 'localhost'
    this.addHeaders(options.headers)
    if (!this.hasHeader('host')) this.setHeader('Host', port === 80 ? this.host : `${this.host}:${port}`)
    if (auth && !this.hasHeader('authorization')) this.setHeader('Authorization', `Basic ${btoa(auth)}`)
    const socket = connect({ host: this.host, port, path: socketPath })
    this.socket = socket
    nextTick(() => this.emit('socket', socket))
    this.#read(socket)
    if (timeout) this.setTimeout(timeout)
    const forget = whenAborted(signal, () => this.destroy(abortError(signal)))
    this.once('close', forget)
  }

  #read(socket: Socket): void {
    const failed = (error: Error): void => void this.emit('error', error)
    const closed = (hadError: boolean): void => {
      if (this.res === null && !hadError) failed(coded('ECONNRESET', 'socket hang up'))
      this.destroyed = true
      this.emit('close')
    }
    socket.on('error', error => this.res?.complete || failed(error))
    socket.on('close', closed)
    readMessages(socket, 'RESPONSE', {
      head: response => {
        if (response.statusCode! < 200) return true
        this.res = response
        response.on('end', () => socket.destroy())
        if (!this.emit('response', response)) response.resume()
        return this.method === 'HEAD' || hasNoBody(response.statusCode!)
      },
      upgrade: (response, rest) => {
        this.res = response
        return this.emit('upgrade', response, socket, rest)
      },
      malformed: error => void socket.destroy(error),
    })
  }

  protected startLine(): string {
    if (!this.hasHeader('connection')) this.setHeader('Connection', 'close')
    return `${this.method} ${this.path} HTTP/1.1`
  }

  protected expectsBody(): boolean {
    return ['POST', 'PUT', 'PATCH'].includes(this.method)
  }

  abort(): void {
    this.destroy()
  }
}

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

/** Connections are not pooled. */
export class Agent extends EventEmitter {}

ignoring(Agent.prototype, 'destroy')
ignoring(OutgoingMessage.prototype, 'cork uncork setNoDelay setSocketKeepAlive')

export const http = (): object =>
  completed('http', {
    ...pure('http', 'METHODS STATUS_CODES maxHeaderSize validateHeaderName validateHeaderValue'),
    IncomingMessage,
    OutgoingMessage,
    ServerResponse,
    ClientRequest,
    Server,
    Agent,
    globalAgent: new Agent(),
    createServer: (...values: (object | Listener)[]) => new Server(...values),
    request: (...values: unknown[]) => new ClientRequest(...values),
    get: (...values: unknown[]) => new ClientRequest(...values).end(),
  })
