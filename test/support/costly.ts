// Tests that take turns. A test of a verdict, of a bound or of a tick of advice is never one of them.
import { inject, it, TestRunner } from 'vitest'
import { casesInTurn } from './turn.js'

const TURNS = 8

/** Selects cases for the file that vitest is collecting, and counts the others for left-out-reporter.ts. */
function takeTurns<T>(title: string, n: number, cases: readonly T[], turn = inject('turn')): T[] {
  const { file } = TestRunner.getCurrentSuite()
  const taken = casesInTurn(turn, file.name, title, n, cases)
  file.meta.leftOut = (file.meta.leftOut ?? 0) + cases.length - taken.length
  return taken
}

/** Every nth case, and at least one. The turn decides with which it starts. */
export const everyNth = <T>(n: number, cases: readonly T[]): T[] => takeTurns('', Math.min(n, cases.length), cases)

/** The same for a table that takes many minutes. A change of its file does not run all of it. */
export const seededShare = <T>(n: number, cases: readonly T[]): T[] =>
  takeTurns('', n, cases, { ...inject('turn'), changed: [] })

/** Stands in place of `it` for a test that takes seconds. It runs in one turn of eight. */
export function costly(title: string, ...rest): void {
  if (takeTurns(title, TURNS, [title]).length > 0) it(title, ...rest)
}

/** Like `it.each`. A turn has an eighth of the cases. */
costly.each =
  cases =>
  (title: string, ...rest): void =>
    it.each(takeTurns(title, TURNS, cases))(title, ...rest)
