import { expect, it } from 'vitest'
import { studyOf } from '../../support/studies.js'

const NGINX = 'balancer: { policy: { nginx: { next-on: [error, 503] } } }'
const CHECKED = 'balancer: { health-check: haproxy }'
const restart = keys => `operations: { deploy: { at: 1s, service: s, restart: { down: 1s, ${keys} } } }`

it.each([
  [`errors: 10%, ${NGINX}`, '', '', /are independent/],
  [`errors: { web-1: 10% }, ${NGINX}`, '', '', null],
  [CHECKED, '', restart('drain: false, pre-stop: 1s'), /pass their health checks/],
  [CHECKED, '', restart('drain: true, pre-stop: 1s'), null],
])('a run with %s, %s, %s names the limit %s', async (service, workload, rest, expected) => {
  const { notes } = await studyOf(`horizon: 5s\ntrials: 1\nnodes: { web: { count: 2 } }
services: { s: { on: web, concurrency: 20, ${service} } }
workload: { users: { to: s, arrivals: 20/s, ${workload} } }\n${rest}`)
  const messages = notes.filter(({ code }) => code === 'R451').map(({ message }) => message)
  expect(messages).toEqual(expected === null ? [] : [expect.stringMatching(expected)])
})

// Four retries a second keep one under way if each takes 250 ms. Without retries, a fifth of the requests would fail.
it.each([
  ['260ms', '', 'unknown'],
  ['240ms', '', 'pass'],
  ['260ms', ', retry-budget: 100%', 'pass'],
])("Envoy's limit of parallel retries, with work of %s%s, leaves a target %s", async (work, more, verdict) => {
  const { expectations } = await studyOf(`horizon: 20s\ntrials: 5\nnodes: { web: { count: 2 } }
services: { s: { on: web, concurrency: 20, errors: 20%, balancer: envoy } }
workload: { users: { to: s, arrivals: 20/s, retries: 1, timeout: 9s, service: ${work}${more} } }
expect: [request-availability(users) >= 85%]`)
  expect(expectations[0].verdict).toBe(verdict)
})
