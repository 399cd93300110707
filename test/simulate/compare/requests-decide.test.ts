import { describe, expect, it } from 'vitest'
import { codesOf, printedBy, withFile } from '../../support/request-runs.js'

const compared = (text, flags) => withFile(text).json(`compare a.yaml --trials 4 ${flags}`)

describe('variants that are up equally often', () => {
  const DEPLOY = `horizon: 30s
nodes: { app: { count: 3, process: { start: 5s } } }
services: { web: { on: app, concurrency: 9 } }
workload: { users: { to: web, arrivals: 10/s } }
operations: { deploy: { at: 5s, service: web, restart: {} } }`
  const UNEVEN = `horizon: 10s
nodes: { fast: { count: 3 }, slow: { speed: 0.33 } }
services: { web: { on: [fast, slow] } }
workload: { users: { to: web, arrivals: 20/s, service: 50ms, timeout: 1s } }`
  const REGIONS = `horizon: 10s
regions: { america: {}, europe: {} }
network: { within-region: { latency: 5ms }, between-regions: { latency: 70ms } }
nodes: { virginia: { in: america }, paris: { in: europe } }
services: { site: { on: [virginia, paris], concurrency: 20 } }
workload: { users: { to: site, in: europe, arrivals: 50/s, service: 10ms } }`

  it.each([
    [DEPLOY, '--vary operations.deploy.restart.drain=false,true', 'drain=true'],
    [UNEVEN, '--vary nodes.fast.count=1,6', 'count=6'],
    [REGIONS, '--balancers round-robin,nearest', 'nearest'],
    [REGIONS, '--vary nodes.virginia.in=america,europe', 'europe'],
  ])('are ranked by their requests (%#)', async (text, flags, best) => {
    expect(await compared(text, flags)).toMatchObject({
      by: { text: expect.stringContaining('users') },
      best,
      tied: [],
    })
  })

  it('tie by availability, but the answer says that their requests differ', async () => {
    const line = 'compare a.yaml --trials 4 --vary nodes.fast.count=1,6 --by "availability(web)" -q'
    expect(await printedBy(line, UNEVEN)).toMatch(
      /but their requests differ.*of the requests of users fail with count=1/,
    )
  })

  it('get no such warning if their requests are alike too', async () => {
    const result = await compared(UNEVEN, '--vary workload.users.timeout=1s,2s --by "availability(web)"')
    expect(codesOf(result)).not.toContain('R548')
  })
})

describe('weighted round robin', () => {
  const pool = balancer => `horizon: 2s
nodes: { big: { speed: 4 }, small: {} }
services: { web: { on: [big, small], ${balancer} } }
workload: { users: { to: web, arrivals: 20/s } }`

  it.each([
    ['', true],
    ['balancer: { policy: { round-robin: { servers: { big: { weight: 4 } } } } }', false],
  ])('gets a warning unless the file has weights: %s', async (balancer, warns) => {
    const result = await compared(pool(balancer), '--balancers weighted-round-robin,least-connections')
    expect(codesOf(result).includes('R552')).toBe(warns)
  })

  it('against the plain one shows the line for weights', async () => {
    const printed = await printedBy('compare a.yaml --balancers round-robin,weighted-round-robin', pool(''))
    expect(printed).toContain('servers: { big: { weight: 4 } }')
  })
})

it('`nearest` without latencies gets its warning in a file without a target', async () => {
  const text = `horizon: 1s\nzones: { a: {}, b: {} }
nodes: { few: { in: a }, many: { count: 4, in: b } }
services: { web: { on: [few, many], balancer: nearest } }
workload: { users: { to: web, in: a, arrivals: 5/s } }`
  expect(await printedBy('validate a.yaml', text)).toContain('S395')
})
