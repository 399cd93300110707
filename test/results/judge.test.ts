import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  confirm,
  decide,
  exitCode,
  isProven,
  judge,
  type Threshold,
  type Verdict,
  worst,
} from '../../src/results/index.js'

const estimate = (low: number, value: number, high: number) => ({ low, value, high, level: 0.95, method: 'by hand' })
const promise = (op: Threshold['op'], threshold: number): Threshold => ({
  text: `x ${op} ${threshold}`,
  name: '',
  metric: 'x',
  subject: 's',
  op,
  threshold,
})

describe('an expectation', () => {
  const atMost15 = promise('<=', 15)
  const duration = { unit: 'duration', trials: 100 } as const

  it('passes when the whole interval meets it', () => {
    expect(judge(atMost15, estimate(10, 12, 15), duration).verdict).toBe('pass')
  })

  it('fails when no point of the interval meets it', () => {
    expect(judge(atMost15, estimate(15.01, 17, 20), duration).verdict).toBe('fail')
  })

  it('is unknown when the interval straddles the threshold, and says what would settle it', () => {
    const judged = judge(atMost15, estimate(12, 14, 16), duration)
    expect(judged.verdict).toBe('unknown')
    // (1 + 0.8416/1.9600)² (ln(16/14) / ln(15/14))² = 7.654 times the 100 trials made: room for the estimate to move.
    expect(judged.moreTrials).toBe(666)
  })

  it('is unknown without data, with the reason', () => {
    const judged = judge(atMost15, null, { ...duration, why: 'no failover happened' })
    expect(judged).toMatchObject({ verdict: 'unknown', observed: null, moreTrials: null, why: 'no failover happened' })
  })

  it('of an availability is carried as unavailability: 99.98 % is at least 99.95 %', () => {
    const unavailability = { unit: 'unavailability', trials: 100 } as const
    expect(judge(promise('>=', 5e-4), estimate(1e-4, 2e-4, 3e-4), unavailability).verdict).toBe('pass')
    expect(judge(promise('>=', 5e-4), estimate(6e-4, 7e-4, 8e-4), unavailability).verdict).toBe('fail')
    expect(judge(promise('<=', 5e-4), estimate(1e-4, 2e-4, 3e-4), unavailability).verdict).toBe('fail')
  })

  it('of an availability is also given as an availability, for programs that compare', () => {
    const unavailability = { unit: 'unavailability', trials: 100 } as const
    const { asWritten } = judge(promise('>=', 5e-4), estimate(1e-4, 2e-4, 3e-4), unavailability)
    expect(asWritten).toEqual({ value: 0.9998, low: 0.9997, high: 0.9999, op: '>=', threshold: 0.9995 })
    const plain = judge(atMost15, estimate(10, 12, 15), duration)
    expect(plain.asWritten).toEqual({ value: 12, low: 10, high: 15, op: '<=', threshold: 15 })
  })

  it('distinguishes < from <= at the threshold itself', () => {
    const exact = estimate(15, 15, 15)
    expect(judge(promise('<=', 15), exact, duration).verdict).toBe('pass')
    expect(judge(promise('<', 15), exact, duration).verdict).toBe('fail')
    expect(judge(promise('>=', 15), exact, duration).verdict).toBe('pass')
    expect(judge(promise('>', 15), exact, duration).verdict).toBe('fail')
  })

  it('never turns from pass to fail, or back, when its interval widens', async () => {
    const sorted = fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { minLength: 5, maxLength: 5 })
    await fc.assert(
      fc.property(
        sorted,
        fc.double({ min: 0, max: 1, noNaN: true }),
        fc.constantFrom('<=', '<', '>=', '>'),
        (xs, t, op) => {
          const [a, b, c, d, e] = [...xs].sort((x, y) => x - y)
          const narrow = judge(promise(op as '<', t), estimate(b, c, d), { unit: 'share', trials: 10 }).verdict
          const wide = judge(promise(op as '<', t), estimate(a, c, e), { unit: 'share', trials: 10 }).verdict
          expect(wide === narrow || wide === 'unknown').toBe(true)
        },
      ),
    )
  })
})

describe('verdicts', () => {
  it('order pass < unknown < fail', () => {
    expect(worst([])).toBe('pass')
    expect(worst(['pass', 'unknown'])).toBe('unknown')
    expect(worst(['unknown', 'fail', 'pass'])).toBe('fail')
  })

  it('stand for the exit codes 0, 3 and 1', () => {
    const codes = (['pass', 'unknown', 'fail'] satisfies Verdict[]).map(exitCode)
    expect(codes).toEqual([0, 3, 1])
  })
})

describe('the judge', () => {
  const limit = { unit: 'count', op: '<=', threshold: 10 } as const
  const doubt = (low, high, why = '') => ({ low, high, kind: 'rare-fault', why }) as const

  it('names the first doubt that reaches the other side, of a pass and of a fail', () => {
    const doubts = [doubt(1, 9, 'small'), doubt(1, 11, 'large'), doubt(1, Infinity, 'endless')]
    expect(decide(limit, { interval: { low: 1, high: 2 }, doubts })).toMatchObject({
      verdict: 'unknown',
      doubt: { why: 'large' },
    })
    expect(decide(limit, { interval: { low: 11, high: 12 }, doubts: [doubt(9, 12)] }).verdict).toBe('unknown')
  })

  it('keeps a verdict that no doubt can change', () => {
    expect(decide(limit, { interval: { low: 1, high: 2 }, doubts: [doubt(0, 10)] }).verdict).toBe('pass')
    expect(decide(limit, { interval: { low: 11, high: 12 }, doubts: [doubt(11, Infinity)] }).verdict).toBe('fail')
  })

  it('prefers a formula, unless the trials contradict it or its bounds straddle the threshold', () => {
    const interval = { low: 1, high: 2 }
    expect(decide(limit, { interval, formula: { low: 11, high: 11 } })).toEqual({ verdict: 'fail', by: 'formula' })
    expect(decide(limit, { interval, formula: { low: 9, high: 11 } })).toEqual({ verdict: 'pass', by: 'interval' })
    expect(decide(limit, { interval, formula: { low: 3, high: 3 }, isContradicted: true }).verdict).toBe('unknown')
  })

  it('decides nothing by a bound that is missing or no number', () => {
    expect(decide(limit, { interval: { low: NaN, high: NaN } }).verdict).toBe('unknown')
    expect(decide(limit, { interval: { low: 1, high: 2 }, doubts: [doubt(1, NaN)] }).verdict).toBe('unknown')
    expect([null, 10, 11].map(high => isProven(limit, high))).toEqual([false, true, false])
  })
})

it.each([
  ['pass', {}, 'pass'],
  ['pass', { isRefuted: true }, 'unknown'],
  ['fail', { isRefuted: true }, 'fail'],
  ['pass', { certainty: 0.8 }, 'unknown'],
  ['fail', { certainty: 0.8 }, 'unknown'],
  ['pass', { certainty: 0.8, share: { low: 0.8, high: 1 } }, 'pass'],
  ['pass', { certainty: 0.8, share: { low: 0.79, high: 1 } }, 'unknown'],
  ['fail', { certainty: 0.75, share: { low: 0, high: 0.25 } }, 'fail'],
  ['fail', { certainty: 0.75, share: { low: 0, high: 0.26 } }, 'unknown'],
  ['unknown', { certainty: 0.8, share: { low: 1, high: 1 } }, 'unknown'],
])('ranges and records turn %s with %j into %s', (verdict, evidence, confirmed) => {
  expect(confirm(verdict, evidence)).toBe(confirmed)
})
