import { describe, expect, it } from 'vitest'
import { MILLISECOND } from '../../../src/base/units/index.js'
import { scenarioOf } from '../../support/durability.js'
import { codesOf, interruptedTrial, studyOf } from '../../support/studies.js'
import { trialsOf } from '../../support/trials.js'

const lookup = (keys, service = 'concurrency: 50', horizon = '2m') => `horizon: ${horizon}
trials: 4
network: { default: { latency: 1us } }
nodes: { api: { count: 4 } }
services: { lookup: { on: api, ${service} } }
workload: { users: { to: lookup, arrivals: 100/s, service: { exponential: 10ms }, ${keys} } }`

describe('a hedged request', () => {
  // With a mean m and a hedge after d, both copies are still open at t > d with probability exp(-t/m) exp(-(t-d)/m).
  // Dean and Barroso, "The tail at scale" (2013), hedge at the 95th percentile for 5% more load: d = m ln 20.
  it.each([10, 30])('after %i ms has the tail and the load of two exponential times', async after => {
    const [{ latency, hedged, requests }] = (await studyOf(lookup(`hedge: ${after}ms`))).workloads
    expect(latency.p99 / MILLISECOND / ((10 * Math.log(100) + after) / 2)).toBeCloseTo(1, 1)
    expect(hedged / requests / Math.exp(-after / 10)).toBeCloseTo(1, 1)
  })

  it('is answered though its first member hangs', async () => {
    const fault = 'faults: { stuck: { at: 0s, for: 1h, pause: api-1 } }'
    const failed = async keys => (await studyOf(`${lookup(keys, undefined, '10s')}\n${fault}`)).workloads[0].failed
    expect(await failed('timeout: 1s')).toBeGreaterThan(500)
    expect(await failed('timeout: 1s, hedge: 50ms')).toBeLessThan(15)
  })

  it.each(['', ', cancel: true', ', timeout: 20ms, retries: 1'])('is part of a snapshot%s', keys => {
    const scenario = scenarioOf(lookup(`hedge: 5ms${keys}`, 'concurrency: 1', '2s'))
    expect(interruptedTrial(scenario, 23)).toEqual(trialsOf(scenario, 1)[0])
  })

  it('is refused where only one member is active', () => {
    expect(codesOf(lookup('hedge: 10ms', 'standby: {}'))).toContain('S235')
  })
})
