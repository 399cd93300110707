import { it } from 'vitest'

export interface KnownMiss {
  readonly reason: string
  /** Asserts the figure that the miss has now. Any error satisfies `it.fails`, so it alone would let the miss grow. */
  readonly floor: () => void
}

/** A test that is expected to fail if there is a known miss. Simulate in a hook, and keep only the comparison in `test`. */
export function itHolds(title: string, miss: KnownMiss | undefined, test: () => void): void {
  if (miss === undefined) it(title, test)
  else {
    it.fails(`${title} (known miss: ${miss.reason})`, test)
    it(`${title}: the known miss has not grown`, miss.floor)
  }
}
