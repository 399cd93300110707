import { printDuration } from '../../../base/units/index.js'
import { dataBlock, html, pageOf, section, timelineFigure, timelineTitle } from '../../../results/report/html/index.js'
import { designName } from '../../../results/report/index.js'
import { systemFigure, systemTemplates } from '../../../results/report/system/index.js'
import { renderPerfetto, renderTimelineSvg, titleOf } from '../../../results/report/timeline/index.js'
import { recordTimeline, type TimelineOptions, vary } from '../../../simulate/study/index.js'
import { systemOf } from '../../library/system/index.js'
import type { Environment } from '../environment.js'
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
  const study = { seed, trials: options.trials ?? scenario.trials, options: vary(scenario, options).options }
  const system = systemOf(scenario, loaded.original.tree)
  const body = html`<main><article><header><h1>${timelineTitle(timeline)}</h1><p class="aside">${designName(scenario)}</p></header>
    ${timelineFigure(timeline, 'timeline')}${systemTemplates(system, [timeline])}${section('The system', systemFigure(system))}
    ${carried !== undefined && dataBlock('scenario', { ...carried, study })}</article></main>`
  await emit(environment, pageOf(titleOf(timeline), body, await assetsOf(carried !== undefined)), output)
}
