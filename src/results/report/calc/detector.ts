import { DETECTED_SHARE, type LossyLink, MOST_BEATS, type TimeoutQuality } from '../../../algorithms/detectors/index.js'
import { describe } from '../../../base/distributions/index.js'
import { exp, log } from '../../../base/numerics/index.js'
import { DAY, MINUTE, printDuration, SECOND } from '../../../base/units/index.js'
import type { Fact, Table } from '../document/blocks.js'
import type { Glyphs } from '../document/glyphs.js'
import { Page } from '../document/page.js'
import { addPlot } from '../document/text-plot.js'
import { inOneUnitOrYears, MILLION_YEARS } from '../format/duration-text.js'
import { preciseShareText } from '../format/percent-text.js'
import type { Answer } from './answer.js'
import { plainNumber } from './numbers.js'

/** A fixed time-out on a link. Times are in microseconds. */
export interface DetectorFacts {
  readonly link: LossyLink
  readonly target: {
    readonly detectionWithin: number | null
    readonly betweenMistakes: number
    readonly met: boolean
  } | null
  /** The setting that was given or found. If the target is not met, it is the nearest one. */
  readonly setting: TimeoutQuality | null
  readonly curve: readonly TimeoutQuality[]
}

const VALUE_WIDTH = 64

/** With all digits, as a scenario accepts it. */
const settingText = (us: number): string => (us >= SECOND && us < 10 * MINUTE ? `${us / SECOND}s` : printDuration(us))

export function detectorAnswer(facts: DetectorFacts, glyphs: Glyphs): Answer {
  const { link, target, setting, curve } = facts
  const latency = describe(link.latency)
  return {
    facts: [
      { label: 'latency', value: latency.length > VALUE_WIDTH ? `${latency.slice(0, VALUE_WIDTH - 3)}...` : latency },
      { label: 'loss', value: preciseShareText(link.loss) },
      ...targetFacts(facts),
      ...(setting === null ? [] : settingFacts(setting, target?.met === false ? 'nearest' : 'setting')),
    ],
    figure: figureOf(curve, glyphs),
    tables: curve.length === 0 ? [] : [tableOf(curve)],
    notes: [
      'A mistake is a false suspicion by one observer of one process. Losses and latencies are independent, and ' +
        'heartbeats arrive in order. Bursts of loss and pauses of a process cause more mistakes.',
    ],
    document: { form: 'detector', latency, loss: link.loss, detectedShare: DETECTED_SHARE, target, setting, curve },
  }
}

function targetFacts({ target, setting }: DetectorFacts): Fact[] {
  if (target === null) return []
  const { detectionWithin, betweenMistakes, met } = target
  const speed = detectionWithin === null ? '' : `detect within ${inOneUnitOrYears(detectionWithin)}, `
  const asked: Fact = { label: 'target', value: `${speed}at most one mistake in ${inOneUnitOrYears(betweenMistakes)}` }
  if (met) return [asked]
  const why =
    setting === null ? 'the latency is too long' : `with any period down to 1/${MOST_BEATS} of the detection time`
  return [asked, { label: 'not reached', value: why }]
}

function settingFacts(setting: TimeoutQuality, label: string): Fact[] {
  const { heartbeat, timeout, meanDetection, detectionWithin, betweenMistakes } = setting
  const within = `${preciseShareText(DETECTED_SHARE)} within ${inOneUnitOrYears(detectionWithin)}`
  const monthly = betweenMistakes < MILLION_YEARS ? `, ${plainNumber((30 * DAY) / betweenMistakes)} a month` : ''
  return [
    { label, value: `send every ${settingText(heartbeat)}, wait ${settingText(timeout)}` },
    { label: 'detection', value: `mean ${inOneUnitOrYears(meanDetection)}, ${within}` },
    { label: 'mistakes', value: `one in ${inOneUnitOrYears(betweenMistakes, 3)}${monthly}` },
  ]
}

function tableOf(curve: readonly TimeoutQuality[]): Table {
  return {
    title: `timeouts for a heartbeat every ${settingText(curve[0].heartbeat)}`,
    titles: ['timeout', 'mean detection', `${preciseShareText(DETECTED_SHARE)} within`, 'one mistake in'],
    rows: curve.map(point => [
      settingText(point.timeout),
      inOneUnitOrYears(point.meanDetection),
      inOneUnitOrYears(point.detectionWithin),
      inOneUnitOrYears(point.betweenMistakes, 3),
    ]),
  }
}

function figureOf(curve: readonly TimeoutQuality[], glyphs: Glyphs): string[] {
  if (curve.length === 0) return []
  const page = new Page({ glyphs })
  page.addLine('mean time between mistakes, on a logarithmic scale')
  const values = curve.map(point => log(Math.min(MILLION_YEARS, point.betweenMistakes)))
  addPlot(page, {
    points: values.map((value, at) => ({ value, low: value, high: value, at })),
    axis: { name: 'detection within', labels: curve.map(point => inOneUnitOrYears(point.detectionWithin, 3)) },
    lowestOnTop: false,
    label: (value, digits) => inOneUnitOrYears(exp(value), digits),
  })
  return page.toString().trimEnd().split('\n')
}
