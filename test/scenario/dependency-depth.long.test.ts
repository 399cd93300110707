import { expect, it } from 'vitest'
import { messageOf } from '../../src/base/diagnostics/index.js'
import { loadScenario } from '../../src/scenario/index.js'

function errorsOfChain(length) {
  const chain = Array.from({ length }, (_, i) => `  s${i + 1}: { on: a, depends-on: s${i} }`)
  const text = `version: 1\nname: x\nhorizon: 1y\nnodes: { a: {} }\nservices:\n  s0: { on: a }\n${chain.join('\n')}`
  return loadScenario(text, 'x.yaml').problems.filter(({ severity }) => severity === 'error')
}

it('accepts a chain of 2,000 dependencies, and refuses a longer one', () => {
  expect(errorsOfChain(2000)).toEqual([])
  expect(errorsOfChain(2001).map(messageOf)).toEqual(['`s2001` has a chain of more than `2000` dependencies below it'])
})
