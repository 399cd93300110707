import { describe, expect, it } from 'vitest'
import { renderText } from '../../../src/results/report/index.js'
import { folder } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'
import { pinnedNames, reportOf } from '../../support/pinned.js'

const system = `version: 1
name: Checkout
horizon: 1y
trials: 40
nodes:
  api: { count: 3, mtbf: 30d, mttr: 10m }
  cache: { mtbf: 45d, mttr: 25m }
services:
  edge: { on: api }
  sessions: { on: cache }
  checkout: { on: api, needs: 2, depends-on: [edge, sessions] }
`
const many = Array.from({ length: 30 }, (_, i) => `outages(checkout) <= ${100 + i}`)
const { nines, json } = folder({
  'open.yaml': system,
  'missed.yaml': `${system}expect: [outages(sessions) <= 99, availability(checkout) >= 99.99%]`,
  'yearly.yaml': `${system}expect: [availability(checkout) >= 99.9%, downtime(checkout) <= 1h]`,
  'many.yaml': `${system}expect: [${many}, longest-outage(checkout) <= 1m]`,
  'drill.yaml': `version: 1
name: Drill
horizon: 1d
trials: 1
nodes: { box: {} }
services: { site: { on: box } }
faults: { drill: { at: 1h, for: 20m, crash: box } }
`,
  'slow.yaml': `version: 1
name: Slow
horizon: 20s
trials: 3
nodes: { web: { count: 3 } }
services: { shop: { on: web, balancer: { policy: round-robin } } }
workload: { shop: { to: shop, arrivals: { poisson: 30/s }, service: { exponential: 40ms }, timeout: 300ms } }
faults: { grey: { at: 0s, for: 20s, slow: web-1, factor: 8 } }
expect: [request-availability(shop) >= 99.9%]
`,
})
const linesOf = async (line: string) => (await nines(line)).out.trimEnd().split('\n')

describe('the answer of a run', () => {
  costly('has the verdict, the missed target, its cause and the remedy, in this order', async () => {
    const lines = await linesOf('run missed.yaml')
    const places = [
      /^FAIL {2}Checkout/,
      /✗ availability\(checkout\) >= 99\.99% +99\.96\d*% \(exact formula\)/,
      /a month, 3\.\d times the error budget of 4m 19s/,
      /caused by +cache crashes .* single point of failure/,
      /would help +Add a second cache node, if cache holds no data/,
      /✓ outages\(sessions\) <= 99 +[\d.]+ a year/,
      /no target for +edge /,
      /^FAIL {2}1 of 2 targets is missed/,
    ].map(pattern => lines.findIndex(line => pattern.test(line)))
    expect(places[0]).toBe(0)
    expect(places).toEqual(places.toSorted((a, b) => a - b))
    expect(places.at(-1)).toBe(lines.length - 1)
    expect((await nines('run missed.yaml --details')).out).toMatch(/the simulation gives 99\.96\d*% \(95% CI /)
  })

  costly.each(pinnedNames)('fits one screen for %s', name => {
    expect(renderText(reportOf(name)).split('\n').length - 1).toBeLessThanOrEqual(30)
  })

  it('counts the targets that are met instead of growing, and --details has them all', async () => {
    const lines = await linesOf('run many.yaml')
    expect(lines.length).toBeLessThanOrEqual(28)
    expect(lines[2]).toContain('✗ longest-outage(checkout)')
    expect(lines.join('\n')).toContain('✓ 21 more targets')
    const { out } = await nines('run many.yaml --details')
    expect(many.filter(text => !out.includes(text))).toEqual([])
    expect(out).toMatch(/MTTF[\s\S]*MTTR[\s\S]*fingerprint/)
  })

  it('gives every downtime the same period', async () => {
    const periods = async (file: string) =>
      new Set((await nines(`run ${file} --details`)).out.match(/(?<=\d(?:[smh]|ms)) a (month|year)/g))
    expect(await periods('missed.yaml')).toEqual(new Set([' a month']))
    expect(await periods('yearly.yaml')).toEqual(new Set([' a year']))
  })

  costly('leads with the service that users see if there is no target', async () => {
    const lines = await linesOf('run open.yaml')
    expect(lines[2]).toContain('availability(checkout)')
    expect(lines.at(-1)).toMatch(/^DONE {2}The scenario has no target/)
  })

  it('gives the downtime of a scripted fault, not an availability', async () => {
    expect((await linesOf('run drill.yaml'))[2]).toMatch(/downtime of site +20m in a trial of 1d$/)
  })

  it('explains failed requests, also where the workload has the name of its service', async () => {
    expect((await nines('run slow.yaml')).out).toMatch(
      /requests failed in a trial: timeout[\s\S]*caused by +web-1 slows down/,
    )
  })

  it('names a remedy for the longest phase where formulas have no advice', async () => {
    expect((await nines('run many.yaml')).out).toMatch(/would help +Repair sooner/)
  })

  costly('suggests a comparison of balancers that works, where a result has no advice', async () => {
    const result = await json('run slow.yaml')
    const expectations = result.expectations.map(({ advice: _, ...target }) => target)
    const [, command] = /nines (compare .*)/.exec(renderText({ ...result, expectations }))!
    expect(await nines(`${command} --dry-run`)).toMatchObject({ code: 0, err: '' })
  })

  it('names the main cause with --quiet', async () => {
    expect((await nines('run missed.yaml -q')).out).toMatch(/^FAIL .*% caused by: cache crashes\n$/)
  })

  it.each([
    ['sentinel-stale-replica', /careless: 40 of 40 failovers lost writes/, 'lost writes'],
    ['fencing', /plain: \d+ stale writes/, 'stale writes'],
  ])('says beside the verdict what %s does to data', (name, first, last) => {
    const lines = renderText(reportOf(name)).trimEnd().split('\n')
    expect(lines.slice(1, 4).join('\n')).toMatch(first)
    expect(lines.at(-1)).toContain(`met, but with ${last}`)
  })
})
