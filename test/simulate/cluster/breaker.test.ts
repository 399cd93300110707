import { expect, it } from 'vitest'
import { admit, closedBreaker, recordAttempt } from '../../../src/simulate/cluster/traffic/breaker.js'

const USUAL = { failures: 0.5, window: { kind: 'attempts', size: 4 }, minimum: 4, openFor: 3, probes: 1 }

/** One attempt at each time: `.` succeeds, `x` fails, and a space is none. Returns them with `R` for each rejection. */
function play(attempts, changes) {
  const breaker = closedBreaker()
  const settings = { ...USUAL, ...changes }
  return attempts.replace(/\S/g, (attempt, now) => {
    if (!admit(breaker, settings, now)) return 'R'
    recordAttempt(breaker, settings, now, attempt === 'x')
    return attempt
  })
}

it.each([
  ['waits for its minimum', 'xxxxx', 'xxxxR', {}],
  ['opens at exactly its share, also after a success', 'xx...', 'xx..R', {}],
  ['forgets attempts beyond a counted window', 'x...x...x..x.', 'x...x...x..xR', {}],
  [
    'forgets attempts beyond a window of time',
    'x   x  x.',
    'x   x  xR',
    { window: { kind: 'time', size: 4 }, minimum: 2 },
  ],
  ['counts failures in a row at 100%', 'xxx.xxxx.', 'xxx.xxxxR', { failures: 1 }],
  ['closes with an empty window after a good probe', 'xxxx...xxxx.', 'xxxxRR.xxxxR', {}],
  ['opens again after a failed probe', 'xxxx..x....', 'xxxxRRxRR..', {}],
  ['judges its probes by the same share', 'xxxx..x.x..x...', 'xxxxRRx.xRRx...', { probes: 3 }],
])('a circuit breaker %s', (_, attempts, expected, changes) => {
  expect(play(attempts, changes)).toBe(expected)
})

it('a half-open breaker rejects attempts while its probes are under way', () => {
  const breaker = { ...closedBreaker(), openUntil: 5 }
  expect([4, 5, 6, 7].map(now => admit(breaker, { ...USUAL, probes: 2 }, now))).toEqual([false, true, true, false])
})
