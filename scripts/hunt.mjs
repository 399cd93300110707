// Hunts for false verdicts: holds `solve` and `run` to a second simulator on generated scenarios. It exits with 1 if it
// has findings, and keeps their scenarios in .cache/hunt.
//
//   npm run hunt -- SEED COUNT    the scenarios 0 to COUNT - 1 of this seed
//   --from N                      begins with scenario N
//   --page                        writes reports/measured/false-verdicts.md
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { examine, weaknessesOf } from './hunt/examine.mjs'
import { pageOf } from './hunt/page.mjs'
import { stamped } from './release/stamp.mjs'
import { MODULES, ROOT, runNode } from './run-node.mjs'

const options = { from: { type: 'string', default: '0' }, page: { type: 'boolean' } }
const { values, positionals } = parseArgs({ allowPositionals: true, options })
const [seed, count, first] = [positionals[0], Number(positionals[1]), Number(values.from)]
if (seed === undefined || !Number.isInteger(count) || !Number.isInteger(first)) {
  console.error('usage: npm run hunt -- SEED COUNT [--from N] [--page]')
  process.exit(2)
}

runNode('scripts/build.mjs', '--modules')
const built = path => import(pathToFileURL(join(MODULES, path)).href)
const { loadScenario, runStudy } = await built('index.js')
const { solveScenario } = await built('solve/result/index.js')
// The search for advice would take most of the time, and changes no verdict.
const solve = ({ scenario }) =>
  solveScenario(scenario, { file: scenario.name, cutSets: null, reproduce: '', searches: false })

const folder = join(ROOT, '.cache/hunt')
const reports = []
for (let number = first; number < first + count; number++) {
  const report = await examine({ loadScenario, runStudy, solve }, seed, number)
  reports.push(report)
  if (reports.length % 10 === 0) console.error(`${reports.length} of ${count} scenarios`)
  if (report.findings.length === 0) continue
  const { name, features, questions, findings } = report
  console.log(`${name} (${features.join(', ')}): ${findings.join('; ')}`)
  mkdirSync(folder, { recursive: true })
  for (const [command, { truth, text }] of Object.entries(questions)) {
    console.log(
      `  true unavailability for ${command}: ${truth.value.toExponential(3)} ± ${truth.error.toExponential(1)}`,
    )
    writeFileSync(join(folder, `${name}-${command}.json`), `${text}\n`)
  }
}

const page = pageOf(seed, reports)
console.log(page.slice(page.indexOf('| of the')))
if (values.page) writeFileSync(join(ROOT, 'reports/measured/false-verdicts.md'), stamped(page))
for (const weakness of weaknessesOf(reports)) {
  console.log(weakness)
  process.exitCode = 1
}
if (reports.some(report => report.findings.length > 0)) {
  console.log(`The scenarios with findings are in ${folder}`)
  process.exitCode = 1
}
