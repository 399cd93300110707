import {
  asWritten,
  keeps,
  type SolvedExpectation,
  type SolvedService,
  type Unit,
  type Verdict,
  worst,
} from '../results/index.js'
import { type Expectation, metrics } from '../scenario/index.js'
import { nines, yearLength } from '../units/index.js'
import { domainUnavailability } from './domains.js'
import type { Model } from './model.js'

/** The estimate of a metric, with bounds for its true value; null for no bound. */
interface Known {
  readonly observed: number
  readonly low: number
  readonly high: number | null
}

/** The maximum factor by which a first-order failover is assumed to be wrong. */
const TRUST = 2

/** Checks the promises of the file as far as formulas allow. */
export function judged(model: Model, services: readonly SolvedService[]): SolvedExpectation[] {
  return model.scenario.expectations.map(expectation => {
    const { text, name, metric, subject, op, threshold } = expectation
    const unit = metrics.find(known => known.name === metric)?.unit ?? 'count'
    const known = knownOf(model, services, expectation)
    const base = { text, name, verdict: 'not-solved', metric, subject, op, threshold, unit } as const
    if (typeof known === 'string') {
      const nothing = { value: null, low: null, high: null }
      return {
        ...base,
        observed: null,
        low: null,
        high: null,
        why: known,
        asWritten: asWritten(unit, op, threshold, nothing),
      }
    }
    const { verdict, why } = held(known, op, threshold, unit)
    const found = { ...known, value: known.observed }
    return { ...base, verdict, ...known, why, asWritten: asWritten(unit, op, threshold, found) }
  })
}

/** The worst verdict of those that count; `unknown` if there are promises and none counts. */
export function overall(expectations: readonly SolvedExpectation[]): Verdict {
  const counted = expectations.flatMap(({ verdict }) => (verdict === 'not-solved' ? [] : [verdict]))
  return counted.length === 0 && expectations.length > 0 ? 'unknown' : worst(counted)
}

function knownOf(model: Model, services: readonly SolvedService[], expectation: Expectation): Known | string {
  const { metric, subject } = expectation
  if (!solvable.has(metric)) return NO_FORMULA
  const service = services.find(({ id }) => id === subject)
  const u = service === undefined ? partUnavailability(model, subject) : bounds(service)
  const year = yearLength(model.scenario.calendar)
  switch (metric) {
    case 'availability':
      return u
    case 'nines':
      return { observed: inNines(u.observed), low: u.high === null ? 0 : inNines(u.high), high: inNines(u.low) }
    case 'downtime':
      return { observed: u.observed * year, low: u.low * year, high: u.high === null ? null : u.high * year }
    default:
      return service === undefined ? NO_FORMULA : ofService(service, metric, services.every(isComplete))
  }
}

/** Metrics that follow from shares of time and rates of outages. */
export const solvable: ReadonlySet<string> = new Set([
  ...['availability', 'nines', 'downtime', 'degraded'],
  ...['outages', 'mean-outage', 'mean-up'],
])

const NO_FORMULA = 'there is no formula; use `nines run`'

const isComplete = ({ leftOut, failover, total, unavailability }: SolvedService): boolean =>
  leftOut.length === 0 && failover === null && total === unavailability

function ofService(service: SolvedService, metric: string, allComplete: boolean): Known | string {
  const { degraded, outages } = service
  if (metric === 'degraded' && degraded === null) return 'it has no soft dependency'
  if (!(metric === 'degraded' ? allComplete : isComplete(service)))
    return 'failovers and other omitted events cause outages too; use `nines run`'
  if (degraded !== null && metric === 'degraded') return exactly(degraded)
  if (metric === 'outages') return exactly(outages?.perYear ?? 0)
  if (outages === null) return 'it never fails'
  return exactly(metric === 'mean-up' ? outages.meanUp : outages.meanOutage)
}

const exactly = (value: number): Known => ({ observed: value, low: value, high: value })

function bounds({ unavailability, total, leftOut, unreplaced }: SolvedService): Known {
  const failovers = total - unavailability - (unreplaced?.unavailability ?? 0)
  const high = Math.min(1, unavailability + TRUST * failovers + (unreplaced?.most ?? 0))
  return { observed: total, low: unavailability, high: leftOut.length > 0 ? null : high }
}

export function partUnavailability(model: Model, subject: string): Known {
  const { nodes, domains } = model.scenario
  const n = nodes.findIndex(node => node.id === subject)
  if (n >= 0) return exactly(model.ask(model.structure.nodeDown(n)).probability(model.probabilities))
  return exactly(
    domainUnavailability(
      model,
      domains.findIndex(domain => domain.id === subject),
    ),
  )
}

/** The number of nines without any downtime is infinite; 99 is used instead, as in a simulation. */
export const inNines = (u: number): number => Math.min(99, nines(u))

function held(
  { low, high }: Known,
  op: Expectation['op'],
  threshold: number,
  unit: Unit,
): { readonly verdict: Verdict; readonly why: string } {
  const holds = keeps(unit, op)
  const ends = [holds(low, threshold), holds(high ?? Infinity, threshold)]
  if (ends[0] && ends[1])
    return { verdict: 'pass', why: low === high ? 'exact' : 'also if failovers take twice as long' }
  if (!ends[0] && !ends[1]) {
    return { verdict: 'fail', why: low === high ? 'exact' : 'even without failovers and other omitted events' }
  }
  const why = high === null ? 'omitted events decide; use `nines run`' : 'failovers decide; use `nines run`'
  return { verdict: 'unknown', why }
}
