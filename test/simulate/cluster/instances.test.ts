// Several balancers, members of different sizes, and what HAProxy learns from requests.

import { describe, expect, it } from 'vitest'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { gapsOfRun } from '../../../src/simulate/study/index.js'
import { scenarioOf } from '../../support/durability.js'
import { failedShareOf, printedBy, runOf } from '../../support/request-runs.js'

const shareOfLast = ({ services: [{ traffic }] }) => traffic.members.at(-1).attempts / traffic.attempts
const failedInTrial = ({ workloads: [{ failed }], trials }) => failed / trials.done

describe('instances of a balancer', () => {
  const slowServer = (policy, instances, horizon = '3m') => `horizon: ${horizon}\ntrials: 2
nodes: { fast: { count: 3 }, slow: { speed: 0.33 } }
services: { web: { on: [fast, slow], balancer: { policy: ${policy}, instances: ${instances} } } }
workload: { users: { to: web, arrivals: 100/s, service: { exponential: 10ms }, timeout: 5s } }`

  // nginx 1.22.1 with 20 workers, and the same with a shared `zone`.
  it.each([
    [20, 0.231],
    [1, 0.171],
  ])('%i of nginx send a slow server the share %d that was recorded', async (instances, share) => {
    const result = await runOf(slowServer('{ nginx: { method: least-conn } }', instances))
    expect(Math.abs(shareOfLast(result) - share)).toBeLessThan(0.005)
  })

  // The p99 of an independent simulation with twenty balancers. For least connections it depends on how ties are broken.
  it.each([
    ['power-of-two', 255_000],
    ['round-robin', 300_000],
  ])('twenty of %s have a p99 of about %i µs', async (policy, p99) => {
    const { workloads } = await runOf(slowServer(policy, 20, '20m'))
    expect(Math.abs(workloads[0].latency.p99 / p99 - 1)).toBeLessThan(0.1)
  })

  it('of the plain rule choose as those of nginx do', async () => {
    const [plain, nginx] = await Promise.all(
      ['least-connections', '{ nginx: { method: least-conn } }'].map(policy => runOf(slowServer(policy, 20, '20s'))),
    )
    expect(shareOfLast(plain)).toBe(shareOfLast(nginx))
  })

  it('give the result of a file without the key, if there is one', async () => {
    const stated = slowServer('power-of-two', 1, '10s')
    expect((await runOf(stated)).fingerprint).toBe((await runOf(stated.replace(', instances: 1', ''))).fingerprint)
  })

  it('each get the answers to their own probes', async () => {
    expect(shareOfLast(await runOf(slowServer('prequal', 20, '20s')))).toBeLessThan(0.1)
  })

  const broken = (policy, instances, more = '') => `horizon: 9s\nwarmup: 0s\ntrials: 3
nodes: { web: { count: 4 } }
services: { api: { on: web, concurrency: 9, balancer: { policy: ${policy}, instances: ${instances}${more} } } }
workload: { users: { to: api, arrivals: 200/s } }
faults: { dead: { at: 0s, for: 1m, kill-process: web-1 } }`

  it.each([
    ['five errors in Envoy', '{ envoy: { outliers: { max-ejected: 50% } } }', 5],
    ['`max-fails` in nginx', '{ nginx: { next-tries: 1, servers: { web: { max-fails: 3 } } } }', 3],
  ])('each need %s', async (_, policy, errors) => {
    // A request may be sent while the last error is on its way.
    const failed = failedInTrial(await runOf(broken(policy, 8)))
    expect(failed).toBeGreaterThanOrEqual(8 * errors)
    expect(failed).toBeLessThan(8 * errors + 1)
  })

  it('all hear of a health check', async () => {
    const { workloads } = await runOf(`horizon: 20s\ntrials: 1
nodes: { web: { count: 2 } }
services: { api: { on: web, balancer: { instances: 50, health-check: { heartbeat: 100ms, detector: { missed: 2 } } } } }
workload: { users: { to: api, arrivals: 50/s } }
faults: { dead: { at: 1s, for: 19s, crash: web-1 } }`)
    // Half of the requests of 0.3 s are 7.5.
    expect(workloads[0].failed).toBeLessThan(20)
  })

  it.each([
    [broken('round-robin', 0), /S10\d.*instances/],
    [broken('round-robin', 1001), /1,?000/],
    [broken('nearest', 2), /several `instances` are not supported with `policy: nearest`/],
    [broken('haproxy', 2, ', health-check: { haproxy: { observe: layer7 } }'), /not supported with `observe`/],
  ])('are refused with the reason (%#)', async (text, reason) => {
    expect(await printedBy('run a.yaml', text)).toMatch(reason)
  })

  it.each([
    ['least-connections', 3, true],
    ['least-connections', 1, false],
    ['random', 3, false],
    ['{ policy: least-connections, instances: 1 }', 3, false],
  ])('are asked for under %s with %i callers: %s', (balancer, callers, isAsked) => {
    const scenario = scenarioOf(`horizon: 1s\nnodes: { app: { count: ${callers} }, web: { count: 2 } }
services: { front: { on: app, calls: [api] }, api: { on: web, balancer: ${balancer} } }
workload: { users: { to: front, arrivals: 5/s } }`)
    const plan = compile(scenario)
    const study = { plan, trials: [runTrial(plan, '0', 1)] }
    const gaps = gapsOfRun(study, { metric: 'request-availability', subject: 'users', quantile: 0 })
    expect(gaps.some(({ why }) => why.includes('states no `instances`'))).toBe(isAsked)
  })
})

describe('members of different sizes', () => {
  const twoSizes = concurrency => `horizon: 10m\ntrials: 4
nodes: { big: {}, small: {} }
services: { web: { on: [big, small], concurrency: ${concurrency}, queue: 0, balancer: random } }
workload: { users: { to: web, arrivals: 50/s, service: { exponential: 100ms }, timeout: 10s } }`

  function erlangLoss(slots, erlangs) {
    let loss = 1
    for (let k = 1; k <= slots; k++) loss = (erlangs * loss) / (k + erlangs * loss)
    return loss
  }

  it("lose requests and are busy as Erlang's loss formula says", async () => {
    const result = await runOf(twoSizes('{ big: 8, small: 2 }'))
    const losses = [8, 2].map(slots => erlangLoss(slots, 2.5))
    const [big, small] = [8, 2].map((slots, m) => (2.5 * (1 - losses[m])) / slots)
    const { members, imbalance } = result.services[0].traffic
    expect(failedShareOf(result)).toBeCloseTo((losses[0] + losses[1]) / 2, 2)
    expect(members[0].utilization).toBeCloseTo(big, 2)
    expect(members[1].utilization).toBeCloseTo(small, 2)
    expect(imbalance.interval.value).toBeCloseTo((2 * small) / (big + small), 1)
  })

  it.each([
    ['{ big: 8 }', /S297.*has no number for `small`/],
    ['{}', /S297/],
    ['{ big: 8, small: 0 }', /S10\d/],
    ['{ big: 8, smal: 2 }', /did you mean `small`/],
  ])('refuse %s', async (concurrency, reason) => {
    expect(await printedBy('run a.yaml', twoSizes(concurrency))).toMatch(reason)
  })
})

describe('HAProxy', () => {
  const observing = (options, effect) => `horizon: 8s\nwarmup: 0s\ntrials: 2
nodes: { web: { count: 2 } }
services:
  api: { on: web, concurrency: 9, balancer: { policy: { haproxy: { retries: 0 } }, health-check: { haproxy: { inter: 1h, ${options} } } } }
workload: { users: { to: api, arrivals: { regular: 20/s } } }
faults: { bad: { at: 1010ms, for: 1m, ${effect} } }`
  const KILL = 'kill-process: web-1'
  const ERRORS = 'errors: { service: api, share: 100% }'

  it.each([
    ['observe: layer7, on-error: mark-down', 10],
    ['observe: layer4, on-error: mark-down, error-limit: 4', 4],
  ])('with %s loses %i requests to a dead process', async (options, failed) => {
    expect(failedInTrial(await runOf(observing(options, KILL)))).toBe(failed)
  })

  it('counts no error that a connection has carried under layer4', async () => {
    const kindsOf = async layer =>
      (await runOf(observing(`observe: ${layer}, on-error: mark-down`, ERRORS))).workloads[0].errors.map(e => e.kind)
    expect(await kindsOf('layer4')).not.toContain('no-backend')
    expect(await kindsOf('layer7')).toContain('no-backend')
  })

  it('checks after `fastinter` once the limit of errors is reached', async () => {
    // The ten errors take a second, and the check follows before the next request to that server.
    const result = await runOf(observing('observe: layer7, on-error: fastinter, fastinter: 20ms, fall: 1', KILL))
    expect(failedInTrial(result)).toBe(10)
  })

  const queueing = (option, horizon, more = '') => `horizon: ${horizon}\nwarmup: 0s\ntrials: 2\nnodes: { web: {} }
services: { api: { on: web, concurrency: 9, balancer: { policy: { haproxy: { ${option} servers: { web: { maxconn: 1 } } } } } } }
workload: { users: { to: api, arrivals: { regular: 1/s }, service: { constant: 2s }, timeout: 2500ms } }\n${more}`

  // The server can do half of the requests. With a limit of their own, waits do not shorten the time for the work.
  it('with `queue-timeout` fails only the requests that wait too long', async () => {
    const result = await runOf(queueing('queue-timeout: 1500ms,', '100s'))
    expect(result.workloads[0].errors.map(({ kind }) => kind)).toEqual(['queue-timeout'])
    expect(failedShareOf(result)).toBeCloseTo(0.5, 1)
    expect(failedShareOf(await runOf(queueing('', '100s')))).toBeGreaterThan(0.9)
  })

  it('does not pass while requests pile up under a long `queue-timeout`', async () => {
    const result = await runOf(queueing('queue-timeout: 1h,', '30m', 'expect: [request-availability(users) >= 90%]'))
    expect(result.workloads[0].failed).toBe(0)
    expect(result.verdict).not.toBe('pass')
  })
})
