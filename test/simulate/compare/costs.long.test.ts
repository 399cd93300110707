import { expect, it } from 'vitest'
import { folder, server } from '../../support/comparing.js'

const shop = `version: 1
name: Priced
horizon: 1y
start: steady
zones: { a: {}, b: {} }
nodes: { web: { count: 1, in: a, mtbf: 719h, mttr: 1h }, db: { count: 3, in: [a, b] } }
services: { shop: { on: web } }
costs:
  currency: '€'
  per-node-month: { web: 10, db: 100 }
  per-gigabyte: 0.5
  transfers: [{ from: web, to: db, gigabytes: 60 }, { from: db, to: db, gigabytes: 6, each: true }]
  per-outage-hour: 1000
  per-incident: 7
  per-month: 5
`
const { json, nines, files } = folder({
  'shop.yaml': shop,
  'flat.yaml': shop.replace('per-incident: 7', ''),
  'one.yaml': server(),
})

it('adds up a month as by hand, and marks the variants that are not beaten', async () => {
  const { variants, breakEven } = await json('compare shop.yaml --vary web.count=1,2 --vary per-month=5,50')
  const { cost } = variants.find(({ name }) => name === 'count=1 per-month=5')
  // A third of 60 GB leaves zone a. A write is copied once from each of two nodes, and twice from the third.
  const parts = { nodes: 310, transfers: 0.5 * (20 + 8), incidents: 7, other: 5, running: 336, total: 1336 }
  for (const [part, amount] of Object.entries(parts)) expect(cost[part], part).toBeCloseTo(amount, 9)
  expect(variants.filter(one => one.cost.unbeaten).map(({ name }) => name)).toEqual([
    'count=2 per-month=5',
    'count=1 per-month=5',
  ])
  expect(breakEven).toBeCloseTo(17 / 1000 / 720, 15)
})

it.each(['', '--simulate'])('ranks by the cost with outages %s', async more => {
  const { variants } = await json(`compare shop.yaml --vary web.count=1,2,3 --by cost ${more}`)
  expect(variants.map(({ name }) => name)).toEqual(['count=2', 'count=3', 'count=1'])
  expect(Math.abs(variants[0].estimate.value - (353 + 1000 / 720))).toBeLessThan(5)
})

it.each([
  ['shop.yaml --vary web.count=3,2,1 --target 99.95%', 'count=2', 0],
  ['shop.yaml --vary web.count=3,2,1 --target 99.95% --simulate', 'count=2', 0],
  ['shop.yaml --vary web.count=2,1 --target 99.9999%', null, 1],
  ['shop.yaml --vary web.count=2,1 --target 99.861% --trials 20', 'count=2', 3],
  // At the same price, the variant with less downtime is chosen.
  ['flat.yaml --vary web.mttr=20m,10m,15m --target 99.95%', 'mttr=10m', 0],
  ['one.yaml --vary mttr=10m..40m --points 4 --target 99.95%', 'mttr=20m', 0],
])('finds the cheapest of %s', async (line, best, code) => {
  expect(await json(`compare ${line}`)).toMatchObject({ best, code })
})

it('lets solve rank its advice by gain per cost', async () => {
  files['two.yaml'] = shop
    .replace('count: 3, in: [a, b]', 'count: 1, in: a, mtbf: 718h, mttr: 2h')
    .replace('on: web }', 'on: web, depends-on: db }, db: { on: db }')
  const [web, db, ...rest] = (await json('solve two.yaml')).services[0].changes
  expect([web, db].map(({ cost }) => Math.round(cost.amount))).toEqual([17, 107])
  expect(db.unavailability).toBeLessThan(web.unavailability)
  expect(rest.at(-1).cost).toBeUndefined()
})

it.each([
  ['web: 10, db: 100', 'web: 10', 'missing price of `db`'],
  ['web: 10,', 'wbe: 10,', 'did you mean `web`?'],
  ['hour: 1000', 'hour: { shpo: 1 }', 'did you mean `shop`?'],
  ['per-gigabyte: 0.5', '', 'per-gigabyte'],
  ["'€'", 'USD', 'different currencies'],
])('refuses %s as %s', async (from, to, message) => {
  files['other.yaml'] = shop.replace(from, to)
  expect(await nines('compare shop.yaml other.yaml')).toMatchObject({ code: 2, err: expect.stringContaining(message) })
})
