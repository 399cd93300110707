import { suggest } from '../../../base/diagnostics/index.js'
import { counted, renderStory } from '../../../results/report/index.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import { EXIT } from '../io.js'
import { loadAll, refuseRequests, refuseUnsampled } from '../load.js'
import { checkOutput, emit, lookFor } from '../output.js'
import { stretchOf, type TraceCommandOptions, traceStretch } from './trace-window.js'

/** Runs one trial again and prints the timeline of an outage, or all that happens in an interval of time. */
export async function trace(file: string, options: TraceCommandOptions, environment: Environment): Promise<number> {
  const {
    scenarios: [loaded],
  } = await loadAll(environment, [file], options.color)
  const { scenario } = loaded
  const { service, fidelity, traffic, seed, timeOnly } = options
  if (timeOnly) refuseRequests(loaded, environment)
  if (traffic === 'sampled') refuseUnsampled(loaded, environment)
  const services = scenario.services.map(({ id }) => id)
  if (services.length === 0) throw usageError(environment, `${file} has no service to trace`)
  if (service !== undefined && !services.includes(service)) {
    const meant = suggest(service, services)
    const help = meant === null ? `its services are ${services.join(', ')}` : `did you mean ${meant}?`
    throw usageError(environment, `${file} has no service \`${service}\``, help)
  }
  const pictures = options.format === 'text' || options.format === 'json' ? null : await import('./trace-picture.js')
  await checkOutput(environment, options.output ?? null)
  if (options.from !== undefined || options.to !== undefined) {
    if (options.outage !== undefined) throw usageError(environment, '--outage cannot be combined with --from and --to')
    if (pictures === null) await traceStretch(file, scenario, options, environment)
    else await pictures.tracePicture(loaded, stretchOf(options, scenario, environment), options, environment)
    return EXIT.ok
  }
  const { trial, outage = 'worst' } = options
  if (pictures !== null && trial === undefined && outage === 'worst')
    return pictures.traceWorst(loaded, options, environment)
  if (trial === undefined) {
    throw usageError(
      environment,
      'an outage needs --trial <n>',
      'reports name the trial of each outage; --from and --to need no --trial',
    )
  }
  const { traceOutage } = await environment.experiments()
  const asked = { seed, trial, service, file, fidelity, traffic, timeOnly }
  const story = await traceOutage(scenario, { ...asked, outage })
  if (story === null) {
    const worst = outage === 'worst' ? null : await traceOutage(scenario, { ...asked, outage: 'worst' })
    if (worst !== null) {
      const seen = `trial ${trial} has ${counted(worst.outages, 'outage')} of \`${worst.service}\``
      throw usageError(environment, `${seen}; outage ${outage} does not exist`)
    }
    const others =
      service === undefined && services.length > 1 ? `choose another with --service: ${services.join(', ')}` : ''
    throw usageError(
      environment,
      `trial ${trial} has no outage${service === undefined ? '' : ` of \`${service}\``}`,
      others,
    )
  }
  if (pictures !== null) {
    await pictures.tracePicture(
      loaded,
      { from: story.start, to: story.start + story.length, outage: true },
      options,
      environment,
    )
    return EXIT.ok
  }
  const look = lookFor(environment, options.color, options.output ?? null)
  const text = options.format === 'json' ? JSON.stringify(story, null, 2) + '\n' : renderStory(story, look)
  await emit(environment, text, options.output ?? null)
  return EXIT.ok
}
