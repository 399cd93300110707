import {
  countsWrites,
  type Estimate,
  type ExpectationResult,
  INFINITE_LATENCY,
  isAboutData,
  isDecidedByFormula,
  traitsOf,
  type Verdict,
} from '../../index.js'
import { A_YEAR, countIn } from './data-loss.js'
import { durabilityInterval } from './durability.js'
import { exactly } from './exact.js'
import { firstOutageInterval, reliabilityInterval } from './first-outage.js'
import {
  atLeast,
  availabilityInterval,
  counted,
  duration,
  durationInterval,
  grouped,
  numberInterval,
  shareInterval,
} from './numbers.js'
import { levelText, shareText } from './percent-text.js'

/** The observed value in the unit of the expectation: `99.984% (95% CI 99.981–99.987)`. */
export function observed(e: ExpectationResult): string {
  if (isDecidedByFormula(e)) return `${inUnit(exactly(e.formula!), e)} (exact formula)`
  const value = e.observed === null ? 'too little data' : inUnit(e.observed, e)
  return e.failedShare ? `${value}; ${shareText(e.failedShare)} failed` : value
}

/** The other figure of a target that has an exact formula. */
export function formulaLines(e: ExpectationResult): string[] {
  if (e.formula === undefined || e.observed === null) return []
  return [
    isDecidedByFormula(e)
      ? `as a cross-check, the simulation gives ${inUnit(e.observed, e)}`
      : `the formula gives ${inUnit(exactly(e.formula), e)}`,
  ]
}

/** The time until a page, where it may not come at all. */
function untilNever({ value, low }: Estimate): string {
  if (low >= INFINITE_LATENCY) return 'never'
  return `${value >= INFINITE_LATENCY ? 'never' : duration(value)} (at least ${duration(low)}, and perhaps never)`
}

export function inUnit(value: Estimate, e: Pick<ExpectationResult, 'unit' | 'metric' | 'threshold'>): string {
  if (e.metric === 'first-outage') return firstOutageInterval(value)
  if (e.metric === 'reliability') return reliabilityInterval(value)
  if (e.metric === 'durability') return durabilityInterval(value, e.threshold)
  if (countsWrites(e.metric))
    return countIn(value, A_YEAR) + (value.basis === 'assumed-rate' ? ', at one write a second' : '')
  const period = traitsOf(e.metric).per === 'year' ? 'a year' : ''
  switch (e.unit) {
    case 'unavailability':
      if (value.value === 0)
        return value.high > 0 ? `≥ ${atLeast(value.high)} (${levelText(value.level)} bound)` : '100%'
      return availabilityInterval(value, e.threshold)
    case 'duration':
      if (e.metric === 'detection' && value.high >= INFINITE_LATENCY) return untilNever(value)
      if (e.metric === 'latency' && value.value >= INFINITE_LATENCY)
        return value.low < INFINITE_LATENCY ? `no answer (or at least ${duration(value.low)})` : 'no answer'
      if (value.high >= INFINITE_LATENCY && value.value < value.high && traitsOf(e.metric).quantile)
        return `${duration(value.value)} (at least ${duration(value.low)})`
      return durationInterval(value, period)
    case 'share':
      return shareInterval(value)
    case 'nines':
    case 'count':
      return numberInterval(value, period)
  }
}

/** Why an expectation did not pass, and how many more trials would decide it. */
export function shortfall(e: ExpectationResult): string {
  if (e.verdict === 'pass') return ''
  if (e.verdict === 'fail') return excess(e)
  const more = e.moreTrials === null ? '' : `; about ${counted(e.moreTrials, 'more trial')} would decide it`
  return `inconclusive: ${e.why}${more}`
}

const SPENT: { readonly [metric: string]: string } = {
  'request-availability': 'failures',
  'good-minutes': 'bad minutes',
  durability: 'chance of a loss',
}

/** How far an expectation missed its threshold. */
function excess(e: ExpectationResult): string {
  if (e.metric === 'two-at-once' && e.op === '<=' && e.threshold === 0) return 'split brain: two members served at once'
  if (e.metric === 'detection' && e.observed?.value === INFINITE_LATENCY)
    return 'too many incidents never trigger the alert'
  if (e.metric === 'latency' && e.observed?.value === INFINITE_LATENCY)
    return 'failed requests count as slower than any answer, unless a target counts them'
  if (e.threshold === 0 && e.op === '<=' && isAboutData(e)) return ''
  if (e.observed === null || e.threshold === 0) return e.why
  const ratio = (e.formula ?? e.observed.value) / e.threshold
  if (e.unit === 'unavailability') return `${factor(ratio)} times the allowed ${SPENT[e.metric] ?? 'downtime'}`
  return e.op.startsWith('<') && e.unit !== 'nines' ? `${factor(ratio)} times the limit of the target` : e.why
}

export function factor(ratio: number): string {
  return ratio >= 10 ? grouped(Math.round(ratio)) : ratio.toPrecision(ratio < 2 ? 3 : 2)
}

/** Expectations in the order in which they decide the verdict: broken ones first, then inconclusive ones. */
export function decisive(all: readonly ExpectationResult[]): ExpectationResult[] {
  return ['fail', 'unknown', 'pass'].flatMap(verdict => all.filter(e => e.verdict === verdict))
}

/** Null if nothing was expected. */
export const verdictOf = (result: {
  readonly verdict: Verdict
  readonly expectations: readonly unknown[]
}): Verdict | null => (result.expectations.length === 0 ? null : result.verdict)

/** The limit of every verdict on a scenario. */
export const ASSUMED = {
  label: 'failures',
  value: 'The result is as good as the rates in the scenario. Failures that it does not state do not happen.',
}
