import { expect, it } from 'vitest'
import { findNamed } from '../support/named-tests.js'
import { ROOT } from '../support/sources.js'

it.each([
  ['run --mode quick --reporter=json', null],
  ['run --mode long named-tests.test.ts -u', 'files'],
  ['run ./test/repository/named-tests.test.ts:10', 'files'],
  ['run -t whole', 'titles'],
])('`vitest %s` names %s', (line, named) => {
  expect(findNamed(ROOT, line.split(' '))).toBe(named)
})

it('a name that matches no file is an error, also beside one that does', () => {
  expect(() => findNamed(ROOT, ['run', 'named-tests.test.ts', 'nemad.test.ts'])).toThrow('matches nemad')
})
