import { describe, expect, it } from 'vitest'
import { etcdWays } from '../../../src/algorithms/protocols/raft/config.js'
import { normalQuantile } from '../../../src/base/numerics/index.js'
import { clopperPearson } from '../../../src/base/statistics/index.js'
import { costly, everyNth } from '../../support/costly.js'
import { sized } from '../../support/effort.js'
import { ksTwoSample } from '../../support/ks.js'
import { SeedTree } from '../../support/seed-tree.js'
import { meanOver } from '../../support/trials.js'
import { modelOf, splitVoteCells, wan } from './support/raft-split-vote-cells.js'
import {
  electionTime,
  estimatedElectionTime,
  isSplit,
  isSplitAtRandom,
  splittingCandidates,
  splitVoteChance,
  splitVoteIntegral,
} from './support/raft-split-vote-oracle.js'
import { firstElection } from './support/raft-split-vote-trial.js'

/**
 * All comparisons of this file with chance in them together go wrong once in a thousand choices of seeds: 9 cells by the
 * small simulation, 9 by the protocol, 2 in etcd's ways; 2 rates with variable latency; 3 means and 3 distributions on the WAN.
 */
const comparisons = 9 + 9 + 2 + 2 + 3 + 3
const alpha = 0.001 / comparisons

/** Exact two-sided binomial test: the chance lies within the interval of Clopper and Pearson at that level. */
function expectShare(hits: number, trials: number, chance: number): void {
  const { low, high } = clopperPearson(hits, trials, 1 - alpha)
  expect(chance, `${hits} of ${trials}`).toBeGreaterThan(low)
  expect(chance, `${hits} of ${trials}`).toBeLessThan(high)
}

const unitsOf = (name: string) => {
  const stream = new SeedTree('raft-election-distributions').stream(name)
  return () => stream.unit()
}

const countOf = (trials: number, isHit: (trial: number) => boolean) =>
  Array.from({ length: trials }, (_, trial) => trial).filter(isHit).length

describe('the chance of a split first vote, latency constant (thesis, section 9.2)', () => {
  it('is 6 l² - 8 l³ + 3 l⁴ for four live servers of five', () => {
    for (const l of [0.01, 0.05, 0.1, 0.2, 0.5, 0.9]) {
      expect(splitVoteChance(5, 4, l)).toBeCloseTo(6 * l ** 2 - 8 * l ** 3 + 3 * l ** 4, 14)
    }
  })

  it.each(splitVoteCells)('$live of $members live, l = $l: $thesis', ({ members, live, l, says, give }) => {
    expect(Math.abs(splitVoteChance(members, live, l) - says)).toBeLessThan(give)
  })

  it('is what integration over the first timeout gives', () => {
    for (const [members, live] of [
      [3, 2],
      [3, 3],
      [5, 3],
      [5, 4],
      [5, 5],
      [7, 4],
      [7, 6],
      [9, 5],
      [9, 7],
      [9, 9],
    ]) {
      for (const l of [0.01, 0.1, 0.2, 0.35, 0.7]) {
        expect(splitVoteIntegral(members, live, l)).toBeCloseTo(splitVoteChance(members, live, l), 10)
      }
    }
  })

  it('rests on a rule that holds for every choice of timeouts: too many within one latency of the first', () => {
    const latency = 2.5
    const range = Array.from({ length: 11 }, (_, time) => time)
    let split = 0
    let all = 0
    for (const a of range) {
      for (const b of range) {
        for (const c of range) {
          for (const d of range) {
            const timeouts = [a, b, c, d]
            // Two requests sent in one microsecond: who votes for whom is then left to chance.
            if (new Set(timeouts).size < timeouts.length) continue
            const first = Math.min(...timeouts)
            const near = timeouts.filter(time => time - first < latency).length
            const byRule = near >= splittingCandidates(5, 4)
            expect(isSplit(5, timeouts, () => latency)).toBe(byRule)
            all += 1
            if (byRule) split += 1
          }
        }
      }
    }
    expect(all).toBe(11 * 10 * 9 * 8)
    expect(split).toBeGreaterThan(100)
  })

  it.each(splitVoteCells)('is met by votes counted one by one: $live of $members, l = $l', cell => {
    const trials = sized(10000, 40_000)
    const unit = unitsOf(`count/${cell.members}/${cell.live}/${cell.l}`)
    const hits = countOf(trials, () => isSplitAtRandom(modelOf(cell), unit))
    expectShare(hits, trials, splitVoteChance(cell.members, cell.live, cell.l))
  })
})

/**
 * Why the formula holds for the protocol here: those that are up start their timers in one microsecond and draw them
 * independently; every message takes the same time; logs are equal, so nobody is refused for its log; disks take no time,
 * so a vote is asked for and answered at once; and the least timeout is more than two latencies, so that no server can
 * stand in a second term before the first one's votes are in. Times are whole microseconds in a range of 100 000, which
 * moves no chance by more than 2e-5.
 */
describe('the protocol splits its first vote as often', () => {
  const trialsOf = (l: number) => (l === 0.01 ? 6 : 1) * sized(1500, 5000)

  it.each(everyNth(3, splitVoteCells))('$live of $members, l = $l', cell => {
    const { members, live, l } = cell
    const model = modelOf(cell)
    const trials = trialsOf(l)
    const hits = countOf(trials, trial => firstElection(model, `${members}/${live}/${l}/${trial}`, false).split)
    expectShare(hits, trials, splitVoteChance(members, live, l))
  })

  it.each(splitVoteCells.slice(1, 3))("in etcd's ways too: $live of $members, l = $l", cell => {
    const { members, live, l } = cell
    const model = modelOf(cell)
    const trials = trialsOf(l)
    const isHit = (trial: number) => firstElection(model, `etcd/${l}/${trial}`, false, etcdWays).split
    expectShare(countOf(trials, isHit), trials, splitVoteChance(members, live, l))
  })

  /**
   * With PreVote (9.6) a server that times out at t stands at t + 2l, unless the request of the first, which stands two
   * latencies after its own timeout T, has reached it by T + 3l: it stands when t < T + l, as without. Votes for the
   * question bind nobody. So the same elections are split, and the others take one round trip longer.
   */
  costly.each([
    { name: "the thesis' ways", ways: {} },
    { name: "etcd's ways", ways: etcdWays },
  ])('in the same elections with PreVote, one round trip later: $name', ({ ways }) => {
    const model = { members: 5, live: 4, low: 100_000, high: 200_000, latency: [20_000, 20_000] as const }
    for (let trial = 0; trial < 1500; trial += 1) {
      const without = firstElection(model, `pre-vote/${trial}`, false, ways)
      const withIt = firstElection(model, `pre-vote/${trial}`, false, { ...ways, preVote: true })
      expect(withIt.split).toBe(without.split)
      if (without.time !== null) expect(withIt.time).toBe(without.time + 40_000)
    }
  })

  costly.each([
    { live: 4, thesis: 'about 16 %', least: 0.155, most: 0.165 },
    { live: 3, thesis: 'nearly 40 %', least: 0.37, most: 0.4 },
  ])('as the small simulation, latency uniform on 0.1 to 0.2 of the range: $live of 5, $thesis', cell => {
    const { live, least, most } = cell
    const model = { members: 5, live, low: 100_000, high: 200_000, latency: [10_000, 20_000] as const }
    const unit = unitsOf(`variable/${live}`)
    const reference = 100_000
    const chance = countOf(reference, () => isSplitAtRandom(model, unit)) / reference
    expect(chance).toBeGreaterThan(least)
    expect(chance).toBeLessThan(most)
    const trials = 5000
    const share = countOf(trials, trial => firstElection(model, `variable/${live}/${trial}`, false).split) / trials
    const error = Math.sqrt(chance * (1 - chance) * (1 / trials + 1 / reference))
    expect(Math.abs(share - chance) / error).toBeLessThan(normalQuantile(1 - alpha / 2))
  })
})

describe('elections on the simulated WAN (thesis, section 9.4): 30–40 ms one way, timeouts 300–600 ms', () => {
  costly.each(sized([4], [5, 4, 3]))('take as long as by the independent model: %i of 5 live', live => {
    const model = wan(live)
    const unit = unitsOf(`wan/${live}`)
    const reference = Array.from({ length: 50_000 }, () => electionTime(model, unit))
    const here = Array.from({ length: 3000 }, (_, trial) => {
      return firstElection(model, `wan/${live}/${trial}`, true).time ?? Number.POSITIVE_INFINITY
    })
    const [truth, seen] = [meanOver(reference), meanOver(here)]
    const z = (seen.mean - truth.mean) / Math.hypot(seen.error, truth.error)
    expect(Math.abs(z)).toBeLessThan(normalQuantile(1 - alpha / 2))
    const { distance, critical } = ksTwoSample(here, reference, alpha)
    expect(distance).toBeLessThan(critical)
  })

  costly('take about 430 ms with all five, near the estimate of section 9.3', () => {
    const unit = unitsOf('wan-estimate')
    const { mean } = meanOver(Array.from({ length: 100_000 }, () => electionTime(wan(5), unit)))
    // The first of five timeouts is at 350 ms on average, and no vote is back in less than a round trip of 60 ms.
    expect(mean).toBeGreaterThan(410_000)
    expect(Math.abs(mean / estimatedElectionTime(wan(5)) - 1)).toBeLessThan(0.02)
    expect(Math.abs(mean / 430_000 - 1)).toBeLessThan(0.02)
  })
})
