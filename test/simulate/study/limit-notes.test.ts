import { expect, it } from 'vitest'
import { studyOf } from '../../support/studies.js'

const NGINX = 'balancer: { policy: { nginx: { next-on: [error, 503] } } }'
const CHECKED = 'balancer: { health-check: haproxy }'
const restart = keys => `operations: { deploy: { at: 1s, service: s, restart: { down: 1s, ${keys} } } }`

it.each([
  [`errors: 10%, ${NGINX}`, '', '', /are independent/],
  [`errors: { web-1: 10% }, ${NGINX}`, '', '', null],
  // Four retries a second keep one under way if each takes 250 ms.
  ['errors: 20%, balancer: envoy', 'retries: 1, service: 260ms', '', /max_retries/],
  ['errors: 20%, balancer: envoy', 'retries: 1, service: 240ms', '', null],
  ['balancer: envoy', 'retries: 1, service: 110ms', 'faults: [{ at: 1s, for: 1s, crash: web-1 }]', /max_retries/],
  [CHECKED, '', restart('drain: false, pre-stop: 1s'), /pass their health checks/],
  [CHECKED, '', restart('drain: true, pre-stop: 1s'), null],
])('a run with %s, %s, %s names the limit %s', async (service, workload, rest, expected) => {
  const { notes } = await studyOf(`horizon: 5s\ntrials: 1\nnodes: { web: { count: 2 } }
services: { s: { on: web, concurrency: 20, ${service} } }
workload: { users: { to: s, arrivals: 20/s, ${workload} } }\n${rest}`)
  const messages = notes.filter(({ code }) => code === 'R451').map(({ message }) => message)
  expect(messages).toEqual(expected === null ? [] : [expect.stringMatching(expected)])
})
