import { expect, it } from 'vitest'
import { blamedIn } from '../../support/request-runs.js'
import { studyOf } from '../../support/studies.js'

const api = (fault: string, arrivals = '75/s') => `horizon: 3m
trials: 1
nodes: { worker: { count: 4 }, redis: {}, pg: {}, other: {} }
kubernetes:
  deployments:
    api: { on: worker, replicas: 2, start: 90s, pre-stop: 5s, readiness-probe: {}, autoscaler: { min-replicas: 2, max-replicas: 10, target: 60% } }
services:
  mobile: { on: api, concurrency: 2, queue: 100, calls: [{ to: cache, service: 1ms, timeout: 50ms, fallback: { to: db, service: 15ms } }] }
  cache: { on: redis, concurrency: 4 }
  db: { on: pg, concurrency: 8 }
workload: { users: { to: mobile, arrivals: ${arrivals}, service: { exponential: 20ms }, timeout: 2s } }
faults: { trouble: { at: 20s, for: 2m, ${fault} } }`

it.each(['crash: redis', 'slow: redis, factor: 45', 'slow: worker, factor: 4'])(
  'failures while an autoscaler reacts to `%s` are charged to that fault',
  async fault => {
    const result = await studyOf(api(fault))
    expect(result.workloads[0].failed).toBeGreaterThan(1000)
    expect(blamedIn(result)).toEqual(['trouble'])
  },
)

it('failures in a rush are not charged to a fault elsewhere', async () => {
  const rush = '{ flash: { rate: 75/s, peak: 250/s, at: 30s, rise: 5s, for: 2m } }'
  const blamed = blamedIn(await studyOf(api('crash: other', rush)))
  expect(blamed).toContain('autoscaler/api')
  expect(blamed).not.toContain('trouble')
})
