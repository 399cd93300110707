import { describe, expect, it } from 'vitest'
import { notes } from '../../../src/results/report/document/html-elements.js'
import { html } from '../../../src/results/report/drawing/markup.js'
import { availabilityInterval } from '../../../src/results/report/format/numbers.js'
import { articleOf } from '../../../src/results/report/html/index.js'
import { folder, server } from '../../support/comparing.js'
import { exampleText } from '../../support/pinned.js'

const textOf = markup =>
  markup
    .replace(/<script.*?<\/script>/gs, '')
    .replace(/<\/(dt|dd|td|th|li|p|figcaption|text)>/g, ' | ')
    .replace(/<[^>]*>/g, '')
    .replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code))
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')

/** The page of a run in parts: its sentence, the lines below it, and its sections by title. */
async function pageOf(yaml: string, options = '') {
  const { out, err } = await folder({ 'a.yaml': yaml }).nines(`run a.yaml --format html --light ${options}`)
  if (out === '') throw new Error(err)
  const markup = /<article.*<\/article>/s.exec(out)[0]
  const sections = Object.fromEntries(
    markup
      .split('<h2>')
      .slice(1)
      .map(part => part.split('</h2>')),
  )
  return {
    markup,
    sections,
    result: JSON.parse(/data-name="result">([^<]*)/.exec(markup)[1]),
    answer: textOf(/class="answer">(.*?)<\/p>/.exec(markup)[1]),
    lead: textOf(/class="lead">(.*?)<\/p>/.exec(markup)[1].replaceAll('</span>', ' | ')).replaceAll('\u00a0', ' '),
    tiles: textOf(/class="tiles">(.*?)<\/ul>/.exec(markup)[1]).replaceAll('\u00a0', ' '),
    firstScreen: textOf(markup.split(/<details class="part[^>]*>/)[0]),
  }
}

const CHECKOUT = `version: 1
name: Test
horizon: 1y
trials: 20
nodes:
  api: { count: 2, mtbf: 10d, mttr: 5h }
  cache: { mtbf: 20d, mttr: 2h }
services:
  edge: { on: api, needs: any }
  sessions: { on: cache }
  checkout: { on: api, needs: any, depends-on: [sessions] }
expect: [availability(edge) >= 99%, availability(checkout) >= 99.9%]
`

describe('the page of a missed target', async () => {
  const { answer, tiles, firstScreen, sections, markup, result } = await pageOf(CHECKOUT)
  const checkout = result.services[2]

  it('leads with the service that misses it', () => {
    expect(answer).toMatch(/^1 of 2 targets is missed\. checkout is available 99\.\d+% .* SLO of 99\.9%\.$/)
    expect(tiles).toMatch(/Downtime a month 3h 17m [\d.]+ times the error budget of 43m 12s/)
    expect(tiles).toContain(`Months over budget ${Math.round((100 * checkout.months.broken) / checkout.months.total)}%`)
    expect(firstScreen).toMatch(
      /cache crashes single point of failure.*What to change.*Add a second cache.*The system/s,
    )
    expect(firstScreen).not.toContain('Month by month')
  })

  it('has four tiles, and each figure with one value', () => {
    const [availability] = /99\.\d+%/.exec(answer)
    expect(tiles.match(/ \| /g)).toHaveLength(4)
    expect(tiles).toContain(`Availability ${availability} `)
    // The other figures of this size are those of the changes, and of the second target.
    expect(new Set(firstScreen.match(/99\.5\d*%/g))).toEqual(new Set([availability]))
  })

  it('has one stacked bar, which ends beyond the error budget', () => {
    const bars = [...markup.split(/<details class="part[^>]*>/)[0].matchAll(/class="cause-bar">.*?<\/svg>/g)]
    const widths = [...bars[0][0].matchAll(/class="heat-\w"[^>]* width="([\d.]+)%/g)].map(([, width]) => Number(width))
    const limit = Number(/class="limit" x1="([\d.]+)%/.exec(bars[0][0])[1])
    expect(bars).toHaveLength(1)
    expect(widths.reduce((a, b) => a + b)).toBeCloseTo(100, 1)
    expect(limit).toBeCloseTo((100 * 0.001) / checkout.formula, 1)
  })

  it('has a link to the timeline of each long outage', () => {
    const links = [...markup.matchAll(/<a href="#([^"]*)">(.*?)<\/a>/g)]
    expect(links.map(([, , text]) => text)).toEqual([
      ...checkout.outages.worst.map(({ trial }) => expect.stringContaining(`trial ${trial},`)),
    ])
    for (const [, id] of links) expect(markup).toContain(` id="${id}"`)
  })

  it('hatches the months beyond the error budget, and only those', () => {
    const [chart] = /<svg.*?<\/svg>/.exec(sections['Month by month'])
    const limit = Number(/class="limit" x1="([\d.]+)%/.exec(chart)[1])
    const columns = [...chart.matchAll(/<rect class="(.*?)" x="([\d.]+)%/g)]
    expect(columns.map(([, style]) => style === 'over')).toEqual(columns.map(([, , x]) => Number(x) > limit))
    expect(new Set(columns.map(([, style]) => style)).size).toBe(3)
    expect(textOf(chart)).toContain('error budget 43m 12s')
  })

  it('draws no means over time for a system that does not change', () =>
    expect(sections['Month by month']).not.toContain('most downtime in month'))

  it('is drawn without its system and the later fields too', () => {
    const services = result.services.map(
      ({ equalCauses, formulaCauses, kinds, monthlyDowntime, advice, ...rest }) => rest,
    )
    const text = textOf(articleOf({ result: { ...result, services } }).text)
    expect(text).toContain('checkout is down because | downtime a month | 1 cache: crash')
    expect(text).not.toContain('Side by side')
  })
})

it('states the verdict of a single target once, beside its bad months', async () => {
  const { firstScreen, tiles } = await pageOf(server('expect: [availability(shop) >= 99.8%]'))
  expect(firstScreen.match(/Pass|is met/g)).toEqual(['Pass'])
  expect(tiles).toMatch(/Months over budget [1-9]\d%/)
})

it('leads with a missed target on another metric', async () => {
  const { answer } = await pageOf(server('expect: [availability(shop) >= 99%, mean-outage(shop) <= 5m]'))
  expect(answer).toBe('1 of 2 targets is missed. mean-outage(shop) is 1h, against a target of ≤ 5m.')
})

it('does not colour an undecided target green, and says why it is undecided', async () => {
  const { markup, lead } = await pageOf(
    server('faults: [{ at: 1d, for: 1s, crash: web }]\nexpect: [availability(shop) >= 99.86%]'),
    '--trials 5',
  )
  expect(markup).toContain('badge unknown')
  expect(markup).not.toContain('badge pass')
  expect(lead).toMatch(/interval|trials/)
})

it('shows the interval by which a target is judged', async () => {
  const yaml = server('expect: [availability(shop) >= 99.9%]', 'mtbf: { weibull: { shape: 3, mean: 1y } }, mttr: 12h')
  const { tiles, result } = await pageOf(yaml.replace('start: steady', ''))
  const [{ observed }] = result.expectations
  expect(observed.high).toBeGreaterThan(result.services[0].unavailability.high)
  expect(tiles).toContain(`95% confidence interval ${/95% CI ([^)]*)/.exec(availabilityInterval(observed))[1]}`)
})

it('keeps rollouts off the first screen', async () => {
  const { out } = await folder({ 'a.yaml': exampleText('careful-rollout') }).nines(
    'run a.yaml --trials 1 --format html --light',
  )
  const [first, ...folded] = /<article.*<\/article>/s.exec(out)[0].split(/<details class="part[^>]*>/)
  expect(first).not.toContain('<dt>rollout')
  expect(folded.find(part => part.includes('Rollouts, drains and scaling'))).toContain('<dt>rollout')
})

it('heads several results with the worst verdict', async () => {
  const [met, missed] = ['99%', '99.99%'].map(target => server(`expect: [availability(shop) >= ${target}]`))
  const { nines } = folder({ 'a.yaml': met, 'b.yaml': missed, 'c.yaml': server() })
  const { out } = await nines('run a.yaml b.yaml c.yaml --trials 5 --format html --light')
  expect(textOf(/<main>(.*?)<nav/.exec(out)[1])).toBe('✗ Fail 3 results1 failed, 1 passed. | ')
})

it('draws means over time for faults at given times', async () => {
  const { sections } = await pageOf(server('faults: { upgrade: { at: 100d, for: 2d, crash: web } }'))
  expect(textOf(sections['Month by month'])).toContain('shop has its most downtime in month 4')
})

describe('two designs', () => {
  const designs = (count: number) => `version: 1
name: Test
horizon: 1y
trials: 20
nodes: { a: { mtbf: 10d, mttr: 1h }, b: { count: ${count}, mtbf: 10d, mttr: 1h } }
services: { one: { on: a }, other: { on: b, needs: any } }
`
  it('are compared side by side', async () => {
    const { sections } = await pageOf(designs(2))
    expect(textOf(sections['Side by side'])).toContain('other has the least downtime')
  })

  it('are not ranked by chance', async () => {
    const { sections } = await pageOf(designs(1))
    expect(textOf(sections['Side by side'])).toContain('no clear difference')
  })
})

describe('the page of a scripted failover that loses writes', async () => {
  const { answer, firstScreen, sections } = await pageOf(`version: 1
name: Test
horizon: 3m
trials: 5
nodes: { redis: { count: 2 }, sentinel: { count: 3 } }
services:
  careless: { on: redis, protocol: { redis-sentinel: { sentinels: sentinel, down-after: 5s } } }
  careful: { on: redis, protocol: { redis-sentinel: { sentinels: sentinel, down-after: 5s, min-replicas-to-write: 1 } } }
faults:
  cut: { at: 10s, for: 70s, loss: { between: [redis-1, redis-2], probability: 100% } }
  crash: { at: 60s, for: 1m, crash: redis-1 }
expect: ['availability(careless) >= 50%']
`)

  it('has the loss beside the verdict', () => {
    expect(answer).toMatch(/^The target is met, but careless loses [\d.]+s of writes\./)
    expect(firstScreen).toMatch(/Data at risk.*careless: 5 of 5 failovers lost writes/)
  })

  it('has the steps of the failover', () => {
    expect(textOf(sections['Where the time goes'])).toMatch(/detect [\d.]+s · down-after 5s \(set\)/)
  })

  it('names the loss where it ranks the design first', () =>
    expect(textOf(sections['Side by side'])).toMatch(/careless has the least downtime, but loses/))
})

it('is about requests, and has no bound, where nothing takes a service down', async () => {
  const { firstScreen, markup } = await pageOf(`version: 1
name: Test
horizon: 20s
trials: 2
nodes: { web: { count: 2 } }
services: { shop: { on: web, balancer: { policy: round-robin } } }
faults: { slow: { at: 5s, for: 10s, slow: web-1, factor: 50 } }
workload: { users: { to: shop, arrivals: { poisson: 10/s }, service: 20ms, timeout: 500ms } }
`)
  expect(firstScreen).toMatch(
    /users gets \d+% of its requests.*p99 .*users fail because \| share of all requests \| 1 web-1 slows down/s,
  )
  expect(textOf(markup)).not.toMatch(/at least [\d.]+%/)
  expect(firstScreen).toMatch(/Errors reach.*p99 (reaches|stays).*users fail because/s)
  // One of two servers is slow for at least half of the time, and the width of the bar stands for all requests.
  const width = Number(/class="cause-bar".*?class="heat-\d"[^>]*width="([\d.]+)%"/s.exec(markup)[1])
  expect(width).toBeGreaterThan(20)
  expect(width).toBeLessThan(50)
})

it.each([
  ['too rare for these trials; raise --trials or the horizon', 'too rare for these trials'],
  ['a; the p99 decides, and --by chooses another metric', 'a; the p99 decides'],
  ['a; `nines compare --what-matters` uses <all>', 'a; nines compare --what-matters uses <all>'],
])('a note names a flag only with its command: %s', (message, shown) =>
  expect(textOf(html`${notes([{ code: 'R400', severity: 'note', message }])}`.text)).toBe(`Note R400: ${shown} | `),
)
