import { hasErrors, operand, renderText, shellCommand } from '../../../base/diagnostics/index.js'
import { type RunResult, type ScenarioEdit, variantOption, withWarnings } from '../../../results/index.js'
import { runResultSchema, solveResultSchema } from '../../../results/json/index.js'
import { articleOf, type EmbeddedScenario, type PageEntry, studyOf } from '../../../results/report/html/index.js'
import { availabilityInterval, counted } from '../../../results/report/index.js'
import { systemFigure, systemPreview, systemThumbnail } from '../../../results/report/system/index.js'
import { editedText, helpAt, valuesInText } from '../../../scenario/index.js'
import {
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
import { systemOf, variantSystemsOf } from '../../library/system/index.js'
import { calculate } from './calculation.js'
import { type Headline, headlinesOf } from './headlines.js'
import { namedSettingsOf } from './named-settings.js'
import { lint, read } from './reading.js'
import { outage, record, replay } from './replay.js'
import { systemFrom } from './system-text.js'

type Progress = (describe: () => string) => void

/** A study with the options of the page's report, if it has one. */
function study(carried: EmbeddedScenario, progress: Progress, withText: boolean): Promise<RunResult> {
  const { scenario, original, file } = read(carried)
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

/** @throws Error with the diagnostics of the command line, if the options have errors */
async function runComparison(
  carried: EmbeddedScenario,
  request: CompareRequest,
  job: (input: ComparisonInput) => Promise<PageEntry>,
): Promise<Outcome> {
  const input = new ComparisonInput([read(carried)], request)
  try {
    return outcomeOf({ system: systemOf(input.files[0].scenario), ...(await job(input)) })
  } catch (error) {
    throw hasErrors(input.problems) ? new Error(renderText(input.problems, input)) : error
  }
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
  picture: (carried: EmbeddedScenario): string => systemPreview(systemOf(read(carried).scenario)).text,
  diagram: (carried: EmbeddedScenario): string => systemFigure(systemOf(read(carried).scenario)).text,
  thumbnail: (carried: EmbeddedScenario): string => systemThumbnail(systemOf(read(carried).scenario)).text,
  edit: ({ text, edits }: { readonly text: string; readonly edits: readonly ScenarioEdit[] }): string =>
    editedText(text, edits),
  async fingerprint(carried: EmbeddedScenario, progress: Progress): Promise<string> {
    return (await study(carried, progress, false)).fingerprint
  },
  async run(carried: EmbeddedScenario, progress: Progress): Promise<Outcome> {
    const advised = await withAdvice(await study(carried, progress, true), read(carried))
    const result = runResultSchema.parse(await withRanges(withWarnings(advised, read(carried).problems), read(carried)))
    const timelines = worstTimelines(read(carried).scenario, result)
    const traffic = trafficOfRun(read(carried).scenario, result)
    const system = systemOf(read(carried).scenario)
    return outcomeOf({ result, system, timelines, traffic, carried: { ...carried, study: studyOf(result) } })
  },
  solve(carried: EmbeddedScenario): Outcome {
    const { scenario, draft, file, original, problems } = read(carried)
    const reproduce = shellCommand(['nines', 'solve', operand(file), ...variantOption(scenario)])
    const result = solveResultSchema.parse({
      ...solveScenario(scenario, { file, draft, original, problems, cutSets: null, reproduce }),
      text: original.text,
    })
    return outcomeOf({ result, system: systemOf(scenario) })
  },
  compare: (
    { carried, ...request }: CompareRequest & { readonly carried: EmbeddedScenario },
    onProgress: Progress,
  ): Promise<Outcome> =>
    runComparison(carried, request, async input => {
      const design = designOf(input)
      const result = await compare(design, { workers: 1, timelines: true, onProgress })
      const variantSystems = variantSystemsOf(
        result,
        variant => design.runs.find(({ name }) => name === variant.name)!.scenario,
      )
      return { result, variantSystems, traffic: trafficOfComparison(design, result) }
    }),
  matters: (carried: EmbeddedScenario, onProgress: Progress): Promise<Outcome> =>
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
  | { readonly output: unknown }
  | { readonly error: string }
)
