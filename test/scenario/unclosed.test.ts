import { expect, it } from 'vitest'
import { messageOf } from '../../src/base/diagnostics/index.js'
import { loadScenario } from '../../src/scenario/index.js'

it.each([
  ['  web: { count: 2', 'brace', 8],
  ['  web: { in: [a, b }', 'bracket', 14],
  ['  web: { clock: { drift: 1ppm }', 'brace', 8],
  ['  web:\n    in: [a, b', 'bracket', 9],
  ['  web: { in: "a }', 'quote', 14],
  ["  web:\n    in: 'a", 'quote', 9],
])('%j leads to where it was opened', (lines, what, column) => {
  const text = `version: 1\ndescription: "two\n  lines"\nnodes:\n${lines}\n  db: { in: [a] }\nname: "Shop's"\n`
  const found = loadScenario(text, 'a.yaml').problems.map(one => [messageOf(one), one.span.line, one.span.column])
  expect(found).toEqual([[`this ${what} is not closed`, 4 + lines.split('\n').length, column]])
})
