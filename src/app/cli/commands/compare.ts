import { escapeControls, hasErrors, helpOnQuotes, makeSource, type Problem } from '../../../base/diagnostics/index.js'
import { type CompareResult, exitCode, type SystemView } from '../../../results/index.js'
import {
  counted,
  renderCompareMarkdown,
  renderCompareText,
  renderCurveCsv,
  renderInfluenceCsv,
  renderInfluenceMarkdown,
  renderInfluenceText,
} from '../../../results/report/index.js'
import { strictProblems } from '../../../scenario/index.js'
import { readAxis, VARY } from '../../../scenario/variants/index.js'
import {
  baselineOf,
  CannotCompare,
  type ComparisonDesign,
  ComparisonInput,
  compare,
  comparisonOptionsIn,
  designOf,
  trafficOfComparison,
  whatMatters,
} from '../../../simulate/compare/index.js'
import { type TrialStore, VersionCount } from '../../../simulate/study/index.js'
import { upgradeBaseline } from '../../../stored/index.js'
import type { Environment } from '../environment.js'
import { execute, workersOf } from '../executing.js'
import { usageError } from '../failure.js'
import { showProblems } from '../input.js'
import { CliExit, EXIT } from '../io.js'
import { openJournal } from '../journal.js'
import { loadAll, type RunnableFile } from '../load.js'
import { announce, checkOutput, emit, lookAfterProblems, renderPage, toFile } from '../output.js'
import { readStored, withChecksum } from '../stored-file.js'
import { TrialTable } from '../trial-table.js'
import { forecastOf, paceOf } from './compare-forecast.js'
import { type CompareOptions, checkOptions } from './compare-options.js'

/** Compares the variants of the files. A comparison without one of its files would mislead, so all must be valid. */
export async function compareFiles(
  files: readonly string[],
  options: CompareOptions,
  environment: Environment,
): Promise<number> {
  checkOptions(options, files.length, environment)
  const { scenarios, refused } = await loadAll(environment, files, options)
  return refused.length > 0 ? EXIT.usage : compareLoaded(scenarios, options, environment)
}

/** @param parts the trials of all shards */
export async function compareLoaded(
  files: readonly RunnableFile[],
  options: CompareOptions,
  environment: Environment,
  parts?: TrialStore,
): Promise<number> {
  noteSpacedValues(options, environment)
  const input = new ComparisonInput(files, options)
  let shown = input.problems.length
  const given = files.map(({ file }) => file)
  const judged = (problems: readonly Problem[]): readonly Problem[] =>
    options.strict ? strictProblems({ problems, sources: input.sources }, given) : problems
  const show = (): void => {
    showProblems(environment, { problems: judged(input.problems.slice(shown)), sources: input.sources }, options.color)
    shown = input.problems.length
  }
  try {
    if (options.whatMatters) return await influence(input, options, environment)
    const file = options.baseline
    const against =
      file === undefined
        ? undefined
        : { file, baseline: upgradeBaseline(await readStored(environment, file, 'nines.baseline/1')) }
    const design = designOf(input, { against, save: options.saveBaseline, rows: options.format === 'csv' })
    show()
    if (hasErrors(judged(input.problems))) return EXIT.usage
    return await runComparison(design, files, options, environment, parts)
  } catch (error) {
    if (!(error instanceof CannotCompare)) throw error
    show()
    if (error.message === '') throw new CliExit(EXIT.usage)
    const exit = usageError(environment, error.message, error.help)
    if (error.variants === null) throw exit
    const { trials = files[0].scenario.trials } = options
    const { timeOf, leftOut } = await paceOf(files[0].scenario, workersOf(environment, options.workers), environment)
    environment.stderr.write(
      `  = note: ${counted(trials, 'trial')} of each would take ${timeOf(trials * error.variants)}${leftOut === '' ? '' : ' or more'}\n`,
    )
    throw exit
  }
}

/** `1h 30m` is one duration, so a list of `--vary` that has lost its commas can be neither split nor refused. */
function noteSpacedValues({ vary = [] }: CompareOptions, { stderr }: Environment): void {
  const paths = vary.flatMap(text => readAxis(makeSource('', VARY + text), []) ?? [])
  for (const { key, values, range } of paths) {
    const [{ text, tree }] = values
    if (values.length > 1 || range !== null || tree.kind !== 'scalar') continue
    for (const help of helpOnQuotes(text))
      stderr.write(`note: \`${escapeControls(`${key}=${text}`)}\` has only one value\n  = help: ${help}\n`)
  }
}

/** Opens the file of `--resume`, and checks that the outputs can be written. */
async function openFiles(
  { files }: ComparisonInput,
  seed: string | undefined,
  options: CompareOptions,
  environment: Environment,
) {
  const store = options.resume === undefined ? undefined : await openJournal(environment, options.resume, files, seed)
  for (const file of [options.output, options.saveBaseline]) await checkOutput(environment, file ?? null)
  return store
}

/** Only a page draws the system, so other formats do not load its code. */
async function systemsOf({ runs }: ComparisonDesign, result: CompareResult): Promise<Map<string, SystemView>> {
  const { variantSystemsOf } = await import('../../library/system/index.js')
  return variantSystemsOf(result, variant => runs.find(({ name }) => name === variant.name)!)
}

const asJson = (result: object): string => `${JSON.stringify(result, null, 2)}\n`

async function runComparison(
  design: ComparisonDesign,
  files: readonly RunnableFile[],
  options: CompareOptions,
  environment: Environment,
  parts?: TrialStore,
): Promise<number> {
  const { runs, seed } = design
  const { format, quiet, shard, time, output = null } = options
  if (options.dryRun) {
    await emit(environment, await forecastOf(design, workersOf(environment, options.workers), environment), output)
    return EXIT.ok
  }
  const store = (await openFiles(design.input, seed, options, environment)) ?? parts
  if (shard !== undefined) {
    const { writePart } = await import('../shard.js')
    const scenarios = runs.map(({ simulated }) => simulated)
    return writePart(
      { command: 'compare', shard, files, scenarios, seed, store },
      { ...options, trials: design.trials! },
      environment,
    )
  }
  const isCurve = design.question === 'curve'
  const rows = new TrialTable(environment.files, options.service)
  const versions = new VersionCount()
  const compared = await execute(environment, options, execution =>
    compare(design, {
      ...execution,
      store,
      versions,
      timelines: format === 'json' || format === 'html',
      ...(time !== undefined && { isLate: () => 1000 * environment.now() >= time }),
      ...(format === 'csv' && !isCurve && { onRows: (v, found) => rows.add(v, found) }),
    }),
  )
  const result = versions.stated(compared)
  const text = (to: string | null): string =>
    renderCompareText(result, { ...lookAfterProblems(environment, options.color, to), quiet, details: options.details })
  const renderers = {
    text: () => text(output),
    json: () => asJson(result),
    html: async () =>
      renderPage(environment, [result], {
        files: files.length === 1 ? files : [],
        comparison: result.question === 'baseline' ? undefined : comparisonOptionsIn(options),
        variantSystems: [await systemsOf(design, result)],
        traffic: trafficOfComparison(design, result),
        light: options.light,
      }),
    markdown: () => renderCompareMarkdown(result, quiet),
    csv: () => (isCurve ? renderCurveCsv(result) : rows.pieces()),
  }
  const isWhole = result.stopped !== 'interrupted'
  try {
    await emit(environment, await renderers[format](), output)
    // CSV has no place for the answer.
    if (format === 'csv' && toFile(output)) environment.stdout.write(text(null))
    announce(environment, options, look =>
      format === 'csv' ? '' : renderCompareText(result, { ...look, quiet: true }),
    )
  } finally {
    // The trials are worth keeping even if the report cannot be written.
    if (isWhole && options.saveBaseline !== undefined) {
      // A later comparison needs to know whose random draws these are.
      const { version } = result.simulatedBy?.[0] ?? result
      await emit(environment, withChecksum({ ...baselineOf(design), version }), options.saveBaseline)
      if (!quiet) environment.stderr.write(`wrote the baseline ${escapeControls(options.saveBaseline)}\n`)
    }
  }
  return isWhole ? exitCode(result.verdict) : EXIT.interrupted
}

async function influence(input: ComparisonInput, options: CompareOptions, environment: Environment): Promise<number> {
  const { quiet, output = null, seed = input.files[0].scenario.seed } = options
  const store = await openFiles(input, seed, options, environment)
  const versions = new VersionCount()
  const found = await execute(environment, options, execution =>
    whatMatters(input, options.factor, { ...execution, store, versions }),
  )
  if (found === null) return EXIT.interrupted
  const result = versions.stated(found)
  const renderers = {
    text: () =>
      renderInfluenceText(result, {
        ...lookAfterProblems(environment, options.color, output),
        quiet,
        details: options.details,
      }),
    json: () => asJson(result),
    html: () =>
      renderPage(environment, [result], {
        files: input.files,
        comparison: { whatMatters: true },
        light: options.light,
      }),
    markdown: () => renderInfluenceMarkdown(result, quiet),
    csv: () => renderInfluenceCsv(result),
  }
  await emit(environment, await renderers[options.format](), output)
  return EXIT.ok
}
