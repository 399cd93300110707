import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { makeSource, messageOf } from '../../src/base/diagnostics/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { parseTree } from '../../src/scenario/text/parse.js'
import { printTree } from '../../src/scenario/text/print-tree.js'
import { folder } from '../support/comparing.js'

const shop = (db: string, more = ''): string => `version: 1
name: Shared
horizon: 1y
nodes:
  web: &machine { count: 2, mtbf: 30d, mttr: 1h }
  db: ${db}
services: { shop: { on: web, needs: 1, depends-on: store }, store: { on: db, needs: all } }
${more}`

/** Each problem with the text that it points at. */
const problemsOf = (text: string): string[][] =>
  loadScenario(text, 'a.yaml').problems.map(one => [
    one.code,
    text.slice(one.span?.start, one.span?.end),
    messageOf(one),
  ])

describe('a merge key', () => {
  it.each([
    'c: { <<: *a }',
    'c: { x: 9, <<: *a }',
    'c: { <<: *a, x: 9 }',
    'c: { <<: [*a, *b] }',
    'c: { <<: [*b, *a], z: { w: 1 } }',
    'c: { <<: [] }',
    'c: &c { <<: *a, y: 7 }\nd:\n  e:\n    - <<: [*c, *b]',
    'l: &l [*b, *a]\nc: { <<: *l }',
    'c: { <<: { <<: *b, x: 5 } }',
    'c:\n  !!merge <<: *a',
    '<<: *b',
    'c: { "<<": *a }',
  ])('gives what the library `yaml` gives for %j', more => {
    const text = `a: &a { x: 1, y: 2 }\nb: &b { y: 3, z: { v: 4 } }\n${more}\n`
    const printed = printTree(parseTree(makeSource('a.yaml', text), [])!)
    expect(JSON.stringify(parse(printed))).toBe(JSON.stringify(parse(text, { merge: true })))
  })

  it.each([
    'solve a.yaml',
    'compare a.yaml',
    'compare a.yaml --vary db.mtbf=10d,20d',
    'compare a.yaml --vary web.mtbf=10d,20d',
  ])('gives `%s` the answer of the keys written out', async line => {
    const merged = shop(
      '{ <<: *machine, mttr: 2h }',
      'variants: { a: &a { db.count: 3 }, b: { <<: *a, web.count: 1 } }',
    )
    const plain = shop(
      '{ count: 2, mtbf: 30d, mttr: 2h }',
      'variants: { a: { db.count: 3 }, b: { db.count: 3, web.count: 1 } }',
    )
    const [one, other] = await Promise.all([merged, plain].map(text => folder({ 'a.yaml': text }).nines(line)))
    expect(one).toEqual({ ...other, code: 0 })
  })

  it('leaves mistakes at the place where they are written, and reports them once', () => {
    expect(problemsOf(shop('{ <<: *machine }').replace('mttr', 'mtrr'))).toEqual([
      ['S101', 'mtrr', 'unknown key `mtrr` in node `web`'],
    ])
    expect(problemsOf(shop('{ <<: *machine, speed: [1] }'))).toMatchObject([
      ['S103', '[1]', expect.stringContaining('node `db`')],
    ])
  })

  it.each([
    ['{ <<: machine }', 'S103', '<<'],
    ['{ <<: [*machine, 3] }', 'S103', '<<'],
    ['{ <<: }', 'S103', '<<'],
    ['{ <<: *machine, <<: *machine }', 'S104', '<<'],
    ['{ <<: *other }', 'S112', '*other'],
    ['&db { <<: *db }', 'S112', '*db'],
  ])('is refused in %s', (db, code, place) => {
    expect(problemsOf(shop(db)).map(found => found.slice(0, 2))).toEqual([[code, place]])
  })

  it('cannot multiply the work or the values', () => {
    const lines = (count: number, line: (i: number) => string) => Array.from({ length: count }, (_, i) => line(i + 1))
    const twice = ['a0: &a0 { x: 1 }', ...lines(60, i => `a${i}: &a${i} { <<: [*a${i - 1}, *a${i - 1}] }`)]
    expect(printTree(parseTree(makeSource('a.yaml', twice.join('\n')), [])!)).toMatch(/a60: \{ x: 1 \}\n$/)
    const wide = `a: &a { ${lines(1000, i => `k${i}: 1`).join(', ')} }\nb: { <<: [${lines(1000, () => '*a')}] }`
    const deep = [
      'a0: &a0 { x: 1 }',
      ...lines(30, i => `a${i}: &a${i} { l: { <<: *a${i - 1} }, r: { <<: *a${i - 1} } }`),
    ]
    for (const text of [wide, deep.join('\n')]) expect(problemsOf(text).map(([code]) => code)).toEqual(['S112'])
  })
})
