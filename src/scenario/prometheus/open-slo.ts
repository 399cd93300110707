import type { Indicator } from '../../algorithms/alerts/index.js'
import { type Problem, type SourceText, say, words } from '../../base/diagnostics/index.js'
import { DAY, HOUR, MINUTE, parseRatio, type Ratio, SECOND, WEEK, windowLength } from '../../base/units/index.js'
import { failedSince } from '../shape/reading.js'
import { parseTrees } from '../text/parse.js'
import type { ScalarTree, Tree } from '../text/tree.js'
import { listAt, type Reporting, refuse, scalarAt, valueAt } from './fields.js'
import { isSloName, readIndicator } from './indicator.js'
import { findRuleGenerator } from './rule-generators.js'

/** One objective of an SLO in an OpenSLO file. */
export interface SloObjective {
  /** The name of the SLO, and the number of the objective if it has several. */
  readonly name: string
  /** The share that may fail: 1 − target. */
  readonly allowed: number
  readonly window: number
  /** Whether the budget begins again with each period of the calendar. */
  readonly isCalendar: boolean
  /** Whether the budget counts slices of time, and not events. */
  readonly isSliced: boolean
  /** Null unless it was asked for. */
  readonly indicator: Indicator | null
}

export interface OpenSloRequest {
  /** Replaces the windows of the file. */
  readonly window?: number
  /** Reads the queries, or takes this indicator in their place. Without it, a file needs no PromQL. */
  readonly indicator?: 'read' | Indicator
  /** The name of the only SLO to read. */
  readonly only?: string
}

const [MONTH, QUARTER, YEAR] = (['month', 'quarter', 'year'] as const).map(unit => windowLength('plain', unit))

/** The units of v1, and those of v1alpha. */
const UNITS = new Map(
  Object.entries({
    s: SECOND,
    m: MINUTE,
    h: HOUR,
    d: DAY,
    w: WEEK,
    M: MONTH,
    Q: QUARTER,
    Y: YEAR,
    Second: SECOND,
    Minute: MINUTE,
    Hour: HOUR,
    Day: DAY,
    Week: WEEK,
    Month: MONTH,
    Quarter: QUARTER,
    Year: YEAR,
  }),
)

/** The short window of the fastest alert must hold a slice. */
const LONGEST_SLICE = 5 * MINUTE

/** Reads the SLOs of a file in the format `openslo/v1` or `openslo/v1alpha`. Returns null after an error. */
export function readOpenSlo(source: SourceText, request: OpenSloRequest, problems: Problem[]): SloObjective[] | null {
  const reporting = { problems, code: 'S133' }
  const before = problems.length
  const objects = parseTrees(source, problems)?.flatMap(tree => (tree.kind === 'list' ? tree.items : [tree]))
  if (objects === undefined) return null
  const ofKind = (kind: string): Tree[] => objects.filter(one => scalarAt(one, 'kind', reporting)?.text === kind)
  const nameOf = (object: Tree): string | undefined => scalarAt(valueAt(object, 'metadata'), 'name', reporting)?.text
  for (const object of objects) {
    const kind = scalarAt(object, 'kind', reporting)
    if (kind?.text !== 'SLO' && valueAt(object, 'spec', 'objectives') !== undefined)
      refuse(reporting, (kind ?? object).place, words('an object with objectives must have `kind: SLO`'))
  }
  const all = ofKind('SLO')
  const slos = all.filter(slo => request.only === undefined || nameOf(slo) === request.only)
  const start = { source, start: 0, end: 0, byDefault: false }
  if (failedSince(reporting, before)) return null
  const generator = all.length === 0 ? findRuleGenerator(objects, source.file) : null
  if (generator !== null) {
    refuse(
      reporting,
      start,
      words(`this is a file of ${generator.name}, and not OpenSLO`),
      `\`${generator.command}\` writes its alerts; a pager in a scenario tests them as its \`rules\``,
      'for the burn rates of its objective, give that in place of the file, as in `nines calc alert 99.9%`',
    )
  } else if (all.length === 0) {
    refuse(reporting, start, words('the file has no SLO'), 'OpenSLO has `apiVersion: openslo/v1` and `kind: SLO`')
  } else if (slos.length === 0) {
    refuse(reporting, start, say`the file has no SLO ${request.only!}; its first is ${nameOf(all[0]) ?? ''}`)
  }
  const indicators = new Map(ofKind('SLI').map(sli => [nameOf(sli), sli]))
  const objectives = slos.flatMap(slo => readSlo(slo, indicators, request, reporting))
  if (failedSince(reporting, before)) return null
  const counts = new Map<string, number>()
  for (const { name } of objectives) counts.set(name, (counts.get(name) ?? 0) + 1)
  const numbers = new Map<string, number>()
  return objectives.map(one => {
    numbers.set(one.name, (numbers.get(one.name) ?? 0) + 1)
    return counts.get(one.name) === 1 ? one : { ...one, name: `${one.name}/${numbers.get(one.name)}` }
  })
}

function readSlo(
  slo: Tree,
  indicators: ReadonlyMap<string | undefined, Tree>,
  request: OpenSloRequest,
  reporting: Reporting,
): SloObjective[] {
  const version = scalarAt(slo, 'apiVersion', reporting)
  const name = scalarAt(valueAt(slo, 'metadata'), 'name', reporting)
  const spec = valueAt(slo, 'spec')
  const objectives = listAt(spec, 'objectives', reporting)
  const { place } = name ?? version ?? slo
  if (!/^openslo\/v1(alpha)?$/.test(version?.text ?? ''))
    return refuse(reporting, version?.place ?? place, words('the version must be openslo/v1 or openslo/v1alpha')) ?? []
  if (name === undefined || !isSloName(name.text))
    return refuse(reporting, place, words('an SLO needs a `metadata.name` of letters, digits, `-`, `_` and `.`')) ?? []
  if (objectives.length === 0) return refuse(reporting, place, say`SLO ${name.text} has no objectives`) ?? []
  const [period] = [...listAt(spec, 'timeWindow', reporting), ...listAt(spec, 'timeWindows', reporting)]
  const window = request.window ?? readWindow(period, name, reporting)
  const method = scalarAt(spec, 'budgetingMethod', reporting)
  const counts = method?.text.toLowerCase() ?? 'occurrences'
  if (!['occurrences', 'timeslices', 'ratiotimeslices'].includes(counts))
    refuse(reporting, method!.place, words('the method must be Occurrences, Timeslices or RatioTimeslices'))
  const isSliced = counts !== 'occurrences'
  return objectives.map(objective => {
    const allowed = shareAt(objective, 'target', reporting)?.complement ?? 1
    if (allowed === 0) refuse(reporting, objective.place, words('a target of 100% leaves no budget'))
    const source =
      request.indicator === 'read'
        ? readIndicator({ spec, objective, name, indicators }, reporting)
        : (request.indicator ?? null)
    const indicator = source && isSliced ? { ...source, slices: readSlices(objective, counts, reporting) } : source
    const isCalendar = valueAt(period, 'calendar') !== undefined
    return { name: name.text, allowed, window, isCalendar, isSliced, indicator }
  })
}

/** A share, or the percentage under the same key with `Percent`. */
function shareAt(objective: Tree, key: string, reporting: Reporting): Ratio | undefined {
  const share = scalarAt(objective, key, reporting)
  const written = share ?? scalarAt(objective, `${key}Percent`, reporting)
  if (written === undefined) return refuse(reporting, objective.place, say`the objective has no ${key}`)
  const parsed = parseRatio(share?.text ?? `${written.text}%`)
  const example = share === undefined ? 'a percentage such as 99.9' : 'a share such as 0.999'
  return parsed.ok ? parsed.value : refuse(reporting, written.place, words(`this must be ${example}`))
}

function lengthOf(count: string, unit: string): number | null {
  const length = /^\d+$/.test(count) ? Number(count) * (UNITS.get(unit) ?? Number.NaN) : Number.NaN
  return Number.isSafeInteger(length) && length > 0 ? length : null
}

function readWindow(period: Tree | undefined, name: ScalarTree, reporting: Reporting): number {
  const [duration, count, unit] = ['duration', 'count', 'unit'].map(key => scalarAt(period, key, reporting))
  const written = duration ?? count
  if (written === undefined)
    return refuse(reporting, name.place, say`SLO ${name.text} has no time window`, 'add one, or --window 30d') ?? 0
  const [amount, suffix] = duration ? [duration.text.slice(0, -1), duration.text.slice(-1)] : [count!.text, unit?.text]
  const length = lengthOf(amount, suffix ?? '')
  if (length === null) {
    refuse(reporting, written.place, words('this is no time window'), 'write `duration: 30d`; v1alpha has `unit: Day`')
  } else if (length <= 3 * DAY && suffix === 'm') {
    refuse(
      reporting,
      written.place,
      say`${written.text} is in minutes, but may be meant as months`,
      `OpenSLO writes months as \`${amount}M\`; correct the file, or add --window 30d`,
    )
  } else if (length <= 3 * DAY) {
    refuse(reporting, written.place, words('the window must be longer than the 3 days of the slowest alert'))
  }
  return length ?? 0
}

/** A slice of v1alpha has no length in the file, and is taken as a minute. */
function readSlices(objective: Tree, method: string, reporting: Reporting): NonNullable<Indicator['slices']> {
  const written = scalarAt(objective, 'timeSliceWindow', reporting)
  const [, count = '', unit = ''] = /^(\d+)(.?)$/.exec(written?.text ?? '1') ?? []
  const length = lengthOf(count, unit || 'm')
  if (length === null || length > LONGEST_SLICE) {
    refuse(
      reporting,
      written!.place,
      words('a slice must be a duration of at most 5m, the shortest window of an alert'),
    )
  }
  const allowed = method === 'timeslices' ? shareAt(objective, 'timeSliceTarget', reporting)?.complement : undefined
  return { length: length ?? MINUTE, allowed: allowed ?? null }
}
