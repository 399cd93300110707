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
  /** The whole target, and what it measures, such as `latency(users, p99)`. */
  readonly target: string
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

/** The figures that have a target. Without any, the availability of each workload and service. */
export function headlinesOf(stored: RunResult | SolveResult): Headline[] {
  const result = stored.format === 'nines.run/1' ? withExactFigures(stored) : stored
  const targets = result.expectations.filter(one => one.verdict !== 'not-solved')
  const workloads = result.format === 'nines.run/1' ? result.workloads.filter(({ requests }) => requests > 0) : []
  const services = [...workloads, ...result.services].map(({ id, unavailability }, i) => ({
    ...AVAILABILITY,
    ...(i < workloads.length && { metric: 'request-availability' }),
    subject: id,
    observed: unavailability,
  }))
  const all: readonly (ExpectationResult | SolvedExpectation | (typeof services)[number])[] =
    targets.length > 0 ? targets : services
  return all.flatMap((one): Headline | [] => {
    const { metric, subject, verdict, observed: value } = one
    if (verdict === 'not-solved') return []
    const names = { target: one.text, label: /^.*?\)/.exec(one.text)?.[0] ?? `${metric}(${subject})` }
    // If all requests fail, there is no latency.
    if (value === null) return { ...names, text: 'no figure', verdict, interval: null }
    const isExact = typeof value === 'number'
    const estimate: Estimate = isExact
      ? { low: value, value, high: value, level: 1, method: 'exact', basis: 'exact' }
      : value
    const asides = { yearWithoutOutage: undefined, withoutFailovers: undefined }
    const figure: ExpectationResult = { ...one, ...asides, verdict, observed: estimate, moreTrials: null }
    return {
      ...names,
      text: observed(figure).replace(ASIDE, ''),
      verdict: targets.length > 0 ? verdict : null,
      interval: isExact || isDecidedByFormula(figure) ? null : [estimate.low, estimate.high],
    }
  })
}
