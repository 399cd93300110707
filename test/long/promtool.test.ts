import seedrandom from 'seedrandom'
import { describe, expect, it } from 'vitest'
import { advanceAlert, bindRules, seriesNameOf } from '../../src/algorithms/alerts/index.js'
import { main } from '../../src/app/cli/program.js'
import { makeSource, placeholders } from '../../src/base/diagnostics/index.js'
import { sum } from '../../src/base/numerics/index.js'
import { readRuleFile } from '../../src/scenario/prometheus/rule-file.js'
import { query, S, series } from '../algorithms/alerts/rules.js'
import { fake } from '../app/cli/fake-environment.js'
import { costly } from '../support/costly.js'
import { lacksPromtool, promtool } from './support/promtool.js'

// Debian 12 has Prometheus 2.42. It differs from version 3 for samples on the edge of a window, and for a young counter
// after a gap. So scrapes are at 5s, 20s and so on, and only counters without gaps are reset.

const MINUTES = 120

async function output(args: string[], files = {}): Promise<string> {
  const machine = fake({ files })
  expect(await main(args, machine.environment), machine.err()).toBe(0)
  return machine.out()
}

/** Three servers that fail, and a balancer that counts their errors: by name, a value for each scrape. */
function scrapesOf(seed: number): Record<string, (number | null)[]> {
  const random = seedrandom.alea(String(seed))
  const all = {}
  for (const instance of ['a', 'b', 'c']) {
    let [isUp, share, good, bad, own] = [true, 0, 1e6, 1e6, 1e6]
    for (let i = 0; i < 4 * MINUTES; i++) {
      if (random() < (isUp ? 0.006 : 0.07)) isUp = !isUp
      if (random() < (share === 0 ? 0.006 : 0.05)) share = share === 0 ? random() / 4 : 0
      if (random() < 0.004) [good, bad] = [0, 0]
      const requests = 900 + Math.floor(200 * random())
      const failed = Math.round(requests * (isUp ? share : 0.3))
      good += requests - failed
      bad += failed
      own += isUp ? requests : 0
      const labels = `job="shop",instance="${instance}"`
      const values = {
        [`up{${labels}}`]: Number(isUp),
        [`served_total{${labels}}`]: isUp ? own : null,
        [`http_requests_total{${labels},code="200"}`]: good,
        [`http_requests_total{${labels},code="503"}`]: bad,
      }
      for (const [name, value] of Object.entries(values)) all[name] = [...(all[name] ?? []), value]
    }
  }
  return all
}

const ours = scrapes =>
  Object.entries(scrapes).map(([name, values]) => series(name, ...values.map((value, i) => [5 + 15 * i, value])))

const theirs = scrapes =>
  Object.entries(scrapes).map(([name, values]) => ({
    series: name,
    values: values.map(value => `_ ${value ?? 'stale'} _`).join(' '),
  }))

/** JSON is YAML. */
const unitTests = (tests, more = {}) => JSON.stringify({ evaluation_interval: '1m', tests, ...more })

const MORE_RULES = `
  - name: more
    rules:
      - { alert: Down, expr: up == 0, for: 90s, labels: { severity: page } }
      - { alert: Kept, expr: up == 0, for: 1m, keep_firing_for: 150s }
      - { alert: Flapping, expr: 'changes(up[20m]) > 2' }
      - { alert: Early, expr: job:up:avg < 1 }
      - { record: 'job:up:avg', expr: avg by (job) (up), labels: { team: web } }
      - { alert: Late, expr: job:up:avg < 1 }
      - { alert: Lasting, expr: 'avg_over_time(job:up:avg{team="web"}[270s]) < 0.8', for: 2m }
      - { alert: Gone, expr: 'absent(served_total{instance="a"})', for: 2m }
      - { alert: Slower, expr: 'sum(rate(served_total[2m])) < 0.8 * sum(rate(served_total[2m] offset 10m))' }
      - alert: Errors
        expr: |
          rate(http_requests_total{code=~"5.."}[5m])
            / ignoring (code) group_left sum without (code) (rate(http_requests_total[5m])) > 0.05
          unless on (instance) up == 0
        for: 3m
`

const EXPRESSIONS = [
  ...['rate', 'increase', 'irate', 'delta', 'idelta', 'resets', 'changes'].flatMap(name => [
    `${name}(http_requests_total{code!="200"}[7m])`,
    `${name}(served_total[2m] offset 1m)`,
  ]),
  ...['sum', 'avg', 'min', 'max', 'count', 'stddev', 'stdvar'].flatMap(name => [
    `${name}_over_time(served_total[3m]) / 1000`,
    `${name} without (instance) (rate(http_requests_total[1m]))`,
  ]),
  'last_over_time(served_total[1m]) + present_over_time(up[1m])',
  'absent_over_time(served_total{instance="b",job=~".+"}[1m])',
  'quantile_over_time(0.3, up[30m]) + on () group_left quantile(0.9, rate(served_total[9m]))',
  'topk by (code) (1, http_requests_total{code="200"}) or bottomk(1, served_total)',
  'max_over_time(sum(rate(served_total[1m]))[610s:2m] offset 1m)',
  'sum(up) by (job) - on (job) group_right up offset 5m * -2 ^ 2 % 3',
  'clamp(ln(served_total) - sqrt(up), 12.9, 13) >= bool scalar(count(up == 1)) + 10',
  'label_replace(up, "host", "web-$1", "instance", "([ab])") and on (instance) served_total',
  'label_join(0 < up, "id", "/", "job", "instance") == ignoring (id) up',
]

const SHOP = `
version: 1
name: Shop
horizon: 10h
nodes:
  web: { count: 3, mtbf: 3h, mttr: 10m }
services:
  shop: { on: web, needs: 2 }
detectors:
  pager:
    service: shop
    prometheus: { rules: alerts.yaml, scrape_interval: 30s, scrape_offset: 10s, evaluation_interval: 1m, evaluation_offset: 0s }
faults:
  release: { mtbf: 2h, errors: { service: shop, share: 10% }, repair: { detect: pager, repair: 5m } }
`

const DOWN = `
  - name: down
    rules:
      - { alert: Down, expr: up == 0, for: 2m, keep_firing_for: 3m }
`

describe.skipIf(lacksPromtool)('promtool', () => {
  it('finds known figures with the queries of the starting values', () => {
    // One day of samples and a minute, in which each part is down twice: for 10 minutes and for 20.
    const upAndDown = '1x99 0x9 1x99 0x19 1x1210'
    const gauges = [
      'up{job="node"}',
      'up{job="app"}',
      'probe_success{job="provider"}',
      'kube_pod_container_status_running',
      'kube_node_status_condition{condition="Ready",status="true"}',
    ]
    const inputs = {
      ...Object.fromEntries(gauges.map(name => [name, upAndDown])),
      'scrape_duration_seconds{job="app"}': '1x99 10x9 1x99 10x19 1x1210',
      kube_pod_container_status_restarts_total: '0x99 1x109 2x1230',
      // The second outage takes the exporter along.
      'pg_up{job="postgres",instance="a",server="db"}': '1x99 0x9 1x99 stale _x19 1x1210',
      'up{job="postgres",instance="a"}': '1x209 0x19 1x1210',
      kube_node_info: '1x1440',
      'kube_pod_status_ready_time{namespace="a",pod="b"}': '107x1440',
      'kube_pod_container_state_started{namespace="a",pod="b",container="c"}': '100x1440',
      http_requests_total: '0+120x1440',
    }
    const figures = {
      mtbf: 1411 / 1440 / 2,
      mttr: 15,
      availability: 1411 / 1441,
      count: 1,
      start: 7,
      boot: 7,
      arrivals: 2,
    }
    // Unit tests of promtool may load only 10,000 samples, so they get a shorter range.
    const checks = Object.entries(placeholders).flatMap(([name, row]) =>
      'query' in row
        ? {
            expr: `abs((${row.query.replaceAll('[30d', '[25h')}) / ${figures[name.split('-').at(-1)]} - 1) < bool 0.001`,
            eval_time: '1d',
            exp_samples: [{ labels: '{}', value: 1 }],
          }
        : [],
    )
    const input_series = Object.entries(inputs).map(([name, values]) => ({ series: name, values }))
    const file = unitTests([{ interval: '1m', input_series, promql_expr_test: checks }])
    expect(checks.length).toBeGreaterThan(15)
    expect(promtool({ 'test.yaml': file }, 'test rules test.yaml')).toContain('SUCCESS')
  })

  it('computes the same values', () => {
    const scrapes = scrapesOf(1)
    const data = ours(scrapes)
    const tests = EXPRESSIONS.flatMap(text => {
      // promtool compares every bit. A decimal unit would meet ties.
      const expr = `round(${text}, 1 / 8191)`
      const results = Array.from({ length: MINUTES / 3 }, (_, i) => ({
        expr,
        eval_time: `${3 * i}m`,
        exp_samples: Object.entries(query(expr, data, 180 * i)).map(([labels, value]) => ({ labels, value })),
      }))
      expect(results.filter(one => one.exp_samples.length > 0).length, text).toBeGreaterThan(0)
      return results
    })
    const file = unitTests([{ interval: '5s', input_series: theirs(scrapes), promql_expr_test: tests }])
    expect(promtool({ 'test.yaml': file }, 'test rules test.yaml')).toContain('SUCCESS')
  })

  costly(
    'accepts the rules of `nines calc alert`, and has the same pending and firing alerts in every minute',
    async () => {
      const text = (await output(['calc', 'alert', '99.8%', '--format', 'prometheus'])) + MORE_RULES
      const { rules } = readRuleFile(makeSource('alerts.yaml', text), [])
      const fired = new Set()
      const tests = [1, 2, 3].map(seed => {
        const scrapes = scrapesOf(seed)
        const { alerts } = bindRules(rules, ours(scrapes), 60 * S)
        const states = alerts.map(() => [])
        const checks = Array.from({ length: MINUTES }, (_, minute) => ({
          expr: 'ALERTS',
          eval_time: `${minute}m`,
          exp_samples: alerts.flatMap((alert, i) => {
            states[i] = advanceAlert(alert, states[i], 60 * minute * S)
            return states[i].map(({ instance, firedAt }) => {
              if (firedAt !== null) fired.add(alert.rule.name)
              const alertstate = firedAt === null ? 'pending' : 'firing'
              return {
                labels: seriesNameOf({ ...alert.instances[instance], __name__: 'ALERTS', alertstate }),
                value: 1,
              }
            })
          }),
        }))
        return { interval: '5s', input_series: theirs(scrapes), promql_expr_test: checks }
      })
      expect(fired.size).toBe(rules.filter(({ kind }) => kind === 'alert').length)
      const files = { 'alerts.yaml': text, 'test.yaml': unitTests(tests, { rule_files: ['alerts.yaml'] }) }
      expect(promtool(files, 'check rules alerts.yaml', 'test rules test.yaml')).toContain('SUCCESS')
    },
  )

  costly('loads a simulated trial, and finds the alerts of its pager in the samples that it scraped', async () => {
    const rules = (await output(['calc', 'alert', '99.5%', '--format', 'prometheus'])) + DOWN
    const args = 'trace shop.yaml --format openmetrics --start 1970-01-01 --step 5m'.split(' ')
    const text = await output(args, { 'shop.yaml': SHOP, 'alerts.yaml': rules })
    const samples = text.split('\n').flatMap(line => (/^\w/.test(line) ? [line.split(' ')] : []))
    const blocks = promtool({ 'shop.om': text }, 'tsdb create-blocks-from openmetrics shop.om data')
    const loaded = blocks
      .trim()
      .split('\n')
      .slice(1)
      .map(row => Number(row.split(/ +/)[4]))
    expect(sum(loaded)).toBe(samples.length)

    const scraped = samples.filter(([name]) => /^(up|http_requests_total)\{/.test(name))
    const input_series = [...Map.groupBy(scraped, ([name]) => name)].map(([series, rows]) => ({
      series,
      values: rows.map(([, value]) => `_ ${value} _`).join(' '),
    }))
    // The pager begins with a healthy past. promtool has none, so the first window of 6h is left out.
    const checks = Array.from({ length: 235 }, (_, i) => ({
      expr: 'ALERTS{severity!="ticket"}',
      eval_time: `${365 + i}m`,
      exp_samples: samples
        .filter(([name, value, time]) => name.startsWith('ALERTS') && value === '1' && Number(time) === 60 * (365 + i))
        .map(([labels]) => ({ labels, value: 1 })),
    }))
    for (const name of ['Down', 'ErrorBudgetFastBurn']) {
      const firing = checks.filter(one =>
        one.exp_samples.some(({ labels }) => labels.includes(`${name}",alertstate="f`)),
      )
      expect(firing.length, name).toSatisfy(minutes => minutes > 10 && minutes < checks.length - 10)
    }
    const tests = unitTests([{ interval: '10s', input_series, promql_expr_test: checks }], {
      rule_files: ['alerts.yaml'],
    })
    expect(promtool({ 'alerts.yaml': rules, 'test.yaml': tests }, 'test rules test.yaml')).toContain('SUCCESS')
  })
})
