/** Opens a file to import. Traces may have gigabytes, so a file is a stream until its kind is known. */

import { pipeline, Readable } from 'node:stream'
import { createGunzip } from 'node:zlib'
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js'

export interface OpenedInput {
  /** The text of its first bytes. */
  readonly head: string
  /** All its bytes, unpacked. One of the two may be used, once. */
  readonly bytes: AsyncIterable<Uint8Array>
  text(): AsyncIterable<string>
}

const HEAD_BYTES = 64 * 1024

/** @throws the error of the operating system, or that of zlib */
export async function openInput(stream: AsyncIterable<Uint8Array>): Promise<OpenedInput> {
  const raw = await peek(stream)
  const isPacked = raw.head[0] === 0x1f && raw.head[1] === 0x8b
  // An error of either stream reaches the reader of the last one.
  const { head, all } = isPacked
    ? await peek(pipeline(Readable.from(raw.all), createGunzip({ chunkSize: 1 << 20 }), () => {}))
    : raw
  // PowerShell redirects output as UTF-16.
  const encoding = getBOMEncoding(head) ?? 'utf-8'
  return {
    head: new TextDecoder(encoding).decode(head),
    bytes: all,
    async *text() {
      const decoder = new TextDecoder(encoding)
      for await (const chunk of all) yield decoder.decode(chunk, { stream: true })
    },
  }
}

async function peek(stream: AsyncIterable<Uint8Array>): Promise<{ head: Uint8Array; all: AsyncIterable<Uint8Array> }> {
  const rest = stream[Symbol.asyncIterator]()
  const chunks: Uint8Array[] = []
  for (let size = 0; size < HEAD_BYTES;) {
    const { done, value } = await rest.next()
    if (done) break
    size += value.length
    chunks.push(value)
  }
  const first = Buffer.concat(chunks)
  async function* all(): AsyncIterable<Uint8Array> {
    try {
      yield first
      for (let next = await rest.next(); !next.done; next = await rest.next()) yield next.value
    } finally {
      // An open pipe would keep the process alive after a refusal.
      await rest.return?.()
    }
  }
  return { head: first.subarray(0, HEAD_BYTES), all: all() }
}
