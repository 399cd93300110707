// Holds runs with importance sampling to exact answers.

import { EXACT_CASES, type ExactCase } from '../../test/support/many-nines.js'
import { covers, halfWidthOf, type Outcome, outcomeOf } from '../../test/support/many-nines-coverage.js'
import { machine, median } from '../support/machine.js'
import { markdownTable } from '../support/markdown-table.js'

const [seeds = '100', part = ''] = process.argv.slice(2)

async function rowOf(one: ExactCase): Promise<string[]> {
  const outcomes: Outcome[] = []
  const start = process.cpuUsage()
  for (let seed = 0; seed < Number(seeds); seed++) outcomes.push(await outcomeOf(one, `${one.name} ${seed}`))
  const { user, system } = process.cpuUsage(start)
  const count = (holds: (outcome: Outcome) => boolean): string => `${outcomes.filter(holds).length}`
  const width = median(outcomes.map(halfWidthOf))
  return [
    one.name,
    `\`${one.metric}\``,
    one.truth.toExponential(3),
    median(outcomes.map(({ value }) => value)).toFixed(3),
    count(covers),
    count(({ verdict }) => verdict === 'pass'),
    width < 1 ? `±${(100 * width).toFixed(1)}%` : 'open',
    ((user + system) / 1e6 / outcomes.length).toFixed(2),
  ]
}

const rows = [['case', 'metric', 'exact', 'estimate / exact', 'covered', 'false passes', 'half-width', 'seconds']]
for (const one of EXACT_CASES.filter(({ name, metric }) => `${name} ${metric}`.includes(part))) {
  rows.push(await rowOf(one))
  console.log(rows.at(-1)!.join(' | '))
}

console.log(`
Each case has ${seeds} runs with default settings and different seeds, on one thread.
"Exact" is the unavailability, the chance of a loss or an outage, or the mean time in hours. It misses the target of each run by a tenth.
"Covered" counts the 95% intervals that contain it. Estimates and half-widths are medians, and seconds are processor time for a run.
Machine: ${machine}.

${markdownTable(rows)}`)
