import { describe, expect, it } from 'vitest'
import { renderResults, runStudy } from '../../../src/index.js'
import { loaded, written } from '../../support/stories.js'

const USERS = 'workload: { users: { to: shop, arrivals: { regular: 10/s }, service: 10ms, timeout: 1s } }'
const ROOM = 'autoscaler: { min-replicas: 3, max-replicas: 10 }'

const onPods = (services: string, set = ROOM, rest = '', kind = 'deployments'): string =>
  `nodes: { worker: { count: 3 } }\nkubernetes: { ${kind}: { web: { on: worker, replicas: 3, ${set} } } }
services: { ${services} }\n${USERS}\n${rest}`

const run = (text: string) => runStudy(written(text, '20s'), { trials: 2, workers: 1, file: 'story.yaml' })

describe('a slot without a pod', () => {
  it.each(['envoy', 'finagle'])('gets no request from %s, and causes no panic', async policy => {
    const { workloads, services } = await run(onPods(`shop: { on: web, balancer: { policy: ${policy} } }`))
    expect([workloads[0].failed, services[0].panics]).toEqual([0, undefined])
  })

  it('is no idle member', async () => {
    const { traffic } = (await run(onPods('shop: { on: web }'))).services[0]
    expect(traffic!.members.map(({ id }) => id)).toEqual(['web-1', 'web-2', 'web-3'])
    expect(traffic!.imbalance.work).toBeCloseTo(1, 1)
  })

  it('does not lower the utilisation of the pod that comes later', async () => {
    const scale = 'operations: [{ at: 10s, scale: { web: 4 } }]'
    const { members } = (await run(onPods('shop: { on: web }', '', scale))).services[0].traffic!
    // A quarter of 10 requests a second, of 10 ms each.
    expect(members[3].utilization).toBeCloseTo(0.025, 2)
  })

  it.each([
    [3, true],
    [6, false],
  ])('does not count for the six hosts that Envoy needs to keep to zones, with %i replicas', (replicas, warns) => {
    const { problems } = loaded(`zones: { a: {}, b: {} }\nnodes: { worker: { count: 2, spread: zones } }
kubernetes: { deployments: { web: { on: worker, replicas: ${replicas} } } }
services: { shop: { on: web, balancer: { policy: { envoy: { zone-aware: { here: a, clients: { a: 1, b: 1 } } } } } } }\n${USERS}`)
    expect(problems.some(({ code }) => code === 'S395')).toBe(warns)
  })

  const calling = 'shop: { on: worker, calls: [{ to: cache, each: true, service: 1ms }] }, cache: { on: web }'

  it('is not asked by a call with `each`', async () => {
    const { workloads, calls } = await run(onPods(calling))
    expect(workloads[0].failed).toBe(0)
    expect(calls![0].requests / workloads[0].requests).toBeCloseTo(3, 1)
  })

  it('is asked by such a call if a replica of a StatefulSet belongs there', async () => {
    const fault = 'faults: [{ at: 0s, for: 1h, hang-process: web-2 }]'
    const probe = 'readiness-probe: { period: 1s, failure-threshold: 1 }'
    const [{ failed, requests }] = (await run(onPods(calling, probe, fault, 'stateful-sets'))).workloads
    expect(failed).toBe(requests)
  })
})

describe('a panic of Envoy', () => {
  const withDead = (dead: string, settings = ''): string => `nodes: { web: { count: 4 } }
services: { shop: { on: web, balancer: { policy: { envoy: { ${settings} } }, health-check: { envoy: { interval: 100ms, timeout: 100ms } } } } }
faults: [{ at: 0s, for: 1h, crash: [${dead}] }]\n${USERS}`

  it('is named where fewer than half of the hosts are healthy', async () => {
    const result = await run(withDead('web-1, web-2, web-3'))
    expect(result.services[0].panics! / result.services[0].traffic!.attempts).toBeGreaterThan(0.9)
    expect(renderResults(result)).toMatch(/Envoy was in panic for \d+% of the attempts at shop/)
    expect(result.workloads[0].charges!.map(({ id }) => id)).not.toContain('network-latency')
  })

  it('is named where it refuses the requests', async () => {
    const { notes } = await run(withDead('web-1, web-2, web-3', 'fail-on-panic: true'))
    expect(notes.find(({ code }) => code === 'R533')?.message).toContain('refused them')
  })

  it('is named with sampled traffic', async () => {
    const { notes } = await run(
      `${withDead('web-1, web-2, web-3')}\ntraffic: { sampled: { requests: 10000, precision: 30% } }`,
    )
    expect(notes.map(({ code }) => code)).toContain('R533')
  })

  it('is not named where half are', async () => {
    const { services, notes } = await run(withDead('web-1, web-2'))
    expect([services[0].panics, notes.some(({ code }) => code === 'R533')]).toEqual([undefined, false])
  })
})
