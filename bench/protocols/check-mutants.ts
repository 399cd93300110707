// Searches for every mutant, and then in the correct protocols; writes reports/measured/check-mutants.md.

import { readFileSync } from 'node:fs'
import { cpus } from 'node:os'
import { type Case, check, DEFAULT_RUNS, finish, matters, mutantsFor } from '../../src/check/protocols/index.js'
import { searchMutant } from '../../src/check/protocols/score.js'
import { loadScenario } from '../../src/scenario/index.js'
import { markdownTable } from '../support/markdown-table.js'
import { writeMeasuredPage } from '../support/measured-page.js'

const FILE = 'scenarios/check/mutants.yaml'

const { scenario, original } = loadScenario(readFileSync(FILE, 'utf8'), FILE)
const { services, seed } = scenario!
const cases = services.map((_, service): Case => ({ scenario: scenario!, original: original!, service }))

function timed<T>(work: () => T): T & { readonly seconds: number } {
  const start = process.cpuUsage()
  const value = work()
  const { user, system } = process.cpuUsage(start)
  return { ...value, seconds: (user + system) / 1e6 }
}

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1]
const grouped = (count = 0): string => count.toLocaleString('en')

const scores = [...new Set(cases.flatMap(of => mutantsFor(of)))].map(mutant => {
  const homes = cases.filter(of => mutantsFor(of).includes(mutant) && matters(mutant, of))
  const score = timed(() =>
    finish(
      searchMutant(
        homes.map(of => ({ ...of, mutant: mutant.id })),
        { strategy: 'guided', seed, runs: DEFAULT_RUNS },
      ),
    ),
  )
  console.log(mutant.id, JSON.stringify(score))
  return { ...score, mutant }
})
const found = scores.filter(({ outcome }) => outcome === 'found')
const typical = median(scores.map(({ runs = 0 }) => runs))
const runs = 50 * typical

const survivors = cases.map(of => {
  const { service, verdict, explored, counterexample, seconds } = timed(() => finish(check(of, { file: FILE, runs })))
  console.log(service, verdict, counterexample?.message ?? '')
  if (verdict !== 'pass') process.exitCode = 1
  return [service, verdict, grouped(explored.steps), grouped(explored.states), seconds.toFixed(0)]
})

const rows = scores.map(({ mutant, property = '**missed**', runs, steps, seconds }) => [
  `\`${mutant.id}\`: ${mutant.rule}`,
  property,
  grouped(runs),
  String(steps ?? ''),
  seconds.toFixed(1),
])

writeMeasuredPage(
  'check-mutants',
  `# Mutants that \`nines check\` finds

Written by \`npm run bench -- check-mutants\` on ${cpus()[0].model}, Node ${process.versions.node}. The search is guided, on one thread, with the default of ${grouped(DEFAULT_RUNS)} runs in each service of
[mutants.yaml](../../${FILE}) that a mutant applies to. Seconds are processor time, with the shrinking of the counterexample.

**${found.length} of ${scores.length} mutants are found.** The median of all takes ${typical} runs and ${median(scores.map(({ seconds }) => seconds)).toFixed(1)} s. The median counterexample has ${median(found.map(({ steps = 0 }) => steps))} steps.
The faults of the search were developed on these mutants, so other bugs may be harder to find.
A miss holds for these services only: \`raft-single-server-2015\` is found in four members with the default settings.

## Correct protocols

Each has ${grouped(runs)} runs, which is ${Math.floor(runs / typical)} times the median above.

${markdownTable([['service', 'verdict', 'steps', 'abstract states', 'seconds'], ...survivors])}

## Mutants

\`contract\` means that the protocol threw an error before another property broke.

${markdownTable([['mutant', 'breaks', 'runs', 'steps of the counterexample', 'seconds'], ...rows])}
`,
)
