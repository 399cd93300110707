import { hasErrors, operand, shellCommand } from '../../../base/diagnostics/index.js'
import {
  type RunResult,
  type ScenarioEdit,
  type SystemView,
  variantOption,
  withWarnings,
} from '../../../results/index.js'
import { runResultSchema, solveResultSchema } from '../../../results/json/index.js'
import { articleOf, type EmbeddedScenario, type PageEntry, studyOf } from '../../../results/report/html/index.js'
import { availabilityInterval, counted } from '../../../results/report/index.js'
import { systemFigure, systemPreview, systemThumbnail } from '../../../results/report/system/index.js'
import { editedText, helpAt, valuesInText } from '../../../scenario/index.js'
import type { PathSetting } from '../../../scenario/variants/index.js'
import {
  CannotCompare,
  type ComparedFile,
  type CompareRequest,
  ComparisonInput,
  compare,
  designOf,
  trafficOfComparison,
  whatMatters,
} from '../../../simulate/compare/index.js'
import { runStudy, trafficOfRun, variationIn, worstTimelines } from '../../../simulate/study/index.js'
import { solveScenario } from '../../../solve/result/index.js'
import { withAdvice } from '../../library/advice/index.js'
import { atMiddle, withRanges } from '../../library/ranges/index.js'
import { STAGES } from '../../library/stages/index.js'
import { systemOf, variantSystemsOf } from '../../library/system/index.js'
import { archiveOf } from './archive.js'
import { calculate } from './calculation.js'
import { describeFieldErrors, inWordsOfFields } from './field-errors.js'
import { type Headline, headlinesOf } from './headlines.js'
import { namedSettingsOf } from './named-settings.js'
import { lint, read, readChanged, readerOf } from './reading.js'
import { outage, record, replay } from './replay.js'
import { systemFrom } from './system-text.js'

/** What a job can tell its page while it works. */
interface Reporter {
  /** May be called often. */
  progress(describe: () => string): void
  stage(text: string): void
  early(outcome: Outcome): void
}

/** A study with the options of the page's report, if it has one. */
function study(
  carried: EmbeddedScenario,
  { progress, stage }: Reporter,
  withText: boolean,
  change?: PathSetting,
): Promise<RunResult> {
  const { scenario, original, file } = readChanged(carried, change)
  const fixed = carried.study && {
    ...variationIn(carried.study.options),
    seed: carried.study.seed,
    trials: carried.study.trials,
    precision: 0,
  }
  return runStudy(atMiddle(scenario), {
    ...fixed,
    file,
    workers: 1,
    text: withText ? original.text : undefined,
    onStage: name => stage(STAGES[name]),
    onProgress: made =>
      progress(() => {
        const u = made.unavailability
        return `${made.done} of ${counted(made.asked, 'trial')}${u === null || u.value === 0 ? '' : `, so far ${availabilityInterval(u)}`}`
      }),
  })
}

/** A result as markup, and its main figures. */
export interface Outcome {
  readonly markup: string
  readonly headlines: readonly Headline[]
}

function outcomeOf(entry: PageEntry): Outcome {
  const { result } = entry
  const hasFigures = result.format === 'nines.run/1' || result.format === 'nines.solve/1'
  return { markup: articleOf(entry, 0).text, headlines: hasFigures ? headlinesOf(result) : [] }
}

/** @throws Error if the file or the options have errors */
async function runComparison(
  carried: EmbeddedScenario,
  request: CompareRequest,
  job: (input: ComparisonInput) => Promise<PageEntry>,
): Promise<Outcome> {
  const input = new ComparisonInput([read(carried)], request)
  try {
    return outcomeOf({ system: pictured(input.files[0]), ...(await job(input)) })
  } catch (error) {
    if (hasErrors(input.problems)) throw new Error(describeFieldErrors(input.problems))
    if (!(error instanceof CannotCompare)) throw error
    throw new CannotCompare(inWordsOfFields(error.message), inWordsOfFields(error.help))
  }
}

const pictured = ({ scenario, original }: ComparedFile): SystemView => systemOf(scenario, original.tree)

/** The verdict is shown as soon as it is known, because the search for advice may take longer than the run. */
async function run(carried: EmbeddedScenario, reporter: Reporter): Promise<Outcome> {
  const file = read(carried)
  const { scenario, problems } = file
  const plain = withWarnings(await study(carried, reporter, true), problems)
  const beside = {
    system: pictured(file),
    timelines: worstTimelines(scenario, plain),
    traffic: trafficOfRun(scenario, plain),
    carried: { ...carried, study: studyOf(plain) },
  }
  const shown = (result: RunResult): Outcome => outcomeOf({ result: runResultSchema.parse(result), ...beside })
  const onSearch = (): void => {
    // With `certainty`, the ranges decide the verdict, and they come last.
    if (scenario.certainty === undefined) reporter.early(shown(plain))
    reporter.stage(STAGES.advice)
  }
  const advised = await withAdvice(plain, file, { onSearch })
  if (scenario.uncertain !== undefined) reporter.stage(STAGES.ranges)
  return shown(await withRanges(advised, file))
}

/** What a page can ask of its worker. Results come back as markup. */
export const jobs = {
  lint,
  help: helpAt,
  values: valuesInText,
  outage,
  record,
  replay,
  calculate,
  form: systemFrom,
  settings: namedSettingsOf,
  picture: (carried: EmbeddedScenario): string => systemPreview(pictured(read(carried))).text,
  diagram: (carried: EmbeddedScenario): string => systemFigure(pictured(read(carried))).text,
  thumbnail: (carried: EmbeddedScenario): string => systemThumbnail(pictured(read(carried))).text,
  archive: archiveOf,
  edit: ({ carried, edits }: { readonly carried: EmbeddedScenario; readonly edits: readonly ScenarioEdit[] }): string =>
    editedText(carried.text, edits, { file: carried.file, readFile: readerOf(carried) }),
  async fingerprint(carried: EmbeddedScenario, reporter: Reporter): Promise<string> {
    return (await study(carried, reporter, false)).fingerprint
  },
  run,
  /** The main figures of a run, and those of the same trials with one setting changed. */
  async whatIf(
    {
      carried,
      change,
      result,
    }: { readonly carried: EmbeddedScenario; readonly change: PathSetting; readonly result: RunResult },
    reporter: Reporter,
  ): Promise<{ readonly before: Headline[]; readonly after: Headline[] }> {
    const changed = await withRanges(await study(carried, reporter, false, change), readChanged(carried, change))
    return { before: headlinesOf(result), after: headlinesOf(changed) }
  },
  solve(carried: EmbeddedScenario): Outcome {
    const { scenario, draft, file, original, problems } = read(carried)
    const reproduce = shellCommand(['nines', 'solve', operand(file), ...variantOption(scenario)])
    const result = solveResultSchema.parse({
      ...solveScenario(scenario, { file, draft, original, problems, cutSets: null, reproduce }),
      text: original.text,
    })
    return outcomeOf({ result, system: systemOf(scenario, original.tree) })
  },
  compare: (
    { carried, ...request }: CompareRequest & { readonly carried: EmbeddedScenario },
    { progress: onProgress }: Reporter,
  ): Promise<Outcome> =>
    runComparison(carried, request, async input => {
      const design = designOf(input)
      const result = await compare(design, { workers: 1, timelines: true, onProgress })
      const variantSystems = variantSystemsOf(result, variant => design.runs.find(({ name }) => name === variant.name)!)
      return { result, variantSystems, traffic: trafficOfComparison(design, result) }
    }),
  matters: (carried: EmbeddedScenario, { progress: onProgress }: Reporter): Promise<Outcome> =>
    runComparison(carried, {}, async input => ({
      result: (await whatMatters(input, undefined, { workers: 1, onProgress }))!,
    })),
}

export type Jobs = typeof jobs

export interface JobRequest {
  readonly id: number
  readonly job: keyof Jobs
  readonly input: unknown
}

export type JobReply = { readonly id: number } & (
  | { readonly progress: string }
  | { readonly early: unknown }
  | { readonly output: unknown }
  | { readonly error: string }
)
