import { describe, expect, it } from 'vitest'
import { treeOf } from '../../scripts/syntax-tree.mjs'
import { lineOf, sourcesUnder, visit } from '../support/sources.js'
import { isLongBareBody, isPackedAssignment, isPackedDeclaration, isSpreadLiteral } from './support/compression.js'

function linesWith(file, isHabit): string[] {
  const found = []
  visit(file.tree, node => isHabit(node) && found.push(`${file.path}:${lineOf(file, node)}`))
  return found
}

const snippet = text => ({ path: '', tree: treeOf(text) })

describe.each([
  ['each variable has its own declaration', isPackedDeclaration, 'const [a, b] = [1, 2]', 'const [a, b] = pair'],
  ['each variable has its own assignment', isPackedAssignment, '[a, b] = [1, 2]', '[a, b] = [b, a]'],
  [
    'the fields of an object are not grouped by spreads',
    isSpreadLiteral,
    'x = { ...{ a } }',
    'x = { ...(a && { a }) }',
  ],
  ['a body of several lines has braces', isLongBareBody, 'if (a)\n f(\n1)', 'if (a)\n f(1)'],
])('%s', (_, isHabit, bad, good) => {
  it('in the source', () => {
    expect(sourcesUnder('src').flatMap(file => linesWith(file, isHabit))).toEqual([])
  })

  it('which this rule can tell', () => {
    expect([bad, good].map(text => linesWith(snippet(text), isHabit).length)).toEqual([1, 0])
  })
})
