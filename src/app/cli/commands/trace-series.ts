import { seriesNameOf } from '../../../algorithms/alerts/index.js'
import { readMoment } from '../../../base/csv/index.js'
import { escapeControls } from '../../../base/diagnostics/index.js'
import { DAY, dayNumber, grouped, HOUR, MILLISECOND, MINUTE, printDuration, WEEK } from '../../../base/units/index.js'
import type { Scenario } from '../../../scenario/index.js'
import {
  MOST_SAMPLES,
  type RecordedSeries,
  recordSeries,
  type SeriesRecording,
  traceOutage,
} from '../../../simulate/study/index.js'
import type { Environment } from '../environment.js'
import { limitReached, usageError } from '../failure.js'
import type { RunnableFile } from '../load.js'
import { emit } from '../output.js'
import type { TraceCommandOptions, TracedInterval } from './trace-window.js'

/** A fixed date, so that the same command writes the same bytes. */
const USUAL_START = dayNumber({ year: 2024, month: 1, day: 1 }) * DAY

/** Prometheus has milliseconds. */
const dateOf = (time: number): string => new Date(time / MILLISECOND).toISOString().replace('.000', '')

/** Writes a stretch of a trial in the format OpenMetrics. Without a stretch, it chooses one. */
export async function traceSeries(
  loaded: RunnableFile,
  asked: (TracedInterval & { readonly outage?: boolean }) | null,
  options: TraceCommandOptions,
  environment: Environment,
): Promise<void> {
  const { scenario } = loaded
  const { trial = 1, output = null } = options
  const start = options.start === undefined ? USUAL_START : readStart(options.start, environment)
  if (options.step !== undefined && !(options.step > 0 && options.step % MILLISECOND === 0))
    throw usageError(environment, '--step must be a whole number of milliseconds, from 1ms')
  const stretches = asked === null || asked.outage ? usualStretches(loaded, asked?.from, options) : [asked]
  const { from, to, step, series, lacksRequests } = recordFirstThatFits(scenario, stretches, options, environment)
  await emit(environment, renderOpenMetrics(series, start - from), output)
  const notes = [
    `trial ${trial} from ${printDuration(from)} to ${printDuration(to)}, every ${printDuration(step)}`,
    `the samples are dated ${dateOf(start)} to ${dateOf(start + to - from)}`,
    ...(step > 5 * MINUTE ? ['Prometheus looks back by 5m, so query with last_over_time'] : []),
    ...(lacksRequests ? ['sampled requests have no series; add --traffic full'] : []),
  ]
  environment.stderr.write(notes.map(note => `note: ${note}\n`).join(''))
}

function recordFirstThatFits(
  scenario: Scenario,
  stretches: Iterable<TracedInterval>,
  options: TraceCommandOptions,
  environment: Environment,
): TracedInterval & SeriesRecording & { readonly series: readonly RecordedSeries[] } {
  let samples = 0
  for (const { from, to } of stretches) {
    const { series, ...recording } = recordSeries(scenario, { ...options, trial: options.trial ?? 1, from, to })
    if (series !== null) return { ...recording, series, from, to }
    samples = recording.samples
  }
  throw limitReached(environment, {
    code: 'R478',
    message: `${grouped(samples)} samples are more than the limit of ${grouped(MOST_SAMPLES)}`,
    help: 'a shorter time with --from and --to, a longer --step, or one --service',
  })
}

/** The whole trial, if Prometheus loads it in seconds. Then ever shorter times around an outage, by default the longest. */
function* usualStretches(
  { scenario, file }: RunnableFile,
  outage: number | undefined,
  options: TraceCommandOptions,
): Generator<TracedInterval> {
  if (outage === undefined && scenario.horizon <= WEEK) yield { from: 0, to: scenario.horizon }
  const at =
    outage ?? traceOutage(scenario, { ...options, trial: options.trial ?? 1, outage: 'worst', file })?.start ?? 0
  for (const unit of [HOUR, 10 * MINUTE, MINUTE]) {
    // Six hours before the outage fill the long window of a page.
    const from = Math.max(0, Math.floor(at / unit) - 6) * unit
    yield { from, to: Math.min(scenario.horizon, from + 24 * unit) }
  }
}

function readStart(text: string, environment: Environment): number {
  const meanings = readMoment(text.trim())
  if (meanings.length === 1 && meanings[0].value >= 0) return Math.round(meanings[0].value / MILLISECOND) * MILLISECOND
  const help = 'write 2025-01-31, 2025-01-31T10:00+01:00, or seconds since 1970'
  throw usageError(environment, `--start ${text} is no date from 1970 on`, help)
}

/** A rule may quote a name that the format does not allow. */
const plainName = (name: string): string => name.replace(/[^\w:]|^\d/g, '_')

/** The format requires that the series of a metric are adjacent, and so are the samples of a series. */
function renderOpenMetrics(all: readonly RecordedSeries[], shift: number): string {
  const lines: string[] = []
  for (const [name, series] of Map.groupBy(all, ({ metric }) => plainName(metric.name))) {
    const { type, help } = series[0].metric
    const family = type === 'counter' ? name.replace(/_total$/, '') : name
    lines.push(`# TYPE ${family} ${type}`, `# HELP ${family} ${help}`)
    for (const { labels, first, interval, values } of series) {
      const entries = Object.entries(labels).map(([label, value]) => [plainName(label), escapeControls(value)])
      const written = seriesNameOf({ ...Object.fromEntries(entries), __name__: name })
      for (const [i, value] of values.entries()) {
        if (value !== null)
          lines.push(`${written} ${value} ${Math.floor((shift + first + i * interval) / MILLISECOND) / 1000}`)
      }
    }
  }
  return `${lines.join('\n')}\n# EOF\n`
}
