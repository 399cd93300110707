import { expect, it } from 'vitest'
import { scenarioOf } from '../support/durability.js'
import { cached, calling } from '../support/overload.js'
import { codesOf } from '../support/studies.js'

const top = 'horizon: 20s\nexpect: [availability(web) >= 99%]'
const TWO = '{ to: first, fallback: second }'
const onDb = 'concurrency: 1000, depends-on: db'

it.each([
  ['a fallback beside count', calling('{ to: pay, count: 2, fallback: first }'), ['S110']],
  ['a fallback beside each', calling('{ to: pay, each: true, fallback: first }'), ['S110']],
  ['a fallback with a share', calling('{ to: pay, fallback: { to: first, share: 10% } }'), ['S224']],
  ['a fallback to its caller', calling('{ to: pay, fallback: web }'), ['S223']],
  ['a breaker that needs no failure', calling('{ to: pay, circuit-breaker: { failures: 0% } }'), ['S224']],
  [
    'a breaker with a long memory and sampled traffic',
    calling('{ to: pay, circuit-breaker: { open-for: 1h } }', { top: 'traffic: sampled' }),
    ['S230'],
  ],
  ['a fallback with sampled traffic', calling(TWO, { top: 'traffic: sampled' }), []],
  [
    'a fallback after its caller has left',
    calling('{ to: pay, timeout: 2s, fallback: { to: first, fallback: second } }'),
    ['S348'],
  ],
  ['a cache without keys', cached({ users: 'arrivals: 10/s' }), ['S349']],
  ['a fallback from a hard dependency', calling(TWO, { web: 'depends-on: first' }), ['S349']],
  ['uptime without the two providers', calling(TWO, { top }), ['S347']],
  ['uptime with either provider', calling(TWO, { top, web: 'depends-on: either' }), []],
  ['uptime without the database', cached({ top, db: 'concurrency: 12' }), ['S347']],
  // 100 queries a second of 100 ms keep 10 slots busy, which is over 90% of 11.
  ['uptime with a small database', cached({ top, web: onDb, db: 'concurrency: 11' }), ['S347']],
  ['uptime with a large database', cached({ top, web: onDb, db: 'concurrency: 12' }), []],
])('%s', (_, text, codes) => {
  expect(codesOf(text).filter(code => /^S([12]|34[789])/.test(code))).toEqual(codes)
})

it('a bare window counts attempts, and caps the minimum', () => {
  const { breaker } = scenarioOf(calling('{ to: pay, circuit-breaker: { window: 5 } }')).workloads[1]
  expect(breaker).toEqual({ failures: 0.5, window: { kind: 'attempts', size: 5 }, minimum: 5, openFor: 5e6, probes: 1 })
})
