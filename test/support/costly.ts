import { it } from 'vitest'
import { hasTurn } from './effort.js'

const TURNS = 8

/** Spreads the tests over the turns by their titles, so that a new test moves no other. */
const placeOf = (title: string): number =>
  [...title].reduce((sum, letter) => (31 * sum + letter.charCodeAt(0)) % 1009, 0)

/** Stands in place of `it` for a test that takes seconds. At the usual size, it runs in one version of eight. */
export function costly(title: string, ...rest): void {
  if (hasTurn(placeOf(title), TURNS)) it(title, ...rest)
}

/** Like `it.each`. At the usual size, a version runs an eighth of the cases. */
costly.each =
  cases =>
  (title: string, ...rest): void =>
    it.each(cases.filter((_, i) => hasTurn(placeOf(title) + i, TURNS)))(title, ...rest)
