import { protocolFor } from '../../../algorithms/protocols/index.js'
import { problem, words } from '../../../base/diagnostics/index.js'
import {
  type Case,
  CheckError,
  CONTRACT,
  check,
  counterexampleCommands,
  DEFAULT_RUNS,
  matters,
  mutantNamed,
  mutantsFor,
  propertyCommand,
  SearchPool,
  STATE_INVARIANT,
  score,
  searchCommand,
  UNCAUGHT_EXCEPTION,
  watched,
  within,
} from '../../../check/protocols/index.js'
import { type CheckResult, exitCode, worst } from '../../../results/index.js'
import { type CheckOutcome, renderChecks } from '../../../results/report/check/index.js'
import { counted } from '../../../results/report/index.js'
import { checksReplication } from '../../../scenario/index.js'
import type { Environment } from '../environment.js'
import { execute } from '../executing.js'
import { usageError } from '../failure.js'
import { type InputFile, showProblems } from '../input.js'
import { EXIT } from '../io.js'
import { type RunnableFile, reportLoaded, scenarioFrom, type UnusableFile, withoutRefused } from '../load.js'
import { announce, checkOutput, emit, lookFor, renderPage } from '../output.js'
import { LONG_WAIT, roughTime } from '../pace.js'
import { refitted, saveCounterexample } from './check-counterexamples.js'
import { type CheckCommandOptions, refuseUnused } from './check-options.js'

/** The number of runs when only the time ends a search. */
const UNLIMITED = 1_000_000_000
/** Milliseconds. The simulation limits itself to a few seconds. */
const COST_LIMIT = 60_000

/** Searches or replays scenarios. A file or service that cannot be checked does not stop the others. */
export async function checkScenarios(
  inputs: readonly InputFile[],
  given: CheckCommandOptions,
  environment: Environment,
): Promise<number> {
  const { output = null, format, color, time, quiet = false } = given
  // Reading a scenario calls `budget` and the traits of a module.
  const read: ReturnType<typeof reportLoaded>[] = []
  for (const input of inputs) {
    read.push(
      reportLoaded(
        environment,
        await watched(`${input.file}: a function of the module`, () => scenarioFrom(environment, input, given.variant)),
        color,
      ),
    )
  }
  const files = withoutRefused(read)
  refuseUnused(environment, given, `${given.strategy ?? 'guided'} search`)
  if (given.refit) refuseUnused(environment, given, '--refit')
  if (given.mutants) refuseUnused(environment, given, '--mutants')
  const schedules = files.scenarios.filter(({ scenario }) => scenario.schedule !== undefined).length
  if (schedules === files.scenarios.length) refuseUnused(environment, given, 'a file with a schedule')
  else refuseUnused(environment, given, 'a file without a schedule')
  if (files.scenarios.every(({ scenario }) => scenario.schedule?.breaks === ''))
    refuseUnused(environment, given, 'a schedule without `breaks`')
  for (const file of [output, given.story ?? null]) await checkOutput(environment, file)

  const options = { ...given, runs: given.runs ?? (time === undefined ? DEFAULT_RUNS : UNLIMITED) }
  const results: CheckOutcome[] = []
  const refused: UnusableFile[] = [...files.refused]
  const errors: (() => void)[] = []
  const interrupted = await execute(environment, options, async (execution, say) => {
    const pool = new SearchPool({
      ...execution,
      now: () => environment.now() / 1000,
      time: time && time / 1_000_000,
      onEstimate(seconds) {
        if (seconds >= LONG_WAIT) say(`note: the search will take about ${roughTime(seconds)}, unless it ends early`)
      },
    })
    try {
      const { stop } = execution
      await stop.during(async () => {
        for (const loaded of files.scenarios) {
          const refuse = (error: unknown): void => {
            if (!(error instanceof CheckError)) throw error
            refused.push({ file: loaded.file, why: error.message })
            errors.push(() => showError(environment, loaded, error, options))
          }
          await checkFile(loaded, { environment, pool, options, results, refuse, stop, say }).catch(refuse)
        }
      })
    } finally {
      await pool.close()
    }
    return execution.stop.requested
  })
  if (results.length > 0 || format === 'junit') {
    const text =
      format === 'html'
        ? await renderPage(environment, results, { refused })
        : renderChecks(results, format, { ...lookFor(environment, color, output), quiet, refused })
    await emit(environment, text, output)
    announce(environment, options, look => renderChecks(results, 'text', { ...look, quiet: true, refused }))
  }
  for (const show of errors) show()
  if (interrupted) return EXIT.interrupted
  const breaksContract = results.some(
    one => 'counterexample' in one && one.counterexample?.property === CONTRACT && one.mutant === null,
  )
  return refused.length > 0 || breaksContract ? EXIT.usage : exitCode(worst(results.map(({ verdict }) => verdict)))
}

interface Session {
  readonly environment: Environment
  readonly pool: SearchPool
  readonly options: CheckCommandOptions & { readonly runs: number }
  readonly results: CheckOutcome[]
  readonly stop: { readonly requested: boolean }
  refuse(error: unknown): void
  say(text: string): void
}

async function checkFile(loaded: RunnableFile, session: Session): Promise<void> {
  const { environment, pool, options, results, stop, refuse } = session
  const { file, scenario } = loaded
  const cases = casesOf(loaded, options)
  const scores = options.mutants === true && scenario.schedule === undefined
  let passed = 0
  for (const of of cases) {
    if (stop.requested) return
    try {
      const refit = options.refit ? await refitted(environment, file, of) : null
      const result = await checkCase(refit?.of ?? of, file, session)
      // If only other runs show the bug, the marks would leave a counterexample that no longer shows it.
      if (result.verdict === 'pass' || (result.verdict === 'fail' && result.explored.runs === 1)) await refit?.save()
      // Every mutant of a broken protocol would count as found, so the protocol itself is checked first.
      if (scores && result.verdict === 'pass') passed += 1
      else results.push(result)
    } catch (error) {
      refuse(error)
    }
  }
  const { strategy = 'guided', seed = scenario.seed, modules } = options
  if (passed < cases.length || strategy === 'exhaustive') return
  const result = await pool.finish(score(cases, { ...options, strategy, seed, file }))
  const found = result.mutants.find(({ outcome }) => outcome === 'found')
  const of = found && {
    ...cases.find(({ service }) => scenario.services[service].id === found.service)!,
    mutant: found.id,
  }
  results.push({
    ...result,
    story: of && searchCommand(of, { ...options, file }, { runs: found.runs, states: 0 }, modules),
  })
}

async function checkCase(
  of: Case,
  file: string,
  { environment, pool, options, results, stop, say }: Session,
): Promise<CheckResult> {
  const isFirst = results.every(one => !('replay' in one))
  let saved: string | null = null
  /** The shortened counterexample replaces the one that was saved at once. */
  const save = (text: string): Promise<string | null> =>
    saveCounterexample(environment, file, text, saved ?? options.story, saved !== null || isFirst)
  const result = await pool.finish(check(of, { ...options, file }), async ({ violation, steps, file: text }) => {
    if (of.scenario.schedule !== undefined) return
    saved = await save(text())
    const where = saved === null ? '' : `, saved as ${saved}`
    say(`${violation.property} is broken: ${violation.message}`)
    say(`The run has ${counted(steps, 'step')}${where}. Shortening it; Ctrl-C stops that.`)
  })
  if (result.strategy === 'replay') {
    const isNew = result.counterexample !== null && (result.explored.runs > 1 || options.shorten === true)
    const path = isNew ? await save(result.counterexample!.scenario) : null
    return path === null ? result : { ...result, ...counterexampleCommands(result, path, of, options.modules) }
  }
  const reproduce = searchCommand(
    of,
    { ...options, file },
    result.explored,
    options.modules,
    result.verdict === 'unknown',
  )
  if (result.counterexample === null) {
    const risks = result.risks?.map(risk => ({ ...risk, command: propertyCommand(file, of, risk.property) }))
    return { ...result, ...(risks && { risks }), reproduce }
  }
  const story = await save(result.counterexample.scenario)
  const isPriced =
    options.cost &&
    !options.quiet &&
    !stop.requested &&
    // The simulator has its own rules for `replication`, and `nines run` counts their losses.
    !checksReplication(of.scenario.services[of.service]) &&
    ![CONTRACT, STATE_INVARIANT, UNCAUGHT_EXCEPTION].includes(result.counterexample.property)
  return {
    ...result,
    ...(isPriced && { cost: await costOf(of) }),
    ...(story !== null && counterexampleCommands(result, story, of, options.modules)),
    reproduce,
  }
}

/** Loads the simulator, which a search does not need. */
async function costOf({ scenario, service, mutant }: Case): Promise<CheckResult['cost']> {
  const { bugCost } = await import('../../../simulate/study/index.js')
  const protocol = protocolFor(scenario.services[service].redundancy)!
  const sides =
    mutant === undefined
      ? { protocol }
      : { protocol: mutantNamed({ scenario, service }, mutant).protocol, reference: protocol }
  // The simulation may meet an endless loop that the search did not. The report then has no cost.
  return within(COST_LIMIT, () => bugCost(scenario, service, sides), 'while the cost of the bug is simulated')?.value
}

function casesOf(
  { file, scenario, original }: RunnableFile,
  { service: id, faults, properties: asked, mutant }: CheckCommandOptions,
): Case[] {
  const { services, schedule } = scenario
  const properties = asked?.map(name => (name === 'linearizability' ? 'linearizable' : name))
  const caseOf = (service: number): Case => ({ scenario, original, service, faults, properties, mutant })
  if (schedule !== undefined) return [caseOf(schedule.service)]
  if (id !== undefined) {
    const named = services.findIndex(service => service.id === id)
    if (named < 0) {
      throw new CheckError(
        `${file} has no service \`${id}\``,
        `its services are ${services.map(one => one.id).join(', ')}`,
      )
    }
    return [caseOf(named)]
  }
  const all = [...services.keys()].filter(
    s => protocolFor(services[s].redundancy) !== null || checksReplication(services[s]),
  )
  if (all.length === 0) {
    throw new CheckError(
      `no service of ${file} has a protocol to check`,
      '`nines run` checks its targets, and `nines validate` its text',
    )
  }
  if (mutant === undefined) return all.map(caseOf)
  const has = (s: number) => mutantsFor(caseOf(s)).find(one => one.id === mutant)
  return [caseOf(all.find(s => has(s) && matters(has(s)!, caseOf(s))) ?? all.find(has) ?? all[0])]
}

function showError(
  environment: Environment,
  { sources }: RunnableFile,
  { message, help, span }: CheckError,
  { color }: CheckCommandOptions,
): void {
  if (span === undefined) {
    usageError(environment, message, help)
  } else {
    showProblems(
      environment,
      { sources, problems: [problem('S243', 'error', words(message), { span, help: [words(help)] })] },
      color,
    )
  }
}
