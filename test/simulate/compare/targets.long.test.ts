import { describe, expect, it } from 'vitest'
import { folder, server } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'

const expecting = (...targets: string[]) => `expect: [${targets.map(text => `"${text}"`)}]`

// With a repair of m minutes the server is down for m / (43,200 + m) of the time: 99.9% needs 43.2 minutes.
const { nines, json, files } = folder({
  'one.yaml': server(expecting('availability(shop) >= 99.9%')),
  'priced.yaml': server(
    `${expecting('availability(shop) >= 99.9%')}\ncosts: { per-node-month: 10 }`,
    'count: 1, mtbf: 30d, mttr: 1h',
  ),
  'plain.yaml': server(),
  // A fault at a given time has no formula.
  'simulated.yaml': server(`${expecting('availability(shop) >= 99.9%')}\nfaults: [{ at: 1d, for: 1s, crash: web }]`),
})
const verdicts = async (line: string) =>
  Object.fromEntries(
    (await json(`compare ${line}`)).variants.map(({ name, targets }) => [name, targets.map(one => one.verdict).join()]),
  )
const quiet = async (line: string) => (await nines(`compare ${line} -q`)).out

describe('the targets of the file', () => {
  it.each([
    ['1h,2h', 'DONE  none meets 99.9%; mttr=1h is best'],
    ['30m,2h', 'DONE  only mttr=30m meets 99.9%:'],
    ['20m,30m', 'DONE  both meet 99.9%;'],
    ['20m,30m,2h', 'DONE  2 of 3 meet 99.9%;'],
    ['43m,2h --trials 20', 'DONE  only mttr=43m meets 99.9%:'],
  ])('with repairs of %s lead the answer, and leave the exit code alone', async (repairs, answer) => {
    expect(await nines(`compare one.yaml --vary mttr=${repairs} -q`)).toMatchObject({
      code: 0,
      out: expect.stringContaining(answer),
    })
  })

  it('mark each row, in text and in Markdown', async () => {
    const line = 'compare simulated.yaml --vary mttr=10m,43m,2h --trials 20'
    expect((await nines(line)).out).toMatch(/[✓+] mttr=10m.*\n +\? mttr=43m.*\n +[✗x] mttr=2h/)
    expect((await nines(`${line} --format markdown`)).out).toMatch(/✓ met.*\n.*\? inconclusive.*\n.*✗ missed/)
  })

  it('get further trials while those can decide them, also if the variant is behind', async () => {
    const { variants, best } = await json('compare simulated.yaml --vary mttr=1m,38m,9h')
    expect([best, ...variants.map(({ targets }) => targets[0].verdict)]).toEqual(['mttr=1m', 'pass', 'pass', 'fail'])
    expect(variants[1].trials).toBeGreaterThan(30)
    expect(variants[2].trials).toBe(20)
    expect(await quiet('simulated.yaml --vary mttr=43m,2h --trials 20')).toContain('none is known to meet 99.9%;')
  })

  it('are not met while an outage that could break them is too rare for the trials', async () => {
    files['rare.yaml'] = server(expecting('availability(shop) >= 99.99%'), 'mtbf: 900y, mttr: 1y')
    expect(await verdicts('rare.yaml --vary mttr=1y,2y --trials 2')).toEqual({
      'mttr=1y': 'fail',
      'mttr=2y': 'fail',
    })
    files['rare.yaml'] += 'faults: [{ at: 1d, for: 1s, crash: web }]'
    expect(Object.values(await verdicts('rare.yaml --vary mttr=1y,2y --trials 2'))).not.toContain('pass')
  })

  it('on a maximum are missed by one trial, whatever the mean of the trials is', async () => {
    const { variants } = await json('compare plain.yaml --vary mttr=1h,2h --by longest-outage --trials 30')
    const limit = `${Math.round(variants[0].estimate.high / 1e6) + 60}s`
    files['longest.yaml'] = server(expecting(`longest-outage(shop) <= ${limit}`))
    expect(await verdicts('longest.yaml --vary mttr=1m,1h --trials 30')).toEqual({
      'mttr=1m': 'pass',
      'mttr=1h': 'fail',
    })
    const { variants: passing } = await json('compare longest.yaml --vary mttr=1m,9m --by availability --simulate')
    expect(passing.map(({ trials, targets }) => [trials, targets[0].verdict])).toEqual([
      [30, 'pass'],
      [30, 'pass'],
    ])
  })

  it('get trials if they have no formula, but no requests, and those without a figure are named', async () => {
    const load = 'workload: { users: { to: shop, arrivals: 900/s } }'
    files['more.yaml'] = server(
      `${load}\n${expecting('availability(shop) >= 99%', 'latency(users, p99) <= 1s', 'longest-outage(shop) <= 1h')}`,
    )
    const line = 'more.yaml --vary mttr=1h,2h'
    expect((await json(`compare ${line}`)).events).toBeLessThan(10_000)
    expect((await verdicts(line))['mttr=1h']).toBe('pass,unknown,fail')
    expect((await nines(`compare ${line}`)).out).toContain('not checked: latency(users, p99) <= 1s\n')
  })

  it('take the green verdict from a difference that holds while the best misses them', async () => {
    const more = "--expect 'difference(downtime(shop), 1h, 2h) < 0s'"
    expect(await nines(`compare one.yaml --vary mttr=1h,2h ${more}`)).toMatchObject({
      code: 0,
      out: expect.not.stringContaining('PASS'),
    })
  })

  it('stand apart from that of --target', async () => {
    const { out } = await nines('compare one.yaml --vary mttr=1h,9h --target 99%')
    expect(out).toMatch(/target 99%: . met by 1, . missed by 1\n +the file's target .* 99.9%: missed by all/)
  })

  it('with prices name the cheapest variant that meets them', async () => {
    expect(await quiet('priced.yaml --vary count=1,2,3')).toMatch(
      /^DONE {2}count=2 is the cheapest way to 99.9%: .* at a cost of 20 a month/,
    )
  })

  it.each([
    [
      'one.yaml --vary mttr=10m..1h --points 6',
      '99.9% is met up to mttr=40m: availability(shop) crosses it at about 43m',
    ],
    ['priced.yaml --vary count=1..3', '99.9% is met from count=2: availability(shop) misses it at 1'],
  ])('are crossed by the curve of %s', async (line, answer) => {
    expect(await quiet(line)).toContain(answer)
    const { out } = await nines(`compare ${line}`)
    expect([out.includes('-- target 99.9% --'), out.split('\n').length <= 25]).toEqual([true, true])
  })
})

it.each([
  [
    'plain.yaml --vary mttr=60m,59.9m',
    /negligible difference between mttr=59.9m and mttr=60m: .* 99.862%, against 99.861%/,
  ],
  ['one.yaml --vary mttr=1s,2s', /both meet 99.9%; negligible difference/],
  ['plain.yaml --vary mttr=60m,58m', /mttr=58m is best/],
  ['plain.yaml --vary mttr=60m,58m --matters 5m/month', /negligible/],
  // One meets the target and the other does not.
  ['one.yaml --vary mttr=43.2m,43.3m', /^DONE {2}only mttr=43.2m meets 99.9%: /],
])('the difference of %s is called negligible only if it is', async (line, answer) => {
  expect(await quiet(line)).toMatch(answer)
})

it('a report states all downtime for one period', async () => {
  const line = 'compare one.yaml --vary mttr=20m,40m --details'
  const [monthly, yearly] = [
    await nines(line),
    await nines(`${line} --expect 'difference(downtime(shop), 20m, 40m) < 0s'`),
  ]
  expect(monthly.out).toMatch(/down a month[\s\S]*\+19m 58s/)
  expect(yearly.out).toMatch(/down a year[\s\S]*\+4h 3m[\s\S]*-4h 3m a year/)
  expect([monthly.out.includes('a year'), yearly.out.includes('a month')]).toEqual([false, false])
})

it.each([
  ['mttr=5m..2h', '5m 10m 20m 30m 40m 50m 1h 70m 80m 90m 100m 110m 2h'],
  ['mttr=1h..3h', '1h 75m 90m 105m 2h 2.25h 2.5h 2.75h 3h'],
  ['mttr=1m..1h --scale log --points 5', '1m 3m 10m 20m 1h'],
  ['mttr=5m..2h --points 4', '5m 50m 80m 2h'],
  ['nodes.web.speed=0.3..7', '0.3 1 2 3 4 5 6 7'],
])('the range %s has round points', async (range, labels) => {
  expect((await json(`compare plain.yaml --vary ${range}`)).axes[0].labels.join(' ')).toBe(labels)
})

costly.each(['', '--trials 10'])('--what-matters has the metric at the ends of each range %s', async more => {
  const line = `compare one.yaml --what-matters --vary mttr=20m..100m --points 20 ${more}`
  const { centre, inputs } = await json(line)
  const minutes = [centre, ...inputs[0].ends.map(({ value }) => value)].map(u => u * 43_200)
  for (const [i, truth] of [60, 20, 100].entries())
    expect(Math.abs(minutes[i] / truth - 1)).toBeLessThan(more ? 0.2 : 0.003)
  expect(inputs[0].ends.map(({ label }) => label)).toEqual(['20m', '100m'])
  expect((await nines(line)).out).toMatch(/misses it in the middle, but\s+mttr\s+can\s+change/)
})

costly('--what-matters names the same setting of equal parts once', async () => {
  const zone = '{ mtbf: { uncertain: 100d..900d }, mttr: 1h }'
  files['zones.yaml'] = server(`zones: { a: ${zone}, b: ${zone} }`, 'count: 2, spread: zones').replace(
    'on: web',
    'on: web, needs: 2',
  )
  expect(await quiet('zones.yaml --what-matters --points 100')).toContain('zones.{a,b}.mtbf matters most')
})
