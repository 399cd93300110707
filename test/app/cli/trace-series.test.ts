import { describe, expect, it } from 'vitest'
import { fake, nines } from './fake-environment.js'

const PAIR = `
version: 1
name: Shop
horizon: 10m
nodes:
  db: { count: 2 }
  web: { count: 1 }
services:
  db: { on: db, standby: { detector: { timeout: 5s }, promotion: 20s } }
  shop: { on: web }
workload:
  users: { to: shop, arrivals: 2/s }
faults:
  crash: { at: 2m10s, for: 3m, crash: db-1 }
  release: { at: 5m, for: 90s, errors: { service: shop, share: 50% } }
`

const YEAR = `
version: 1
name: Shop
horizon: 1y
nodes: { web: { count: 1 } }
services: { shop: { on: web } }
faults:
  short: { at: 1d, for: 1m, crash: web }
  long: { at: 100d30m, for: 1h, crash: web }
`

async function trace(args) {
  const machine = fake({ files: { 'pair.yaml': PAIR, 'year.yaml': YEAR } })
  const code = await nines(`trace ${args}`, machine)
  const text = machine.files.get('out.om') ?? machine.out()
  const rows = text.split('\n').map(line => line.split(' '))
  const column = (name, i) => rows.flatMap(row => (row[0] === name ? [Number(row[i])] : []))
  return { code, text, err: machine.err(), values: name => column(name, 1), times: name => column(name, 2) }
}

describe('nines trace --format openmetrics', () => {
  it('writes nodes, services, leaders and requests at each step', async () => {
    const { text, values, times } = await trace(
      'pair.yaml --format openmetrics --step 1m --start 2025-01-31T01:00+01:00',
    )
    expect(values('nines_node_up{node="db-1"}').join('')).toBe('11100011111')
    expect(values('nines_leader{node="db-1",service="db"}').join('')).toBe('11100000000')
    expect(values('nines_leader{node="db-2",service="db"}').join('')).toBe('00011111111')
    expect(values('nines_service_failing_ratio{service="shop"}').slice(4, 8)).toEqual([0, 0.5, 0.5, 0])
    expect(values('nines_service_downtime_seconds_total{service="shop"}').slice(5, 8)).toEqual([0, 30, 45])
    // The failover lies between two samples.
    expect(values('nines_service_up{service="db"}')).not.toContain(0)
    expect(values('nines_service_downtime_seconds_total{service="db"}')[3]).toBeGreaterThan(20)
    const last = name => values(`nines_${name}_total{service="shop",workload="users"}`).at(-1)
    expect(Math.abs(last('requests') - 1200)).toBeLessThan(4 * Math.sqrt(1200))
    expect(Math.abs(last('request_errors') - 90)).toBeLessThan(4 * Math.sqrt(90))
    expect(times('nines_node_up{node="web-1"}').slice(0, 2)).toEqual([1738281600, 1738281660])
    expect(text).toMatch(/^# TYPE nines_requests counter\n.*\n# EOF\n$/ms)
  })

  it('takes the day of the longest outage from a long trial', async () => {
    const { err, values } = await trace('year.yaml -o out.om')
    expect(err).toContain('trial 1 from 14w1d18h to 14w2d18h, every 1m')
    expect(values('nines_service_up{service="shop"}').filter(up => up === 0)).toHaveLength(60)
  })

  it('takes a shorter time if the day has too many samples', async () => {
    const { err } = await trace('year.yaml --format openmetrics --step 50ms')
    expect(err).toContain('trial 1 from 14w2d24m to 14w2d48m')
  })

  it('leaves out other services, and says that sampled requests have no series', async () => {
    const { text, err } = await trace('pair.yaml --format openmetrics --service shop --traffic sampled --step 5m')
    expect(text).not.toMatch(/db|requests_total/)
    expect(err).toContain('add --traffic full')
  })

  it.each([
    ['year.yaml --format openmetrics --from 0s --to 1y --step 1us', /whole number of milliseconds/],
    ['year.yaml --format openmetrics --from 0s --to 1y --step 1s', /R478.*126,144,004 samples/],
    ['year.yaml --format openmetrics --start 03/04/2025', /no date/],
    ['year.yaml --step 1m', /--step needs --format openmetrics/],
  ])('refuses %s', async (args, message) => {
    expect(await trace(args)).toMatchObject({ code: 2, text: '', err: expect.stringMatching(message) })
  })
})
