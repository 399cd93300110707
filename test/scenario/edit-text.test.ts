import { describe, expect, it } from 'vitest'
import { editedText } from '../../src/scenario/index.js'

const set = (path, value) => ({ path: path.split('.'), value })

describe('an edit of the text of a scenario', () => {
  const spread = [set('nodes.web.count', '3'), set('nodes.web.in', '[a, b]'), set('nodes.web.spread', null)]

  it.each([
    [
      'keeps comments in a flow map',
      'nodes:\n  # front\n  web: { spread: zones, mtbf: 1d } # small\n',
      'nodes:\n  # front\n  web: { mtbf: 1d, count: 3, in: [a, b] } # small\n',
    ],
    [
      'keeps comments in a block map',
      'nodes:\n  web:\n    count: 2 # today\n    spread: zones\n    # measured\n    mtbf: 1d # 2024\n\n# end\nx: 1\n',
      'nodes:\n  web:\n    count: 3 # today\n    # measured\n    mtbf: 1d # 2024\n    in: [a, b]\n\n# end\nx: 1\n',
    ],
    [
      'replaces a block list in the column of its key',
      'nodes:\n  web:\n    in:\n    - a\n    count: 2\n',
      'nodes:\n  web:\n    in:\n      [a, b]\n    count: 3\n',
    ],
    ['fills an empty map', 'nodes: { web: {} }', 'nodes: { web: { count: 3, in: [a, b] } }'],
  ])('%s', (_, before, after) => {
    expect(editedText(before, spread)).toBe(after)
    expect(editedText(after, spread)).toBe(after)
  })

  it.each([
    ['{ spread: zones }', '{ count: 3, in: [a, b], spread: null }'],
    ['{ count: 3 }', '{ in: [a, b] }'],
  ])('overrides only what an extended file has: %s', (inBase, written) => {
    const source = { file: 'own.yaml', readFile: () => ({ file: 'base.yaml', text: `nodes: { web: ${inBase} }` }) }
    expect(editedText('extends: base.yaml\n', spread, source)).toBe(`extends: base.yaml\nnodes: { web: ${written} }\n`)
  })

  it.each([
    ['standby:\n  manual: 45m # agreed\n  promotion: 1m\n', 'standby:\n  # agreed\n  promotion: 1m\n'],
    ['standby:\n  manual: 45m # agreed\n', '# agreed\nstandby: {}\n'],
    ['standby: { manual: 45m } # agreed\n', 'standby: {} # agreed\n'],
  ])('keeps the comment of a key that it removes: %j', (before, after) => {
    expect(editedText(before, [set('standby.manual', null)])).toBe(after)
  })

  const zones = 'zones:\n  a: &z { mtbf: 1y, mttr: 2h }\n  b: *z\n  c: { <<: *z, mtbf: 2y }\n'

  it('changes an anchor once where all its aliases follow', () => {
    const edits = ['a', 'b', 'c'].map(zone => set(`zones.${zone}.mttr`, '1h'))
    expect(editedText(zones, edits)).toBe(zones.replace('2h', '1h'))
  })

  it('writes out the aliases that must not follow', () => {
    expect(editedText(zones, [set('zones.a.mttr', '1h')])).toBe(
      'zones:\n  a: &z { mtbf: 1y, mttr: 1h }\n  b: { mtbf: 1y, mttr: 2h }\n  c: { <<: *z, mtbf: 2y, mttr: 2h }\n',
    )
  })

  it('leaves an empty map where it removes the only key of a block', () => {
    const edits = [{ path: ['db', 'standby', 'manual'], value: null }]
    expect(editedText('db:\n  standby:\n    manual: 30m\n  on: box\n', edits)).toMatch(
      /^db:\n {2}standby:\s+\{\}\n {2}on: box\n$/,
    )
  })

  it('puts a blank before a value that was empty', () => {
    expect(editedText('db:\n  standby:\n', [set('db.standby', '{}')])).toBe('db:\n  standby: {}\n')
  })

  it('counts the items of a list from 1', () => {
    expect(editedText('faults:\n  - for: 1h\n  - for: 2h\n', [set('faults.2.for', '1m')])).toBe(
      'faults:\n  - for: 1h\n  - for: 1m\n',
    )
  })

  it('refuses a text or a value that is not YAML', () => {
    expect(() => editedText('a: [', spread)).toThrow('the file is not YAML')
    expect(() => editedText('a: 1', [set('a', '[')])).toThrow('the new value of a is not YAML')
  })
})
