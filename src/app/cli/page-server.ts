import { randomBytes, timingSafeEqual } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

export interface PageServer {
  readonly url: string
  close(): void
}

const HEADERS = {
  'cache-control': 'no-store',
  // The page has its own policy, but this directive works only in a header.
  'content-security-policy': "frame-ancestors 'none'",
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
}

/**
 * Serves one page on the loopback address, at a random port and a secret path. No part of a request is ever used as the
 * name of a file. The check of the host keeps out web sites that point their name at this machine.
 */
export async function servePage(page: () => Promise<string>): Promise<PageServer> {
  const secret = Buffer.from(`/${randomBytes(16).toString('hex')}`)
  const server = createServer(({ url = '', method, headers }, response) => {
    const answer = (status: number, text: string): void => {
      response
        .writeHead(status, { ...HEADERS, 'content-type': `text/${status === 200 ? 'html' : 'plain'}; charset=utf-8` })
        .end(text)
    }
    const path = Buffer.from(url)
    if (!/^(127\.0\.0\.1|localhost)(:\d+)?$/.test(headers.host ?? ''))
      return answer(403, 'The studio answers only at 127.0.0.1.\n')
    if (path.length !== secret.length || !timingSafeEqual(path, secret))
      return answer(404, 'Open the whole address that nines studio printed.\n')
    if (method !== 'GET' && method !== 'HEAD') return answer(405, 'The page can only be read.\n')
    page().then(
      text => answer(200, text),
      () => answer(500, 'The scenario cannot be read any more. The terminal has the reason.\n'),
    )
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${secret}`,
    close: () => server.close().closeAllConnections(),
  }
}
