import { printDuration } from '../../../base/units/index.js'
import { dataBlock, html, pageOf, timelineFigure } from '../../../results/report/html/index.js'
import { counted } from '../../../results/report/index.js'
import { renderPerfetto, renderTimelineSvg } from '../../../results/report/timeline/index.js'
import { leadService } from '../../../scenario/index.js'
import { recordTimeline, runStudy, type TimelineOptions, vary } from '../../../simulate/study/index.js'
import type { Environment } from '../environment.js'
import { execute } from '../executing.js'
import { usageError } from '../failure.js'
import { EXIT } from '../io.js'
import type { RunnableFile } from '../load.js'
import { emit } from '../output.js'
import { assetsOf, carriedOf } from '../pages.js'
import type { TraceCommandOptions } from './trace-window.js'

/** Writes an outage or a stretch as a page, a picture, or a file for Perfetto. */
export async function tracePicture(
  loaded: RunnableFile,
  stretch: Pick<TimelineOptions, 'from' | 'to' | 'outage'>,
  options: TraceCommandOptions,
  environment: Environment,
): Promise<void> {
  const { scenario, file } = loaded
  const { trial = 1, seed = scenario.seed, format, output = null } = options
  const timeline = recordTimeline(scenario, { ...options, outage: false, ...stretch, trial, file })
  const end = stretch.outage ? timeline.focus[1] : (timeline.detailed[0]?.[1] ?? stretch.from)
  if (end < stretch.to)
    environment.stderr.write(`note: the recording is full at ${printDuration(end)}; --from and --to record the rest\n`)
  if (format !== 'html')
    return emit(environment, (format === 'svg' ? renderTimelineSvg : renderPerfetto)(timeline), output)
  const carried = carriedOf(loaded, options.light, environment)
  const study = { seed, trials: scenario.trials, options: vary(scenario, options).options }
  const body = html`<main><article><header><h1>${timeline.title}</h1><p class="aside">${scenario.name}</p></header>
    ${timelineFigure(timeline)}${carried !== undefined && dataBlock('scenario', { ...carried, study })}</article></main>`
  await emit(environment, pageOf(timeline.title, body, await assetsOf(carried !== undefined)), output)
}

/** Runs the study to find its longest outage, and draws that. */
export async function traceWorst(
  loaded: RunnableFile,
  options: TraceCommandOptions,
  environment: Environment,
): Promise<number> {
  const { scenario, file } = loaded
  const { service = scenario.services[leadService(scenario)].id } = options
  const { services, trials } = await execute(environment, {}, ({ onProgress, ...execution }) =>
    runStudy(scenario, {
      ...{ ...options, ...execution, file },
      onProgress: ({ done, asked }) =>
        onProgress?.(() => `looking for the worst outage: ${done} of ${counted(asked, 'trial')}`),
    }),
  )
  if (trials.incomplete) return EXIT.interrupted
  const longest = services.find(({ id }) => id === service)?.outages.longest
  if (!longest)
    throw usageError(
      environment,
      `\`${service}\` has no outage in ${counted(trials.done, 'trial')}`,
      '--from and --to draw any stretch',
    )
  const { trial, start: from, length } = longest
  await tracePicture(loaded, { from, to: from + length, outage: true }, { ...options, trial }, environment)
  return EXIT.ok
}
