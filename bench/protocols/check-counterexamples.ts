// Keeps a counterexample of each bug, changes the protocol, and plays it; writes reports/measured/check-counterexamples.md.

import { readFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { type AnyProtocol, adoptProtocol, readOwnProtocol } from '../../src/algorithms/protocols/index.js'
import { replaySchedule } from '../../src/check/protocols/counterexample/regression.js'
import { type Case, check, DEFAULT_RUNS, finish, matters, mutantsFor } from '../../src/check/protocols/index.js'
import type { Work } from '../../src/check/protocols/work.js'
import { loadScenario } from '../../src/scenario/index.js'
import { refactorings, withoutSendingTimes } from '../../test/support/refactorings.js'
import { markdownTable } from '../support/markdown-table.js'
import { writeMeasuredPage } from '../support/measured-page.js'

/** Only every nth mutant of the built-in protocols is tried. */
const NTH = Number(process.argv[2] ?? 1)
/** Runs to find a bug at first, and of the ordinary search after a repair, which `check-mutants` makes far longer. */
const [RUNS_TO_FIND, RUNS_AFTER_REPAIR] = [300, 50]

interface Bug {
  readonly id: string
  readonly scenario: string
  readonly wrong: AnyProtocol
  readonly right: AnyProtocol | null
  /** Makes a protocol the one that the scenario runs; null for the built-in one. Returns what its cases need. */
  install(protocol: AnyProtocol | null): Partial<Case>
}

function caseOf(text: string, more: Partial<Case> = {}): Case {
  const { scenario, original } = loadScenario(text, 'bench.yaml')
  return { scenario: scenario!, original: original!, service: 0, ...more }
}

function builtInBugs(): Bug[] {
  const scenario = readFileSync('scenarios/check/mutants.yaml', 'utf8')
  const cases = caseOf(scenario).scenario.services.map((_, service) => caseOf(scenario, { service }))
  const mutants = [...new Set(cases.flatMap(of => mutantsFor(of)))].filter((_, i) => i % NTH === 0)
  return mutants.map(mutant => {
    const { service } = cases.find(of => mutantsFor(of).includes(mutant) && matters(mutant, of))!
    const install = (protocol: AnyProtocol | null): Partial<Case> =>
      protocol === null ? {} : { service, mutant: Object.assign(mutant, { protocol }).id }
    return { id: mutant.id, scenario, wrong: mutant.protocol, right: null, install }
  })
}

/** The mutants of an example of the manual. `repair` is a line for one that has a bug itself. */
async function exampleBugs(file: string, scenarioFile: string, repair?: string): Promise<Bug[]> {
  const path = `docs/own-protocol/${file}`
  const module = await import(pathToFileURL(path).href)
  const repaired = readFileSync(path, 'utf8').replace(/^function serve\(.*$/m, `$&\n${repair}`)
  const right: AnyProtocol = repair
    ? (await import(`data:text/javascript,${encodeURIComponent(repaired)}`)).protocol
    : module.protocol
  const install = (protocol: AnyProtocol | null): Partial<Case> => {
    // Two-phase commit blocks by design while its manager is down, which would count as a bug that no repair ends.
    const traits = { ...module.traits, whileDown: [] }
    const own = readOwnProtocol(
      { ...module, traits, protocol: { ...protocol, name: right.name } },
      { file, url: '', digest: '' },
    )
    if (typeof own === 'string') throw new Error(own)
    adoptProtocol(own)
    return {}
  }
  install(right)
  const scenario = readFileSync(`docs/own-protocol/${scenarioFile}`, 'utf8')
  const of = caseOf(scenario)
  const mutants = mutantsFor(of).filter(mutant => matters(mutant, of))
  return [...(repair ? [{ id: 'as shipped', protocol: module.protocol }] : []), ...mutants].map(({ id, protocol }) => ({
    id: `${right.name}: ${id}`,
    ...{ scenario, wrong: protocol, right, install },
  }))
}

/** Only the verdict counts, so a failing run is not shortened. */
function* unshortened<T>(work: Work<T>): Work<T> {
  let pause = work.next()
  while (!pause.done) {
    const shortens = /shortening|fewer than/.test(pause.value.describe(1))
    pause = work.next(shortens ? { outcomes: [], end: 'interrupt' } : yield pause.value)
  }
  return pause.value
}

function foundBy(bug: Bug, story: string, protocol: AnyProtocol | null, runs: number): string {
  const of = caseOf(story, { ...bug.install(protocol), service: 0 })
  const { schedule, seed } = of.scenario
  const { reproduction } = finish(unshortened(replaySchedule(of, schedule!, { strategy: 'guided', seed, runs }, false)))
  return reproduction!.foundBy ?? 'nothing'
}

const REPAIR = "if (input.kind === 'start' && state.token > 0) reserve(config, state, out)"
const bugs = [
  ...(await exampleBugs('lock-server.mjs', 'lock.yaml', REPAIR)),
  ...(await exampleBugs('majority-lease.mjs', 'lease.yaml')),
  ...(await exampleBugs('two-phase-commit.mjs', 'two-phase.yaml')),
  ...(await exampleBugs('gossip-counter.mjs', 'gossip-counter.yaml')),
  ...(await exampleBugs('leaderless-register.mjs', 'leaderless-register.yaml')),
  ...builtInBugs(),
]

const outcomes = new Map<string, string[]>()
for (const bug of bugs) {
  const more = bug.install(bug.wrong)
  const story = finish(check(caseOf(bug.scenario, more), { file: '', runs: RUNS_TO_FIND })).counterexample?.scenario
  if (story === undefined) continue
  const changes = Object.entries(refactorings).map(([name, change]) => [name, change(bug.wrong)] as const)
  const rows = [
    ...changes.map(([name, protocol]) => [name, foundBy(bug, story, protocol, DEFAULT_RUNS)]),
    ['reworded, and a file of 0.7.0', foundBy(bug, withoutSendingTimes(story), changes[1][1], DEFAULT_RUNS)],
    ['bug repaired', foundBy(bug, story, bug.right, RUNS_AFTER_REPAIR)],
  ]
  console.log(bug.id, rows.map(([, outcome]) => outcome).join(' '))
  for (const [name, outcome] of rows) outcomes.set(name, [...(outcomes.get(name) ?? []), outcome])
}

const rows = [...outcomes].map(([name, all]) => [
  name,
  ...['schedule', 'nearby', 'ordinary', 'nothing'].map(way => String(all.filter(one => one === way).length)),
])
const repaired = outcomes.get('bug repaired')!
if (repaired.some(outcome => outcome !== 'nothing')) process.exitCode = 1

writeMeasuredPage(
  'check-counterexamples',
  `# Counterexamples after a change of the protocol

Written by \`npm run bench -- check-counterexamples${NTH > 1 ? ` ${NTH}` : ''}\`. The bugs are ${NTH > 1 ? `one in ${NTH} of ` : ''}the mutants of the built-in protocols, and those of the examples of the manual.
${repaired.length} of these ${bugs.length} were found within ${RUNS_TO_FIND} runs. Each counterexample was kept, and played after each change.
The ordinary search has ${DEFAULT_RUNS.toLocaleString('en')} runs, and ${RUNS_AFTER_REPAIR} after the repair. The nearby search was developed on these bugs.

${markdownTable([['change', 'fail as written', 'fail nearby', 'fail in the ordinary search', 'pass'], ...rows])}
`,
)
