import {
  type Estimate,
  type ExpectationResult,
  isDecidedByFormula,
  type RunResult,
  type SolvedExpectation,
  type SolveResult,
  type Verdict,
} from '../../../results/index.js'
import { observed, withExactFigures } from '../../../results/report/index.js'

/** A main figure of a result, to be held against the same figure after an edit. */
export interface Headline {
  /** Equal for figures of two results that measure the same. */
  readonly key: string
  readonly label: string
  readonly text: string
  /** Null for a figure without a target. */
  readonly verdict: Verdict | null
  /** The confidence interval; null for a figure by formula. */
  readonly interval: readonly [number, number] | null
}

/** What the notation of a target needs, for a service that has none. */
const AVAILABILITY: Omit<ExpectationResult, 'subject' | 'observed'> = {
  metric: 'availability',
  unit: 'unavailability',
  op: '>=',
  threshold: 0,
  verdict: 'unknown',
  text: '',
  name: '',
  why: '',
  moreTrials: null,
}

/** A confidence interval, or the mark of a figure that has none. */
const ASIDE = / \(([\d.]+% CI [^)]*|exact formula)\)/

/** The figures that have a target. Without any, the availability of each service. */
export function headlinesOf(stored: RunResult | SolveResult): Headline[] {
  const result = stored.format === 'nines.run/1' ? withExactFigures(stored) : stored
  const targets = result.expectations.filter(one => one.observed !== null && one.verdict !== 'not-solved')
  const services = result.services.map(({ id, unavailability }) => ({
    ...AVAILABILITY,
    subject: id,
    observed: unavailability,
  }))
  const all: readonly (ExpectationResult | SolvedExpectation | (typeof services)[number])[] =
    targets.length > 0 ? targets : services
  return all.flatMap((one, i) => {
    const { metric, subject, verdict, observed: value } = one
    if (value === null || verdict === 'not-solved') return []
    const isExact = typeof value === 'number'
    const estimate: Estimate = isExact
      ? { low: value, value, high: value, level: 1, method: 'exact', basis: 'exact' }
      : value
    const asides = { yearWithoutOutage: undefined, withoutFailovers: undefined }
    const figure: ExpectationResult = { ...one, ...asides, verdict, observed: estimate, moreTrials: null }
    const label = `${metric}(${subject})`
    const namesakes = all.slice(0, i).filter(other => other.metric === metric && other.subject === subject)
    return {
      key: `${label} ${namesakes.length}`,
      label,
      text: observed(figure).replace(ASIDE, ''),
      verdict: targets.length > 0 ? verdict : null,
      interval: isExact || isDecidedByFormula(figure) ? null : [estimate.low, estimate.high],
    }
  })
}
