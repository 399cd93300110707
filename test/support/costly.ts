// Tests that only the whole set has. A test of a verdict, of a bound or of a tick of advice is never one of them.
import { inject, it, TestRunner } from 'vitest'

declare module 'vitest' {
  interface ProvidedContext {
    runsAll: boolean
  }
}

/** Selects cases for the file that vitest is collecting, and counts the others for left-out-reporter.ts. */
function select<T>(cases: readonly T[], isUsual: (place: number) => boolean): T[] {
  const { file } = TestRunner.getCurrentSuite()
  const taken = cases.filter((_, place) => inject('runsAll') || isUsual(place))
  file.meta.leftOut = (file.meta.leftOut ?? 0) + cases.length - taken.length
  return taken
}

/** In the usual set, the first case and every nth after it. */
export const everyNth = <T>(n: number, cases: readonly T[]): T[] => select(cases, place => place % n === 0)

/** Stands in place of `it` for a test that takes seconds. */
export function costly(title: string, ...rest): void {
  if (select([title], () => false).length > 0) it(title, ...rest)
}

/** The same for `it.each`. */
costly.each =
  cases =>
  (title: string, ...rest): void =>
    it.each(select(cases, () => false))(title, ...rest)
