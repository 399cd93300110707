import { Buffer } from 'node:buffer'
import { Readable } from 'node:stream'
import type { ReadableStream } from 'web-streams-polyfill'
import { type Abortable, whenAborted } from './abort.js'
import { decoded, FetchAgent } from './fetch-agent.js'
import { Headers, type HeadersInit } from './headers.js'
import { ClientRequest } from './http-client.js'
import { type IncomingMessage, pairsOf } from './http-messages.js'
import { coded, noteIgnored, notSimulated, rememberCaller } from './system.js'
import { toWeb } from './web-streams.js'

interface Init extends Abortable {
  readonly method?: string
  readonly headers?: HeadersInit
  readonly body?: unknown
  readonly redirect?: string
  readonly status?: number
  readonly statusText?: string
}

type Content = Buffer | AsyncIterable<Uint8Array> | null

const MOST_REDIRECTS = 20
const USUAL_HEADERS = { accept: '*/*', 'user-agent': 'node', 'accept-encoding': 'gzip, deflate' }

const agent = new FetchAgent()

/** The bytes of a body, or their source. It sets the content type that belongs to them. */
function contentOf(body: unknown, headers: Headers): Content {
  if (body === undefined || body === null) return null
  if (ArrayBuffer.isView(body)) return Buffer.from(new Uint8Array(body.buffer, body.byteOffset, body.byteLength))
  if (body instanceof ArrayBuffer) return Buffer.from(body.slice(0))
  if (Symbol.asyncIterator in Object(body)) return body as AsyncIterable<Uint8Array>
  const type = body instanceof URLSearchParams ? 'application/x-www-form-urlencoded' : 'text/plain'
  if (!headers.has('content-type')) headers.set('content-type', `${type};charset=UTF-8`)
  return Buffer.from(String(body))
}

const isWeb = (content: Content): content is ReadableStream => 'getReader' in Object(content)

class Body {
  readonly headers: Headers
  /** The whole body, or the stream on which it arrives. It becomes a web stream when a program asks for that. */
  content: Content
  #isRead = false

  constructor(body: unknown, headers: Init['headers']) {
    this.headers = new Headers(headers)
    this.content = contentOf(body, this.headers)
  }

  get bodyUsed(): boolean {
    return this.#isRead || (isWeb(this.content) && Readable.isDisturbed(this.content as never))
  }

  get body(): ReadableStream | null {
    const { content } = this
    if (content === null || isWeb(content)) return content
    const stream = toWeb(chunksOf(content), () => content instanceof Readable && content.destroy())
    this.content = stream
    return stream
  }

  async bytes(): Promise<Uint8Array> {
    if (this.bodyUsed) throw new TypeError('Body is unusable: Body has already been read')
    this.#isRead = this.content !== null
    const chunks: Uint8Array[] = []
    for await (const chunk of chunksOf(this.content)) chunks.push(chunk)
    return new Uint8Array(Buffer.concat(chunks))
  }

  async arrayBuffer(): Promise<ArrayBufferLike> {
    return (await this.bytes()).buffer
  }

  async text(): Promise<string> {
    return new TextDecoder().decode(await this.bytes())
  }

  async json(): Promise<unknown> {
    return JSON.parse(await this.text())
  }

  blob(): never {
    return notSimulated('`Blob`')
  }

  formData(): never {
    return notSimulated('`FormData`')
  }

  clone(): this {
    const copy = Object.assign(
      new (this.constructor as new (first: unknown) => this)(this instanceof Request ? this : null),
      this,
    )
    const { content } = this
    if (content instanceof Readable) {
      const copies = [passage(), passage()]
      for (const one of copies) content.on('error', error => one.destroy(error)).on('data', bytes => one.push(bytes))
      content.on('end', () => copies.map(one => one.push(null)))
      ;[this.content, copy.content] = copies
    } else if (content !== null && !Buffer.isBuffer(content)) {
      ;[this.content, copy.content] = this.body!.tee()
    }
    return copy
  }
}

async function* chunksOf(content: Content): AsyncGenerator<Uint8Array> {
  if (Buffer.isBuffer(content)) yield content
  else if (content !== null) yield* content
}

/** A body that is never read may fail unheard. */
const passage = (): Readable => new Readable({ read() {} }).on('error', () => {})

export class Request extends Body {
  readonly url: string
  readonly method: string
  readonly signal: Init['signal']
  readonly redirect: string

  constructor(input: string | URL | Request, init: Init = {}) {
    const base = input instanceof Request ? input : null
    super(init.body ?? base?.content, init.headers ?? base?.headers)
    this.url = base?.url ?? new URL(String(input)).href
    this.method = (init.method ?? base?.method ?? 'GET').toUpperCase()
    this.signal = init.signal ?? base?.signal
    this.redirect = init.redirect ?? base?.redirect ?? 'follow'
    if (this.content !== null && ['GET', 'HEAD'].includes(this.method))
      throw new TypeError('Request with GET/HEAD method cannot have body.')
  }
}

export class Response extends Body {
  readonly status: number
  readonly statusText: string
  url = ''
  redirected = false

  constructor(body?: unknown, { status = 200, statusText = '', headers }: Init = {}) {
    super(body, headers)
    this.status = status
    this.statusText = statusText
  }

  static json(value: unknown, init?: Init): Response {
    const response = new Response(Buffer.from(JSON.stringify(value)), init)
    if (!response.headers.has('content-type')) response.headers.set('content-type', 'application/json')
    return response
  }

  static redirect(url: string | URL, status = 302): Response {
    return new Response(null, { status, headers: { location: String(url) } })
  }

  static error(): Response {
    return new Response(null, { status: 0 })
  }

  get ok(): boolean {
    return this.status >= 200 && this.status < 300
  }
}

export async function fetch(input: string | URL | Request, init?: Init): Promise<Response> {
  noteIgnored('fetch', init ?? {}, 'dispatcher integrity')
  const blameCaller = rememberCaller()
  let request = new Request(input, init)
  for (let redirects = 0; ; redirects++) {
    request.signal?.throwIfAborted()
    const response = await exchange(request, blameCaller)
    const { status } = response
    const location = [301, 302, 303, 307, 308].includes(status) ? response.headers.get('location') : null
    if (location === null || request.redirect === 'manual')
      return Object.assign(response, { redirected: redirects > 0 })
    if (request.redirect === 'error' || redirects === MOST_REDIRECTS)
      throw new TypeError('fetch failed', { cause: new Error('unexpected redirect') })
    const { method, headers, content: body, signal } = request
    const next = new URL(location, request.url)
    if (next.origin !== new URL(request.url).origin)
      for (const name of ['authorization', 'cookie']) headers.delete(name)
    const becomesGet = status === 303 || (status < 303 && method === 'POST')
    if (status !== 303 && body !== null && !Buffer.isBuffer(body))
      throw new TypeError('fetch failed', { cause: new Error('a stream cannot be sent twice') })
    request = new Request(next, { headers, signal, ...(!becomesGet && { method, body }) })
  }
}

function exchange(
  { url, method, headers, content, signal }: Request,
  blameCaller: (error: unknown) => void,
): Promise<Response> {
  return new Promise((resolve, reject) => {
    const body = passage()
    const request = new ClientRequest([
      url,
      { method, agent, headers: { ...USUAL_HEADERS, ...Object.fromEntries(headers) } },
    ])
    const fail = (before: unknown, during: unknown): void => {
      blameCaller(before)
      blameCaller(during)
      reject(before)
      body.destroy(during as Error)
    }
    const broken = (cause: Error): void =>
      fail(new TypeError('fetch failed', { cause }), new TypeError('terminated', { cause }))
    const forget = whenAborted(signal, () => fail(signal!.reason, signal!.reason))
    body.on('close', () => {
      forget()
      request.destroy()
    })
    request.on('error', broken)
    request.on('timeout', () => {
      const phase = request.socket?.connecting ? 'CONNECT' : request.res === null ? 'HEADERS' : 'BODY'
      request.destroy(coded(`UND_ERR_${phase}_TIMEOUT`, 'Timeout Error'))
    })
    request.on('response', (message: IncomingMessage) => {
      message.on('error', broken)
      const plain = method === 'HEAD' ? message : decoded(message)
      plain.on('data', bytes => body.push(bytes))
      plain.on('end', () => body.push(null))
      if (plain !== message) plain.on('error', broken)
      const response = new Response(null, { status: message.statusCode!, statusText: message.statusMessage! })
      for (const [name, value] of pairsOf(message.rawHeaders)) response.headers.append(name, value)
      resolve(Object.assign(response, { url, content: body }))
    })
    if (content === null || Buffer.isBuffer(content)) {
      request.end(content)
    } else {
      Readable.from(content, { objectMode: false })
        .on('error', error => request.destroy(error))
        .pipe(request)
    }
  })
}
