import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { bindRules } from '../../src/algorithms/alerts/index.js'
import { main } from '../../src/app/cli/program.js'
import { makeSource } from '../../src/base/diagnostics/index.js'
import { readRuleFile } from '../../src/scenario/prometheus/rule-file.js'
import { S, series } from '../algorithms/alerts/rules.js'
import { fake } from '../app/cli/fake-environment.js'
import { lacksPromtool, promtool } from './support/promtool.js'

// Times are in seconds. Every kind of rule runs in promtool, and in the evaluator of the simulated pager.

const MINUTE = 60
const HOUR = 3600

async function alert(args: string, slo = ''): Promise<string> {
  const machine = fake({ files: { 'slo.yaml': slo } })
  expect(await main(['calc', 'alert', ...args.split(' ')], machine.environment), machine.err()).toBe(0)
  return machine.out()
}

const metric = query => ({ metricSource: { type: 'Prometheus', spec: { query } } })
const ratio = (key, part, total, counter = true) => ({
  ratioMetric: { counter, [key]: metric(part), total: metric(total) },
})
const raw = (rawType, query) => ({ ratioMetric: { rawType, raw: metric(query) } })
const quotient = (part, range) => `rate(${part}[${range}]) / rate(total[${range}])`

const INDICATORS = {
  bad: ratio('bad', 'bad', 'total'),
  good: ratio('good', 'good', 'total'),
  windows: ratio('good', 'sum(rate(good[{{.window}}]))', 'sum(rate(total[{{.window}}]))'),
  ranges: ratio('bad', 'sum(irate(bad[9s]))', 'sum(rate(total[1d]))'),
  counts: ratio('bad', 'lost', 'seen', false),
  // Such a query is read once a minute, so its gauges must hold a request for that long.
  filtered: ratio('good', 'sum(recent > 0 unless failing > 0)', 'sum(recent)', false),
  failure: raw('failure', quotient('bad', '2m')),
  success: raw('success', quotient('good', '{{.window}}')),
  // A failed request takes a second, so this is the mean latency.
  threshold: { thresholdMetric: metric(quotient('bad', '2m')) },
  'threshold-window': { thresholdMetric: metric(quotient('bad', '{{.window}}')) },
}

const KINDS = Object.entries(INDICATORS).flatMap(([name, spec]) =>
  ['Occurrences', 'Timeslices', 'RatioTimeslices'].map(budgetingMethod => ({
    apiVersion: 'openslo/v1',
    kind: 'SLO',
    metadata: { name: `${name}-${budgetingMethod}` },
    spec: {
      budgetingMethod,
      timeWindow: [{ duration: '30d' }],
      indicator: { spec },
      objectives: [{ target: 0.99, timeSliceTarget: 0.95, timeSliceWindow: '1m', op: 'lt', value: 0.01 }],
    },
  })),
)
const NAMES = KINDS.map(({ metadata }) => metadata.name)

const allRules = (): Promise<string> => alert('slo.yaml --format prometheus', JSON.stringify(KINDS))

/**
 * Requests come at even intervals, and all fail from `outage` on. With scrapes every 15s, the first falls between the
 * last scrape of a minute and the first of the next.
 */
const TRAFFIC = [
  { name: 'few requests', rate: '3/h', every: 20 * MINUTE, scrape: 15 },
  { name: 'few requests and rare scrapes', rate: '3/h', every: 20 * MINUTE, scrape: MINUTE },
  { name: 'many requests', rate: '10/s', every: 0.1, scrape: 15 },
  { name: 'many requests and rare scrapes', rate: '10/s', every: 0.1, scrape: MINUTE },
]
const FIRST_SCRAPE = 5
const FIRST_REQUEST = 2

/** By name, a value for each scrape. No request comes after `silence`. */
function scrapesOf({ every, scrape, outage = Infinity, silence = Infinity }, until: number): Record<string, number[]> {
  const total = time => Math.floor((Math.min(time, silence) - FIRST_REQUEST) / every) + 1e6
  const bad = time => total(time) - total(Math.min(time, outage))
  const values = {
    total,
    bad,
    good: time => total(time) - bad(time),
    seen: time => total(time) - total(time - scrape),
    lost: time => bad(time) - bad(time - scrape),
    recent: time => total(time) - total(time - MINUTE),
    failing: time => bad(time) - bad(time - MINUTE),
  }
  const times = Array.from({ length: until / scrape + 1 }, (_, i) => FIRST_SCRAPE + i * scrape)
  return Object.fromEntries(Object.entries(values).map(([name, at]) => [name, times.map(at)]))
}

const inputOf = (scrapes, scrape: number) => ({
  interval: `${FIRST_SCRAPE}s`,
  input_series: Object.entries<number[]>(scrapes).map(([series, values]) => ({
    series,
    values: `_ ${values.join(` _x${scrape / FIRST_SCRAPE - 1} `)}`,
  })),
})

/** The names of the objectives that page, by the evaluator of the simulated pager. */
function pagingIn(text: string, scrapes, scrape: number): (time: number) => string[] {
  const data = Object.entries<number[]>(scrapes).map(([name, values]) =>
    series(name, ...values.map((value, i) => [FIRST_SCRAPE + i * scrape, value])),
  )
  const { alerts } = bindRules(readRuleFile(makeSource('alerts.yaml', text), []).rules, data, MINUTE * S)
  const pages = alerts.filter(({ rule }) => rule.labels.severity === 'page')
  return time =>
    pages.filter(page => page.evaluate(time * S).some(value => value !== null)).map(({ rule }) => rule.labels.slo)
}

/** A paging rule with its recording rules written out. promtool then evaluates it once, and not in every minute before. */
const writtenOut = ({ rules }): string =>
  rules
    .find(({ labels }) => labels.severity === 'page')
    .expr.replace(/(slo:\S+)\{.*\}/g, (_, name) => `(${rules.find(({ record }) => record === name).expr})`)

/** Holds the rules to the objectives that must page at each time. */
function expectPages(text: string, traffic, expected: [time: number, names: string[]][]): void {
  const scrapes = scrapesOf(traffic, expected.at(-1)[0])
  const pagingAt = pagingIn(text, scrapes, traffic.scrape)
  expect(expected.map(([time]) => [time, pagingAt(time)])).toEqual(expected)
  const promql_expr_test = expected.flatMap(([time, names]) =>
    parse(text).groups.map((group, i) => ({
      expr: `count(${writtenOut(group)}) # ${NAMES[i]}`,
      eval_time: `${time}s`,
      exp_samples: names.includes(NAMES[i]) ? [{ labels: '{}', value: 1 }] : [],
    })),
  )
  const tests = [{ ...inputOf(scrapes, traffic.scrape), promql_expr_test }]
  expect(promtool({ 'test.yaml': JSON.stringify({ tests }) }, 'test rules test.yaml')).toContain('SUCCESS')
}

describe.skipIf(lacksPromtool)('the rules of `nines calc alert`', () => {
  /** The longest window that pages is full by then. */
  const OUTAGE = 6 * HOUR + 10

  it.each(TRAFFIC)('page in a total outage when the table says, with $name', async traffic => {
    const { alerts } = JSON.parse(await alert(`99% --requests ${traffic.rate} --format json`))
    const told = OUTAGE + alerts[0].totalOutageToldAfter / S
    const minuteAfter = time => MINUTE * Math.ceil(time / MINUTE)
    // The table leaves out the wait for a scrape and for the end of a slice. A range of two minutes reaches further.
    expectPages(await allRules(), { ...traffic, outage: OUTAGE }, [
      [minuteAfter(told - 3 * MINUTE), []],
      [minuteAfter(told + 2 * MINUTE), NAMES],
    ])
  })

  it.each([
    ['without requests', 0],
    ['after the last request', 30 * MINUTE],
  ])('do not page %s', async (_, silence) => {
    expectPages(await allRules(), { every: 1, scrape: 15, silence }, [
      [40 * MINUTE, []],
      [2 * HOUR, []],
    ])
  })

  it('load as a file, whatever the names, and page through their recording rules', async () => {
    const dotted = '99% --format prometheus --slo dotted --total http.requests --failed {"http.errors",code="500"}'
    const sliced = `slo.yaml --format prometheus --slo good-Timeslices --total {"http.requests"} --failed http.errors{"code"="500"}`
    const files = {
      'all.yaml': await allRules(),
      'dotted.yaml': await alert(dotted),
      'sliced.yaml': await alert(sliced, JSON.stringify(KINDS)),
    }
    // Prometheus 2 cannot store a name with dots, but must load the file, or no rule in it would run.
    expect(promtool(files, `check rules ${Object.keys(files).join(' ')}`)).toContain('SUCCESS')
    const rules = await alert('slo.yaml --format prometheus --slo good-Timeslices', JSON.stringify(KINDS))
    const expr = 'count(ALERTS{severity="page",alertstate="firing"})'
    const tests = [
      {
        ...inputOf(scrapesOf({ ...TRAFFIC[0], outage: 10 * MINUTE }, 25 * MINUTE), 15),
        promql_expr_test: [
          { expr, eval_time: '19m', exp_samples: [] },
          { expr, eval_time: '23m', exp_samples: [{ labels: '{}', value: 1 }] },
        ],
      },
    ]
    const test = JSON.stringify({ rule_files: ['rules.yaml'], tests })
    expect(promtool({ 'rules.yaml': rules, 'test.yaml': test }, 'test rules test.yaml')).toContain('SUCCESS')
  })
})
