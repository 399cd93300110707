import { writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { type FigureCell, figureCell, figureRows } from './support/raft-figure-table.js'

const latencies = [1, 2, 2.5, 3, 3.75, 5, 7.5, 15]
const blocks = 11

const ms = (value: number) => (Number.isFinite(value) ? value.toFixed(0) : '—')

/** Distance to the paper's three figures, as the sum of the absolute relative differences. */
function misfit(cells: readonly FigureCell[]): number {
  const [, , median, , worst, , mean] = cells
  return Math.abs(median.median / 287 - 1) + Math.abs(worst.worst / 513 - 1) + Math.abs(mean.mean / 35 - 1)
}

it('tables the election figure for several latencies beside the paper', () => {
  const columns = latencies.map(latency => figureRows.map(({ low, high }) => figureCell(low, high, latency, blocks)))
  const best = latencies[columns.map(misfit).reduce((at, value, i, all) => (value < all[at] ? i : at), 0)]
  const lines = [
    '# Time without a leader: the independent model beside the Raft paper',
    '',
    `Made by \`test/long/protocols-raft-figure.test.ts\`. The leader of five servers crashes, as in section 9.3 and figure 16 of Ongaro & Ousterhout 2014
(extended version). The model (\`test/support/raft-election-oracle.ts\`) has constant one-way latency, no disk time, and synchronised last heartbeats.
The crash is uniform within half the minimum timeout, and two survivors have shorter logs.

The paper measured a real system with "a broadcast time of roughly 15ms". Its figures are shown for comparison, and are not a requirement.`,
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
  writeFileSync('docs/measured/raft-election-figure.md', lines.join('\n'))
  expect(best).toBeGreaterThan(1)
  expect(best).toBeLessThan(7.5)
})
