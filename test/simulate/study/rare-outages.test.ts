import { describe, expect, it } from 'vitest'
import type { RunResult } from '../../../src/results/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'

/** These tests are about the bound on what plain trials lack, so those without heartbeats force no failure. */
async function study(text: string, trials: number, seed = 'rare', precision = 0): Promise<RunResult> {
  const { scenario, problems } = loadScenario(`version: 1\nname: rare\n${text}`, 'rare.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  const fidelity = scenario.detectors.length === 0 ? 'full' : 'leap'
  return runStudy(scenario, { workers: 1, file: 'rare.yaml', seed, trials, precision, fidelity, trialsOnly: true })
}

const noteOf = ({ notes }: RunResult, code: string): string => notes.find(note => note.code === code)?.message ?? ''

/** Short crashes every month, and a site that is lost for three days once in 25 years. */
const site = `horizon: 1y
start: steady
zones: { a: { mtbf: 25y, mttr: 3d } }
nodes: { web: { in: a, mtbf: 30d, mttr: 10m } }
services: { web: { on: web } }
`

describe('an outage too rare to be seen', () => {
  // Down for 3 days in 25 years and for 10 minutes in 30 days, one beside the other.
  const lost = 3 / (25 * 365 + 3)
  const truth = lost + ((1 - lost) * 10) / (30 * 1440 + 10)

  it('is in the interval, so that a target does not pass by luck', async () => {
    for (let i = 0; i < 10; i++) {
      const result = await study(`${site}expect: [availability(web) >= 99.95%]`, 20, `seed ${i}`)
      const { low, high } = result.services[0].unavailability
      expect(low).toBeLessThan(truth)
      expect(high).toBeGreaterThan(truth)
      expect(result.verdict).toBe('unknown')
      // Where the site was lost, what was seen says so by itself.
      if (result.domains[0].failures > 0) continue
      expect(noteOf(result, 'R413')).toMatch(
        /^availability\(web\) >= 99.95%: inconclusive because of zone a: power \(0.8 outages expected in these trials\); about [\d,]+ more trials/,
      )
    }
  })

  it('does not change the verdict of a target that holds even with it', async () => {
    const result = await study(`${site}expect: [availability(web) >= 99.9%, downtime(web) <= 8h]`, 20, 'a')
    expect(result.verdict).toBe('pass')
    expect(noteOf(result, 'R413')).toBe('')
  })

  it('keeps those targets on outage lengths open that it could break', async () => {
    // The mean outage is (3 d / 25 y + 10 min / 30 d) / (1 / 25 y + 1 / 30 d) = 24 min.
    const promises = 'longest-outage(web) <= 1d, mean-outage(web) <= 20m, longest-outage(web) <= 30d'
    const result = await study(`${site}expect: [${promises}]`, 4, 'quiet')
    expect(result.expectations.map(({ verdict }) => verdict)).toEqual(['unknown', 'unknown', 'pass'])
    expect(noteOf(result, 'R413')).toContain(
      'zone a: power (0.16 outages expected in these trials); about 250 more trials would decide it, or a horizon of 63y',
    )
  })

  it('of a node or a domain counts for a target on that node or domain', async () => {
    const result = await study(`${site}expect: [availability(web) >= 99.95%, availability(a) >= 99.99%]`, 20, 'seed 0')
    expect(result.expectations.map(({ verdict }) => verdict)).toEqual(['unknown', 'unknown'])
    expect(result.nodes[0].unavailability.high).toBeGreaterThan(truth)
  })

  it('asks for as many more trials for a node as for its service, and for many more for a domain', async () => {
    const named = site.replace('services: { web:', 'services: { shop:')
    const promises = 'availability(shop) >= 99.95%, availability(web) >= 99.95%, availability(a) >= 99.95%'
    const result = await study(`${named}expect: [${promises}]`, 20, 'seed 2')
    expect(result.domains[0].failures).toBe(0)
    const [service, node, domain] = result.expectations.map(({ moreTrials }) => moreTrials!)
    expect(node).toBe(service)
    // To tell 3 days in 25 years from 0.05 % takes ten losses of the site at least.
    for (const trials of [service, domain]) expect(trials).toBeGreaterThan(250)
  })

  it('counts as degraded time for each soft dependency of a service', async () => {
    const shop = `horizon: 1y
start: steady
nodes: { web: {}, mail: { mtbf: 100y, mttr: 10d }, search: { mtbf: 100y, mttr: 10d } }
services:
  mail: { on: mail }
  search: { on: search }
  shop: { on: web, depends-on: { mail: soft, search: soft } }
`
    const { services } = await study(`${shop}expect: [degraded(shop) <= 0.001%]`, 2)
    expect(services[2].degraded).toMatchObject({ value: 0 })
    expect(services[2].degraded!.high).toBeGreaterThan((2 * 10) / 36510 - 1e-6)
  })

  it('keeps a study going until its precision rests on enough of them', async () => {
    const result = await study(site, 400, 'precise', 0.1)
    expect(result.trials).toMatchObject({ done: 400, stopped: 'count' })
    expect(noteOf(result, 'R414')).toMatch(/^the precision of ± 10% was not reached for web \(± \d+%\)$/)
  })
})

describe('a precision', () => {
  const both = `horizon: 1y
nodes: { often: { mtbf: 5d, mttr: 1h }, seldom: { mtbf: 100d, mttr: 1h } }
services: { often: { on: often }, seldom: { on: seldom } }
`
  it('is reached by every service that an expectation names', async () => {
    const one = await study(`${both}expect: [availability(often) >= 90%]`, 1000, 'both', 0.1)
    const two = await study(
      `${both}expect: [availability(often) >= 90%, availability(seldom) >= 90%]`,
      1000,
      'both',
      0.1,
    )
    expect(one.trials.stopped).toBe('precision')
    expect(two.trials.stopped).toBe('precision')
    expect(two.trials.done).toBeGreaterThan(4 * one.trials.done)
    for (const { unavailability } of two.services) {
      expect(unavailability.high - unavailability.low).toBeLessThanOrEqual(0.2 * unavailability.value)
    }
  })
})

describe('requests of which none failed', () => {
  const asked = (nodes: string, traffic = ''): string => `horizon: 10m
start: steady
${traffic}nodes: { web: ${nodes} }
services: { web: { on: web } }
workload: { u: { to: web, arrivals: { poisson: 5/s } } }
expect: [request-availability(u) >= 99.9%]
`
  it.each(['', 'traffic: sampled\n'])('would have failed together in an outage %s', async traffic => {
    const result = await study(asked('{ mtbf: 5d, mttr: 30m }', traffic), 4)
    expect(result.workloads[0].failed).toBe(0)
    // Half an hour in 120.5 hours.
    expect(result.workloads[0].unavailability.high).toBeGreaterThan(0.5 / 120.5)
    expect(result.verdict).toBe('unknown')
    expect(noteOf(result, 'R413')).toContain('web: crash')
  })

  it('count one by one where nothing can take the service down', async () => {
    const result = await study(asked('{}'), 2)
    expect(result.workloads[0].unavailability.high).toBeLessThan(0.001)
    expect(result.verdict).toBe('pass')
  })
})

describe('false suspicions', () => {
  const watched = (fault: string): string => `horizon: 1d
nodes: { a: { count: 5 } }
detectors: { d: { on: a, heartbeat: 1m, timeout: 10m } }
faults: { cut: { mtbf: 300d, for: ${fault}, partition: [[a-1]] } }
expect: [false-suspicions(d) <= 5]
`
  it('come in bursts, of which none may have been seen', async () => {
    const result = await study(watched('1h'), 365, 'b')
    expect(result.detectors[0].falseSuspicions % 8).toBe(0)
    const { low, high } = result.expectations[0].observed!
    // Four pairs, both ways, every 300 days.
    expect(low).toBeLessThan((8 * 365) / 300)
    expect(high).toBeGreaterThan((8 * 365) / 300)
    expect(result.verdict).toBe('unknown')
  })

  it('are none where a cut is over before a detector gives up', async () => {
    expect((await study(watched('1m'), 365)).verdict).toBe('pass')
  })
})
