// Measures `nines compare` against separate runs, and the use of two cores by a curve; writes reports/measured/compare-speed.md.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import type { CompareResult } from '../../src/results/index.js'
import { machine, median } from '../support/machine.js'
import { markdownTable } from '../support/markdown-table.js'
import { writeMeasuredPage } from '../support/measured-page.js'
import { run, type Taken } from '../support/process.js'

const ROUNDS = 3
const FOLDER = '.cache/compare'
const FOUR = ['compare', 'web-shop', '--vary', 'zones.*.mttr=50m,55m', '--vary', 'nodes.web.boot=30s,3m']
const CURVE = ['compare', 'web-shop', '--vary', 'nodes.web.mttr=5m..2h', '--points', '100']

const nines = (args: readonly string[]): Taken => run(['dist/cli/main.js', ...args, '--workers', '2'])

mkdirSync(FOLDER, { recursive: true })
nines([...FOUR, '--simulate', '-o', `${FOLDER}/four.json`])
const { variants }: CompareResult = JSON.parse(readFileSync(`${FOLDER}/four.json`, 'utf8'))
// Without pairing, a difference needs its trials times the factor of pairing for the same variance.
const needed = variants.map(({ trials, difference }) => Math.ceil(trials * (difference?.pairing ?? 1)))
needed[0] = Math.max(...needed)
for (const [v, { text }] of variants.entries()) writeFileSync(`${FOLDER}/${v}.yaml`, text)

const separately = (trials: readonly number[]): number =>
  trials.reduce((sum, n, v) => sum + nines(['run', `${FOLDER}/${v}.yaml`, '--trials', `${n}`]).wall, 0)

const rounds = Array.from({ length: ROUNDS }, () => ({
  solved: nines(FOUR).wall,
  simulated: nines([...FOUR, '--simulate']).wall,
  same: separately(variants.map(({ trials }) => trials)),
  precise: separately(needed),
  solvedCurve: nines(CURVE),
  simulatedCurve: nines([...CURVE, '--simulate']),
}))

function figure(of: (round: (typeof rounds)[number]) => number, digits: number): string {
  const all = rounds.map(of)
  return `${median(all).toFixed(digits)} [${Math.min(...all).toFixed(digits)} ${Math.max(...all).toFixed(digits)}]`
}

const used = variants.map(({ trials }) => trials).join(', ')
const ways = [
  ['solved', '`compare`', 'none'],
  ['simulated', '`compare --simulate`', used],
  ['same', 'four runs with the same trials', used],
  ['precise', 'four runs with equally precise differences', needed.join(', ')],
] as const
const curves = [
  ['solvedCurve', 'by formula, on one thread'],
  ['simulatedCurve', 'with `--simulate`, 400 trials a point'],
] as const

const text = `# Speed of comparisons

Written by \`npm run bench -- compare\`. Figures are whole processes with two workers: the median of ${ROUNDS} rounds, with the minimum and maximum.
Machine: ${machine}.

## Four variants

\`nines ${FOUR.map(word => (word.includes('*') ? `'${word}'` : word)).join(' ')}\`

Separate runs have separate intervals. For an equally precise difference they need the trials of the comparison times its factor of pairing.

${markdownTable([
  ['method', 'trials', 'seconds', 'ratio to `--simulate`'],
  ...ways.map(([key, name, trials]) => [name, trials, figure(r => r[key], 2), figure(r => r[key] / r.simulated, 1)]),
])}

## A curve of 100 points

\`nines ${CURVE.join(' ')}\`

${markdownTable([
  ['method', 'seconds', 'use of two cores, %'],
  ...curves.map(([key, name]) => [name, figure(r => r[key].wall, 1), figure(r => (50 * r[key].cpu) / r[key].wall, 0)]),
])}
`
writeMeasuredPage('compare-speed', text)
