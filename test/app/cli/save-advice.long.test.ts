import { describe, expect, it } from 'vitest'
import { folder } from '../../support/comparing.js'

const SHOP = `version: 1
name: Shop
horizon: 1y
values: { repair: 30m }
nodes:
  web: { count: 2, mtbf: 60d, mttr: $repair }
  db: { mtbf: 60d, mttr: $repair }
services:
  orders: { on: db, needs: any, stateful: true }
  shop: { on: web, needs: 2, depends-on: orders }
expect:
  - availability(shop) >= 99.99%
variants:
  slow: { values.repair: 1h }
  bare: { nodes.db.count: 2 }
  today: {}
`

describe('--save-advice', () => {
  it.each(['', '--variant slow'])('writes a variant with the figure of each piece, with "%s"', async option => {
    const { nines, json } = folder({ 'shop.yaml': SHOP })
    const command = `solve shop.yaml ${option} --save-advice review.yaml`
    expect((await nines(command)).out).toContain('nines compare review.yaml')
    const { before, steps, alternatives } = (await json(command)).services[1].advice
    const figures = [['as-it-is', before], ...steps.map((one, i) => [`step-${i + 1}`, one.unavailability])]
    expect(steps).toHaveLength(2)
    for (const [name, figure] of figures)
      expect((await json(`solve review.yaml --variant ${name}`)).services[1].total / figure).toBeCloseTo(1, 9)
    const { err } = await nines('solve review.yaml --variant slow')
    expect(err).toContain(alternatives.length > 0 ? 'alternative-1' : 'step-2')
  })

  it.each(['own.yaml', 'shop.yaml'])('leaves %s, which it did not write', async name => {
    const given = { 'shop.yaml': SHOP, 'own.yaml': 'extends: shop.yaml\n' }
    const { nines, files } = folder(given)
    expect((await nines(`solve shop.yaml --save-advice ${name}`)).code).toBe(2)
    expect(files).toEqual(given)
  })

  it('writes nothing where the target is met', async () => {
    const { nines, files } = folder({ 'shop.yaml': SHOP.replace('99.99%', '99%') })
    expect((await nines('solve shop.yaml --save-advice review.yaml')).err).toContain('no advice to save')
    expect(files).not.toHaveProperty(['review.yaml'])
  })
})

describe('a comparison', () => {
  it('calls bare members of a service that holds data best only if a failover could not undo their gain', async () => {
    const bestOf = async text => (await folder({ 'shop.yaml': text }).json('compare shop.yaml')).best
    expect(await bestOf(SHOP)).toBe('bare')
    expect(await bestOf(SHOP.replace('repair: 30m', 'repair: 1m'))).toBe(null)
  })

  it('has the price of pods', async () => {
    const text = `version: 1
name: Pods
horizon: 1d
trials: 2
costs: { per-node-month: 100, per-pod-month: 7 }
nodes: { node: { count: 2 } }
kubernetes: { deployments: { web: { on: node, replicas: 2 } } }
services: { web: { on: web } }
variants: { two: {}, three: { kubernetes.deployments.web.replicas: 3 } }
`
    const { variants } = await folder({ 'pods.yaml': text }).json('compare pods.yaml --trials 2')
    expect(Object.fromEntries(variants.map(({ name, cost }) => [name, cost.running]))).toEqual({ two: 214, three: 221 })
  })
})
