// `npm run sampling -- SEED 1 --verbose` repeats the runs of a seed, and keeps their files.

import { expect, it } from 'vitest'
import * as nines from '../../src/index.js'
import { everyNth } from '../support/costly.js'
import { FULL_SIZE } from '../support/effort.js'
import { compareSystem } from '../support/sampled-systems/compare.js'
import { countsOf, describeRun, findingOf } from '../support/sampled-systems/counts.js'
import { generateSystem } from '../support/sampled-systems/generate.js'
import { comparePair } from '../support/sampled-systems/pairs.js'
import { simulateTruth } from '../support/sampled-systems/truth.js'

/** They give more than 300 runs, also if some systems are refused. */
const SEEDS = Array.from({ length: 240 }, (_, i) => 1001 + i)

/** The usual set has three systems. The step is prime to the number of kinds, so they are of different kinds. */
const STEP = 101

const AN_HOUR = 3_600_000

it(
  'sampled runs of generated systems agree with their full simulation',
  async () => {
    const comparisons = []
    for (const seed of everyNth(STEP, SEEDS))
      comparisons.push(await compareSystem(nines, generateSystem(seed), text => simulateTruth(nines, text)))
    const runsWith = (...findings: string[]) =>
      comparisons.flatMap(one =>
        one.runs.filter(run => findings.includes(findingOf(run))).map(run => describeRun(one, run)),
      )
    expect(runsWith('false PASS', 'false FAIL', 'errors')).toEqual([])
    // One interval in twenty may miss, so a few runs say nothing about their share.
    if (!FULL_SIZE) return
    const { intervals, hold } = countsOf(comparisons)
    expect(intervals).toBeGreaterThanOrEqual(300)
    expect(hold / intervals, runsWith('interval misses').join('\n')).toBeGreaterThanOrEqual(0.9)
  },
  AN_HOUR,
)

/** In these two kinds, a full simulation can mostly tell a change from zero. */
const SEEDS_OF_PAIRS = Array.from({ length: 50 }, (_, i) => 5054 + 10 * Math.floor(i / 2) + 3 * (i % 2))

it(
  'sampled differences of generated pairs agree with their full simulation',
  async () => {
    const pairs = []
    for (const seed of everyNth(STEP, SEEDS_OF_PAIRS)) pairs.push(await comparePair(nines, generateSystem(seed)))
    const counts = countsOf(pairs)
    expect([counts.runs > 0, counts['false PASS'], counts['false FAIL']]).toEqual([true, 0, 0])
    if (FULL_SIZE) expect(counts.hold / counts.intervals).toBeGreaterThanOrEqual(0.9)
  },
  AN_HOUR,
)
