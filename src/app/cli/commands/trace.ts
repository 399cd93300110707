import { escapeControls, operand, shellCommand, suggest } from '../../../base/diagnostics/index.js'
import { tracedService, variantOption } from '../../../results/index.js'
import { counted, renderStory } from '../../../results/report/index.js'
import { moduleOptions, realEnd, timetablesOf } from '../../../scenario/index.js'
import type { Environment } from '../environment.js'
import { execute } from '../executing.js'
import { usageError } from '../failure.js'
import { EXIT } from '../io.js'
import { loadAll, type RunnableFile, refuseRequests, refuseUnsampled } from '../load.js'
import { checkOutput, emit, lookFor } from '../output.js'
import type { tracePicture } from './trace-picture.js'
import { stretchOf, type TraceCommandOptions, traceStretch } from './trace-window.js'

/** Prints the timeline of an outage, by default the worst of all trials, or all that happens in an interval of time. */
export async function trace(file: string, given: TraceCommandOptions, environment: Environment): Promise<number> {
  const {
    scenarios: [loaded],
  } = await loadAll(environment, [file], given)
  const { scenario } = loaded
  const { service, traffic, timeOnly } = given
  if (timeOnly) refuseRequests(loaded, environment)
  if (traffic === 'sampled') refuseUnsampled(loaded, environment)
  const options = (await import('../../../simulate/study/index.js')).withTrafficOfRun(scenario, given)
  const services = scenario.services.map(({ id }) => id)
  if (services.length === 0) throw usageError(environment, `${file} has no service to trace`)
  if (service !== undefined && !services.includes(service)) {
    const meant = suggest(service, services)
    const help = meant === null ? `its services are ${services.join(', ')}` : `did you mean ${meant}?`
    throw usageError(environment, `${file} has no service \`${service}\``, help)
  }
  const isStretch = options.from !== undefined || options.to !== undefined
  const size = options.trials !== undefined ? '--trials' : options.precision !== undefined ? '--precision' : null
  if (size !== null && (isStretch || options.trial !== undefined)) {
    const help = `${size} sizes the run that finds the worst outage; --trial <n> names one trial`
    throw usageError(environment, `${size} cannot be combined with ${isStretch ? '--from and --to' : '--trial'}`, help)
  }
  const isSeries = options.format === 'openmetrics'
  if (!isSeries && (options.start ?? options.step) !== undefined)
    throw usageError(environment, `--${options.start === undefined ? 'step' : 'start'} needs --format openmetrics`)
  await checkOutput(environment, options.output ?? null)
  if (isStretch) {
    if (options.outage !== undefined) throw usageError(environment, '--outage cannot be combined with --from and --to')
    if (isText(options)) await traceStretch(file, scenario, options, environment)
    else await draw(loaded, stretchOf(options, scenario, environment), options, environment)
    return EXIT.ok
  }
  if (isSeries && size === null && options.outage === undefined) {
    await (await import('./trace-series.js')).traceSeries(loaded, null, options, environment)
    return EXIT.ok
  }
  const { trial, outage = 'worst' } = options
  if (trial !== undefined) return traceInTrial(loaded, { ...options, trial }, environment)
  if (outage !== 'worst') {
    const help = 'outages are numbered within a trial; without --outage, the worst of all trials is shown'
    throw usageError(environment, `--outage ${outage} needs --trial <n>`, help)
  }
  return traceWorst(loaded, options, environment)
}

const isText = ({ format }: TraceCommandOptions): boolean => format === 'text' || format === 'json'

/** Only pictures load the code that draws. Series take the same stretches as they do. */
const draw: typeof tracePicture = async (...all) =>
  all[2].format === 'openmetrics'
    ? (await import('./trace-series.js')).traceSeries(...all)
    : (await import('./trace-picture.js')).tracePicture(...all)

/** Runs all trials to find the longest outage. */
async function traceWorst(
  loaded: RunnableFile,
  options: TraceCommandOptions,
  environment: Environment,
): Promise<number> {
  const { scenario, file } = loaded
  const { seed, trials, precision, fidelity, traffic, timeOnly } = options
  const { runStudy } = await environment.experiments()
  const result = await execute(environment, options, async ({ onProgress, ...execution }) => {
    const found = await runStudy(scenario, {
      seed,
      trials,
      precision,
      fidelity,
      traffic,
      timeOnly,
      file,
      withoutSample: true,
      ...execution,
      onProgress: ({ done, asked }) =>
        onProgress(() => `looking for the worst outage: ${done} of ${counted(asked, 'trial')}`),
    })
    return execution.stop.requested ? null : found
  })
  if (result === null) return EXIT.interrupted
  const service = options.service ?? tracedService(result)
  const longest = result.services.find(({ id }) => id === service)?.outages.longest
  if (service === null || !longest) {
    const none = service === null ? 'no service has an outage' : `\`${service}\` has no outage`
    const command = shellCommand([
      'nines',
      'trace',
      operand(file),
      ...variantOption(scenario),
      ...moduleOptions([scenario]),
    ])
    const help = `a trial without one can be shown too: ${command} --trial 1`
    throw usageError(environment, `${none} in ${counted(result.trials.done, 'trial')}`, help)
  }
  const { trial, start: from, length } = longest
  const found = { ...options, service, trial, trials: result.trials.done }
  if (isText(options)) return traceInTrial(loaded, found, environment)
  await draw(loaded, { from, to: from + length, outage: true }, found, environment)
  return EXIT.ok
}

/** Shows a trial from its first operation or scheduled fault until that recurs, or else as a whole. */
async function traceQuietTrial(
  loaded: RunnableFile,
  options: TraceCommandOptions & { readonly trial: number },
  environment: Environment,
): Promise<number> {
  const { scenario, file } = loaded
  const scheduled = scenario.faults.flatMap(({ id, when }) => (when.kind === 'at' ? [{ id, times: when.times }] : []))
  const [first] = [...timetablesOf(scenario), ...scheduled]
    .filter(({ times }) => times[0] < scenario.horizon)
    .sort((a, b) => a.times[0] - b.times[0])
  const stretch = { from: first?.times[0] ?? 0, to: Math.min(first?.times[1] ?? Infinity, scenario.horizon) }
  const of = options.service === undefined ? '' : ` of ${options.service}`
  const since = first === undefined ? '' : `; it is shown from the start of ${first.id}`
  const line = `${escapeControls(`trial ${options.trial} has no outage${of}${since}`)}\n`
  if (isText(options)) {
    await traceStretch(file, scenario, { ...options, ...stretch }, environment, `${line}\n`)
  } else {
    environment.stderr.write(line)
    await draw(loaded, stretch, options, environment)
  }
  return EXIT.ok
}

async function traceInTrial(
  loaded: RunnableFile,
  options: TraceCommandOptions & { readonly trial: number },
  environment: Environment,
): Promise<number> {
  const { scenario, file } = loaded
  const { trial, outage = 'worst', service, fidelity, traffic, seed, timeOnly } = options
  const services = scenario.services.map(({ id }) => id)
  const { traceOutage } = await environment.experiments()
  const asked = { seed, trial, service, file, fidelity, traffic, timeOnly }
  const timeline = await traceOutage(scenario, { ...asked, outage })
  if (timeline === null) {
    const worst = outage === 'worst' ? null : await traceOutage(scenario, { ...asked, outage: 'worst' })
    if (worst !== null) {
      const seen = `trial ${trial} has ${counted(worst.outages, 'outage')} of \`${worst.service}\``
      throw usageError(environment, `${seen}; outage ${outage} does not exist`)
    }
    // Programs that read JSON expect an outage, or this error.
    if (outage === 'worst' && options.format !== 'json') return traceQuietTrial(loaded, options, environment)
    const others =
      service === undefined && services.length > 1 ? `choose another with --service: ${services.join(', ')}` : ''
    throw usageError(
      environment,
      `trial ${trial} has no outage${service === undefined ? '' : ` of \`${service}\``}`,
      others,
    )
  }
  if (!isText(options)) {
    const to = realEnd(
      loaded.scenario.services.find(({ id }) => id === timeline.service)!,
      timeline.start,
      timeline.length,
    )
    await draw(loaded, { from: timeline.start, to, outage: true }, options, environment)
    return EXIT.ok
  }
  const look = lookFor(environment, options.color, options.output ?? null)
  const text =
    options.format === 'json'
      ? JSON.stringify(timeline, null, 2) + '\n'
      : renderStory(timeline, { ...look, details: options.details, longestIn: options.trials })
  await emit(environment, text, options.output ?? null)
  return EXIT.ok
}
