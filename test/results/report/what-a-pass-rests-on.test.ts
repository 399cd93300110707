import { describe, expect, it } from 'vitest'
import { folder } from '../../support/comparing.js'

const fileWith = text =>
  folder({ 'a.yaml': `version: 1\nname: x\n${/^horizon/m.test(text) ? '' : 'horizon: 1y\n'}${text}\n` })
const said = async (command, text) => {
  const { out, err } = await fileWith(text).nines(command.replace(/^\w+/, '$& a.yaml'))
  return (err + out).replace(/\s+/g, ' ')
}
const FIVE_NINES = 'expect: [availability(s) >= 99.999%]'

describe('a warning about the scenario', () => {
  const WARNED = `trials: 40
nodes: { web: { count: 4, mtbf: 60d, mttr: 30m } }
services: { s: { on: web, needs: majority } }
expect: [availability(s) >= 99.9%]`
  const VARY = '--vary nodes.web.mttr=20m,30m'

  it.each(['run', 'run --details', 'solve', `compare ${VARY}`])('is on the terminal once: %s', async command => {
    expect((await said(command, WARNED)).match(/S304/g)).toHaveLength(1)
  })

  it.each([
    ...['json', 'markdown', 'junit', 'markdown -q'].map(format => `run a.yaml --format ${format}`),
    'solve a.yaml --format json',
    `compare a.yaml ${VARY} --format markdown`,
  ])('is in the output of %s', async command => {
    expect((await fileWith(WARNED).nines(command)).out.match(/S304/g)).toHaveLength(1)
  })

  it('is in a text that goes to a file, and in the report of a stored result', async () => {
    const { nines, files } = fileWith(WARNED)
    await nines('run a.yaml --format text -o a.txt')
    await nines('run a.yaml -o a.json')
    expect(files['a.txt']).toContain('S304')
    expect((await nines('report a.json --light')).out).toContain('S304')
  })

  it.each(['validate', 'run', 'solve', `compare ${VARY}`])('ends %s --strict with 2', async command => {
    const line = `${command.replace(/^\w+/, '$& a.yaml')} --strict`
    expect(await fileWith(WARNED).nines(line)).toMatchObject({ code: 2, err: expect.stringContaining('error[S304]') })
    expect((await fileWith(WARNED.replace('count: 4', 'count: 3')).nines(line)).code).toBe(0)
  })

  it('counts for --strict if only a variant has it', async () => {
    const text = `${WARNED.replace('count: 4', 'count: 3')}\nvariants: { a: {}, b: { nodes.web.count: 4 } }`
    expect((await fileWith(text).nines('compare a.yaml --strict')).code).toBe(2)
  })
})

describe('a step that takes no time', () => {
  const pair = service =>
    `nodes: { n: { count: 2, mtbf: 30d, mttr: 1m } }\nservices: { s: { on: n, ${service} } }\n${FIVE_NINES}`
  const weekly = operation => `horizon: 52w\ntrials: 3\noperations: { o: { at: 1d, every: 1w, ${operation} } }`
  const pods = keys => `${weekly('rollout: p')}
nodes: { n: { count: 2 } }
kubernetes: { deployments: { p: { on: n, replicas: 2, readiness-probe: {}, ${keys} } } }
services: { s: { on: p } }
${FIVE_NINES}`
  const powered = keys => `zones: { a: { mtbf: 36.5d, mttr: 10s } }
nodes: { n: { count: 2, in: a${keys} } }\nservices: { s: { on: n } }\n${FIVE_NINES}`
  const restarted = keys => `${weekly(`service: s, restart: { ${keys} }`)}
nodes: { n: {} }\nservices: { s: { on: n } }\n${FIVE_NINES}`

  // The budget is 315 s a year. The active one of two nodes fails 12.2 times, a zone 10 times for 10 s each.
  // A node that is back before it is missed needs no promotion, so a run counts a few less.
  it.each([
    ['solve', pair('stateful: true'), 'a failover of s takes no time; write .*; over 26s could'],
    ['run', pair('standby: { detector: { timeout: 10s } }'), 's states no `promotion`; write .*; over 18s'],
    [
      'solve -q',
      pair('stateful: true, needs: majority').replace('count: 2, mtbf: 30d', 'count: 3, mtbf: 9d'),
      'any election in s takes no',
    ],
    ['solve', powered(''), 'n states no `boot`; write .*; over 22s could'],
    ['run', pods('strategy: recreate, pre-stop: 2s'), 'p states no `start`; write .*; over 4s could'],
    ['run --format junit', restarted('').replace('99.999%', '99.9995%'), 'n states no `start`'],
  ])('is named by %s (%#)', async (command, text, line) => {
    const report = await said(command, text)
    expect(report).toMatch(new RegExp(line))
    expect(report).not.toContain('of the budget is left')
  })

  it.each([
    ['solve', pair('needs: any')],
    ['solve', pair('standby: { detector: { timeout: 10s }, promotion: 0s }')],
    ['solve', pair('stateful: true').replace('99.999%', '99.99%')],
    ['solve', powered(', boot: 0s')],
    ['run', pods('strategy: recreate, start: 0s')],
    ['run', pods('strategy: recreate, pre-stop: 2s').replace('99.999%', '99.9%')],
    ['run', restarted('down: 0s')],
  ])('is not named where it is stated or cannot decide (%#)', async (command, text) => {
    const report = await said(command, text)
    expect(report).toMatch(/PASS/)
    expect(report).not.toContain('miss the target')
  })

  it('is added up over the services in series', async () => {
    const names = [...'abcdefghij']
    const text = `nodes: { ${names.map(id => `n${id}: { count: 2, mtbf: 1y, mttr: 1m }`)} }
services: { s: { depends-on: [${names}] }, ${names.map(id => `${id}: { on: n${id}, stateful: true }`)} }\n${FIVE_NINES}`
    expect(await said('solve', text)).toMatch(/a failover of a and 9 more takes no time; write .*; over 32s could/)
  })
})

describe('what a service survives', () => {
  const loaded = (
    arrivals,
    services = 's: { on: n }',
  ) => `nodes: { n: { count: 4, mtbf: 30d, mttr: 1h }, m: { count: 2 } }
services: { ${services} }
workload: { jobs: { to: s, arrivals: ${arrivals}, service: 1m, timeout: 1d } }
expect: [availability(s) >= 99.9%]`
  const REGIONS = 's: { of: [a, b], standby: { promotion: 1s } }, a: { on: n }, b: { on: m }'

  it.each([
    ['30/h', undefined, 3],
    ['90/h', undefined, 2],
    ['192/h', undefined, undefined],
    // Without one of its four nodes, the first region cannot carry a load of 3.2.
    ['192/h', REGIONS, undefined],
  ])('allows for %s requests of a minute (%#)', async (arrivals, services, count) => {
    const result = await fileWith(loaded(arrivals, services)).json('solve a.yaml')
    expect(result.services[0].survives?.find(({ kind }) => kind === 'node').count).toBe(count)
  })

  it('is not said, nor the budget that is left, where the requests fail', async () => {
    const text = `horizon: 30d\ntrials: 4\nnodes: { n: { count: 3, mtbf: 8d, mttr: 2h } }\nservices: { s: { on: n } }
workload: { users: { to: s, arrivals: 5/h, service: 20ms, timeout: 1s } }\nexpect: [availability(s) >= 99.9%]`
    const report = await said('run', text)
    expect(report).toMatch(/s counts as up, but .* The target is inconclusive/)
    expect(report).not.toMatch(/survives|is left/)
    expect(await said('run -q', text)).toContain('of the requests of users fail')
  })
})

it.each(['run', 'solve'])('%s puts the error budget under the target that sets it', async command => {
  const text = `nodes: { n: { mtbf: 30d, mttr: 20m } }\nservices: { s: { on: n } }
expect: [mean-outage(s) <= 1h, availability(s) >= 99.9%]`
  const [above, below] = (await said(command, text)).split('availability(s)')
  expect(above).not.toContain('error budget')
  expect(below).toContain('error budget')
})

describe('a model with a forecast factor', () => {
  const recorded = target => `services: { s: { forecast-factor: 4 } }
faults: { f: { mtbf: 999h, for: 1h, errors: { service: s, share: 100% } } }\nexpect: [availability(s) >= ${target}]`

  // The model is down 0.1% of the time. 8 of 10 years lie between a quarter of that and four times as much.
  it.each([
    ['99.6%', '90%'],
    ['99.9%', '50%'],
    ['99.975%', '10%'],
  ])('meets %s next year with a chance of %s', async (target, chance) => {
    expect(await said('solve', recorded(target))).toContain(`the next one meets the target is ${chance}`)
    expect(await said('run -q', recorded(target))).toContain(`${chance} chance next year`)
  })

  it('gives each change its chance', async () => {
    expect(await said('solve', recorded('99.8%').replace('999h', '249h'))).toMatch(
      /99\.(8|79)\d*%( ✓)?, 50% chance next year/,
    )
  })
})

describe('a tie of two variants', () => {
  const placed = zone => `zones: { a: ${zone}, b: ${zone} }\nnodes: { n: { count: 2, in: a, mtbf: 5d, mttr: 8h } }
services: { s: { on: n } }\nvariants: { one: {}, two: { nodes.n.in: [a, b] } }`

  it('has a warning only where the changed setting cannot act', async () => {
    expect(await said('compare', placed('{}'))).toContain('R546')
    expect(await said('compare', placed('{ mtbf: 100y, mttr: 1m }'))).not.toContain('R546')
  })
})

it.each([
  ['faults: [{ at: 5s, for: 10s, pause: web-1 }]', true],
  ['', false],
])('a pass without a failed request shows their latency if some had to wait: %s', async (faults, isShown) => {
  const report = await said(
    'run --trials 3',
    `horizon: 1m\nnodes: { web: { count: 2 } }\nservices: { s: { on: web, balancer: round-robin } }
workload: { u: { to: s, arrivals: 10/s, timeout: 30s } }\n${faults}\nexpect: [request-availability(u) >= 90%]`,
  )
  expect([/PASS/.test(report), /requests failed/.test(report), /latency p50/.test(report)]).toEqual([
    true,
    false,
    isShown,
  ])
})
