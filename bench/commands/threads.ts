// `nines run` on two threads against one, by the clock. It needs a machine without other work.

import { readFileSync } from 'node:fs'
import { busySeconds, machine, median, spread } from '../support/machine.js'
import { markdownTable } from '../support/markdown-table.js'
import { writeMeasuredPage } from '../support/measured-page.js'
import { run } from '../support/process.js'

const PAIRS = 3
const RAFT = 'bench/commands/five-node-raft.yaml'
const RESULT = '.cache/bench/result.json'
/** Other work may take this share of a core. */
const QUIET = 0.1

function measure(file: string, trials: number, workers: number) {
  const before = busySeconds()
  const taken = run(['dist/cli/main.js', 'run', file, '--trials', `${trials}`, '--workers', `${workers}`, '-o', RESULT])
  return { ...taken, others: (busySeconds() - before - taken.cpu) / taken.wall, result: readFileSync(RESULT, 'utf8') }
}

function row(name: string, file: string, trials: number): string[] {
  // Each comes first in turn.
  const pairs = Array.from({ length: PAIRS }, (_, i) =>
    i % 2 === 0
      ? [1, 2].map(workers => measure(file, trials, workers))
      : [2, 1].map(workers => measure(file, trials, workers)).reverse(),
  )
  if (pairs.some(([one, two]) => one.result !== two.result)) throw new Error(`${file}: results differ`)
  const others = median(pairs.flat().map(one => one.others))
  if (others > QUIET) throw new Error(`other work took ${(100 * others).toFixed(0)}% of a core`)
  return [
    `${name}, ${trials.toLocaleString('en')} trials`,
    spread(pairs.map(([one, two]) => one.wall / two.wall)),
    median(pairs.map(([one]) => one.cpu / one.wall)).toFixed(2),
    median(pairs.map(([one, two]) => two.cpu / one.cpu)).toFixed(2),
  ]
}

const table = markdownTable([
  ['run', 'speed-up', 'cores that one thread keeps busy', 'processor time, two threads to one'],
  row('three zones', 'bench/availability/three-zones.yaml', 100_000),
  row('web-shop', 'web-shop', 15_000),
  row('web-shop', 'web-shop', 100_000),
  row('five-node Raft', RAFT, 2000),
])
console.log(table)
writeMeasuredPage(
  'threads',
  `# Two threads against one

Written by \`npm run bench -- threads\` on ${machine}, without other work.
It compares \`nines run --workers 2\` with \`--workers 1\` by the clock. Figures are medians of ${PAIRS} pairs, with the minimum and maximum in brackets.

${table}
`,
)
