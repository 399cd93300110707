import * as ts from 'typescript/ast'
import { expect, it } from 'vitest'
import { sourcesUnder } from '../support/sources.js'

const awaitsAtTop = (node: ts.Node): boolean =>
  ts.isAwaitExpression(node) || (!ts.isFunctionLike(node) && node.forEachChild(awaitsAtTop) === true)

// Node may abort the process if a thread is ended just as such a module begins.
it('only the entry of the command line has a top-level await', () => {
  const found = sourcesUnder('src')
    .filter(({ text }) => text.includes('await '))
    .filter(({ tree }) => awaitsAtTop(tree))
  expect(found.map(({ path }) => path)).toEqual(['src/app/cli/main.ts'])
})
