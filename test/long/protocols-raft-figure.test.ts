import { afterAll, describe, expect, it } from 'vitest'
import { normalQuantile } from '../../src/base/numerics/index.js'
import { FULL_SIZE } from '../support/effort.js'
import { commandOf, writeMeasuredPage } from '../support/measured-page.js'
import { meanOver } from '../support/trials.js'
import { itHolds } from './support/known-miss.js'
import { type FigureCell, figureCell, figureRows } from './support/raft-figure-table.js'

const latencies = [1, 2, 2.5, 3, 3.75, 5, 7.5, 15]
const blocks = 11

const ms = (value: number) => (Number.isFinite(value) ? value.toFixed(0) : '—')

/** Distance to the paper's three figures, as the sum of the absolute relative differences. */
function misfit(cells: readonly FigureCell[]): number {
  const [, , median, , worst, , mean] = cells
  return Math.abs(median.median / 287 - 1) + Math.abs(worst.worst / 513 - 1) + Math.abs(mean.mean / 35 - 1)
}

// The paper measured "a broadcast time of roughly 15ms", which is a round trip. Its figures are of 1,000 trials each.
describe('the model at the latency of the paper', () => {
  const latency = 7.5
  const trials = 1000
  const alpha = 0.001
  const critical = normalQuantile(1 - alpha / 2)
  /** The standard error of a difference between paper and model, in standard deviations of one trial. */
  const error = Math.sqrt(1 / trials + 1 / (blocks * trials))
  const slower = (time: number, most: number) => ({
    reason: 'the model is slower than the paper at this latency, for an unknown reason',
    floor: () => expect(time).toBeLessThanOrEqual(most),
  })

  const [fixed, narrow, wide, short] = [
    [150, 150],
    [150, 155],
    [150, 200],
    [12, 24],
  ].map(([low, high]) => figureCell(low, high, latency, blocks))
  const shareWithin = ({ times }: FigureCell, limit: number): number =>
    times.filter(time => time <= limit).length / times.length

  it('takes longer than 10 s without randomness', () => {
    expect(shareWithin(fixed, 10_000)).toBe(0)
  })

  it('has a shorter worst case with more randomness', () => {
    expect(wide.worst).toBeLessThan(narrow.worst)
  })

  itHolds('has a median of 287 ms for 150–155 ms', slower(narrow.median, 1382), () => {
    expect(Math.abs(shareWithin(narrow, 287) - 0.5) / (0.5 * error)).toBeLessThan(critical)
  })

  itHolds('has a worst case of 513 ms for 150–200 ms', slower(wide.worst, 840), () => {
    const allWithin = shareWithin(wide, 513) ** trials
    expect(Math.min(allWithin, 1 - allWithin)).toBeGreaterThan(alpha / 2)
  })

  itHolds('has a mean of 35 ms for 12–24 ms', slower(short.mean, 85), () => {
    const deviation = meanOver(short.times).error * Math.sqrt(short.times.length)
    expect(Math.abs(short.mean - 35) / (deviation * error)).toBeLessThan(critical)
  })
})

// The page shows which latency fits best. A fit tests nothing, so it has no assertion.
afterAll(() => {
  if (!FULL_SIZE) return
  const columns = latencies.map(latency => figureRows.map(({ low, high }) => figureCell(low, high, latency, blocks)))
  const best = latencies[columns.map(misfit).reduce((at, value, i, all) => (value < all[at] ? i : at), 0)]
  const lines = [
    '# Time without a leader: the independent model beside the Raft paper',
    '',
    `Made by ${commandOf('protocols-raft-figure')}. The leader of five servers crashes, as in section 9.3 and figure 16 of Ongaro & Ousterhout 2014
(extended version). The model (\`test/support/raft-election-oracle.ts\`) has constant one-way latency, no disk time, and synchronised last heartbeats.
The crash is uniform within half the minimum timeout, and two survivors have shorter logs.

The paper measured a real system with "a broadcast time of roughly 15ms". At that latency the model misses its three figures, and the test marks them as known misses.`,
    '',
    `Each cell has three figures in milliseconds: the median, the mean, and the worst of 1000 trials (of 100 for 150–150). The last is a median over ${blocks}
blocks. "—" means more than 30 s.`,
    '',
    `| timeouts | paper | ${latencies.map(latency => `${latency} ms`).join(' | ')} |`,
    `|---|---|${latencies.map(() => '---').join('|')}|`,
    ...figureRows.map(({ low, high, paper }, row) => {
      const cells = columns.map(column => column[row])
      const text = cells.map(({ median, mean, worst }) => `${ms(median)} / ${ms(mean)} / ${ms(worst)}`)
      return `| ${low}–${high} | ${paper} | ${text.join(' | ')} |`
    }),
    '',
    `A one-way latency of ${best} ms, or a round trip of ${2 * best} ms, comes closest to all three figures of the paper. With a broadcast time of 15 ms (7.5 ms one
way) the median for 150–155 is several times the 287 ms of the paper.`,
    '',
  ]
  writeMeasuredPage('raft-election-figure', lines.join('\n'))
})
