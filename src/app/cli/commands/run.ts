import { suggest } from '../../../base/diagnostics/index.js'
import { exitCode, type Part, type RunResult, type TrialRow, withWarnings, worst } from '../../../results/index.js'
import { designName, limitedTo, renderForecast, renderStudies } from '../../../results/report/index.js'
import type { Scenario } from '../../../scenario/index.js'
import type { TrialStore } from '../../../simulate/study/index.js'
import { withAdvice } from '../../library/advice/index.js'
import { atMiddle, withRanges } from '../../library/ranges/index.js'
import type { RecordJudge } from '../against.js'
import type { ColorChoice } from '../appearance.js'
import type { Environment } from '../environment.js'
import { workersOf } from '../executing.js'
import type { StudyOptions, TrafficMode } from '../experiments.js'
import { fileError, limitReached, usageError } from '../failure.js'
import type { OutputFormat } from '../formats.js'
import { stopAtInterrupt } from '../interrupt.js'
import { EXIT } from '../io.js'
import { type LoadedFiles, loadAll, type RunnableFile, refuseRequests, refuseUnsampled } from '../load.js'
import { memoryGuard } from '../memory-guard.js'
import { announce, checkOutput, emit, lookFor } from '../output.js'
import { secondsFor } from '../probe.js'
import { renderResults } from '../run-output.js'
import { RunWatcher } from '../run-watcher.js'
import type { ShardOfStudy } from '../shard.js'
import { TrialTable } from '../trial-table.js'

export interface RunOptions {
  readonly color: ColorChoice
  readonly variant?: string
  readonly strict?: boolean
  readonly seed?: string
  readonly trials?: number
  readonly precision?: number
  readonly workers?: number
  readonly fidelity?: Scenario['fidelity']
  readonly traffic?: TrafficMode
  readonly timeOnly?: boolean
  readonly shard?: Part['shard']
  readonly resume?: string
  readonly service?: string
  readonly against?: string
  readonly format: OutputFormat
  readonly light?: boolean
  readonly output?: string
  readonly trace?: string
  readonly saveAdvice?: string
  readonly dryRun?: boolean
  readonly details?: boolean
  readonly quiet?: boolean
}

/** Trials are numbered from 1. */
const FIRST_TRIAL = 1

/** Simulates each scenario and reports it. A file that cannot run is reported, and the others still run. */
export async function run(files: readonly string[], options: RunOptions, environment: Environment): Promise<number> {
  if (options.trace !== undefined && files.length > 1) throw usageError(environment, '--trace takes a single scenario')
  if (options.dryRun && options.trace !== undefined) {
    throw usageError(environment, '--trace cannot be combined with --dry-run, which runs no trial')
  }
  if (options.dryRun && options.format !== 'text' && options.format !== 'json') {
    throw usageError(
      environment,
      `--dry-run does not support --format ${options.format}`,
      '--format text or --format json',
    )
  }
  if (options.shard !== undefined && (files.length > 1 || options.dryRun || options.trace !== undefined)) {
    throw usageError(environment, '--shard takes a single scenario, without --dry-run and --trace')
  }
  if (options.against !== undefined && (files.length > 1 || options.dryRun || options.shard !== undefined)) {
    throw usageError(environment, '--against takes a single scenario, without --dry-run and --shard')
  }
  if (options.saveAdvice !== undefined && (options.dryRun || options.shard !== undefined))
    throw usageError(environment, '--save-advice needs a whole run, without --dry-run and --shard')
  const loaded = await loadAll(environment, files, options)
  if (options.saveAdvice !== undefined)
    await (await import('../saved-advice.js')).checkAdviceFile(environment, options.saveAdvice, files)
  return runLoaded(loaded, options, environment)
}

/** @param parts the trials of all shards */
export async function runLoaded(
  { scenarios, refused }: LoadedFiles,
  options: RunOptions,
  environment: Environment,
  parts?: TrialStore,
): Promise<number> {
  const { service } = options
  if (service !== undefined) for (const loaded of scenarios) requireService(loaded, service, environment)
  if (options.timeOnly) for (const loaded of scenarios) refuseRequests(loaded, environment)
  if (options.traffic === 'sampled') for (const loaded of scenarios) refuseUnsampled(loaded, environment)
  const judgeByRecord = await recordOf(scenarios[0], options, environment)
  const store = parts ?? (await journalOf(scenarios, options, environment))
  await checkOutput(environment, options.output ?? null)
  if (options.shard !== undefined) return runShard(scenarios[0], { shard: options.shard, store }, options, environment)
  if (options.dryRun) {
    await dryRun(scenarios, options, environment)
    return refused.length > 0 ? EXIT.usage : EXIT.ok
  }
  if (options.trace !== undefined) await trace(scenarios[0], options.trace, options, environment)
  const { results, rows, interrupted, full } = await studies(scenarios, options, environment, store, judgeByRecord)
  if (options.saveAdvice !== undefined && results.length > 0) {
    const { withSavedAdvice } = await import('../saved-advice.js')
    results[0] = await withSavedAdvice(environment, options.saveAdvice, scenarios[0], results[0])
  }
  const text = await renderResults(
    environment,
    {
      results: service === undefined ? results : results.map(result => limitedTo(service, result)),
      files: scenarios,
      rows,
      refused,
    },
    {
      format: options.format,
      color: options.color,
      light: options.light,
      details: options.details,
      quiet: options.quiet === true,
      output: options.output ?? null,
    },
  )
  await emit(environment, text, options.output ?? null)
  announce(environment, options, look => renderStudies(results, 'text', { ...look, quiet: true }))
  if (full) {
    const done = results.reduce((sum, result) => sum + result.trials.done, 0)
    throw limitReached(environment, {
      message: `the run was stopped: the outages of ${done} trials fill the memory`,
      help: 'fewer trials, a smaller `limits: { outages-kept: … }`, or more memory',
    })
  }
  if (interrupted) return EXIT.interrupted
  return refused.length > 0 ? EXIT.usage : exitCode(worst(results.map(result => result.verdict)))
}

function requireService({ file, scenario }: RunnableFile, service: string, environment: Environment): void {
  const ids = scenario.services.map(({ id }) => id)
  if (ids.includes(service)) return
  const meant = suggest(service, ids)
  throw usageError(
    environment,
    `${file} has no service \`${service}\``,
    meant === null ? '' : `did you mean \`${meant}\`?`,
  )
}

async function recordOf(
  loaded: RunnableFile,
  options: RunOptions,
  environment: Environment,
): Promise<RecordJudge | undefined> {
  if (options.against === undefined) return undefined
  const { recordJudgeOf } = await import('../against.js')
  return recordJudgeOf(options.against, loaded, options, environment)
}

async function journalOf(
  files: readonly RunnableFile[],
  { resume, seed, dryRun }: RunOptions,
  environment: Environment,
) {
  if (resume === undefined || dryRun) return undefined
  const { openJournal } = await import('../journal.js')
  return openJournal(environment, resume, files, seed)
}

async function runShard(
  loaded: RunnableFile,
  share: Pick<ShardOfStudy, 'shard' | 'store'>,
  options: RunOptions,
  environment: Environment,
): Promise<number> {
  const { scenario } = loaded
  const { seed = scenario.seed, trials = scenario.trials, precision = scenario.precision } = options
  if (precision > 0) {
    const help = 'the end would depend on the trials of the other shards; use a fixed --trials'
    throw usageError(environment, '--shard cannot be combined with a precision', help)
  }
  const [{ writePart }, { vary, withTrafficOfRun }] = await Promise.all([
    import('../shard.js'),
    import('../../../simulate/study/index.js'),
  ])
  const fixed = { ...options, seed, trials }
  const scenarios = [vary(scenario, withTrafficOfRun(scenario, fixed)).scenario]
  return writePart({ ...share, command: 'run', files: [loaded], scenarios, seed }, fixed, environment)
}

/** Maximum share of the available memory. The rest is needed for the result. */
const MOST_MEMORY = 0.6

async function studies(
  scenarios: readonly RunnableFile[],
  options: RunOptions,
  environment: Environment,
  store?: TrialStore,
  judgeByRecord?: RecordJudge,
) {
  const { runStudy } = await environment.experiments()
  const results: RunResult[] = []
  const rows = new TrialTable(environment.files, options.service)
  let watcher: RunWatcher | undefined
  let full = false
  const stop = stopAtInterrupt(environment, () => watcher?.clear())
  const guardMemory = memoryGuard(environment)
  for (const { scenario, file, original, draft, problems } of scenarios) {
    if (stop.requested) break
    const own = new RunWatcher(environment, scenarios.length > 1 ? scenario.name : '', options)
    watcher = own
    const onTrialRows = (some: readonly TrialRow[]): void => rows.add(results.length, some)
    try {
      const result = await runStudy(atMiddle(scenario), {
        ...study(options, environment, file),
        ...((options.format === 'json' || options.format === 'html') && { text: original.text }),
        ...(options.format === 'csv' && { onTrialRows }),
        store,
        stop,
        onStart: (_, notes) => own.showNotes(notes),
        onPlan: work => own.plan(work),
        onStage: stage => own.begin(stage),
        onProgress(made) {
          own.showProgress(made)
          if (environment.memory() >= MOST_MEMORY) full = stop.requested = true
        },
        onTurn(events) {
          guardMemory()
          own.count(events)
        },
      })
      const advised = await withAdvice(
        withWarnings(result, problems),
        { scenario, draft },
        {
          workers: study(options, environment, file).workers,
          stop,
          onSearch: () => own.beginAdvice(result.verdict),
          onTurn: guardMemory,
        },
      )
      if (scenario.uncertain !== undefined) own.begin('ranges')
      const judged = await withRanges(advised, { scenario, original }, stop)
      if (judgeByRecord !== undefined) own.begin('record')
      results.push((await judgeByRecord?.(judged, stop)) ?? judged)
    } finally {
      own.clear()
    }
  }
  const incomplete = results.length < scenarios.length || results.some(result => result.trials.incomplete)
  return { results, rows, interrupted: stop.requested && incomplete, full: full && incomplete }
}

function study(options: RunOptions, environment: Environment, file: string): StudyOptions {
  const { seed, trials, precision, fidelity, traffic, timeOnly } = options
  const workers = workersOf(environment, options.workers)
  return { seed, trials, precision, fidelity, traffic, timeOnly, workers, file }
}

async function dryRun(
  scenarios: readonly RunnableFile[],
  options: RunOptions,
  environment: Environment,
): Promise<void> {
  const experiments = await environment.experiments()
  const started = environment.now() / 1000
  const look = lookFor(environment, options.color, options.output ?? null)
  const texts: string[] = []
  const documents: unknown[] = []
  for (const { scenario, file } of scenarios) {
    const settings = study(options, environment, file)
    const forecast = await experiments.forecast(scenario, settings)
    const simulating = await secondsFor(scenario, forecast, settings, experiments, environment.now)
    // Every run starts as this one did. Further threads load the simulator while the first one works.
    const seconds = simulating === null ? null : simulating + started
    documents.push({ format: 'nines.forecast/1', file, ...forecast, seconds })
    const precision = options.precision ?? scenario.precision
    texts.push(
      renderForecast(
        forecast,
        { name: designName(scenario), file, workers: settings.workers, precision, seconds },
        look,
      ),
    )
  }
  const json = JSON.stringify(documents.length === 1 ? documents[0] : documents, null, 2) + '\n'
  await emit(environment, options.format === 'json' ? json : texts.join('\n'), options.output ?? null)
}

/**
 * Writes one JSON record a line. This happens before the study, so that a path that cannot be written is reported at
 * once.
 */
async function trace(
  { scenario }: { scenario: Scenario },
  path: string,
  options: RunOptions,
  environment: Environment,
): Promise<void> {
  const { traceTrialInTurns } = await environment.experiments()
  const { withTrafficOfRun } = await import('../../../simulate/study/index.js')
  const { seed, fidelity, traffic, timeOnly } = withTrafficOfRun(scenario, options)
  try {
    const writer = await environment.files.open(path)
    await traceTrialInTurns(scenario, { seed, fidelity, traffic, timeOnly, trial: FIRST_TRIAL }, record => {
      writer.write(JSON.stringify(record) + '\n')
    })
    writer.close()
  } catch (error) {
    throw fileError(environment, 'write', path, error)
  }
}
