import { randomBytes, timingSafeEqual } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { DiskState, SaveRequest } from '../../results/report/html/index.js'
import { mostBytes } from '../../scenario/index.js'
import type { OpenedFile } from './opened-file.js'

export interface PageServer {
  readonly url: string
  close(): void
}

interface Reply {
  readonly status: number
  readonly type: string
  readonly body: string
}

const HEADERS = {
  'cache-control': 'no-store',
  // The page has its own policy, but this directive works only in a header.
  'content-security-policy': "frame-ancestors 'none'",
  'cross-origin-resource-policy': 'same-origin',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
}

/** JSON needs two bytes for a quote or a line break. */
const MOST_BODY = 2 * mostBytes + 1024

const textReply = (status: number, body: string): Reply => ({ status, type: 'text/plain', body })
const stateReply = (status: number, state: DiskState): Reply => ({
  status,
  type: 'application/json',
  body: JSON.stringify(state),
})

/**
 * Serves one page on the loopback address, at a random port and a secret path. With `file`, that path followed by
 * `/file` reads and saves it. No part of a request is ever used as the name of a file. The check of the host keeps out
 * web sites that point their name at this machine.
 */
export async function servePage(page: () => string, file: OpenedFile | null): Promise<PageServer> {
  const secret = Buffer.from(`/${randomBytes(16).toString('hex')}`)
  const replyTo = async (request: IncomingMessage): Promise<Reply> => {
    const { url = '', method, headers } = request
    if (!/^(127\.0\.0\.1|localhost)(:\d+)?$/.test(headers.host ?? ''))
      return textReply(403, 'The studio answers only at 127.0.0.1.')
    const path = Buffer.from(url.slice(0, secret.length))
    const rest = url.slice(secret.length)
    const hasSecret = path.length === secret.length && timingSafeEqual(path, secret)
    if (hasSecret && rest === '/file' && file !== null) return handleFile(request, file)
    if (!hasSecret || rest !== '') return textReply(404, 'Open the whole address that nines studio printed.')
    if (method !== 'GET' && method !== 'HEAD') return textReply(405, 'The page can only be read.')
    return { status: 200, type: 'text/html', body: page() }
  }
  const server = createServer(async (request, response) => {
    const { status, type, body } = await replyTo(request).catch((error: Error) => textReply(500, error.message))
    response.writeHead(status, { ...HEADERS, 'content-type': `${type}; charset=utf-8` }).end(body)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${secret}`,
    close: () => server.close().closeAllConnections(),
  }
}

async function handleFile(request: IncomingMessage, file: OpenedFile): Promise<Reply> {
  const { method, headers } = request
  // Browsers name no origin when a page reads from its own.
  if (headers.origin !== `http://${headers.host}` && (method !== 'GET' || headers.origin !== undefined))
    return textReply(403, 'only the page of the studio may use the file')
  if (method === 'GET') {
    const state = file.read()
    return headers['if-none-match'] === `"${state.tag}"` ? textReply(304, '') : stateReply(200, state)
  }
  if (method !== 'PUT') return textReply(405, 'the file can only be read and saved')
  const body = await readBody(request)
  if (body === null) return textReply(413, 'the text is larger than 1 MiB, the maximum for a scenario')
  const asked = saveRequestIn(body)
  if (asked === null) return textReply(400, 'a save has a text and the version that it is based on, and nothing else')
  const outcome = file.save(asked)
  if ('refused' in outcome) return textReply(422, outcome.refused)
  return 'saved' in outcome ? stateReply(200, outcome.saved) : stateReply(409, outcome.newer)
}

/** Null if the body is too large. The rest of it is dropped, so that the sender gets the reply. */
async function readBody(request: IncomingMessage): Promise<string | null> {
  const chunks: Buffer[] = []
  let size = 0
  for await (const chunk of request) {
    size += chunk.length
    if (size <= MOST_BODY) chunks.push(chunk)
  }
  return size > MOST_BODY ? null : Buffer.concat(chunks).toString()
}

function saveRequestIn(body: string): SaveRequest | null {
  try {
    const { base, text, ...rest } = JSON.parse(body)
    const isValid = typeof base === 'string' && typeof text === 'string' && Object.keys(rest).length === 0
    return isValid ? { base, text } : null
  } catch {
    return null
  }
}
