import { expect, it } from 'vitest'
import { scenarioOf } from '../support/durability.js'
import { cached, calling } from '../support/overload.js'
import { codesOf } from '../support/studies.js'

const TWO = '{ to: first, fallback: second }'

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
])('%s', (_, text, codes) => {
  expect(codesOf(text).filter(code => /^S([12]|34[89])/.test(code))).toEqual(codes)
})

it('a bare window counts attempts, and caps the minimum', () => {
  const { breaker } = scenarioOf(calling('{ to: pay, circuit-breaker: { window: 5 } }')).workloads[1]
  expect(breaker).toEqual({ failures: 0.5, window: { kind: 'attempts', size: 5 }, minimum: 5, openFor: 5e6, probes: 1 })
})
