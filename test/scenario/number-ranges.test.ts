import { expect, it } from 'vitest'
import { makeSource } from '../../src/base/diagnostics/index.js'
import { readingAside } from '../../src/scenario/shape/reading.js'
import { count, integer, numberBetween, numberUpTo, positiveNumber } from '../../src/scenario/shape/scalar.js'
import { parseTree } from '../../src/scenario/text/parse.js'

const NUMBERS = ['-2', '-1', '0', '0.5', '1', '2', '3', '1e999']

it.each([
  ['count(1, 2)', count(1, 2), '1 2'],
  ['integer(-1, 2)', integer(-1, 2), '-1 0 1 2'],
  ['positiveNumber()', positiveNumber(), '0.5 1 2 3'],
  ['positiveNumber(true)', positiveNumber(true), '0 0.5 1 2 3'],
  ['numberUpTo(2)', numberUpTo(2), '0.5 1 2'],
  ['numberBetween(0.5, 2)', numberBetween(0.5, 2), '0.5 1 2'],
])('%s accepts the numbers up to its ends, and none beyond', (_, shape, accepted) => {
  const isAccepted = (text: string) => {
    const problems = []
    shape.read(parseTree(makeSource('a.yaml', `x: ${text}`), problems).entries[0].value, readingAside(problems))
    return problems.length === 0
  }
  expect(NUMBERS.filter(isAccepted).join(' ')).toBe(accepted)
})
