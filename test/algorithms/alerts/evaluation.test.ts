import { describe, expect, it } from 'vitest'
import { bindRules } from '../../../src/algorithms/alerts/index.js'
import { alertOf, firingTimes, minutely, query, record, rule, S, series } from './rules.js'

describe('counters', () => {
  it('are extended to the edges of the window', () => {
    const c = series('c', [15, 10], [45, 10], [75, 11], [105, 11])
    expect(query('increase(c[2m])', [c], 120)['{}']).toBeCloseTo(4 / 3, 14)
    expect(query('rate(c[2m])', [c], 120)['{}']).toBeCloseTo(4 / 3 / 120, 14)
  })

  it('lose a sample on the old edge, and have no rate with one sample', () => {
    expect(query('increase(c[1m])', [series('c', [0, 5], [60, 7])], 60)).toEqual({})
  })

  it('are extended by half a gap to a distant edge, and never below zero', () => {
    expect(query('increase(c[10m])', [series('c', [300, 100], [360, 106])], 600)).toEqual({ '{}': 12 })
    expect(query('increase(c[10m])', [series('c', [300, 1], [360, 7])], 360)).toEqual({ '{}': 7 })
  })

  it('add the value before a reset', () => {
    const c = minutely('c', [0, 100, 160, 30, 60])
    expect(query('increase(c[4m])', [c], 240)).toEqual({ '{}': 160 })
    expect(query('irate(c[4m])', [c], 180)).toEqual({ '{}': 0.5 })
    expect(query('resets(c[5m])', [c], 240)).toEqual({ '{}': 1 })
  })

  it('are not listed if the series can describe a window', () => {
    const window = (from, to) => ({
      first: { time: from + S, value: 1000 },
      last: { time: to, value: 1000 + (2 * (to - from - S)) / S },
      count: (to - from) / S,
      beforeResets: 0,
    })
    expect(query('rate(c[30d])', [{ labels: { __name__: 'c' }, window }], 4e6)['{}']).toBeCloseTo(2, 12)
  })
})

describe('an instant selector', () => {
  it('looks back less than five minutes, and not past a mark of staleness', () => {
    expect([299, 300].map(at => query('x', [series('x', [0, 1])], at))).toEqual([{ '{}': 1 }, {}])
    expect(query('x', [series('x', [0, 1], [15, null])], 15)).toEqual({})
    expect(query('x offset 10s', [series('x', [0, 1], [15, null])], 15)).toEqual({ '{}': 1 })
  })
})

describe('an expression', () => {
  const data = [
    series('a{job="x",code="200"}', [0, 6]),
    series('a{job="x",code="500"}', [0, 2]),
    series('a{job="y",code="200"}', [0, 1]),
    series('b{job="x",team="t"}', [0, 4]),
    series('g', [-120, 1], [-60, 0], [0, 5]),
  ]

  it.each([
    ['sum by (job) (a)', { '{job="x"}': 8, '{job="y"}': 1 }],
    ['max(a) without (job)', { '{code="200"}': 6, '{code="500"}': 2 }],
    ['count(a{code!~"5.."})', { '{}': 2 }],
    ['count(a{code=~"5"})', {}],
    ['count(a{constructor=""})', { '{}': 3 }],
    ['quantile(0.75, a)', { '{}': 4 }],
    ['bottomk(1, a)', { '{code="200",job="y"}': 1 }],
    ['5 < a', { '{code="200",job="x"}': 6 }],
    ['b > bool 5', { '{job="x",team="t"}': 0 }],
    ['a{code="500"} / on (job) b', { '{job="x"}': 0.5 }],
    ['b - ignoring (code, team) group_right (team) a{code="500"}', { '{code="500",job="x",team="t"}': 2 }],
    ['a unless on (job) b', { '{code="200",job="y"}': 1 }],
    ['b and on () g', { '{job="x",team="t"}': 4 }],
    ['sum(a > 9) or vector(0)', { '{}': 0 }],
    ['sum(a) or vector(0)', { '{}': 9 }],
    ['absent(b{job="z",team=~"t"})', { '{job="z"}': 1 }],
    ['absent(b)', {}],
    ['avg_over_time(g[3m]) + changes(g[3m]) * 10 + min_over_time(g[1m]) * 100', { '{}': 522 }],
    ['sum_over_time((g * 2)[2m:30s])', { '{}': 12 }],
    ['g + g offset 2m * 3', { '{}': 8 }],
    ['-2 ^ 2 + 2 ^ 3 ^ 2 - 1 - 1m # comment', { '{}': 447 }],
    ['g < Inf', { '{}': 5 }],
    ['(g - 5) / 0 > 0', {}],
    ['label_replace(b, "team", "$1-$1.s", "job", "(.+)")', { '{job="x",team="x-x.s"}': 4 }],
    ['b / on (job) a', 'several series on one side of / have the same matching labels'],
    ['a > on (job) b', '> matches several series with one, which needs group_left'],
    ['label_replace(a, "code", "", "job", ".*")', 'its result has two series with the same labels'],
    ['stddev(a * 0 + 0.1)', { '{}': 0 }],
  ])('%s', (text, expected) => expect(query(text, data)).toEqual(expected))
})

describe('an alert', () => {
  const up = [minutely('up', [1, 0, 0, 1, 0, 0, 0, 0, 1, 0, 1, 1, 1, 1])]

  it('waits for whole evaluations, and anew after a gap', () => {
    expect(firingTimes([rule('up == 0', { for: 90 * S })], up, 780)).toEqual([360, 420])
  })

  it('keeps firing from the first evaluation without a result, unless it was pending', () => {
    const kept = rule('up == 0', { for: 120 * S, keepFiringFor: 120 * S })
    expect(firingTimes([kept], up, 780)).toEqual([360, 420, 480, 540, 600, 660])
  })

  it('follows the interval of its group', () => {
    expect(firingTimes([rule('up == 0', { interval: 180 * S })], up, 780)).toEqual([360, 540])
  })

  it('sees the result of an earlier rule at once, and that of a later rule at the next evaluation', () => {
    const rules = [record('down', 'up == 0', { labels: { team: 't' } }), rule('down{team="t"}')]
    expect(firingTimes(rules, up, 240)).toEqual([60, 120, 240])
    expect(firingTimes(rules.toReversed(), up, 240)).toEqual([120, 180])
  })

  it('on a burn rate of 14.4 in 1h and 5m fires from 4,080 until 4,620 s for 15% errors from 3,700 to 4,300 s', () => {
    const times = Array.from({ length: 400 }, (_, i) => 5 + 15 * i)
    const data = [
      series('total', ...times.map(t => [t, 1e6 + 100 * t])),
      series('errors', ...times.map(t => [t, 1e6 + 15 * Math.min(600, Math.max(0, t - 3700))])),
    ]
    const ratios = ['1h', '5m'].map(w => record(`ratio${w}`, `rate(errors[${w}]) / rate(total[${w}])`))
    const firing = firingTimes([...ratios, rule('ratio1h > 0.0144 and ratio5m > 0.0144')], data, 5900)
    expect([firing[0], firing.at(-1) + 60, firing.length]).toEqual([4080, 4620, 9])
  })

  it('says what it reads and how far back, through recording rules', () => {
    const rules = [
      record('r', 'rate(up[1h] offset 5m) or missing'),
      record('unused', 'histogram_quantile(1, up)'),
      rule('max_over_time(r[10m])'),
    ]
    expect(alertOf(rules, [series('other'), ...up])).toMatchObject({
      lookBack: 75 * 60 * S,
      reads: [1],
      unmatched: ['missing'],
    })
  })

  it.each([
    [[rule('time() > 0 + up')], 'it uses time'],
    [[record('r', 'deriv(up[1m])'), rule('r')], 'it needs r, which uses deriv'],
    [[record('r', 'r + 1'), rule('r')], 'it needs r, which depends on its own results'],
    [
      [rule(`${'label_join('.repeat(40)}up${', "a", "-", "a", "a")'.repeat(40)}`)],
      'it has a label of over 4000 characters',
    ],
    [[rule('ALERTS')], 'it reads the states of other alerts'],
    [[rule('max_over_time(up[1y:1ms])')], 'it reads over 50000 computed samples of a series at once'],
  ])('that cannot be evaluated is left out: %#', (rules, reason) => {
    expect(bindRules(rules, up, 60 * S)).toEqual({ alerts: [], leftOut: [{ index: rules.length - 1, reason }] })
  })
})
