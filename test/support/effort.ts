import { readFileSync } from 'node:fs'

/** The size of the tests. It sets numbers of trials and seeds, and which cases of a table run. */
export const FULL_SIZE = process.env['NINES_FULL_SIZE'] === '1'

/** The usual size of a test, and its full size. */
export const sized = <T>(quick: T, full: T): T => (FULL_SIZE ? full : quick)

const { version } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'))

/** The sum of the version's numbers, which each patch and each first minor version moves on by one. */
const OWN_TURN = version.split('.').reduce((sum: number, part: string) => sum + Number.parseInt(part, 10), 0)

/** `NINES_TURN` takes the number of another turn, or `all`. */
const TURN = process.env['NINES_TURN'] ?? OWN_TURN

/** Whether this version runs the case with this place in a round of n. At full size, all cases run. */
export const hasTurn = (place: number, n: number): boolean =>
  FULL_SIZE || TURN === 'all' || (place + Number(TURN)) % n === 0

/** Every nth case, and at least one. The version decides with which it starts. */
export const everyNth = <T>(n: number, cases: readonly T[]): T[] =>
  cases.filter((_, i) => hasTurn(i, Math.min(n, cases.length)))
