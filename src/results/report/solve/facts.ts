import { pow } from '../../../base/numerics/index.js'
import { formatAvailability, formatNines, nines } from '../../../base/units/index.js'
import {
  areWide,
  countsWrites,
  type GroupImportance,
  isAbout,
  isAboutFirstOutage,
  type MetricBounds,
  type SolvedExpectation,
  type SolvedService,
} from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { amountText } from '../format/data-loss.js'
import { solvedDurabilityText } from '../format/durability.js'
import { longTime } from '../format/duration-text.js'
import { availabilityAfter, exactly, hedged, manyNines } from '../format/exact.js'
import { factor } from '../format/expectation.js'
import { availabilityInterval, counted, duration, grouped, numberInterval, shareInterval } from '../format/numbers.js'
import { chanceValue, percent } from '../format/percent-text.js'
import { neverDownText, qualifierOf } from '../run/maintenance.js'
import { lossFacts } from './losses.js'
import { chanceText, digitsOf, overTimeFacts } from './over-time.js'

/** The one period of all downtimes in a report. */
export interface Period {
  readonly text: string
  readonly length: number
}

/** `99.9634%  3.44 nines`. An exact figure gets more digits of its unavailability. */
function availabilityOf(unavailability: number, exact = false): string {
  if (unavailability === 0) return '100%'
  if (nines(unavailability) > mostNines) return manyNines(unavailability)
  const text = exact ? inFull(unavailability) : availabilityInterval(exactly(unavailability))
  return `${text}  ${formatNines(unavailability)} nines`
}

/** A probability below the smallest double is 0 in a result. */
const UNDERFLOW = 'more than 300 nines'

/** Percentages with more nines are printed as a number of nines. */
const mostNines = 20

/** The percentage with four digits of the unavailability, or five. */
function inFull(unavailability: number): string {
  if (nines(unavailability) > mostNines) return manyNines(unavailability)
  return formatAvailability(unavailability, Math.max(2, Math.floor(nines(unavailability)) + 2))
}

/** Otherwise an unavailability of zero is exact, as that of windows which never overlap. */
const mayUnderflow = (components: SolvedService['components']): boolean =>
  components.reduce((product, { unavailability }) => product * unavailability, 1) < 1e-300

const aboutOf = ({ total, unavailability, range }: SolvedService): string =>
  total > unavailability || range !== undefined ? 'about ' : ''

const boundsText = ({ low, high }: MetricBounds): string =>
  `${availabilityAfter(high)} to ${low === 0 ? '100%' : availabilityAfter(low)}`

const NO_LONG_RUN = 'no long run, because parts are not repaired'

/** `at most about 99.95%`: the qualification says what the formulas estimate or leave out. */
export function shortAvailability(service: SolvedService): string {
  const { total, leftOut, components, range, wideBounds } = service
  if (service.withoutRepair) return NO_LONG_RUN
  if (wideBounds !== undefined) return boundsText(wideBounds)
  if (total === 0)
    return leftOut.length > 0 || range !== undefined ? 'no formula' : mayUnderflow(components) ? UNDERFLOW : '100%'
  return hedged(leftOut.length > 0 ? 'at most ' : aboutOf(service), availabilityAfter(total))
}

/** `at least 26m 33s a month` */
export function downtimeText(service: SolvedService, { length, text }: Period): string {
  const { total, leftOut, wideBounds } = service
  const time = wideBounds
    ? `${duration(wideBounds.low * length)} to ${duration(wideBounds.high * length)}`
    : `${leftOut.length > 0 ? 'at least ' : aboutOf(service)}${duration(total * length)}`
  return `${time} ${text}`.trimEnd()
}

/** `62% of the downtime is spent waiting for a person or a spare`; empty if nothing waits. */
export const waitingText = ({ waiting, range }: SolvedService): string =>
  waiting === undefined
    ? ''
    : `${percent(waiting, 1).replace(/^(?=\d)/, range === undefined ? '' : 'about ')} of the downtime is spent waiting for a person or a spare`

/** `9.03 outages a year, MTTR 35m`, after the failovers if there are any. */
export function outagesText({ outages, failover, total, unavailability }: SolvedService): string {
  const failovers =
    failover !== null &&
    failover.perYear > 0 &&
    `${often(failover.perYear, 'failover')} of ${duration(failover.length)}`
  const others =
    outages !== null &&
    `${often(outages.perYear, failovers ? 'other outage' : 'outage')}, MTTR ${duration(outages.meanOutage)}`
  // The failovers of a dependency are in the downtime, but their number is not known here.
  if (others && !failovers && total > unavailability) return `${others}, not counting failovers`
  const handOvers =
    failover?.handOvers?.perYear &&
    `${often(failover.handOvers.perYear, 'hand-over')} of ${duration(failover.handOvers.length)}`
  return [failovers, handOvers, failover && repairedText(failover), others].filter(Boolean).join('; ')
}

/** With a quick detector, fewer than this share of the outages end before their failover, and need no words. */
const FEW_REPAIRED = 0.1

const repairedText = ({ perYear, repairedPerYear = 0 }: NonNullable<SolvedService['failover']>): string =>
  repairedPerYear > FEW_REPAIRED * perYear ? `${often(repairedPerYear, 'outage')} too short for a failover` : ''

export function serviceFacts(service: SolvedService, period: Period): Fact[] {
  if (service.withoutRepair)
    return [{ label: 'availability', value: NO_LONG_RUN }, ...overTimeFacts({ ...service, monthsBroken: undefined })]
  const facts = [...availabilityFacts(service)]
  if (service.total > 0) facts.push({ label: 'downtime', value: downtimeText(service, period) })
  if (service.outages !== null) {
    const { perYear, meanOutage, meanUp } = service.outages
    facts.push({
      label: 'outages',
      value: `${often(perYear)} · MTTF ${duration(meanUp)} · MTTR ${duration(meanOutage)}`,
    })
  }
  if (service.failover !== null && service.failover.perYear > 0) {
    const { perYear, length } = service.failover
    const value = [`${often(perYear)}, about ${duration(length)} each`, repairedText(service.failover)]
    facts.push({ label: 'failovers', value: value.filter(Boolean).join('; ') })
  }
  if (service.failover?.handOvers?.perYear) {
    const { perYear, length } = service.failover.handOvers
    facts.push({ label: 'hand-overs', value: `${often(perYear)}, about ${duration(length)} each` })
  }
  if (service.waiting !== undefined) facts.push({ label: 'waiting', value: waitingText(service) })
  facts.push(...lossFacts(service), ...overTimeFacts(service))
  if (service.shardsDown !== undefined)
    facts.push({ label: 'shards down', value: `${shareInterval(exactly(service.shardsDown))} on average` })
  if (service.degraded !== null)
    facts.push({ label: 'degraded', value: `${shareInterval(exactly(service.degraded))} of the time` })
  if (service.leftOut.length > 0) facts.push({ label: 'left out', value: service.leftOut.join('; ') })
  return facts
}

function availabilityFacts(service: SolvedService): Fact[] {
  const { unavailability, total, leftOut, components, range } = service
  const label = 'availability'
  if (service.wideBounds !== undefined)
    return [{ label, value: `${boundsText(service.wideBounds)} · \`nines run\` gives an estimate` }]
  if (leftOut.length > 0) {
    const bound = hedged(`at most ${aboutOf(service)}`, availabilityOf(total))
    const value = total === 0 ? 'no bound: every cause of downtime is left out' : bound
    return [{ label, value }]
  }
  if (range !== undefined) {
    const [best, worst] = [range.low, range.high].map(end => (end ? availabilityAfter(end) : '100%'))
    const bounds = range.high === null ? `at most ${best}` : `${worst} to ${best}`
    return [
      { label, value: total === 0 ? 'no estimate' : `${availabilityOf(total)} · estimate` },
      { label: '', value: total > unavailability ? `${bounds}, without failovers` : bounds },
    ]
  }
  if (total === 0) {
    const isUnderflow = qualifierOf(service) === '' && mayUnderflow(components)
    return [{ label, value: isUnderflow ? UNDERFLOW : neverDownText(service) }]
  }
  if (total === unavailability) {
    const exact = nines(total) > mostNines ? '' : ' · exact'
    return [{ label, value: `${availabilityOf(total, true)}${exact}` }]
  }
  return [
    { label, value: `${availabilityOf(total)} · with failovers, to first order` },
    { label: '', value: `${availabilityOf(unavailability, true)} · exact, without them` },
  ]
}

/** `3.03 outages a year`, `one outage in 97 years`. */
export function often(perYear: number, noun = ''): string {
  const rounded = perYear >= 1000 ? Math.round(perYear) : perYear.toPrecision(3)
  if (perYear >= 1) return `${grouped(rounded)} ${noun && `${noun}s `}a year`
  const years = 1 / perYear
  if (years > 1e6) return `less than one ${noun && `${noun} `}in a million years`
  return `one ${noun && `${noun} `}in ${grouped(years < 10 ? years.toFixed(1) : Math.round(years))} years`
}

/** A ratio: `2,736`, `1.03`, `inf`. */
export function worth(ratio: number | null): string {
  if (ratio === null) return 'inf'
  if (ratio >= 1e7) return ratio.toExponential(1).replace('e+', 'e')
  if (ratio >= 1000) return grouped(Math.round(ratio))
  return ratio < 10 ? ratio.toFixed(2) : ratio < 100 ? ratio.toFixed(1) : ratio.toFixed(0)
}

/** Three significant digits, as a decimal where that is short. */
export function probabilityText(p: number): string {
  if (p === 0 || p >= 0.001) return String(Number(p.toPrecision(4)))
  return p.toExponential(3)
}

/** `zone: power`, with the number of components. */
export function groupName({ id, components }: GroupImportance): string {
  return components === 1 ? id : `${id} × ${components}`
}

/** The solved value of a target, in its unit. */
export function solvedText(e: SolvedExpectation): string {
  if (e.verdict === 'not-solved') return ''
  return (
    valueText(e) + (['downtime', 'lost-writes', 'conflicts'].includes(e.metric) && e.observed !== null ? ' a year' : '')
  )
}

function hasWideBounds({ low, high, unit, metric }: SolvedExpectation): boolean {
  if (low === null || high === null || !isAbout(metric, 'uptime')) return false
  return unit === 'nines' ? areWide(pow(10, -high), pow(10, -low)) : areWide(low, high)
}

function valueText(e: SolvedExpectation): string {
  if (e.observed === null) return e.verdict === 'pass' ? e.why : 'not solved'
  if (e.metric === 'durability')
    return solvedDurabilityText({ value: e.observed, low: e.low!, high: e.high }, e.verdict === 'unknown')
  if (e.metric === 'first-outage' && e.high === null) return e.low === 0 ? 'unknown' : `at least ${inUnit(e.low!, e)}`
  if (e.low === 0 && e.high !== null && e.high > 0 && isAboutFirstOutage(e)) return `at most ${inUnit(e.high, e)}`
  const nines = e.unit === 'nines'
  if (nines ? e.low !== 0 : e.high !== null) {
    if ((e.verdict !== 'unknown' && !hasWideBounds(e)) || e.low === e.high || e.low === null || e.high === null)
      return hedged(e.low === e.high ? '' : 'about ', inUnit(e.observed, e))
    const [from, to] = e.unit === 'unavailability' ? [e.high, e.low] : [e.low, e.high]
    return `${inUnit(from, e)} to ${inUnit(to, e)}`
  }
  if (e.high === null && e.observed === 0) return 'no bound'
  const bound = e.unit === 'unavailability' || nines ? 'at most' : 'at least'
  return hedged(`${bound} ${e.observed === (nines ? e.high : e.low) ? '' : 'about '}`, inUnit(e.observed, e))
}

function inUnit(value: number, { metric, unit, threshold, low, high }: SolvedExpectation): string {
  const full = low === high
  switch (unit) {
    case 'unavailability':
      if (value === 0) return '100%'
      return full || nines(value) > mostNines ? inFull(value) : availabilityInterval(exactly(value), threshold)
    case 'duration':
      return metric === 'first-outage' ? longTime(value) : duration(value)
    case 'share':
      if (isAbout(metric, 'first-outage', 'periods'))
        return chanceValue(value, full ? 4 : digitsOf({ value, low: low!, high }))
      return shareInterval(exactly(value))
    default:
      if (countsWrites(metric)) return amountText(value)
      return numberInterval(exactly(value))
  }
}

/** Why a target is not met, unless its exact figure says so. */
export function solvedShortfall(target: SolvedExpectation): string {
  const { verdict, why, observed, low, high, metric, op, threshold } = target
  if (verdict === 'fail' && metric === 'durability') {
    return op.startsWith('>') && threshold > 0
      ? `${factor(observed! / threshold)} times the allowed chance of a loss`
      : ''
  }
  if (verdict === 'not-solved' && observed !== null)
    return `${chanceText({ value: observed, low: low!, high }, true)}; use \`nines run\``
  if (verdict === 'pass' || (verdict === 'fail' && low === high)) return ''
  if (verdict === 'not-solved') return why
  return `${verdict === 'fail' ? 'missed' : 'inconclusive:'} ${why}`
}

/** The next nine, and the changes that reach it. */
export function nextNineFacts({ nextNine, total, leftOut, wideBounds }: SolvedService): Fact[] {
  const { target, reached, steps } = nextNine
  // A wide range does not say which nine is the next.
  if (total === 0 || steps.length === 0 || leftOut.length > 0 || wideBounds !== undefined) return []
  const goal = nines(target) > mostNines ? manyNines(target) : formatAvailability(target)
  return [
    {
      label: 'next nine',
      value: `${goal} ${reached ? 'takes' : 'is out of reach of'} ${counted(steps.length, 'change')}, without regard to cost`,
    },
    ...steps.map((step, i) => ({
      label: '',
      value: `${i + 1}. ${step.instruction}: ${availabilityAfter(step.unavailability, target)}`,
    })),
  ]
}
