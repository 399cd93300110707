import {
  type LossyLink,
  settingFor,
  timeoutCurve,
  timeoutFor,
  timeoutQuality,
} from '../../../algorithms/detectors/index.js'
import { makeSource, type Problem } from '../../../base/diagnostics/index.js'
import { type Distribution, mean } from '../../../base/distributions/index.js'
import { DAY, parseDuration, parseMeanDuration, SECOND, windowLength } from '../../../base/units/index.js'
import { type Answer, type DetectorFacts, detectorAnswer } from '../../../results/report/index.js'
import { readDistributionOption } from '../../../scenario/variants/index.js'
import { readBeside } from '../../library/files/index.js'
import { type ColorChoice, glyphsFor } from '../appearance.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import { showProblems } from '../input.js'
import { CliExit, type CliIo, EXIT } from '../io.js'
import { type CalcArgument, readOr, readShare, refuse } from './reading.js'

export interface DetectorOptions {
  readonly latency: string
  readonly loss: string
  readonly heartbeat?: string
  readonly timeout?: string
  readonly within?: string
  readonly mistakes?: string
  readonly format: string
}

/** The formulas sum over runs of lost heartbeats, which grow without limit towards 100 %. */
const MOST_LOSS = 0.9

const option = (name: string, text: string): CalcArgument => ({ before: ` detector --${name}`, text })

/** `nines calc detector --latency 1ms..5ms --loss 1% --within 2s --mistakes 1/month` */
export function calcDetector(options: DetectorOptions, color: ColorChoice, environment: Environment): Answer {
  const latency = readLatency(options.latency, color, environment)
  const loss = readShare(option('loss', options.loss), environment)
  if (loss > MOST_LOSS) refuse('the loss must be at most 90%', option('loss', options.loss), environment)
  // A document has the same bytes in every locale.
  return detectorAnswer(
    factsOf({ latency, loss }, options, environment),
    glyphsFor(options.format === 'text' ? environment.env : {}),
  )
}

function factsOf(link: LossyLink, options: DetectorOptions, io: CliIo): DetectorFacts {
  const [heartbeat, timeout, within] = (['heartbeat', 'timeout', 'within'] as const).map(name => {
    const text = options[name]
    return text === undefined ? null : readTime(option(name, text), io)
  })
  const between = options.mistakes === undefined ? null : readBetween(option('mistakes', options.mistakes), io)
  const facts = (setting: DetectorFacts['setting'], met = setting !== null): DetectorFacts => ({
    link,
    target: between === null ? null : { detectionWithin: within, betweenMistakes: between, met },
    setting,
    curve: setting === null ? [] : timeoutCurve(link, setting.heartbeat, setting.timeout),
  })
  if (within !== null && between !== null && heartbeat === null && timeout === null) {
    const { setting, met } = settingFor(link, within, between)
    return facts(setting, met)
  }
  if (heartbeat === null || within !== null || (timeout !== null && between !== null)) {
    const help = 'with --heartbeat, you can add either --timeout or --mistakes'
    throw usageError(io, 'give either --heartbeat, or --within and --mistakes', help)
  }
  if (timeout !== null) return facts(timeoutQuality(link, heartbeat, timeout))
  if (between !== null) return facts(timeoutFor(link, heartbeat, between))
  return { ...facts(null), curve: timeoutCurve(link, heartbeat) }
}

function readTime(written: CalcArgument, io: CliIo): number {
  const time = readOr(parseDuration, written, io)
  return time > 0 && time <= DAY ? time : refuse('this must be above zero and at most 1d', written, io)
}

/** The mean time between mistakes for `1/month`, `2/y` or `1/90d`. Other rates have no months. */
function readBetween(written: CalcArgument, io: CliIo): number {
  const [, count, per = ''] = /^(\d{1,9}(?:\.\d{1,9})?)\s*(?:\/|per |an? )\s*(.+)$/.exec(written.text.trim()) ?? []
  const window = per === 'month' || per === 'quarter' ? `${windowLength('plain', per) / SECOND}s` : per
  const length = parseMeanDuration(/^\d/.test(window) ? window : `1${window}`)
  if (length.ok && length.value > 0 && Number(count) > 0) return length.value / Number(count)
  return refuse('this must be a rate above zero, such as `1/month`, `2/y` or `1/90d`', written, io)
}

function readLatency(text: string, color: ColorChoice, environment: Environment): Distribution {
  const written = option('latency', text)
  if (text.trim() === '')
    refuse('this must be a distribution of time, such as `5ms` or `1ms..40ms`', written, environment)
  if (text.split('{').length > text.split('}').length)
    refuse('a brace of this distribution is not closed', written, environment)
  const source = makeSource('<option>', `--latency ${text.replace(/\s/g, ' ')}`)
  const problems: Problem[] = []
  const distribution = readDistributionOption(
    source,
    (path, from) => readBeside(path, from, environment.files.readNow),
    problems,
  )
  showProblems(environment, { problems, sources: file => (file === source.file ? source : undefined) }, color)
  if (distribution === null) throw new CliExit(EXIT.usage)
  return mean(distribution) <= DAY ? distribution : refuse('the mean latency must be at most 1d', written, environment)
}
