import { describe, expect, it } from 'vitest'
import { folder } from '../../support/comparing.js'
import { everyNth } from '../../support/costly.js'

const fileOf = text => `version: 1\nname: x\n${/^horizon/m.test(text) ? '' : 'horizon: 1y\n'}${text}\n`
const resultOf = (command, text, others = {}) =>
  folder({ 'a.yaml': fileOf(text), ...others }).json(command.replace(/^\w+/, '$& a.yaml'))
const targetOf = async (command, text, others?) => (await resultOf(command, text, others)).expectations[0]

const WEB = 'web: { count: 2, mtbf: 60d, mttr: 10m }'
const expecting = (share: string): string => `expect: [availability(s) >= ${share}]`
const shop = (more: string, service = '', nodes = WEB): string =>
  `trials: 5\nnodes: { ${nodes} }\nservices: { s: { on: web${service} } }\n${more}\n${expecting('99.9%')}`

describe.each(['run', 'solve'])('in %s, a fact that the figures lack', command => {
  it.each([
    ['`not-modelled`', shop('not-modelled: { s: ["a.conf:3: one host"] }'), '"a.conf:3: one host"'],
    [
      'an entry of a dependency',
      `nodes: { ${WEB} }\nservices: { s: { depends-on: db }, db: { on: web } }\nnot-modelled: { db: [x] }\n${expecting('99%')}`,
      'db has the entry',
    ],
    [
      'a slow node without requests',
      shop('faults: { f: { mtbf: 9d, for: 1h, slow: web, factor: 9 } }'),
      'slows s down',
    ],
    ['errors without requests', shop('', ', errors: 5%'), '5% of its attempts'],
    [
      'a node outside the zones of its region',
      shop('regions: { eu: { zones: { a: { mtbf: 1y, mttr: 18h } } } }', '', 'web: { in: eu, mtbf: 1y, mttr: 1m }'),
      'is in no zone',
    ],
    [
      'an erased only copy',
      shop('', '', 'web: { failures: { disk: { mtbf: 2y, mttr: 1h, effect: erase } } }'),
      'write `backup: { every: 1d, restore: 4h }` under `services.s`',
    ],
    [
      'other work on a dormant node',
      `nodes: { ${WEB} }
services: { db: { on: web, standby: { dormancy: 0%, promotion: 1s } }, s: { on: web-2 } }\n${expecting('99.99%')}`,
      'fail less while they are dormant',
    ],
    [
      'a call that only misses make',
      `nodes: { ${WEB}, box: { mtbf: 30d, mttr: 4h } }
services: { s: { on: web, cache: { entries: 9 }, calls: [db] }, db: { on: box } }\n${expecting('99.9%')}`,
      'only the cache misses',
    ],
    [
      'a health check without requests',
      shop('', ', balancer: { health-check: haproxy }', 'web: { count: 3, mtbf: 1h, mttr: 1m }'),
      'until the health check',
    ],
  ])('keeps a target from a pass: %s', async (_, text, why) => {
    const target = await targetOf(command, text)
    expect(target).toMatchObject({ verdict: 'unknown', withdrawn: 'pass', why: expect.stringContaining(why) })
  })

  it.each([
    ['errors within the budget', shop('', ', errors: 0.01%'), 'pass'],
    ['a health check that is quick enough', shop('', ', balancer: { health-check: haproxy }'), 'pass'],
    [
      'an entry of a soft dependency',
      `nodes: { ${WEB} }
services: { s: { on: web, depends-on: { db: soft } }, db: { on: web } }\nnot-modelled: { db: [x] }\n${expecting('99%')}`,
      'pass',
    ],
    ['an entry beside a miss', shop('not-modelled: { s: [x] }', '', 'web: { mtbf: 9d, mttr: 1d }'), 'fail'],
  ])('changes no verdict that it cannot change: %s', async (_, text, verdict) => {
    expect((await targetOf(command, text)).verdict).toBe(verdict)
  })

  it('includes rows of a CSV file without a value', async () => {
    const text = shop('', '', 'web: { mtbf: 60d, mttr: { empirical: { csv: r.csv, column: took } } }')
    expect((await targetOf(command, text, { 'r.csv': 'id,took\n1,5m\n2,\n3,6m\n' })).verdict).toBe('unknown')
    expect((await targetOf(command, text, { 'r.csv': 'id,took\n1,5m\n3,6m\n' })).verdict).toBe('pass')
  })
})

describe('a value that the file does not state', () => {
  const pair = (service: string, target: string): string =>
    `trials: 10\nnodes: { n: { count: 2, mtbf: 30d, mttr: 1h } }\nservices: { s: { on: n, ${service} } }\nexpect: ["${target}"]`
  const STANDBY = 'standby: { detector: { timeout: 10s } }'
  const perfect = (share: string): string =>
    `nodes: { ${WEB}, box: {} }\nservices: { s: { on: web, depends-on: db }, db: { on: box } }\n${expecting(share)}`

  // 12 failovers a year of 90 s each cost 3.5e-5, and a machine that is down for 15 minutes in 294 days as much.
  it.each([
    [pair(STANDBY, 'availability(s) >= 99.997%'), 'unknown'],
    [pair(STANDBY, 'availability(s) >= 99.99%'), 'pass'],
    [pair('standby: { detector: phi }', 'availability(s) >= 99.999%').replace('trials: 10', 'horizon: 1h'), 'unknown'],
    [pair('standby: { detector: phi }', 'availability(s) >= 99%').replace('trials: 10', 'horizon: 1h'), 'pass'],
    [pair(STANDBY, 'failover(s, p50) <= 1m'), 'unknown'],
    [pair(STANDBY, 'failover(s, p50) <= 3m'), 'pass'],
    [pair('stateful: true', 'outages(s) <= 5'), 'unknown'],
    [pair('stateful: true', 'outages(s) <= 20'), 'pass'],
    [pair('protocol: mysql', 'availability(s) >= 99.99%'), 'unknown'],
    [pair('protocol: mysql', 'availability(s) >= 99.9%'), 'pass'],
    [pair('protocol: { mysql: { promotion: 5s } }', 'availability(s) >= 99.99%'), 'pass'],
    [perfect('99.999%'), 'unknown'],
    [perfect('99.99%'), 'pass'],
  ])('decides no pass (%#)', async (text, verdict) => {
    expect((await targetOf('run', text)).verdict).toBe(verdict)
  })

  // Nobody promotes the replica within a pause, so a pause of 10 minutes in 5 days costs 0.14%.
  it.each([
    ['99%', 'pass'],
    ['99.9%', 'unknown'],
  ])('simulates a person who promotes a replica of MySQL, for a target of %s', async (share, verdict) => {
    const text = `horizon: 90d\ntrials: 10\nnodes: { n: { count: 2, mtbf: 900d, mttr: 2h } }
services: { s: { on: n, protocol: mysql } }\nfaults: { f: { every: 5d, for: 10m, pause: n-1 } }\n${expecting(share)}`
    expect((await targetOf('run', text)).verdict).toBe(verdict)
  })

  const RELIABLE = 'nodes: { n: { count: 2, mtbf: 300d, mttr: 10m } }'
  const warned = (keys: string): string => `nodes: { n: { count: 2, mttr: 10m, ${keys} } }`

  // Each of these takes about 24 promotions a year or more. At 90 s they cost 6.8e-5, and the target allows 5e-5.
  it.each(
    everyNth(3, [
      ['failbacks', 'nodes: { n: { count: 2, mtbf: 30d, mttr: 10m } }', 'failback: true,'],
      ['false alarms', warned('mtbf: 300d, warning: { share: 90%, lead: 10m, false-every: 5d }'), ''],
      ['warnings', warned('mtbf: 10d, warning: { share: 80%, lead: 10m }'), ''],
      ['crashes of both', `${RELIABLE}\nfaults: { f: { mtbf: 10d, crash: n, for: { constant: 5s } } }`, ''],
      ['partitions', `${RELIABLE}\nfaults: { f: { mtbf: 10d, partition: [n-1], for: { constant: 20s } } }`, ''],
      ['pauses', `${RELIABLE}\nfaults: { f: { mtbf: 10d, pause: n-1, for: { constant: 5s } } }`, 'failback: true,'],
      [
        'transfers',
        `${RELIABLE}\noperations: { a: { every: 14d, service: s, transfer: n-2 }, b: { every: 13d, service: s, transfer: n-1 } }`,
        '',
      ],
    ]),
  )('allows for the promotions after %s', async (_, parts, keys) => {
    const file = (more: string, share: string): string =>
      `trials: 20\n${parts}\nservices: { s: { on: n, standby: { ${keys} ${more} detector: { timeout: 3s } } } }\n${expecting(share)}`
    expect((await targetOf('run', file('promotion: 60s..120s,', '99.995%'))).verdict).toBe('fail')
    for (const command of ['run', 'solve'])
      expect((await targetOf(command, file('', '99.995%'))).verdict).toBe('unknown')
    expect((await targetOf('run', file('', '99.9%'))).verdict).toBe('pass')
  })

  // Each week has a failover, and then 5 minutes in which both are down. The promotion after these is no failover.
  it('allows for the promotion after patches that overlap', async () => {
    const patch = (n: number, at: string): string => `p${n}: { at: Sun ${at}, every: 1w, for: 30m, crash: n-${n} }`
    const file = (keys: string): string => `trials: 5\nnodes: { n: { count: 2 } }
services: { s: { on: n, standby: { ${keys} } } }\nfaults: { ${patch(1, '02:00')}, ${patch(2, '02:25')} }\n${expecting('99.928%')}`
    expect((await targetOf('run', file('promotion: 60s..120s'))).verdict).toBe('fail')
    expect((await targetOf('run', file(''))).verdict).toBe('unknown')
  })

  const FLICKERING = 'zones: { a: { mtbf: 1d, mttr: 5s }, b: { mtbf: 1d, mttr: 5s } }'
  const SPREAD = 'nodes: { n: { KEY count: 2, spread: zones } }\nservices: { s: { on: n } }'
  const cut = (zone: string, at: string): string =>
    `${zone}-cut: { at: Sun ${at}, every: 1w, for: 10s, power: ${zone} }`

  // Two nodes that are each away for 125 s a day are both away for 2.1e-6 of the time.
  it.each([
    ['at random', `${FLICKERING}\n${SPREAD}`, '99.9999%'],
    [
      'in two services',
      `${FLICKERING}\nnodes: { n: { KEY in: a }, m: { KEY in: b } }
services: { s: { of: [x, y], stateful: false }, x: { on: n }, y: { on: m } }`,
      '99.9999%',
    ],
    [
      'by two timetables',
      `zones: { a: {}, b: {} }\n${SPREAD}\nfaults: { ${cut('a', '02:00')}, ${cut('b', '02:01')} }`,
      '99.99%',
    ],
  ])('allows for boots that overlap %s', async (_, parts, share) => {
    const verdictOf = async (key: string, allowed: string) =>
      (await targetOf('solve', `${parts.replaceAll('KEY', key)}\n${expecting(allowed)}`)).verdict
    expect(await verdictOf('boot: 2m,', share)).toBe('fail')
    expect(await verdictOf('', share)).toBe('unknown')
    expect(await verdictOf('', '99.9%')).toBe('pass')
  })

  // Five of six are away for (125 / 86,400)^5 × 6 = 3.8e-14 of the time, and two of them for 3.1e-5.
  it.each([
    [2, 'pass'],
    [5, 'unknown'],
  ])('allows for as many overlapping boots as an outage takes, with `needs: %i`', async (needs, verdict) => {
    const text = `racks: { r: { count: 6, mtbf: 1d, mttr: 5s } }\nnodes: { n: { count: 6, spread: racks } }
services: { s: { on: n, needs: ${needs} } }\n${expecting('99.999%')}`
    expect((await targetOf('solve', text)).verdict).toBe(verdict)
  })

  const restarted = (retries: number): string => `horizon: 1m\ntrials: 10
nodes: { web: { count: 2 } }\nservices: { s: { on: web } }
workload: { u: { to: s, arrivals: 20/s, service: 5ms, retries: ${retries} } }
operations: { deploy: { at: 10s, service: s, restart: { down: 10s } } }
expect: [request-availability(u) >= 95%]`

  // Without a drain, one of two members is down for 20 s of 60, and gets half of the requests: 17%. A retry takes the other.
  it('is simulated with its starting value where a bound cannot tell', async () => {
    expect(await targetOf('run', restarted(0))).toMatchObject({ verdict: 'unknown', why: /states no `drain`/ })
    const saved = await targetOf('run', restarted(3))
    expect([saved.verdict, saved.withdrawn]).toEqual(['pass', undefined])
  })

  const overseas = (network: string, limit: string): string => `horizon: 1m\ntrials: 10
regions: { us: {}, eu: {} }\n${network}\nnodes: { web: { in: eu } }\nservices: { s: { on: web, concurrency: 8 } }
workload: { u: { to: s, in: us, arrivals: 20/s, service: { constant: 5ms } } }\nexpect: ["latency(u, p99) <= ${limit}"]`

  // There and back take 80 ms, and the work 5 ms.
  it.each([
    ['', '80ms', 'unknown'],
    ['', '90ms', 'pass'],
    ['network: { between-regions: { loss: 0% } }', '80ms', 'unknown'],
    ['network: { default: { latency: 500us } }', '80ms', 'pass'],
  ])('may be the latency between regions (%#)', async (network, limit, verdict) => {
    expect((await targetOf('run', overseas(network, limit))).verdict).toBe(verdict)
  })

  it('gives each variant of a comparison the verdict of its run', async () => {
    const text = `${restarted(0)}\nvariants: { bare: {}, saved: { workload.u.retries: 3 } }`
    const { variants } = await resultOf('compare --trials 10', text)
    const verdicts = Object.fromEntries(variants.map(({ name, targets }) => [name, targets[0].verdict]))
    expect(verdicts).toEqual({ bare: 'unknown', saved: 'pass' })
  })

  it.each(['--vary nodes.web.mttr=1h,2h', '--vary nodes.web.mtbf=1d..60d', '--vary nodes.web.mttr=1h,2h --details'])(
    'is named by compare %s',
    async options => {
      const { nines } = folder({ 'a.yaml': fileOf(shop('not-modelled: { s: [one host] }')) })
      const { out } = await nines(`compare a.yaml --trials 5 ${options}`)
      expect(out.replace(/\s+/g, ' ')).toMatch(/inconclusive for \w+; in \S+, s has the entry "one host"/)
    },
  )

  it('decides no ranking', async () => {
    const variants = 'variants: { far: {}, near: { nodes.web.in: us, workload.u.service: { constant: 20ms } } }'
    const ranked = network => resultOf('compare --trials 5', `${overseas(network, '1s')}\n${variants}`)
    expect(await ranked('')).toMatchObject({ code: 3, best: null })
    expect(await ranked('network: { between-regions: { latency: 40ms } }')).toMatchObject({ code: 0, best: 'near' })
  })

  it('gets no tick in advice', async () => {
    const ticks = async (more: string) => {
      const { services } = await resultOf('solve', shop(more, '', 'web: { mtbf: 9d, mttr: 1h }'))
      return [...services[0].advice.steps, ...services[0].advice.alternatives].filter(({ meets }) => meets).length
    }
    expect(await ticks('')).toBeGreaterThan(0)
    expect(await ticks('not-modelled: { s: [x] }')).toBe(0)
  })
})

describe('a target that is not checked', () => {
  const two = (arrivals: string): string => `horizon: 1h\ntrials: 5\nnodes: { web: { mtbf: 9d, mttr: 1h } }
services: { s: { on: web, concurrency: 999 } }
workload: { u: { to: s, arrivals: ${arrivals}, service: 200ms, retries: 1 } }
expect: [availability(s) >= 99%, "latency(u, p99) <= 50ms"]`
  const VARY = 'compare --by availability --vary nodes.web.mttr=30m,1h'

  it('is not met in solve, whose advice then has no tick', async () => {
    expect((await resultOf('solve', two('1/m'))).code).toBe(3)
    const [{ advice }] = (await resultOf('solve', two('1/m').replace('99%', '99.9%'))).services
    expect(advice.steps.map(({ meets }) => meets)).toEqual([false])
  })

  it('is checked by a comparison if that is quick, and otherwise leaves it inconclusive', async () => {
    const quick = await resultOf(VARY, two('1/m'))
    expect(quick.variants.map(({ targets }) => targets[1].verdict)).toEqual(['fail', 'fail'])
    expect(await resultOf(`${VARY} --target 99%`, two('1000/s'))).toMatchObject({ code: 3, best: null })
  })
})

describe('failed requests that no target counts', () => {
  // Two servers do 20 requests a second, and get 100.
  const overloaded = (targets: string): string => `horizon: 20s\ntrials: 3\nnodes: { web: { count: 2 }, box: {} }
services: { s: { on: web, concurrency: 1, queue: 10, depends-on: db }, db: { on: box } }
workload: { u: { to: s, arrivals: 100/s, service: 100ms, timeout: 5s } }\nexpect: [${targets}]`

  it.each([
    ['run', 'availability(s) >= 99.9%', 'unknown'],
    ['solve', 'availability(s) >= 99.9%', 'unknown'],
    ['run --time-only', 'availability(s) >= 99.9%', 'unknown'],
    ['run', 'availability(db) >= 99.9%', 'unknown'],
    ['run', 'availability(s) >= 10%', 'pass'],
    ['run', 'availability(s) >= 99.9%, request-availability(u) >= 10%', 'pass'],
  ])('in %s make %s %s', async (command, targets, verdict) => {
    expect((await targetOf(command, overloaded(targets))).verdict).toBe(verdict)
  })
})

describe('what a trial lacks', () => {
  const single = (more: string, node = 'mtbf: 1y, mttr: 1m'): string =>
    `trials: 20\nnodes: { web: { ${node} } }\nservices: { s: { on: web } }\n${more}\n${expecting('99.9%')}`

  it.each([
    ['a fault after the horizon', single('horizon: 30d\nfaults: { f: { at: 40d, for: 9d, crash: web } }')],
    [
      'an operation after the horizon',
      single('horizon: 30d\noperations: { o: { at: 40d, service: s, restart: { down: 9d } } }'),
    ],
    [
      'a recurring one',
      single('horizon: 5d\noperations: { o: { at: 6d, every: 1w, service: s, restart: { down: 1h } } }'),
    ],
    [
      'a horizon that misses a window',
      single('horizon: 13d\nfaults: { f: { at: 6d12h, every: 1w, for: 15m, crash: web } }'),
    ],
  ])('is no pass: %s', async (_, text) => {
    expect((await targetOf('run', text)).verdict).not.toBe('pass')
  })
})
