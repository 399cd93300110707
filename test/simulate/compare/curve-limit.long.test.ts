import { describe, expect, it } from 'vitest'
import { folder, server } from '../../support/comparing.js'

/** Erlang's B, by its recursion: the share of requests that find all slots busy. */
function erlangB(slots: number, load: number): number {
  let lost = 1
  for (let n = 1; n <= slots; n++) lost = (load * lost) / (n + load * lost)
  return lost
}

const pool = (more = '', nodes = '{}') => `version: 1
name: Pool
horizon: 2m
nodes: { web: ${nodes} }
services: { api: { on: web, concurrency: 10, queue: 0, balancer: { health-check: { haproxy: { inter: 500ms } } } } }
workload: { users: { to: api, arrivals: 10/s, service: { exponential: 100ms }, timeout: 5s } }
expect: ['request-availability(users) >= 90%']
${more}`

const LOADS = '--vary workload.users.arrivals=20/s..200/s'

const numbersWith = ({ variants, axes }, verdict: string): number[] =>
  variants.filter(({ targets }) => targets[0].verdict === verdict).map(({ at }) => axes[0].numbers[at[0]])

describe('the limit of a load', () => {
  it.each(['1', '2', '3'])('is that of Erlang, within 5% on each side, with the seed %s', async seed => {
    const limit = 75.1
    expect(erlangB(10, limit / 10)).toBeCloseTo(0.1, 3)
    const result = await folder({ 'a.yaml': pool() }).json(`compare a.yaml ${LOADS} --seed ${seed}`)
    const [met, missed] = [Math.max(...numbersWith(result, 'pass')), Math.min(...numbersWith(result, 'fail'))]
    expect(met).toBeLessThan(limit)
    expect(met).toBeGreaterThan(0.95 * limit)
    expect(missed).toBeGreaterThan(limit)
    expect(missed).toBeLessThan(1.05 * limit)
  })

  it('has more trials beside it than at the ends of the range', async () => {
    const { variants } = await folder({ 'a.yaml': pool() }).json(`compare a.yaml ${LOADS}`)
    expect([variants[0].trials, variants.at(-1).trials]).toEqual([3, 3])
    expect(variants.findLast(({ targets }) => targets[0].verdict === 'pass').trials).toBeGreaterThanOrEqual(6)
  })

  it('names what is saturated, and the page draws it', async () => {
    const text = pool('faults: { loss: { at: 10s, for: 100s, crash: web-1 } }', '{ count: 2 }').replace('90%', '85%')
    const { nines, files } = folder({ 'a.yaml': text })
    const { out } = await nines(`compare a.yaml ${LOADS}`)
    expect(out).toContain('the 10 slots of api while web-1 is down')
    const [, met] = /85% is met up to arrivals=(\S+):/.exec(out)
    await nines(`compare a.yaml ${LOADS} -o a.html`)
    expect(files['a.html']).toContain(`met up to ${met}</text>`)
  })

  it('names the target that breaks first', async () => {
    const text = pool().replace("expect: ['", "expect: ['request-availability(users) >= 50%', '")
    const { out } = await folder({ 'a.yaml': text }).nines(`compare a.yaml ${LOADS} -q`)
    expect(out.replace(/\s+/g, ' ')).toMatch(/both targets are met up to .*\(users\) >= 90% breaks first/)
  })

  it('is not searched with --points', async () => {
    const { axes } = await folder({ 'a.yaml': pool() }).json(`compare a.yaml ${LOADS} --points 3 --max-trials 3`)
    expect(axes[0].labels).toEqual(['20/s', '110/s', '200/s'])
  })
})

describe('the limit of a repair time', () => {
  it('is that of mttr / (mtbf + mttr)', async () => {
    const { json } = folder({ 'a.yaml': server("expect: ['availability(shop) >= 99.9%']") })
    const result = await json('compare a.yaml --vary nodes.web.mttr=5m..10h')
    const limit = (30 * 86_400) / 999
    const [met, missed] = [Math.max(...numbersWith(result, 'pass')), Math.min(...numbersWith(result, 'fail'))]
    expect([met < limit, limit < missed, missed <= 1.05 * met]).toEqual([true, true, true])
  })

  it('is told with a second crossing', async () => {
    const targets = "expect: ['availability(shop) >= 99.5%', 'availability(shop) <= 99.9%']"
    const { out } = await folder({ 'a.yaml': server(targets) }).nines('compare a.yaml --vary nodes.web.mttr=5m..10h')
    expect(out.replace(/\s+/g, ' ')).toMatch(/further on, the targets are missed at .*met from .*crosses once more/)
  })
})
