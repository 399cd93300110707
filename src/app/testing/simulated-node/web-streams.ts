import { Readable, type Writable } from 'node:stream'
import type * as Web from 'web-streams-polyfill'

// Node's own web streams make promises on the real event loop.

type Streams = typeof Web & { readonly TextDecoderStream: unknown; readonly TextEncoderStream: unknown }

export const WEB_STREAMS = (
  'ReadableStream WritableStream TransformStream ByteLengthQueuingStrategy CountQueuingStrategy TextDecoderStream ' +
  'TextEncoderStream ReadableStreamDefaultReader ReadableStreamBYOBReader WritableStreamDefaultWriter'
).split(' ') as (keyof Streams)[]

let loaded: Streams | undefined

/** The package keeps the `then` that it finds, so it is loaded after the globals, and only if a program needs it. */
export function webStreams(): Streams {
  if (loaded !== undefined) return loaded
  const web: typeof Web = require('web-streams-polyfill')
  addNodeSymbols(web.ReadableStream.prototype)
  class TextDecoderStream extends web.TransformStream<Uint8Array, string> {
    constructor(...options: ConstructorParameters<typeof TextDecoder>) {
      const decoder = new TextDecoder(...options)
      const pass = (text: string, out: Web.TransformStreamDefaultController<string>): void =>
        void (text && out.enqueue(text))
      super({
        transform: (bytes, out) => pass(decoder.decode(bytes, { stream: true }), out),
        flush: out => pass(decoder.decode(), out),
      })
    }
  }
  class TextEncoderStream extends web.TransformStream<string, Uint8Array> {
    constructor() {
      super({ transform: (text, out) => out.enqueue(new TextEncoder().encode(text)) })
    }
  }
  loaded = { ...web, TextDecoderStream, TextEncoderStream }
  return loaded
}

/** The private fields of a stream of the package. */
interface Inside {
  _state: 'readable' | 'closed' | 'errored'
  readonly _disturbed: boolean
  readonly _storedError: unknown
}

const closings = new WeakMap<Inside, Promise<void>>()

/** The package tells only a reader of the end, so this watches the state. */
function closingOf(stream: Inside): Promise<void> {
  const closing =
    closings.get(stream) ??
    new Promise<void>((resolve, reject) => {
      let state = stream._state
      const set = (next: Inside['_state']): void => {
        state = next
        // The error is stored after the state.
        if (next !== 'readable') queueMicrotask(() => (next === 'closed' ? resolve() : reject(stream._storedError)))
      }
      Object.defineProperty(stream, '_state', { get: () => state, set })
      set(state)
    })
  closings.set(stream, closing)
  return closing
}

/** `finished`, `isReadable` and the like of `node:stream` ask a web stream by these symbols. */
function addNodeSymbols(prototype: object): void {
  const answers: Readonly<Record<string, (stream: Inside) => unknown>> = {
    'stream.readable': ({ _state }) => _state === 'readable',
    'stream.errored': ({ _state }) => _state === 'errored',
    'stream.disturbed': ({ _disturbed }) => _disturbed,
    'webstream.isClosedPromise': stream => ({ promise: closingOf(stream) }),
  }
  for (const [name, answer] of Object.entries(answers)) {
    Object.defineProperty(prototype, Symbol.for(`nodejs.${name}`), {
      get(this: Inside) {
        return answer(this)
      },
    })
  }
}

/** A stream that takes a chunk only when one is asked for. */
export function toWeb(chunks: AsyncIterable<unknown>, cancel: () => void): Web.ReadableStream {
  const iterator = chunks[Symbol.asyncIterator]()
  let isCancelled = false
  const source: Web.UnderlyingSource = {
    async pull(out) {
      const { done, value } = await iterator.next()
      if (!isCancelled) return done ? out.close() : out.enqueue(value)
    },
    cancel() {
      isCancelled = true
      cancel()
    },
  }
  return new (webStreams().ReadableStream)(source, { highWaterMark: 0 })
}

export const readableToWeb = (stream: Readable): Web.ReadableStream => toWeb(stream, () => stream.destroy())

export function readableFromWeb(stream: Web.ReadableStream, options?: object): Readable {
  const reader = stream.getReader()
  return new Readable({
    ...options,
    read() {
      reader.read().then(
        ({ done, value }) => this.push(done ? null : value),
        error => this.destroy(error),
      )
    },
    destroy(error, done) {
      const finish = (): void => done(error)
      reader.cancel(error).then(finish, finish)
    },
  })
}

export function writableToWeb(stream: Writable): Web.WritableStream {
  const settled = (call: (done: (error?: Error | null) => void) => void): Promise<void> =>
    new Promise((resolve, reject) => call(error => (error ? reject(error) : resolve())))
  return new (webStreams().WritableStream)({
    start: out => void stream.on('error', error => out.error(error)),
    write: chunk => settled(done => stream.write(chunk, done)),
    close: () => settled(done => stream.end(done)),
    abort: reason => void stream.destroy(reason),
  })
}
