// A sample begins without the ejections of earlier faults, which grow from 30 s to 300 s.
import { expect, it } from 'vitest'
import { runOf } from '../../support/request-runs.js'

const behindEnvoy = (outliers, target) => `horizon: 1d\ntrials: 20\ntraffic: sampled
nodes: { web: { count: 3, mtbf: 1d, mttr: 2m } }
services: { api: { on: web, concurrency: 9, balancer: { policy: { envoy: { outliers: { max-ejected: 100%, ${outliers} } } } } } }
workload: { users: { to: api, arrivals: 1/s } }
expect: ["${target}"]`

it('a sample decides a share of failed requests only within the growth of ejections', async () => {
  const [constant] = (await runOf(behindEnvoy('max-ejection: 30s', 'request-availability(users) >= 99.9%')))
    .expectations
  const [growing] = (await runOf(behindEnvoy('', 'request-availability(users) >= 99.9%'))).expectations
  expect(constant.verdict).toBe('pass')
  expect(growing).toMatchObject({
    verdict: 'unknown',
    why: expect.stringContaining('a sample lacks what the balancer'),
  })
})
