import type { EventEmitter } from 'node:events'
import type { Timeout } from '../adapters/timers.js'
import { type HeaderList, type IncomingMessage, OutgoingMessage, readMessages, realHttp } from './http-messages.js'
import { Server as NetServer, type Socket, type SocketOptions } from './net.js'
import { after, coded, kernel, lacking, nextTick, noteIgnored } from './system.js'

export const hasNoBody = (status: number): boolean => status < 200 || status === 204 || status === 304

/** Milliseconds by which Node keeps an idle connection longer than it announces. */
const IDLE_MARGIN = 1000

export class ServerResponse extends OutgoingMessage {
  statusCode = 200
  statusMessage: string | undefined
  shouldKeepAlive = true
  /** What the header `Keep-Alive` announces, in milliseconds; 0 for nothing. */
  idleTime = 0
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
    if (!this.hasHeader('connection')) {
      this.setHeader('Connection', this.shouldKeepAlive ? 'keep-alive' : 'close')
      if (this.shouldKeepAlive && this.idleTime > 0 && !this.hasHeader('keep-alive'))
        this.setHeader('Keep-Alive', `timeout=${Math.floor(this.idleTime / 1000)}`)
    }
    this.headersSent = true
    return this
  }

  /** Packages that compress a response call this. */
  _implicitHeader(): void {
    this.writeHead(this.statusCode)
  }

  writeContinue(): void {
    this.sendRaw('HTTP/1.1 100 Continue\r\n\r\n')
  }

  protected startLine(): string {
    if (!this.headersSent) this._implicitHeader()
    this.hasBody = this.req.method !== 'HEAD' && !hasNoBody(this.statusCode)
    this.statusMessage ??= realHttp().STATUS_CODES[this.statusCode] ?? 'unknown'
    return `HTTP/1.1 ${this.statusCode} ${this.statusMessage}`
  }

  protected expectsBody(): boolean {
    return true
  }
}

lacking(ServerResponse.prototype, 'http.ServerResponse', 'writeProcessing writeEarlyHints writeHeader')

interface ServerOptions extends SocketOptions {
  readonly keepAliveTimeout?: number
  readonly headersTimeout?: number
  readonly requestTimeout?: number
  readonly connectionsCheckingInterval?: number
  readonly maxHeaderSize?: number
  readonly requireHostHeader?: boolean
  readonly IncomingMessage?: typeof IncomingMessage
  readonly ServerResponse?: typeof ServerResponse
}

/** Times are in milliseconds, with the defaults of Node 20. */
export class Server extends NetServer {
  timeout = 0
  keepAliveTimeout: number
  headersTimeout: number
  requestTimeout: number
  maxRequestsPerSocket = 0
  readonly #options: ServerOptions
  readonly #sessions = new Set<Session>()

  constructor(...values: unknown[]) {
    const options: ServerOptions = (typeof values[0] === 'object' && values[0]) || {}
    super({ keepAlive: options.keepAlive, keepAliveInitialDelay: options.keepAliveInitialDelay })
    noteIgnored(
      'http.Server',
      options,
      'insecureHTTPParser joinDuplicateHeaders uniqueHeaders rejectNonStandardBodyWrites',
    )
    this.#options = options
    this.keepAliveTimeout = options.keepAliveTimeout ?? 5000
    this.requestTimeout = options.requestTimeout ?? 300_000
    this.headersTimeout = options.headersTimeout ?? Math.min(60_000, this.requestTimeout)
    if (typeof values.at(-1) === 'function') this.on('request', values.at(-1) as () => void)
    this.on('connection', socket => {
      noteIgnored('http.Server', this, 'maxHeadersCount httpAllowHalfOpen')
      const session = new Session(this, this.#options, socket)
      this.#sessions.add(session)
      socket.on('close', () => this.#sessions.delete(session))
    })
  }

  setTimeout(delay: number, expired?: () => void): this {
    this.timeout = delay
    return expired ? this.on('timeout', expired) : this
  }

  closeAllConnections(): void {
    for (const { socket, isUpgraded } of this.#sessions) if (!isUpgraded) socket.destroy()
  }

  closeIdleConnections(): void {
    for (const { socket, isIdle } of this.#sessions) if (isIdle) socket.destroy()
  }

  override close(done?: (error?: Error | null) => void): this {
    this.closeIdleConnections()
    return super.close(done)
  }
}

/** The requests and responses of one connection. */
class Session {
  readonly socket: Socket
  isUpgraded = false
  readonly #server: Server
  readonly #options: ServerOptions
  /** Responses take the socket in the order of their requests. */
  readonly #responses: ServerResponse[] = []
  /** Since when a request is arriving, null between two; and that request once its head is there. */
  #since: number | null = kernel().now()
  #request: IncomingMessage | null = null
  #deadline: Timeout | null = null
  #count = 0
  #hasIdleTimeout = false

  constructor(server: Server, options: ServerOptions, socket: Socket) {
    this.socket = socket
    this.#server = server
    this.#options = options
    if (server.timeout > 0) socket.setTimeout(server.timeout)
    socket.on('timeout', () => this.#timedOut()).on('close', () => this.#closed())
    socket.on('error', error => this.isUpgraded || server.emit('clientError', error, socket))
    socket.on('data', () => (this.#since ??= kernel().now()))
    readMessages(socket, 'REQUEST', {
      Message: options.IncomingMessage,
      maxHeaderSize: options.maxHeaderSize,
      head: (request, keepsAlive) => this.#begin(request, keepsAlive),
      complete: () => (this.#since = this.#request = null),
      upgrade: (request, rest) => {
        this.isUpgraded = true
        this.#setDeadline()
        socket.setTimeout(0)
        return server.emit(request.method === 'CONNECT' ? 'connect' : 'upgrade', request, socket, rest)
      },
      malformed: error => this.#refuse(error, Reflect.get(error, 'code') === 'HPE_HEADER_OVERFLOW' ? 431 : 400),
    })
    socket.on('data', () => this.#setDeadline())
    this.#setDeadline()
  }

  get isIdle(): boolean {
    return this.#responses.length === 0 && this.#since === null && !this.isUpgraded
  }

  #begin(request: IncomingMessage, keepsAlive: boolean): false {
    const server = this.#server
    const { ServerResponse: Response = ServerResponse, requireHostHeader = true } = this.#options
    const response = new Response(request)
    const left = (server.maxRequestsPerSocket || Infinity) - ++this.#count
    this.#request = request
    if (this.#hasIdleTimeout) this.socket.setTimeout(server.timeout)
    this.#hasIdleTimeout = false
    response.shouldKeepAlive = keepsAlive && left > 0
    response.idleTime = server.keepAliveTimeout
    response.on('finish', () => this.#finished(response))
    if (this.#responses.push(response) === 1) response.assignSocket(this.socket)
    const { expect, host } = request.headers
    if (requireHostHeader && host === undefined && request.httpVersionMinor === 1) {
      response.writeHead(400, { Connection: 'close' }).end()
    } else if (expect === undefined) {
      server.emit('request', request, response)
    } else if (!/100-continue/i.test(String(expect))) {
      if (!server.emit('checkExpectation', request, response)) response.writeHead(417).end()
    } else if (!server.emit('checkContinue', request, response)) {
      response.writeContinue()
      server.emit('request', request, response)
    }
    return false
  }

  #finished(response: ServerResponse): void {
    const { keepAliveTimeout } = this.#server
    this.#responses.shift()
    response.req.resume()
    response.detachSocket()
    nextTick(() => response.destroy().emit('close'))
    if (/close/i.test(String(response.getHeader('connection')))) {
      this.socket.destroySoon()
    } else if (this.#responses.length > 0) {
      this.#responses[0].assignSocket(this.socket)
    } else if (keepAliveTimeout > 0) {
      this.#hasIdleTimeout = true
      this.socket.setNamedTimeout(keepAliveTimeout + IDLE_MARGIN, 'http-idle')
    }
  }

  /** Node looks for requests that take too long to arrive only from time to time. */
  #setDeadline(): void {
    const { headersTimeout, requestTimeout } = this.#server
    const { connectionsCheckingInterval: interval = 30_000 } = this.#options
    const limit = Math.min(requestTimeout || Infinity, (this.#request === null && headersTimeout) || Infinity)
    if (this.#deadline !== null) kernel().clearTimer(this.#deadline)
    this.#deadline = null
    if (this.#since === null || limit === Infinity || this.isUpgraded || this.socket.destroyed) return
    const due = Math.ceil((this.#since + limit) / interval) * interval
    this.#deadline = after('http-request', due - kernel().now(), () => {
      kernel().account().event = 'gives up on a request that has not arrived in time'
      this.#refuse(coded('ERR_HTTP_REQUEST_TIMEOUT', 'Request timeout'), 408)
    })
  }

  #refuse(error: Error, status: number): void {
    const { socket } = this
    if (this.#server.emit('clientError', error, socket)) return
    if (socket.writable && !this.#responses[0]?.headersSent)
      socket.write(`HTTP/1.1 ${status} ${realHttp().STATUS_CODES[status]}\r\nConnection: close\r\n\r\n`)
    socket.destroy()
  }

  #timedOut(): void {
    if (this.isUpgraded) return
    const emitters: (EventEmitter | null | undefined)[] = [this.#request, this.#responses[0], this.#server]
    const heard = emitters.map(emitter => emitter?.emit('timeout', this.socket))
    if (!heard.includes(true)) this.socket.destroy()
  }

  #closed(): void {
    this.#setDeadline()
    for (const response of this.#responses.splice(0)) response.destroy().emit('close')
  }
}
