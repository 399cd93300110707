/** True when `test/long/full-size.test.ts` runs the test. That file finds all tests that import this module. */
export const FULL_SIZE = process.env['NINES_FULL_SIZE'] === '1'

/** The size of a test in `npm test`, and in the long tests. */
export const sized = <T>(quick: T, full: T): T => (FULL_SIZE ? full : quick)
