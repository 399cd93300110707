import { expect, it } from 'vitest'
import { folder } from '../../support/comparing.js'

const over = (horizon: string): string => `version: 1
name: No outage
horizon: ${horizon}
trials: 20
nodes: { web: { count: 3, mtbf: 180d, mttr: 30m } }
services: { shop: { on: web } }
expect: [availability(shop) >= 99.9%]`

const { nines } = folder({ 'month.yaml': over('28d'), 'year.yaml': over('1y') })

it.each([
  ['month.yaml', 'no outage in 20 trials'],
  ['year.yaml', 'no outage in 20 simulated years'],
])('a run of %s without an outage says so', async (file, words) => {
  const { out } = await nines(`run ${file}`)
  expect(out).toContain(words)
  expect(out).not.toMatch(/Infinity|NaN/)
})
