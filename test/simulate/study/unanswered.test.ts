import { expect, it } from 'vitest'
import { studyOf } from '../../support/studies.js'

const LATENCY = 'latency(jobs, p90) <= 2s'

// Of jobs that take 1s on average, e^-2 = 13.5% take over 2s. One server without a queue turns away 10/11 of them (Erlang B).
const TIMES_OUT = ['concurrency: 100', 'service: { exponential: 1s }, timeout: 2s']
const OVERFLOWS = ['concurrency: 1, queue: 0', 'service: 1s, timeout: 5s']
const failing = share => [`concurrency: 100, errors: ${share}`, 'service: 1s, timeout: 5s']

it.each([
  ['13.5% time out', TIMES_OUT, [LATENCY], 'fail'],
  ['91% are turned away', OVERFLOWS, [LATENCY], 'fail'],
  ['13% get an error', failing('13%'), [LATENCY], 'fail'],
  ['7% get an error', failing('7%'), ['latency(jobs, p90) <= 4.9s'], 'pass'],
  // The p80 of all jobs is -ln 0.2 = 1.61s. That of the answered ones is -ln(1 - 0.8 × 0.865) = 1.18s.
  ['the failed ones move the p80 over it', TIMES_OUT, ['latency(jobs, p80) <= 1.4s'], 'fail'],
  ['they move the p80 less far', TIMES_OUT, ['latency(jobs, p80) <= 1.9s'], 'pass'],
  ['the answers miss it too', TIMES_OUT, ['latency(jobs, p90) <= 1s'], 'fail'],
  ['the target is a lower limit', TIMES_OUT, ['latency(jobs, p90) >= 1s'], 'pass'],
  ['another target judges the failures', TIMES_OUT, [LATENCY, 'request-availability(jobs) >= 80%'], 'pass'],
  ['another target is about time alone', TIMES_OUT, [LATENCY, 'availability(work) >= 80%'], 'fail'],
  ['another target is about other requests', TIMES_OUT, [LATENCY, 'request-availability(rest) >= 1%'], 'fail'],
])('a target on a latency where %s', async (_, [service, load], targets, verdict) => {
  const { expectations } = await studyOf(`horizon: 1m
trials: 10
nodes: { worker: {} }
services: { work: { on: worker, ${service} } }
workload: { jobs: { to: work, arrivals: 10/s, ${load} }, rest: { to: work, arrivals: 1/s } }
expect: ${JSON.stringify(targets)}`)
  expect(expectations[0].verdict).toBe(verdict)
})
