import { expect, it } from 'vitest'
import { SeedTree } from '../../src/base/random/index.js'
import { YEAR } from '../../src/base/units/index.js'
import { compile, restoreWorld, runTrial, startWorld, summarise } from '../../src/simulate/cluster/index.js'
import { runStudy } from '../../src/simulate/study/index.js'
import { costly, everyNth } from '../support/costly.js'
import { sized } from '../support/effort.js'
import { loaded, risk, solved } from '../support/partial-outages.js'
import { meanOver, ofService, trialsOf } from '../support/trials.js'

/** Six services, each made of nodes, of earlier services or of nothing, with dependencies and partial outages. */
function generated(seed: number): string {
  const stream = new SeedTree(`${seed}`).stream('partial outages')
  const pick = <T>(...all: T[]): T => all[Math.floor(stream.unit() * all.length)]
  const faults: string[] = []
  const services = Array.from({ length: 6 }, (_, s) => {
    const earlier = Array.from({ length: s }, (_, other) => `s${other}`)
    const members = s < 3 ? [] : earlier.filter(() => stream.unit() < 0.6)
    const body =
      members.length > 1 ? [`of: [${members}]`, `needs: ${pick('1', '2', 'all')}`] : pick([], ['on: n', 'needs: 2'])
    const others = earlier.filter(one => !members.includes(one) && stream.unit() < 0.4)
    if (others.length > 0)
      body.push(`depends-on: { ${others.map(one => `${one}: ${pick('hard', 'soft')}`).join(', ')} }`)
    for (const name of pick(['a'], ['a', 'b'])) {
      const when = pick('mtbf: 30h, for: 1h..5h', 'mtbf: 50h, repair: { detect: 1h..3h, repair: { exponential: 4h } }')
      faults.push(risk(`${name}${s}`, when, `s${s}`, pick('5%', '30%', '80%', '100%')))
    }
    return `\n  s${s}: { ${body.join(', ')} }`
  })
  return `horizon: 60d\nstart: steady\nnodes: { n: { count: 3, mtbf: 40h, mttr: 4h } }\nservices:${services.join('')}\nfaults:${faults.join('')}`
}

it.each(everyNth(8, sized([1, 2], [1, 2, 3, 4, 5])))('formulas agree with trials of generated scenario %i', seed => {
  const text = generated(seed)
  const { scenario } = loaded(text)
  const trials = trialsOf(scenario, 40)
  const begun = one => one.outages - Number(one.downAtStart)
  const missed = scenario.services.flatMap(({ id }, s) => {
    const perYear = (ofService(trials, s).reduce((sum, one) => sum + begun(one) / one.measured, 0) / 40) * YEAR
    return [`outages(${id}) <= ${0.9 * perYear}`, `outages(${id}) >= ${1.1 * perYear}`]
  })
  const { services, expectations } = solved(`expect: [${missed.join(', ')}]\n${text}`)
  expect(expectations.map(({ verdict }) => verdict)).not.toContain('pass')
  for (const [s, { total, degraded, outages }] of services.entries()) {
    const own = ofService(trials, s)
    const z = (truth: number, of: (one: (typeof own)[number]) => number) =>
      Math.abs(meanOver(own.map(one => of(one) / one.measured)).z(truth))
    expect(
      z(total, one => one.downtime),
      `s${s} of ${text}`,
    ).toBeLessThan(4)
    if (degraded) expect(z(degraded, one => one.degraded)).toBeLessThan(4)
    if (scenario.services.slice(0, s + 1).every(({ of }) => of === undefined))
      expect(z(outages!.perYear / YEAR, begun)).toBeLessThan(4)
  }
})

costly.each(['true', 'false'])('a standby with failback: %s has the share of its active member', failback => {
  const text = `horizon: 1y
services:
  east: {}
  west: {}
  site: { of: [east, west], standby: { detector: { timeout: 3s }, failback: ${failback} } }
faults:${risk('a', 'mtbf: 5d, for: 1h', 'east', '100%')}${risk('b', 'mtbf: 10d, for: 1h', 'west', '100%')}${risk('c', 'mtbf: 1d, for: 1h', 'west', '50%')}`
  const found = meanOver(ofService(trialsOf(loaded(text).scenario, 40), 2).map(one => one.downtime / one.measured))
  expect(Math.abs(found.z(solved(text).services[2].total))).toBeLessThan(4)
})

const provider = (keys: string, faults: string) => `${keys}
nodes: { web: { count: 2 } }
services: { psp: { of: [east, west], needs: all }, east: {}, west: { depends-on: east }, shop: { on: web, concurrency: 50, calls: [{ to: psp, retries: 1 }] } }
workload: { users: { to: shop, arrivals: 20/s, retries: 2 } }
faults:${faults}`
const incidents = risk('a', 'mtbf: 3h, for: 30m', 'east', '20%') + risk('b', 'mtbf: 8h, for: 10m', 'west', '100%')

costly('sampled requests to a provider without nodes fail by its downtime, whatever the retries', async () => {
  const { scenario } = loaded(provider('horizon: 2d\ntrials: 4\ntraffic: { sampled: { precision: 20% } }', incidents))
  const { services, workloads } = await runStudy(scenario, { workers: 1, file: 'x.yaml' })
  expect(workloads[0].unavailability.value / services[0].unavailability.value).toBeCloseTo(1, 1)
})

it('a rare fault of a provider that no trial saw leaves the verdicts on requests open', async () => {
  const targets = 'expect: [request-availability(users) >= 99.9%, "good-minutes(users, 5%) >= 99.9%"]'
  const keys = `horizon: 1d\ntrials: 5\nstart: steady\ntraffic: { sampled: { floor: 0.01% } }\n${targets}`
  const { scenario } = loaded(provider(keys, risk('a', 'mtbf: 1y, for: 2d', 'east', '50%')))
  const { workloads, expectations } = await runStudy(scenario, { workers: 1, file: 'x.yaml' })
  expect([workloads[0].failed, ...expectations.map(({ verdict }) => verdict)]).toEqual([0, 'unknown', 'unknown'])
  const brief = loaded(provider(keys, risk('a', 'mtbf: 1y, for: 2m', 'east', '50%'))).scenario
  expect((await runStudy(brief, { workers: 1 })).expectations.map(({ verdict }) => verdict)).toEqual(['pass', 'pass'])
})

it('requests to a provider continue from a snapshot', () => {
  const plan = compile(loaded(provider('horizon: 20s', risk('a', 'mtbf: 2s, for: 2s', 'east', '50%'))).scenario)
  let world = startWorld(plan, 'seed', 1)
  for (let at = 0; at < plan.to; at += 777_777) {
    world.run(at)
    world = restoreWorld(plan, 'seed', JSON.parse(JSON.stringify(world.snapshot())))
  }
  world.run(plan.to)
  expect(summarise(world).workloads).toEqual(runTrial(plan, 'seed', 1).workloads)
})
