import { it } from 'vitest'

/**
 * A test that is expected to fail if `knownMiss` gives a reason. Any error satisfies `it.fails`, so simulate in a hook
 * and keep only the comparison in `test`.
 */
export function itHolds(title: string, knownMiss: string | undefined, test: () => void): void {
  if (knownMiss === undefined) it(title, test)
  else it.fails(`${title} (known miss: ${knownMiss})`, test)
}
