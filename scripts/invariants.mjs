// Tries the invariants of test/support/whole-language on generated scenarios. It exits with 1 if it has findings.
//
//   npm run invariants -- SEED COUNT    the scenarios 0 to COUNT - 1 of this seed
//   --from N                            begins with scenario N
//   --only N                            only scenario N, whose file is kept; COUNT may be left out
//   --invariants PATTERN                only the invariants whose name matches
//   --with PATTERN                      only scenarios whose file matches, such as 'connections:'; COUNT of those are tried
//   --keep FOLDER                       where the files with findings go; .cache/invariants by default
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { bundleScript } from './bundle.mjs'
import { ROOT } from './run-node.mjs'

/** Each scenario runs other code for a short time, so compiling and collecting less saves processor time. */
const V8_OPTIONS = ['--max-semi-space-size=32', '--single-threaded-gc', '--no-turbo-inlining']

const text = { type: 'string' }
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { from: text, only: text, keep: text, invariants: text, with: text },
})
const seed = positionals[0]
const first = Number(values.only ?? values.from ?? 0)
const count = values.only === undefined ? Number(positionals[1]) : 1
if (seed === undefined || !Number.isInteger(first) || !Number.isInteger(count)) {
  console.error(
    'usage: npm run invariants -- SEED COUNT [--from N] [--only N] [--invariants PATTERN] [--with PATTERN] [--keep FOLDER]',
  )
  process.exit(2)
}
const folder = resolve(process.env.INIT_CWD ?? '.', values.keep ?? join(ROOT, '.cache/invariants'))

// Rounds may run side by side, so each has its own bundle.
const bundle = join(ROOT, `.cache/invariants-${process.pid}.mjs`)
process.chdir(ROOT)
await bundleScript('scripts/invariants/examiner.ts', bundle)
const { generate, INVARIANTS, NO_INTERNAL_ERROR, MOST_SECONDS, textOf } = await import(pathToFileURL(bundle).href)

let examiner = null

/** A scenario that ends the examining process is a finding. The next one gets a new process. */
async function examineApart(number) {
  examiner ??= fork(bundle, { execArgv: V8_OPTIONS })
  const waiting = new AbortController()
  examiner.send({ seed, number, invariants: values.invariants })
  const [answer, signal] = await Promise.race(['message', 'exit'].map(event => once(examiner, event, waiting)))
  waiting.abort()
  if (answer?.findings) return answer
  examiner = null
  if (signal === 'SIGTERM') return { tried: [], findings: [], isSlow: true, seconds: MOST_SECONDS }
  const finding = `the process ended by itself (${signal ?? answer})`
  return { tried: [NO_INTERNAL_ERROR], findings: [{ invariant: NO_INTERNAL_ERROR, finding }], seconds: 0 }
}

const reports = []
const wanted = new RegExp(values.with ?? '', 'm')
/** A pattern that matches none of so many scenarios in a row is taken to be mistaken. */
const MOST_SKIPPED = 20_000
for (let number = first, skipped = 0; reports.length < count; number++) {
  if (values.with !== undefined && values.only === undefined && !wanted.test(textOf(generate(seed, number)))) {
    if (++skipped < MOST_SKIPPED) continue
    console.error(`no scenario matches ${wanted}`)
    process.exitCode = 2
    break
  }
  skipped = 0
  const report = await examineApart(number)
  reports.push(report)
  if (reports.length % 100 === 0) console.error(`${reports.length} of ${count} scenarios`)
  const name = `${seed}-${number}`
  const lines = report.findings.map(({ invariant, finding }) => `${invariant}: ${finding}`)
  for (const line of lines) console.log(`${name}: ${line}`)
  if (report.refusal) console.log(`${name} is not valid: ${report.refusal}`)
  if (report.isSlow) console.log(`${name} was ended after ${MOST_SECONDS} processor seconds`)
  if (lines.length === 0 && !report.isSlow && values.only === undefined) continue
  mkdirSync(folder, { recursive: true })
  writeFileSync(
    join(folder, `${name}.yaml`),
    lines.map(line => `# ${line}\n`).join('') + textOf(generate(seed, number)),
  )
}
examiner?.disconnect()
rmSync(bundle)

const howMany = condition => reports.filter(condition).length
const row = (invariant, ...cells) =>
  console.log(invariant.padEnd(38) + cells.map(cell => `${cell}`.padStart(15)).join(''))
row('\ninvariant', 'tried on', 'with findings')
for (const invariant of Object.keys(INVARIANTS)) {
  const tried = howMany(report => report.tried.includes(invariant))
  const broken = howMany(report => report.findings.some(finding => finding.invariant === invariant))
  row(invariant, tried, broken)
}
const invalid = howMany(report => report.refusal)
const capped = howMany(report => report.isCapped)
const slow = howMany(report => report.isSlow)
const seconds = reports.reduce((sum, report) => sum + report.seconds, 0)
console.log(
  `\n${count} scenarios: ${invalid} not valid, ${capped} capped, ${slow} ended as too slow, ${(seconds / count).toFixed(2)} processor seconds each`,
)
if (reports.some(report => report.findings.length > 0)) {
  console.log(`The files with findings are in ${folder}`)
  process.exitCode = 1
}
