/** What a verdict of `run` or `solve` rests on: the causes that the file has, and independent failures. */
import { pow, sum } from '../../../base/numerics/index.js'
import {
  type ExpectationResult,
  isDecidedByFormula,
  limitsDowntime,
  type RunResult,
  type ServiceResult,
  type SolvedCause,
  type SolvedExpectation,
  type SolveResult,
} from '../../index.js'
import { chanceNextYear } from '../format/next-year.js'
import { percent } from '../format/percent-text.js'
import { firstOf } from './brief.js'

type AnyTarget = ExpectationResult | SolvedExpectation

/** A line under one target. */
export interface ScopeLine {
  readonly target: AnyTarget
  readonly text: string
  /** For an output of one line; absent unless a reader must know it to trust the verdict. */
  readonly short?: string
}

/** A target on the availability or downtime of a service. */
interface UptimeTarget {
  readonly target: AnyTarget
  readonly service: Pick<ServiceResult, 'forecastFactor'>
  /** Its figure, in the unit of the target. */
  readonly value: number
  /** Whether that is only the worst that the figure can be. */
  readonly isBound: boolean
  /** The causes of an exact figure; none for an estimate. */
  readonly causes: readonly SolvedCause[]
}

/** Leaves room for the words around the names of further services. */
const NAME_COLUMNS = 50

export function scopeOfRun({ expectations, services, scenario }: RunResult): ScopeLine[] {
  const targets = expectations.filter(limitsDowntime).flatMap((target): UptimeTarget[] => {
    const service = services.find(({ id }) => id === target.subject)
    const { observed, formula, unit } = target
    if (service === undefined) return []
    if (isDecidedByFormula(target))
      return [{ target, service, value: formula!, isBound: false, causes: service.formulaCauses ?? [] }]
    if (observed === null) return []
    const worst = unit === 'nines' ? observed.low : observed.high
    const isBound = service.unavailability.value === 0 && service.unavailability.high > 0
    return [{ target, service, value: isBound ? worst : observed.value, isBound, causes: [] }]
  })
  const left = budgetLeft(targets, scenario.withoutReleases === true)
  return [...chances(targets), ...left, ...independence(targets)]
}

export function scopeOfSolution({ expectations, services, scenario }: SolveResult): ScopeLine[] {
  const targets = expectations.filter(limitsDowntime).flatMap((target): UptimeTarget[] => {
    const service = services.find(({ id }) => id === target.subject)
    const { observed, low, high, unit } = target
    if (service === undefined || observed === null) return []
    const isBound = service.wideBounds !== undefined
    const worst = (unit === 'nines' ? low : high) ?? observed
    return [
      { target, service, value: isBound ? worst : observed, isBound, causes: (low === high && service.causes) || [] },
    ]
  })
  const left = budgetLeft(targets, scenario.withoutReleases === true)
  return [...chances(targets), ...left, ...independence(targets)]
}

export const linesFor = (lines: readonly ScopeLine[], target: AnyTarget | undefined): string[] =>
  lines.filter(line => line.target === target).map(({ text }) => text)

/** What the line of `--quiet` adds to its verdict. */
export const shortLines = (lines: readonly ScopeLine[], shown: AnyTarget | undefined): string[] =>
  lines.flatMap(({ target, short }) =>
    short === undefined ? [] : [target === shown ? short : `${target.subject}: ${short}`],
  )

/** What `--quiet` says of an inconclusive target. */
export const whyOpen = (target: AnyTarget): string => (target.verdict === 'unknown' ? target.why : '')

/** For a page, where the lines stand apart from their targets. Those about another service than the first name it. */
export const linesWithSubjects = (lines: readonly ScopeLine[], first: AnyTarget | undefined): string[] =>
  lines.map(({ target, text }) => (target === first ? text : `${target.text}: ${text}`))

function spentShare({ target: { unit, threshold }, value }: UptimeTarget): number {
  return unit === 'nines' ? pow(10, threshold - value) : value / threshold
}

const chances = (targets: readonly UptimeTarget[]): ScopeLine[] =>
  targets.flatMap(one => {
    const { target, service } = one
    if (service.forecastFactor === undefined || target.threshold === 0) return []
    const chance = chanceNextYear(spentShare(one), service.forecastFactor)
    const text = `real years vary, so the chance that the next one meets the target is ${chance}`
    return [{ target, text, short: `${chance} chance next year` }]
  })

/** Under the tightest target that passes. A service that misses another such target has nothing left. */
function budgetLeft(targets: readonly UptimeTarget[], lacksReleases: boolean): ScopeLine[] {
  const open = new Set(targets.flatMap(({ target }) => (target.verdict === 'pass' ? [] : [target.subject])))
  const passing = targets.filter(({ target }) => !open.has(target.subject) && target.threshold > 0)
  const [tightest] = passing.toSorted((a, b) => spentShare(b) - spentShare(a))
  if (tightest === undefined) return []
  const share = percent(1 - spentShare(tightest), 1)
  const left = tightest.isBound && /^\d/.test(share) ? `at least ${share}` : share
  const purpose = lacksReleases ? 'what the file lacks, such as bad releases' : 'causes that are not in the file'
  return [{ target: tightest.target, text: `${left} of the budget is left for ${purpose}` }]
}

/** Under the first exact figure that is mostly made of failures which overlap. */
function independence(targets: readonly UptimeTarget[]): ScopeLine[] {
  const [first, ...others] = targets.filter(
    ({ causes }) => sum(causes.map(({ share, byOverlap }) => (byOverlap ? share : 0))) > 0.5,
  )
  if (first === undefined) return []
  const { target } = first
  const names = [...new Set(others.map(one => one.target.subject))].filter(name => name !== target.subject)
  return [
    { target, text: 'several parts must fail at once; this is exact if they fail independently' },
    ...(names.length === 0 ? [] : [{ target, text: `the same holds for ${firstOf(names, NAME_COLUMNS)}` }]),
  ]
}
