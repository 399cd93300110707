import { afterAll, describe, expect, it } from 'vitest'
import { normalQuantile } from '../../src/base/numerics/index.js'
import { SeedTree } from '../../src/base/random/index.js'
import { clopperPearson } from '../../src/base/statistics/index.js'
import { modelOf, splitVoteCells, wan } from '../algorithms/protocols/support/raft-split-vote-cells.js'
import {
  electionTime,
  estimatedElectionTime,
  splitVoteChance,
} from '../algorithms/protocols/support/raft-split-vote-oracle.js'
import { type FirstElection, firstElection } from '../algorithms/protocols/support/raft-split-vote-trial.js'
import { costly } from '../support/costly.js'
import { FULL_SIZE, sized } from '../support/effort.js'
import { commandOf, measuredPage, percent } from '../support/measured-page.js'
import { meanOver } from '../support/trials.js'
import { worldFirstElection, worldOf } from './support/raft-split-vote-world.js'

/** Two hosts for each of nine rates and of three means; together they go wrong once in a thousand choices of seeds. */
const comparisons = 2 * (splitVoteCells.length + 3)
const alpha = 0.001 / comparisons
const critical = normalQuantile(1 - alpha / 2)

/** The rarest split needs the most trials. */
const trialsOf = (l: number) =>
  l < 0.05 ? { protocol: 1_000_000, world: 100_000 } : { protocol: sized(5000, 100_000), world: sized(2000, 20_000) }
const wanTrials = { model: sized(100_000, 1_000_000), protocol: sized(5000, 100_000), world: sized(2000, 20_000) }
/** Below full size: groups of five, without the rate that is too small for so few trials. */
const cells = splitVoteCells.filter(({ members, l }) => FULL_SIZE || (members === 5 && l >= 0.05))

const ms = (time: number, digits = 1) => (time / 1000).toFixed(digits)
const thousands = (count: number) => String(count).replace(/\B(?=(\d{3})+$)/g, ' ')

const page = measuredPage(
  "Raft's elections: split votes and their length, beside the thesis",
  `Elections beside D. Ongaro, "Consensus: Bridging Theory and Practice", Stanford 2014, chapter 9. Made by ${commandOf('protocols-raft-elections')}.
In every trial the election timers of all live servers start at the same moment; the other servers stay down. Logs are equal, disks take no time, and
no message is lost.

_Protocol_ is \`raft\` in the small world of the tests, _simulator_ the same protocol in a scenario. All ${comparisons} comparisons of this page together have a
level of 0.001 (|z| < ${critical.toFixed(2)} for means).`,
)

const splitRows: string[][] = []
const wanRows: string[][] = []

describe.each(cells)('$live of $members servers, latency $l of the timeout range', cell => {
  const { members, live, l, thesis } = cell
  const chance = splitVoteChance(members, live, l)
  const model = modelOf(cell)
  const row = [`${live} of ${members}, l = ${l}`, thesis, percent(chance, 4)]
  const judge = (trials: number, run: (trial: number) => FirstElection) => {
    let hits = 0
    for (let trial = 1; trial <= trials; trial += 1) if (run(trial).split) hits += 1
    const shown = clopperPearson(hits, trials, 0.99)
    row.push(
      `${percent(hits / trials, 4)} (${percent(shown.low, 4)} – ${percent(shown.high, 4)}) of ${thousands(trials)}`,
    )
    const { low, high } = clopperPearson(hits, trials, 1 - alpha)
    expect(chance).toBeGreaterThan(low)
    expect(chance).toBeLessThan(high)
  }

  costly('splits votes as the formula says, in the small world and in the simulator', () => {
    const { protocol, world } = trialsOf(l)
    const plan = worldOf(model)
    splitRows.push(row)
    judge(protocol, trial => firstElection(model, `long/${members}/${live}/${l}/${trial}`, false))
    judge(world, trial => worldFirstElection(plan, model, trial, false))
  })
})

describe.each([
  { live: 5, thesis: '—' },
  { live: 4, thesis: 'about 475 ms; 99.9% within 1.5 s' },
  { live: 3, thesis: 'about 650 ms; 99.9% within 3 s' },
])('elections on the WAN of section 9.4 with $live of 5 servers', ({ live, thesis }) => {
  it('take as long as by the independent model, in the small world and in the simulator', () => {
    const model = wan(live)
    const stream = new SeedTree('wan-elections').stream(`${live}`)
    const sampled = (count: number, time: (trial: number) => number | null) =>
      Array.from({ length: count }, (_, trial) => time(trial + 1) ?? Number.POSITIVE_INFINITY)
    const reference = sampled(wanTrials.model, () => electionTime(model, () => stream.unit()))
    const truth = meanOver(reference)
    const late = [...reference].sort((a, b) => a - b)[Math.floor(0.999 * reference.length)]
    const row = [
      `${live} of 5`,
      thesis,
      ms(estimatedElectionTime(model)),
      `${ms(truth.mean, 2)} ± ${ms(truth.error, 2)}`,
    ]
    row.push(ms(late, 0))
    wanRows.push(row)
    const judge = (times: readonly number[]) => {
      const seen = meanOver(times)
      const z = (seen.mean - truth.mean) / Math.hypot(seen.error, truth.error)
      row.push(`${ms(seen.mean, 2)} ± ${ms(seen.error, 2)} (z ${z.toFixed(1)})`)
      expect(Math.abs(z)).toBeLessThan(critical)
    }
    const plan = worldOf(model)
    judge(sampled(wanTrials.protocol, trial => firstElection(model, `long/wan/${live}/${trial}`, true).time))
    judge(sampled(wanTrials.world, trial => worldFirstElection(plan, model, trial, true).time))
  })
})

afterAll(() => {
  page.table(
    'How often the first vote is split, latency constant',
    `The first vote is split when a server stands for a later term before the first term has a leader. \`l\` is the one-way latency divided by the width of
the timeout range (100–200 ms here). The formula is that of section 9.2, with the derivation in \`test/algorithms/protocols/support/raft-split-vote-oracle.ts\`. Intervals
are exact, at 99%.`,
    ['live servers', 'thesis', 'formula', 'protocol', 'simulator'],
    splitRows,
  )
  page.table(
    'Time from fresh timers to a leader on a WAN, ms',
    `The latency is 30–40 ms one way, uniform for each message, and timeouts are 300–600 ms (section 9.4). ± is one standard error.

- _Thesis_: 10 000 elections of its simulator AvailSim for each number of failed servers. The figures are from its text. Without failed servers it
  shows only a curve.
- _Estimate_: the sum at the end of section 9.3 for a constant latency of 35 ms.
- _Model_: the independent model of \`test/algorithms/protocols/support/raft-split-vote-oracle.ts\`, ${thousands(wanTrials.model)} elections.
- _Protocol_ and _simulator_: ${thousands(wanTrials.protocol)} and ${thousands(wanTrials.world)} elections.

The two means of the thesis are above those of the model, by 2% and by 5%. That is more than chance explains in 10 000 elections, and the cause is
not known. The bounds of the thesis for 99.9% hold.`,
    ['live servers', 'thesis', 'estimate', 'model', '99.9% of the model within', 'protocol', 'simulator'],
    wanRows,
  )
  page.write('raft-elections')
})
