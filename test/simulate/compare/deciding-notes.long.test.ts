import { describe, expect, it } from 'vitest'
import { folder } from '../../support/comparing.js'
import { fileOf } from '../../support/durability.js'
import { studyOf } from '../../support/studies.js'

async function notesOf(text: string, command: string, trials = 2) {
  const { notes } =
    command === 'run'
      ? await studyOf(`trials: ${trials}\n${text}`)
      : await folder({ 'x.yaml': fileOf(text) }).json(command.replace('compare', `compare x.yaml --trials ${trials}`))
  return notes.filter(({ code }) => /^R53/.test(code)).map(({ code, message }) => `${code} ${message}`)
}

const shop = (service: string, load: string, more = '') => `horizon: 10s
nodes: { web: { count: 4 } }
services: { shop: { on: web${service} } }
workload: { users: { to: shop, arrivals: 20/s, service: 2ms, timeout: 100ms${load} } }
${more}`
const BALANCERS = 'compare --balancers round-robin,hash'

describe('a missing health check', () => {
  const dies = 'faults: { dies: { at: 2s, for: 1m, crash: web-1 } }\n'
  const named = [expect.stringMatching(/^R530 shop has no health check, /)]

  it('is named by --balancers, by variants and by a run', async () => {
    const variants = 'variants: { a: {}, b: { services.shop.balancer: random } }'
    expect(await notesOf(shop('', '', dies), BALANCERS)).toEqual(named)
    expect(await notesOf(shop('', '', dies + variants), 'compare')).toEqual(named)
    expect(await notesOf(shop('', '', dies), 'run')).toEqual(named)
  })

  it('is named with sampled traffic', async () => {
    const rarely = 'traffic: { sampled: { requests: 10000 } }\nfaults: { dies: { at: 1d, for: 1d, crash: web-1 } }'
    const text = shop('', '', rarely).replace('horizon: 10s', 'horizon: 3d')
    expect(await notesOf(text, 'run')).toEqual(named)
  })

  it('is named although a dependency is down for a while', async () => {
    // The dead member fails a quarter of the requests for 8 s, and the dependency all of them for 1.2 s.
    const faults = dies.replace('{ dies', '{ out: { at: 0s, for: 1200ms, errors: { service: db, share: 100% } }, dies')
    expect(await notesOf(shop(', depends-on: db }, db: {', '', faults), 'run')).toEqual(named)
  })

  it('is named behind a call', async () => {
    const front = shop(' }, front: { on: edge, calls: [{ to: shop, timeout: 50ms }]', '', dies)
    const text = front.replace('nodes: {', 'nodes: { edge: {},').replace('users: { to: shop', 'users: { to: front')
    expect(await notesOf(text, `${BALANCERS} --service shop`)).toEqual(named)
  })

  const errors = 'bad: { at: 1s, for: 1s, errors: { service: shop, share: 50% } }'
  const deploy = (keys = '') => `operations: { deploy: { at: 0s, service: shop, restart: { down: 1s${keys} } } }\n`

  it('is named for restarts only if they do not drain', async () => {
    expect(await notesOf(shop('', '', `${deploy()}faults: { ${errors} }`), 'run')).toEqual([])
    expect(await notesOf(shop('', '', deploy(', drain: false')), 'run')).toEqual(named)
  })

  it('is not named for latency where members are drained for long, and dead for a moment', async () => {
    const faults = `faults: { ${errors}, blink: { at: 9s, for: 10ms, crash: web-1 } }`
    const text = shop('', '', `${deploy()}${faults}\nexpect: ['latency(users, p99) <= 1s']`)
    expect(await notesOf(text, 'run')).toEqual([])
  })

  it('is not named where retries save the requests to a dead member', async () => {
    expect(
      await notesOf(
        shop('', ', retries: 3', dies.replace('{ dies', `{ ${errors}, dies`).replace('at: 2s', 'at: 4s')),
        'run',
      ),
    ).toEqual([])
  })

  it('is not named where it decides nothing, or is what the variants are about', async () => {
    const variants = 'variants: { a: {}, b: { services.shop.balancer: { health-check: haproxy } } }'
    expect(await notesOf(shop('', ''), BALANCERS)).toEqual([])
    expect(await notesOf(shop('', '', dies.replace('web-1', 'web')), BALANCERS)).toEqual([])
    expect(await notesOf(shop('', '', dies + variants), 'compare')).toEqual([])
  })
})

describe('keys without a cache', () => {
  const keys = ', keys: { uniform: 10 }'

  it('are named where a policy hashes them, and in a run where none does', async () => {
    const variants = 'variants: { a: {}, b: { services.shop.balancer: { policy: { nginx: { method: hash } } } } }'
    expect(await notesOf(shop('', keys), BALANCERS)).toEqual([expect.stringMatching(/^R531 shop has no `cache`/)])
    expect(await notesOf(shop('', keys, variants), 'compare')).toHaveLength(1)
    expect(await notesOf(shop('', keys), 'run')).toEqual([expect.stringMatching(/^R531 the `keys` of users/)])
  })

  it('are named for a second workload, whose connections are hashed in their place', async () => {
    const second = `${keys} }, pool: { to: shop, arrivals: 1/s, connections: { count: 2 }${keys}`
    const notes = await notesOf(shop(', balancer: hash', second), 'run')
    expect(notes).toContainEqual(expect.stringMatching(/^R531 the `keys` of pool/))
  })

  it('are not named beside a cache', async () => {
    expect(await notesOf(shop(', cache: { entries: 5, miss: 1ms }', keys), BALANCERS)).toEqual([])
  })
})

describe('a first leader that decides the figure', () => {
  // With fewer trials, importance sampling would follow and take seconds.
  const TRIALS = 400
  const pair = (first: string, second: string, standby = '') => `nodes:
  east: { mtbf: ${first}, mttr: 1h }
  west: { mtbf: ${second}, mttr: 1h }
services: { db: { on: [east, west], standby: { promotion: 30m${standby} } } }
expect: [downtime(db) <= 20m]
`
  const regions = (broken: string) => `nodes: { east: { mtbf: 5y, mttr: 3h }, west: { mtbf: 5y, mttr: 3h } }
services: { a: { on: east }, b: { on: west }, site: { of: [a, b], standby: { promotion: 2m } } }
faults: { bug: { mtbf: 30d, for: 1h, errors: { service: ${broken}, share: 5% } } }
expect: [availability(site) >= 99.998%]`

  it('is named between nodes, by a run and by a comparison', async () => {
    const named = [expect.stringMatching(/db begins on east and never fails back.*write `horizon: /)]
    expect(await notesOf(pair('1y', '20y'), 'run', TRIALS)).toEqual(named)
    expect(
      await notesOf(
        pair('1y', '20y'),
        'compare --vary services.db.standby.promotion=20m,30m --by downtime(db)',
        TRIALS,
      ),
    ).toEqual(named)
  })

  it('says that the long run may miss a target that the first year meets', async () => {
    expect(await notesOf(regions('b'), 'run', TRIALS)).toEqual([expect.stringContaining('and may miss its target')])
  })

  it('is not named for equal members, with a failback, or over a long horizon', async () => {
    expect(await notesOf(pair('1y', '1y'), 'run', TRIALS)).toEqual([])
    expect(await notesOf(pair('1y', '20y', ', failback: true'), 'run', TRIALS)).toEqual([])
    expect(await notesOf(`horizon: 100y\n${regions('a')}`, 'run')).toEqual([])
  })
})
