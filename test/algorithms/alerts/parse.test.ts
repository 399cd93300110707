import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { parsePromDuration, parsePromql, promDurationOf } from '../../../src/algorithms/alerts/index.js'
import { compileRegex } from '../../../src/algorithms/alerts/regex.js'

describe('PromQL', () => {
  it.each([
    ['rate(x)', 'x', 'needs a range vector'],
    ['x[5m]', 'x[5m]', 'a rule needs an instant vector'],
    ['sum(x', 'x', 'ends too early'],
    ['rat(x[5m])', 'rat', 'no such function'],
    ['1 > 2', '>', 'needs `bool`'],
    ['x and 1', 'and', 'needs an instant vector'],
    ['x + bool y', '+', 'only a comparison'],
    ['clamp(x, 1)', 'clamp', 'takes 3 arguments'],
    ['sum(x) offset 5m', 'offset', 'must follow a selector'],
    ['rate(sum(x)[5m])', '5m', 'a range must follow'],
    ['rate(x[0s])', '0s', 'out of range'],
    ['{job=~".*"}', '{job=~".*"}', 'needs a name'],
    ['x{a=~"*"}', '"*"', 'nothing to repeat'],
    ['x{a=~"(?!b)"}', '"(?!b)"', 'look-around'],
    ['x{a=~"((a{999}){999}){999}"}', '"((a{999}){999}){999}"', 'too large'],
    ['x{a=~"\\d"}', '"\\d"', 'unknown escape'],
  ])('refuses %s at %s', (text, part, reason) => {
    const parsed = parsePromql(text)
    expect([text.slice(parsed.from, parsed.to), parsed.reason]).toEqual([part, expect.stringContaining(reason)])
  })

  it.each([
    'x @ 100',
    'x offset -5m',
    'count_values("v", x)',
    'x atan2 y',
    'x + y bitand 1',
    'integral(x[5m])',
    'holt_winters(x[1h], 0.5, 0.5)',
  ])('accepts %s, but cannot evaluate it', text => expect(parsePromql(text).kind).toBe('unsupported'))

  it('reads names with dots as if they were quoted', () => {
    const matchersOf = text => parsePromql(text).matchers
    expect(matchersOf('http.requests{a.b="c"}')).toHaveLength(2)
    expect(matchersOf('http.requests{a.b="c"}')).toEqual(matchersOf('{"http.requests", "a.b"="c"}'))
  })

  it('refuses deep nesting, which could overflow the stack', () => {
    expect(parsePromql(`${'('.repeat(200)}x${')'.repeat(200)}`).kind).toBe('invalid')
    expect(parsePromql(Array(200).fill('x').join('+')).kind).toBe('invalid')
  })

  it('has durations of whole numbers in descending units', () => {
    expect(['1h30m', '0', '5ms', '1.5h', '5', '1m1h', ''].map(parsePromDuration)).toEqual([
      5400e6,
      0,
      5000,
      ...Array(4).fill(null),
    ])
    expect([5400e6, 14 * 86400e6, 1500e3].map(promDurationOf)).toEqual(['90m', '14d', '1500ms'])
  })
})

describe('a regular expression', () => {
  it('matches what the anchored one of JavaScript matches', async () => {
    const { pattern } = fc.letrec(tie => ({
      pattern: fc.oneof(
        { maxDepth: 3 },
        fc.constantFrom('a', 'b', '.', '[^a]', '[a-c5]', '\\d', '\\.', '', '^', '\\b'),
        fc.tuple(tie('pattern'), fc.constantFrom('', '|'), tie('pattern')).map(parts => parts.join('')),
        fc.tuple(tie('pattern'), fc.constantFrom('*', '+?', '?', '{2}', '{1,2}', '{2,}')).map(([p, n]) => `(${p})${n}`),
      ),
    }))
    const texts = ['', 'a', 'b', '5', '.', 'aa', 'ab', 'ba', 'a5', 'aaa', 'ab.b']
    for (const one of await fc.sample(pattern, { seed: 1, numRuns: 200 })) {
      const [ours, theirs] = [compileRegex(one), new RegExp(`^(?:${one})$`)]
      expect([one, texts.filter(ours)]).toEqual([one, texts.filter(text => theirs.test(text))])
    }
  })

  it('has the flags, classes and names of RE2', () => {
    expect(compileRegex('(?i)(?P<verb>get)[[:digit:]]\\Q.*\\E')('GET5.*').get('verb')).toBe('GET')
  })

  it('does not backtrack exponentially', () => {
    expect(compileRegex('((a+)+)+b')('a'.repeat(200))).toBeNull()
  })
})
