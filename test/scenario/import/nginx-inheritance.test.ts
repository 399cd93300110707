import { describe, expect, it } from 'vitest'
import { imported } from './importing.js'

const UPSTREAM = 'upstream app { server a; server b; }'
const setting = (seconds?: number) => (seconds === undefined ? '' : `proxy_connect_timeout ${seconds};`)
const timeoutOf = async files => (await imported(files)).said.services.app.balancer['connect-timeout']

/** Every choice of the blocks that set the time-out, from the outermost to the innermost. */
const choices = [0, 1, 2, 3, 4, 5, 6, 7].map(bits => [2, 3, 5].map((time, i) => ((bits >> i) & 1 ? time : undefined)))
const innermost = (...times) => (times.some(Boolean) ? `${times.findLast(Boolean)}s` : '60s')

describe.each(choices)('an nginx setting of %s in http, %s in server and %s in location', (http, server, location) => {
  const site = `${UPSTREAM} server { ${setting(server)} location / { ${setting(location)} proxy_pass http://app; } }`

  it('is that of the innermost block, also if the server is in a file of its own', async () => {
    const expected = innermost(http, server, location)
    expect(await timeoutOf({ a: `http { ${setting(http)} ${site} }` })).toBe(expected)
    expect(await timeoutOf({ a: `http { ${setting(http)} }`, b: site })).toBe(expected)
  })

  it('does not pass from http to a stream', async () => {
    const stream = `stream { ${setting(server)} ${UPSTREAM} server { ${setting(location)} proxy_pass app; } }`
    expect(await timeoutOf({ a: `http { ${setting(http)} } ${stream}` })).toBe(innermost(server, location))
  })
})
