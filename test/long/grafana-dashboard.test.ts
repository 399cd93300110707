import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { main } from '../../src/app/cli/program.js'
import * as experiments from '../../src/simulate/study/index.js'
import { fake } from '../app/cli/fake-environment.js'
import { costly } from '../support/costly.js'
import { ROOT } from '../support/sources.js'
import { lacksPrometheus, type PrometheusServer, startPrometheus } from './support/prometheus-server.js'

const dashboard = JSON.parse(readFileSync(`${ROOT}/docs/guides/grafana-dashboard.json`, 'utf8'))

/** The shop is down for 600 s and for 20 s of 7,200 s. The database fails over once. */
const SHOP = `
version: 1
name: Shop
horizon: 2h
nodes:
  web: { count: 1 }
  db: { count: 2 }
services:
  shop: { on: web }
  db: { on: db, standby: { heartbeat: 1s, detector: { timeout: 10s }, promotion: 30s } }
workload:
  buyers: { to: shop, arrivals: { poisson: 2/s } }
detectors:
  pager:
    service: shop
    prometheus: { rules: [{ alert: Down, expr: up == 0, for: 2m }], scrape_interval: 30s }
faults:
  long: { at: 30m, for: 10m, crash: web }
  short: { at: 61m10s, for: 20s, crash: web }
  primary: { at: 90m, for: 10m, crash: db-1 }
`

const FROM = Date.parse(dashboard.time.from) / 1000
const TO = Date.parse(dashboard.time.to) / 1000
/** Longer than the short outage, which lies between two steps. */
const STEP = 60

interface Series {
  readonly metric: Record<string, string>
  readonly value?: [number, string]
  readonly values?: [number, string][]
}

describe.skipIf(lacksPrometheus)('the dashboard for Grafana, with a trial in Prometheus', () => {
  let prometheus: PrometheusServer
  let trace: string

  beforeAll(async () => {
    const machine = fake({ files: { 'shop.yaml': SHOP }, experiments })
    const args = 'trace shop.yaml --format openmetrics --traffic full'.split(' ')
    expect(await main(args, machine.environment), machine.err()).toBe(0)
    trace = machine.out()
    prometheus = await startPrometheus(trace)
  })
  afterAll(() => prometheus?.stop())

  /** Runs the query of a panel with the variables that Grafana would fill in. Gives the values for each legend. */
  async function panel(title: string, service = '.*'): Promise<Record<string, number[]>> {
    const [{ expr, instant, legendFormat }] = dashboard.panels.find(found => found.title === title).targets
    const variables = { service, window: '5m', __range: `${TO - FROM}s`, __interval: `${STEP}s` }
    const query = expr.replace(/\$(\w+)/g, (_, name) => variables[name])
    const answer = instant
      ? await prometheus.ask('query', { query, time: `${TO}` })
      : await prometheus.ask('query_range', { query, start: `${FROM}`, end: `${TO}`, step: `${STEP}` })
    const { result } = answer as { result: Series[] }
    const entries = result.map(({ metric, value, values = [value] }) => [
      legendFormat.replace(/\{\{(\w+)\}\}/g, (_, label) => metric[label]),
      values.map(([, text]) => Number(text)),
    ])
    const byLegend = Object.fromEntries(entries)
    expect(Object.keys(byLegend), 'each series has its own legend').toHaveLength(result.length)
    return byLegend
  }

  it.each(dashboard.panels)('has data with names in the panel $title', async ({ title, targets }) => {
    expect(targets).toHaveLength(1)
    const legends = Object.keys(await panel(title))
    expect(legends).not.toEqual([])
    expect(legends.join()).not.toContain('undefined')
  })

  it('shows every series of nines', () => {
    const queries = dashboard.panels.map(({ targets }) => targets[0].expr).join(' ')
    const namesIn = (text: string): Set<string> => new Set(text.match(/nines_\w+(?=[{[ ])|nines_\w+$/g))
    expect(namesIn(queries)).toEqual(namesIn(trace.replace(/^#.*/gm, '')))
  })

  costly('has the downtime and the availability of the traced time, which is shorter than the time range', async () => {
    expect((await panel('Downtime')).shop).toEqual([620])
    expect((await panel('Availability')).shop[0]).toBeCloseTo(1 - 620 / 7200, 9)
    expect((await panel('Downtime since the start of the trial')).shop.at(-1)).toBe(620)
  })

  it('shows an outage that is shorter than a step', async () => {
    expect((await panel('Services')).shop.slice(61, 64)).toEqual([1, 0, 1])
    expect((await panel('Share of requests that outages fail')).shop.slice(61, 64)).toEqual([0, 1, 0])
  })

  it('shows the failover, the failed requests, the alert and its page', async () => {
    const leaders = await panel('Leaders')
    expect([89, 95].map(minute => [leaders['db: db-1'][minute], leaders['db: db-2'][minute]])).toEqual([
      [1, 0],
      [0, 1],
    ])
    expect((await panel('Nodes'))['db-1'][95]).toBe(0)
    expect((await panel('Requests')).buyers[20]).toBeCloseTo(2, 0)
    expect(Math.max(...(await panel('Share of requests that failed')).buyers)).toBe(1)
    expect((await panel('Alerts'))['Down, firing']).toContain(1)
    expect((await panel('Pages since the start of the trial')).pager.at(-1)).toBe(1)
  })

  it('offers the services, and shows the chosen one', async () => {
    const { query } = dashboard.templating.list.find(({ name }) => name === 'service')
    const [, series, label] = /^label_values\((\w+), (\w+)\)$/.exec(query) ?? []
    const range = { 'match[]': series, start: `${FROM}`, end: `${TO}` }
    expect(await prometheus.ask(`label/${label}/values`, range)).toEqual(['db', 'shop'])
    expect(Object.keys(await panel('Services', 'db'))).toEqual(['db'])
  })
})
