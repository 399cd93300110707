import { expect } from 'vitest'
import { clopperPearson } from '../../../src/base/statistics/index.js'
import type { KnownMiss } from './known-miss.js'

/** The level of each one-sided exact binomial test. For a coverage of 95 % it accepts 930 to 968 of 1,000. */
const LEVEL = 0.003

interface Count {
  readonly covered: number
  readonly seen: number
}

const boundsOf = ({ covered, seen }: Count) => clopperPearson(covered, seen, 1 - 2 * LEVEL)

/** Fails if the share of covering intervals is significantly below `nominal`. */
export function expectCoverage(count: Count, nominal = 0.95): void {
  expect(boundsOf(count).high, `${count.covered} of ${count.seen}`).toBeGreaterThanOrEqual(nominal)
}

/** Also fails if the share is significantly above `nominal`, which means that the intervals are too wide. */
export function expectExactCoverage(count: Count, nominal = 0.95): void {
  expectCoverage(count, nominal)
  expect(boundsOf(count).low, `${count.covered} of ${count.seen}`).toBeLessThanOrEqual(nominal)
}

/** A coverage that is known to be too low, and is at least `least`. Undefined without that figure. */
export function lowCoverage(reason: string, least: number | undefined, count: () => Count): KnownMiss | undefined {
  if (least === undefined) return undefined
  return { reason, floor: () => expect(count().covered / count().seen).toBeGreaterThanOrEqual(least) }
}
