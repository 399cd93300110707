import { describe, expect, it } from 'vitest'
import { outcomeText } from '../../../src/results/report/run/advice-figure.js'
import { folder } from '../../support/comparing.js'
import { load, servicesOf } from './taking-advice.js'

const HEAD = 'version: 1\nname: x\nhorizon: 52w\n'
const solved = (text: string) => servicesOf(load(HEAD + text))[0]

async function reportOf(command: string, text: string): Promise<string> {
  const { out } = await folder({ 'a.yaml': HEAD + text }).nines(`${command} a.yaml`)
  return out.replace(/\s+/g, ' ').replace(/<script.*?<\/script>/g, '')
}

describe('a pair of regions with single tasks', () => {
  const regions = (standby: string) => `
nodes: { a1: &task { mtbf: 30d, mttr: 3m }, a2: *task, b1: *task, b2: *task }
services:
  shop: { of: [east, west], standby: ${standby} }
  east: { on: a1, stateful: false, depends-on: cart-east }
  cart-east: { on: a2, stateful: false }
  west: { on: b1, stateful: false, depends-on: cart-west }
  cart-west: { on: b2, stateful: false }
expect: ["availability(shop) >= 99.997%"]`

  it('charges the tasks with the outages that end before a person comes', () => {
    const { causes, failover } = solved(regions('{ manual: 30m, promotion: 5m }'))
    expect(causes.filter(({ fault }) => fault).reduce((sum, { share }) => sum + share, 0)).toBeGreaterThan(0.99)
    // Two tasks of the active region each fail every 30 days.
    expect(failover.repairedPerYear / ((2 * 365) / 30)).toBeCloseTo(1, 1)
  })

  it.each(['{ manual: 30m, promotion: 5m }', '{ promotion: 5m }'])('gets second tasks with the standby %s', standby => {
    const [first] = solved(regions(standby)).advice.steps
    expect(first.instruction).toBe('Add a second node to each of 4 services (east, cart-east, west, …)')
    expect(first.meets).toBe(true)
  })

  it('has only ranges in its advice, as for itself', async () => {
    const report = await reportOf('solve --details', regions('{ manual: 30m, promotion: 5m }'))
    expect(report).toContain('formulas give only this range')
    expect(report).toMatch(/west, …\): at worst 99\.\d+% ✓/)
    expect(report).toMatch(/add a second a1 node: 99\.\d+% to 99\.\d+%/)
    // The sections of the members follow, and those have exact figures.
    expect(report.split('east 1 node')[0]).not.toMatch(/less downtime|next nine/)
  })
})

describe('patches in turn', () => {
  const patched = (target: string) => `
nodes: { db: { count: 2, mtbf: 180d, mttr: 2h } }
services: { orders: { on: db, standby: { detector: { timeout: 30s }, promotion: 1m } } }
faults:
  one: { at: Sun 02:00, every: 4w, for: 20m, crash: db-1 }
  two: { at: Sun 03:00, every: 4w, for: 20m, crash: db-2 }
expect: ["availability(orders) >= ${target}"]`

  it('leave the advice to a run', () => {
    expect(solved(patched('99.997%')).advice).toMatchObject({ steps: [], why: expect.stringContaining('nines run') })
  })

  it('give single changes a range that holds the right figure', () => {
    const { wideBounds } = solved(patched('99.99%')).changes.find(({ instruction }) => instruction.includes('failover'))
    // Each round moves the primary twice: 26 failovers of 45 s, and 2 after crashes.
    const right = (28 * 45) / (364 * 86_400)
    expect(wideBounds.low).toBeLessThan(right)
    expect(wideBounds.high).toBeGreaterThan(right)
  })
})

describe('a step says what it assumes', () => {
  it('of a health check', async () => {
    const text = `nodes: { web: { failures: { hang: { mtbf: 30d, mttr: 2h, effect: pause } } } }
services: { shop: { on: web, stateful: true } }
expect: ["availability(shop) >= 99.99%"]`
    expect(await reportOf('solve', text)).toContain('needs a watchdog, because Docker alone restarts no unhealthy')
  })
})

describe('the best SLA that is offered is 99.99%', () => {
  it.each(['99.98%', '99.998%'])('for a target of %s', target => {
    const { steps, alternatives } = solved(`services: { shop: { depends-on: db }, db: { availability: 99.95% } }
expect: ["availability(shop) >= ${target}"]`).advice
    const slas = [...steps, ...alternatives].map(one => one.instruction).filter(text => text.includes('SLA'))
    expect(slas).toEqual(['Buy an SLA of 99.99% for db'])
  })
})

describe('a report on providers', () => {
  const shop = (sla: string) => `nodes: { web: { mtbf: 100d, mttr: 1h } }
services: { shop: { on: web, depends-on: db }, db: { availability: ${sla} } }
variants: { a: {}, b: { nodes.web.count: 1, nodes.web.mttr: 30m } }
expect: ["availability(shop) >= 99%"]`

  it.each(['run', 'solve', 'compare', 'solve --format html --light'])(
    'of %s says how they are charged',
    async command => {
      expect(await reportOf(command, shop('99.9%'))).toMatch(/providers are charged their whole SLA/i)
      expect(await reportOf(command, shop('99.999%'))).not.toMatch(/providers are charged their whole SLA/i)
    },
  )
})

it('a comparison counts equal causes together', async () => {
  const report = await reportOf(
    'compare',
    `nodes: { a: &node { mtbf: 30d, mttr: 1h }, b: *node, c: *node }
services: { shop: { on: a, depends-on: [x, y] }, x: { on: b }, y: { on: c } }
variants: { one: {}, two: { nodes.a.count: 2, nodes.b.count: 2, nodes.c.count: 2 } }
expect: ["availability(shop) >= 99.9%"]`,
  )
  expect(report).toContain('Most of the difference comes from "crashes of 3 nodes (a, b, c)"')
})

it.each([
  [{ unavailability: 4.6e-4, margin: 5e-5, high: 5.2e-4 }, '99.954% ±0.005'],
  [{ unavailability: 1.3e-3, margin: 2.6e-3 }, 'about 99.87% (at worst 99.61%)'],
  [{ unavailability: 2e-5, margin: 2e-6, high: 3e-4 }, 'about 99.9980% (at worst 99.970%)'],
  [{ unavailability: 2e-5, wideBounds: { low: 1e-5, high: 4e-5 }, meets: true }, '99.9960% to 99.9990% ✓'],
  [{ unavailability: 2e-5, wideBounds: { low: 1e-5, high: 1 } }, 'at best 99.9990%'],
])('prints %o as %s', (figures, text) => {
  expect(outcomeText(figures, 1e-4)).toBe(text)
})

it('a figure that leaves periodic faults out gives way to a range that has them', () => {
  const { advice, changes, leftOut } = solved(`
nodes: { n: { count: 4, mtbf: 60d, mttr: 2h } }
services: { s: { on: n, needs: all } }
faults:
  a: { at: Sun 02:00, every: 1w, for: 10m, crash: n-1 }
  b: { at: Sun 02:10, every: 1w, for: 10m, crash: n-2 }
  c: { at: Sun 02:20, every: 1w, for: 10m, crash: n-3 }
  d: { at: Sun 02:30, every: 4w, for: { exponential: 2h }, probability: 30%, crash: n, hits: 70% }
expect: ["availability(s) >= 99.6%"]`)
  // Half of the crashes, three windows a week, and a shock that nearly always hits some node.
  const right = 4 / 1440 + 0.5 / 168 + (0.3 * 2) / 672
  expect(leftOut).toHaveLength(1)
  for (const all of [changes, [...advice.steps.slice(0, 1), ...advice.alternatives]]) {
    const { wideBounds } = all.find(({ instruction }) => /half as often|in 1h/.test(instruction))
    expect(wideBounds.low).toBeLessThan(right)
    expect(wideBounds.high).toBeGreaterThan(right)
  }
})
