/** Faults that follow the calendar, as renewal processes with the same rate and the same share of time. */
import { constant, equilibriumCdf, mean, quantile } from '../../../base/distributions/index.js'
import { type Hours, longestClosed, nextOpening } from '../../../base/units/index.js'
import { breaches } from '../../../scenario/assumptions/index.js'
import {
  type Fault,
  occurrencesOf,
  type Recurrence,
  rateOf,
  repetitionOf,
  type Scenario,
} from '../../../scenario/index.js'

/** When a fault begins: at recurring times, or at any time within hours. */
export type FaultStarts =
  /** `displaced`: the share of its occurrences that may come at other times. */
  { readonly recurs: Recurrence; readonly displaced: number } | { readonly hours: Hours }

/** A renewal process says how often a fault occurs, and `starts` says when. */
export type CalendarFault = Fault & {
  readonly starts?: FaultStarts
  /** The share by which its time may differ from that of the renewal process. */
  readonly error?: number
}

/** A fault has a formula while its rate and its share of time are off by at most this share. */
export const NEGLIGIBLE = 0.01

/** The share of occurrences whose delay may lie outside the range that is considered. */
const UNUSUAL = 0.001

/** The ids of the causes with a fixed period, which begin in step and stay so. */
export const periodicCauses = (scenario: Scenario): ReadonlySet<string> =>
  new Set(
    breaches(scenario, 'complete-fault-tree').flatMap(({ assumption, of }) =>
      assumption === 'independent-failures' ? [of] : [],
    ),
  )

/** A fault whose rate or share of time has no formula is left as one at given times. */
export function withRenewals(scenario: Scenario): Scenario {
  const faults = scenario.faults.map(fault => asRenewal(fault, scenario))
  return faults.every((fault, f) => fault === scenario.faults[f]) ? scenario : { ...scenario, faults }
}

export function asRenewal(fault: Fault, { start }: Pick<Scenario, 'start'>): CalendarFault {
  const { when } = fault
  if (when.kind === 'at') {
    if (when.recurs === undefined) return fault
    const starts = { recurs: when.recurs, displaced: 0 }
    const error = shareRunningIntoNext(fault, when.recurs)
    return error > NEGLIGIBLE ? fault : { ...withRate(fault, rateOf(when.recurs), starts), error }
  }
  const { law: distribution, hours, waits } = when
  if (hours === undefined) return fault
  if (!waits) return { ...fault, when: { kind: 'law', law: distribution }, starts: { hours } }
  return waitingOf(fault, when, hours, start) ?? { ...fault, when: { kind: 'at', times: [] } }
}

/** The mean time that an occurrence keeps its source busy. */
const busyTimeOf = ({ duration, probability = 1, hits }: Fault): number =>
  hits === undefined ? probability * mean(duration) : 0

function withRate(fault: Fault, rate: number, starts: FaultStarts): CalendarFault {
  return { ...fault, when: { kind: 'law', law: constant(Math.max(1, 1 / rate - busyTimeOf(fault))) }, starts }
}

/** Occurrences that overlap become one, and so take less time than their sum. */
function shareRunningIntoNext({ duration, probability = 1 }: Fault, { first, every }: Recurrence): number {
  if (mean(duration) === 0) return 0
  const places = first.map(time => time % every).sort((a, b) => a - b)
  const gap = places.reduce((least, at, i) => Math.min(least, (places[i + 1] ?? places[0] + every) - at), every)
  return probability * (1 - equilibriumCdf(duration, gap)) * Math.max(1, mean(duration) / gap)
}

/**
 * A later end never brings the next start forward. So the rate lies between those of the shortest and of the longest
 * cycles. These are often equal, because the wait for the next opening absorbs the difference.
 */
function waitingOf(
  fault: Fault,
  { law: distribution }: Fault['when'] & { readonly kind: 'law' },
  hours: Hours,
  start: Scenario['start'],
): CalendarFault | null {
  const { duration, probability = 1, hits } = fault
  const busyAt = (p: number): number =>
    hits !== undefined || p <= 1 - probability ? 0 : quantile(duration, (p - (1 - probability)) / probability)
  const [short, long] = [UNUSUAL, 1 - UNUSUAL].map((p): Recurrence => {
    const life = Math.max(1, Math.round(quantile(distribution, p)))
    return { first: [nextOpening(hours, life)], every: life + Math.round(busyAt(p)), hours, waits: true }
  })
  if (!Number.isSafeInteger(long.every)) return null
  const most = rateOf(short)
  const least = rateOf(long)
  if (most - least > 2 * NEGLIGIBLE * least) return null
  const isAligned = long.every <= longestClosed(hours) || (start === 'new' && short.every === long.every)
  const delayed = distribution.kind === 'constant' ? probability : 1
  const displaced = !isAligned ? 1 : short.every === long.every ? 0 : Math.min(1, delayed * meanPlaceOf(short))
  const error = Math.abs(most - least) / (most + least)
  return { ...withRate(fault, (most + least) / 2, { recurs: short, displaced }), error }
}

/** With more occurrences in a period, their number stands for the mean place, which it bounds. */
const MOST_LISTED = 1000

/** The mean number of occurrences since the last one that waited for an opening. Each of them may delay the next. */
function meanPlaceOf(recurs: Recurrence): number {
  const { from, length, count } = repetitionOf(recurs)
  if (count > MOST_LISTED) return count
  const times = occurrencesOf({ ...recurs, first: [from] }, from + length)
  let place = 0
  let sum = 0
  for (const [i, time] of times.entries()) {
    place = time - times[i - 1] === recurs.every ? place + 1 : 0
    sum += place
  }
  return sum / times.length
}
