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

it.each(['run', 'solve'])('%s claims a service that is never down for the model alone', async command => {
  const reportOf = async (more: string) => {
    const text = `version: 1
name: Nothing fails
horizon: 7d
nodes: { web: {} }
services: { shop: { on: web } }
${more}`
    return (await folder({ 'a.yaml': text }).nines(`${command} a.yaml --details`)).out.replace(/\s+/g, ' ')
  }
  const patched = `faults: { patch: { every: 1d, for: 1m, crash: web, planned: true } }
expect: ["availability(shop, unplanned) >= 99%"]`
  expect(await reportOf('')).toContain('100%: nothing that is modelled can take it down')
  expect(await reportOf(patched)).toContain('100%: in the model, only maintenance can take it down')
})
