import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { findNamed } from '../support/named-tests.js'
import { ROOT } from '../support/sources.js'
import { casesInTurn, findTurn } from '../support/turn.js'

const CASES = [...Array(64).keys()]

it('every case gets its turn, also in an eighth of an eighth', () => {
  const taken = [...Array(500).keys()].flatMap(name => {
    const eighth = (title, cases) => casesInTurn({ name, changed: [] }, 'a.test.ts', title, 8, cases)
    return eighth('title', eighth('', CASES))
  })
  expect(taken).toHaveLength(500)
  expect(new Set(taken).size).toBe(CASES.length)
})

it('a changed file and the turn `all` have all cases', () => {
  expect(casesInTurn({ name: '1', changed: ['a.test.ts'] }, 'a.test.ts', '', 8, CASES)).toEqual(CASES)
  expect(casesInTurn({ name: 'all', changed: [] }, 'a.test.ts', '', 8, CASES)).toEqual(CASES)
})

it('the turn follows from the commit, and knows the changed tests', () => {
  const root = mkdtempSync(join(tmpdir(), 'nines-turns-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const settings = ['user.name=test', 'user.email=test@example.com', 'commit.gpgsign=false'].flatMap(one => ['-c', one])
  const git = (...args) => execFileSync('git', [...settings, ...args], { cwd: root, stdio: 'ignore' })
  const path = name => `test/${name}.test.ts`
  expect(findTurn(root, {})).toEqual({ name: '0', changed: [] })

  git('init')
  mkdirSync(join(root, 'test'))
  const names = ['a', 'b', 'c'].map(name => {
    writeFileSync(join(root, path(name)), name)
    git('add', '.')
    git('commit', '-m', name)
    return findTurn(root, {}).name
  })
  expect(new Set(names).size).toBe(3)

  for (const name of ['a', 'new']) writeFileSync(join(root, path(name)), 'edited')
  expect(findTurn(root, { NINES_TURN: '7' })).toEqual({ name: '7', changed: ['a', 'c', 'new'].map(path) })
  expect(findTurn(root, { NINES_SINCE: 'HEAD~2' }).changed).toContain(path('b'))
  expect(findTurn(root, { NINES_FULL_SIZE: '1' }).name).toBe('all')
  expect(() => findTurn(root, { NINES_SINCE: 'nowhere' })).toThrow('names no commit')
})

it.each([
  ['run --mode quick --reporter=json', null],
  ['run --mode long turns.test.ts -u', 'files'],
  ['run ./test/repository/turns.test.ts:10', 'files'],
  ['run -t whole', 'titles'],
])('`vitest %s` names %s', (line, named) => {
  expect(findNamed(ROOT, line.split(' '))).toBe(named)
})

it('a name that matches no file is an error, also beside one that does', () => {
  expect(() => findNamed(ROOT, ['run', 'turns.test.ts', 'truns.test.ts'])).toThrow('matches truns')
})
