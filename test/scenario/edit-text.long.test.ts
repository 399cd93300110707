import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { makeSource } from '../../src/base/diagnostics/index.js'
import { editedText } from '../../src/scenario/index.js'
import { withEdit } from '../../src/scenario/text/edit-tree.js'
import { extend } from '../../src/scenario/text/extend.js'
import { parseTree } from '../../src/scenario/text/parse.js'
import { flowOf } from '../../src/scenario/text/print-tree.js'
import { commentsIn, restyled } from '../support/restyled.js'

const key = fc.constantFrom('a', 'b', 'c')
const leaf = fc.constantFrom('1h', '2h', 'x # y')
const mapOf = value => fc.dictionary(key, value, { minKeys: 1, noNullPrototype: true })
const inner = fc.oneof(leaf, mapOf(leaf), fc.array(mapOf(leaf), { minLength: 1, maxLength: 2 }))
const file = mapOf(mapOf(inner))

function pathsIn(data) {
  if (typeof data !== 'object') return []
  const entries = Array.isArray(data) ? data.map((item, i) => [`${i + 1}`, item]) : Object.entries(data)
  return entries.flatMap(([name, part]) => [[name], ...pathsIn(part).map(path => [name, ...path])])
}

it('an edit gives the edited data and keeps every comment, with anchors, flow style and `extends`', async () => {
  const value = fc.constantFrom(null, '5m', '{ a: 5m }', '[a, b]')
  const depth = fc.constantFrom(1, 2, 3, Infinity)
  await fc.assert(
    fc.property(
      file,
      fc.option(file),
      depth,
      fc.nat(),
      value,
      fc.boolean(),
      (own, base, flowDepth, place, value, isNew) => {
        const readFile = () => ({ file: 'base.yaml', text: JSON.stringify(base) })
        const wholeOf = text =>
          extend(parseTree(makeSource('own.yaml', text), []), { problems: [], readFile, sources: new Map() })
        const dataOf = tree => parse(flowOf(tree))
        const text = restyled(JSON.stringify(base === null ? own : { extends: 'base.yaml', ...own }), flowDepth)
        const paths = pathsIn(dataOf(wholeOf(text))).filter(path => path.length > 1)
        const path = paths[place % paths.length]
        const edit = { path: isNew && !/\d/.test(path.at(-1)) ? path.with(-1, 'new') : path, value }
        const edited = editedText(text, [edit], { file: 'own.yaml', readFile })
        expect(dataOf(wholeOf(edited))).toEqual(dataOf(withEdit(wholeOf(text), edit)))
        expect(commentsIn(edited)).toEqual(commentsIn(text))
      },
    ),
    { numRuns: 1000 },
  )
})
