import { describe, expect, it } from 'vitest'
import { main } from '../../../src/app/cli/program.js'
import { makeSource } from '../../../src/base/diagnostics/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { readRuleFile } from '../../../src/scenario/prometheus/rule-file.js'
import { firingTimes, minutely, query, rule, series } from '../../algorithms/alerts/rules.js'
import { fake } from './fake-environment.js'

async function alert(args, slo = '') {
  const machine = fake({ files: { 'slo.yaml': slo } })
  const code = await main(['calc', 'alert', ...args.split(' ')], machine.environment)
  return { code, out: machine.out(), err: machine.err() }
}

async function rulesOf(args, slo) {
  const { out, err } = await alert(`${args} --format prometheus`, slo)
  expect(err).toBe('')
  return readRuleFile(makeSource('alerts.yaml', out), []).rules
}

const source = text => `{ metricSource: { type: Prometheus, spec: { query: '${text}' } } }`

const v1 = ({ indicator = '', window = '4w', method = 'Occurrences', objective = 'target: 0.99' }) => `
apiVersion: openslo/v1
kind: SLO
metadata: { name: shop }
spec:
  indicatorRef: orders
  timeWindow: [{ duration: ${window}, isRolling: true }]
  budgetingMethod: ${method}
  objectives: [{ ${objective} }]
---
apiVersion: openslo/v1
kind: SLI
metadata: { name: orders }
spec: { ${indicator} }
`

const ratio = (key, part, total, more = '') =>
  `ratioMetric: { ${key}: ${source(part)}, total: ${source(total)}${more} }`

const V1_ALPHA = `
apiVersion: openslo/v1alpha
kind: SLO
metadata: { name: shop }
spec:
  timeWindows: [{ count: 30, unit: Day }]
  objectives:
    - target: 0.999
      ratioMetrics: &ratio
        good: { source: prometheus, query: 'sum(rate(good[{{.window}}])) # all pods' }
        total: { source: prometheus, query: 'sum(rate(total[{{ .window }}]))' }
    - { target: 0.99, ratioMetrics: *ratio }
`

const PAGED = `
version: 1
name: Shop
horizon: 1y
nodes: { web: { count: 1, mtbf: 30d, mttr: 1h } }
services: { shop: { on: web } }
detectors: { pager: { service: shop, prometheus: { rules: alerts.yaml } } }
`

/** A counter that is scraped at 5s, 20s and so on. */
const counter = (name, valueAt) =>
  series(name, ...Array.from({ length: 400 }, (_, i) => [5 + 15 * i, 1e6 + valueAt(5 + 15 * i)]))

describe('nines calc alert --format prometheus', () => {
  it('writes rules that page when the table says, at the next evaluation', async () => {
    const errors = t => 100 * Math.max(0, t - 3600)
    const data = [
      counter('http_requests_total{code="200"}', t => 100 * t - errors(t) / 10),
      counter('http_requests_total{code="503"}', t => errors(t) / 10),
    ]
    const rules = await rulesOf('99.9%')
    expect(rules.filter(({ kind }) => kind === 'alert').map(({ labels }) => labels.severity)).toEqual([
      'page',
      'ticket',
    ])
    // The 6h window holds only an hour, so its threshold of 0.6% comes first: after 3600 × 0.06 / 0.94 = 230s.
    expect(firingTimes(rules, data, 4000)[0]).toBe(3840)
  })

  it.each([
    ['--failed', 'errors'],
    ['--good', 'good'],
  ])('writes rules that a scenario takes without a mapping, whatever %s is called', async (flag, role) => {
    const { out: text } = await alert(`99.9% --format prometheus --total x ${flag} y`)
    const { scenario, problems } = loadScenario(PAGED, 'shop.yaml', { readFile: file => ({ file, text }) })
    expect(problems).toEqual([])
    expect(scenario.pagers[0].mapping).toMatchObject([
      { role, selector: 'y' },
      { role: 'total', selector: 'x' },
    ])
  })

  it('writes names with dots as every Prometheus 3 reads them, and a scenario takes them', async () => {
    const flags = '--total sum(http.all)by(http.route) --failed sum(http.all{http.code="500"})by(http.route)'
    const { out: text } = await alert(`99.9% --format prometheus ${flags}`)
    expect(text).toContain('sum(rate({__name__="http.all","http.code"="500"}[5m]))by("http.route")')
    expect(loadScenario(PAGED, 'shop.yaml', { readFile: file => ({ file, text }) }).problems).toEqual([])
  })

  // From 600s on, a quarter of the requests fail.
  const bad = t => Math.max(0, t - 600)
  const data = [
    counter('total', t => 4 * t),
    counter('bad', bad),
    counter('good', t => 4 * t - bad(t)),
    minutely('latency', [...Array(14).fill(0.1), 0.5, 0.1]),
    minutely('seen', Array(16).fill(8)),
    minutely('lost', Array(16).fill(2)),
  ]
  const slices = { method: 'Timeslices', objective: 'target: 0.99, timeSliceTarget: 0.9, timeSliceWindow: 1m' }

  it('writes rules for slices that a pager follows with one scrape in a slice', async () => {
    const { out: text } = await alert('slo.yaml --format prometheus --total x --good y', v1(slices))
    const paged = PAGED.replace('alerts.yaml', 'alerts.yaml, scrape_interval: 1m')
    expect(loadScenario(paged, 'shop.yaml', { readFile: file => ({ file, text }) }).problems).toEqual([])
  })

  it.each([
    ['flags', '99% --total total --good good', '', 900, 0.25],
    ['v1alpha', 'slo.yaml', V1_ALPHA, 900, 0.25],
    ['sums of counters', 'slo.yaml', v1({ indicator: ratio('bad', 'sum(bad)', 'sum(total)') }), 900, 0.25],
    ['fixed ranges', 'slo.yaml', v1({ indicator: ratio('bad', 'irate(bad[9s])', 'rate(total[1d])') }), 900, 0.25],
    ['counts', 'slo.yaml', v1({ indicator: ratio('bad', 'lost', 'seen', ', counter: false') }), 900, 0.25],
    [
      'a share',
      'slo.yaml',
      v1({ indicator: `ratioMetric: { rawType: success, raw: ${source('lost / seen')} }` }),
      900,
      0.75,
    ],
    ['slices', 'slo.yaml', v1({ indicator: ratio('good', 'good', 'total'), ...slices }), 720, 0.4],
    ['slices and flags', 'slo.yaml --total total --failed bad', v1({ ...slices, method: 'RatioTimeslices' }), 720, 0.1],
    [
      'a threshold',
      'slo.yaml',
      v1({ indicator: `thresholdMetric: ${source('latency')}`, objective: 'targetPercent: 99, op: lt, value: 0.3' }),
      900,
      0.2,
    ],
  ])('records the share of errors from %s', async (_, args, slo, at, share) => {
    const [recording] = await rulesOf(args, slo)
    expect(Object.values(query([recording, rule(recording.name)], data, at))).toEqual([expect.closeTo(share, 9)])
  })
})

describe('nines calc alert with an OpenSLO file', () => {
  it('gives each objective the answer of its target and window', async () => {
    const json = async (args, slo) => JSON.parse((await alert(`${args} --format json`, slo)).out)
    const { version, ...plain } = await json('99% --window 28d --burn 10')
    expect((await json('slo.yaml --burn 10', v1({}))).objectives).toEqual([{ name: 'shop', ...plain }])
    expect((await json('slo.yaml --burn 10 --window 28d', V1_ALPHA)).objectives[1]).toEqual({
      name: 'shop/2',
      ...plain,
    })
    expect((await alert('slo.yaml', v1({ window: '1M' }))).out).toMatch(/^SLO +shop\ntarget +99% .* over 30d\n/)
  })

  it('pages first for what burns fastest', async () => {
    const firstPage = async burn => JSON.parse((await alert(`99.9% --burn ${burn} --format json`)).out).firstPage
    // A total outage takes 14.4 thousandths of an hour. At ten times, only the window of six hours sees it.
    expect(await Promise.all([1000, 10, 5].map(firstPage))).toEqual([51.84e6, 3.6 * 3600e6, null])
  })

  it.each([
    ['slo.yaml', v1({ window: '1m' }), /minutes, but may be meant as months.*`1M`/s],
    ['slo.yaml', v1({ objective: 'target: 99.9' }), /a share such as 0.999/],
    ['slo.yaml', v1({ objective: 'target: 1' }), /no budget/],
    ['slo.yaml', `${V1_ALPHA}---${v1({}).replace('SLO', 'Slo')}`, /must have `kind: SLO`/],
    ['slo.yaml', 'groups: []', /has no SLO/],
    ['slo.yaml --slo shoe', v1({}), /has no SLO `shoe`/],
    ['slo.yaml', v1({}).replace('shop', '"{{ x }}"'), /letters, digits/],
    ['slo.yaml --format prometheus', v1({}), /no complete indicator/],
    ['slo.yaml --format prometheus', V1_ALPHA.replace('prometheus', 'datadog'), /`datadog`, not Prometheus/],
    ['99% --format prometheus --total t', '', /either --failed or --good/],
    ['99% --format prometheus --total t --failed f{', '', /ends too early/],
    ['99% --format prometheus --total 1000 --failed 5', '', /must be a counter/],
    ['99% --format prometheus --total t --good scalar(rate(g[{{.window}}]))', '', /not a scalar/],
    ['99% --format prometheus --total t --good holt_winters(g[5m],0.1,0.1)', '', /no such function/],
    ['99% --format prometheus --errors 5%', '', /--errors cannot be combined/],
    ['99% --total t --failed f', '', /needs --format prometheus/],
    ['99% --format prom', '', /text, json, markdown, prometheus/],
  ])('refuses %s: %#', async (args, slo, message) => {
    expect(await alert(args, slo)).toEqual({ code: 2, out: '', err: expect.stringMatching(message) })
  })
})
