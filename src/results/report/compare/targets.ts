import { YEAR } from '../../../base/units/index.js'
import {
  type ComparedVariant,
  type CompareResult,
  type ExpectationResult,
  promisesAvailability,
  type Verdict,
  worst,
} from '../../index.js'
import { counted } from '../format/numbers.js'
import { periodOfValue } from './numbers.js'
import { joined, nameIn, namesIn, plainOf, type Sentence, sentence } from './sentence.js'

/** Which variants meet the targets of their file. */

export const MARKS = { pass: '✓', fail: '✗', unknown: '?' } as const
export const STANDINGS = { pass: 'met', fail: 'missed', unknown: 'inconclusive' } as const

/** One target, with the verdicts of the variants that have it. */
export interface ComparedTarget {
  readonly target: ExpectationResult
  /** False if it was measured for no variant. */
  readonly isChecked: boolean
  readonly verdicts: ReadonlyMap<ComparedVariant, Verdict>
}

const known = new WeakMap<CompareResult, ComparedTarget[]>()

export function targetsOf(result: CompareResult): ComparedTarget[] {
  const all = known.get(result) ?? collected(result)
  known.set(result, all)
  return all
}

function collected({ variants }: CompareResult): ComparedTarget[] {
  const all = new Map<string, ComparedTarget & { readonly verdicts: Map<ComparedVariant, Verdict> }>()
  for (const variant of variants) {
    for (const target of variant.targets ?? []) {
      const old = all.get(target.text) ?? { target, isChecked: false, verdicts: new Map() }
      old.verdicts.set(variant, target.verdict)
      all.set(target.text, { ...old, isChecked: old.isChecked || target.observed !== null })
    }
  }
  return [...all.values()]
}

export const checkedTargets = (result: CompareResult): ComparedTarget[] =>
  targetsOf(result).filter(({ isChecked }) => isChecked)

/** The verdict on `--target`, or else the worst on the targets of the file; null if none was checked. */
export function standingOf(result: CompareResult, variant: ComparedVariant): Verdict | null {
  if (result.target !== null) return variant.meets
  const verdicts = targetsOf(result).flatMap(({ verdicts }) => verdicts.get(variant) ?? [])
  return verdicts.length === 0 || checkedTargets(result).length === 0 ? null : worst(verdicts)
}

/** Whether the first variant of a ranking misses a target that another one meets. */
export const bestMissesTarget = (result: CompareResult): boolean =>
  result.question === 'ranking' &&
  standingOf(result, result.variants[0]) === 'fail' &&
  result.variants.some(one => standingOf(result, one) === 'pass')

/** The target as it is written, with the period that it implies. Zero is the same in any period. */
export const targetText = ({ text, metric, unit }: Pick<ExpectationResult, 'text' | 'metric' | 'unit'>): string =>
  /\/\s*y|[<>=≤≥]\s*0s?$/.test(text) ? text : text.replace(/\s+at\s+\S+$|$/, `${periodOfValue({ metric, unit })}$&`)

/** `99.99%` or `500ms`, with its period. */
export const thresholdText = (target: Pick<ExpectationResult, 'text' | 'metric' | 'unit'>): string =>
  targetText(target).replace(/^.*\)\s*[<>=≤≥]+\s*|\s+at\s+\S+$/g, '')

const isOn = ({ target }: ComparedTarget, metric: string): boolean =>
  target.text.replace(/\s/g, '').startsWith(metric.replace(/\s/g, ''))

/** The one target that gives every variant its standing, preferably that on the deciding metric; null if it takes several. */
function decisiveTarget(result: CompareResult): ComparedTarget | null {
  const all = checkedTargets(result).filter(({ verdicts }) =>
    result.variants.every(variant => (verdicts.get(variant) ?? null) === standingOf(result, variant)),
  )
  return all.find(one => isOn(one, result.by.text)) ?? all[0] ?? null
}

/** Whether a target on the time in which a service is up stands beside a metric of requests. */
const countsTime = ({ variants }: CompareResult, { metric }: ExpectationResult): boolean =>
  metric === 'availability' && variants[0].requests !== undefined

/** What `standingOf` is about: `99.99%`, a whole target, or `every target`. */
export function targetLabel(result: CompareResult): Sentence {
  if (result.target !== null) return [result.target + (/\/\s*y/.test(result.target) ? '' : periodOfValue(result.by))]
  const target = decisiveTarget(result)?.target
  if (target === undefined) return ['every target']
  const isUsual = promisesAvailability(target) && !countsTime(result, target)
  if (isUsual) return [thresholdText(target)]
  // The answer goes on with this metric.
  const isNamed = result.question === 'ranking' && isOn(decisiveTarget(result)!, result.by.text)
  return isNamed ? [checkedTargets(result).length > 1 ? 'the targets' : 'the target'] : nameIn(targetText(target))
}

export const namesWith = (result: CompareResult, verdict: Verdict): string[] =>
  result.variants.filter(variant => standingOf(result, variant) === verdict).map(({ name }) => name)

/** `none meets 99.99%`; null without a checked target. */
export function targetAnswer(result: CompareResult): Sentence | null {
  const [met, missed, open] = (['pass', 'fail', 'unknown'] as const).map(verdict => namesWith(result, verdict))
  const all = met.length + missed.length + open.length
  if (all === 0) return null
  const label = targetLabel(result)
  if (all === 1) {
    const verb = met.length === 1 ? 'meets' : missed.length === 1 ? 'does not meet' : 'is not known to meet'
    return sentence`${namesIn([...met, ...missed, ...open])} ${verb} ${label}`
  }
  if (met.length === 0) return sentence`none ${open.length > 0 ? 'is known to meet' : 'meets'} ${label}`
  if (met.length === all) return sentence`${all === 2 ? 'both' : `all ${all}`} meet ${label}`
  if (met.length === 1) return sentence`${open.length > 0 ? '' : 'only '}${nameIn(met[0])} meets ${label}`
  return sentence`${met.length} of ${all} meet ${label}`
}

const BY = { pass: 'met by', fail: 'missed by', unknown: 'inconclusive for' } as const

/** `✓ met by 2, ✗ missed by 1` explains the marks of a table. Without marks, those that fall short may be named. */
function tallyOf(verdicts: ComparedTarget['verdicts'], style: 'marked' | 'counted' | 'named'): Sentence {
  const parts = (['pass', 'fail', 'unknown'] as const).map((verdict): Sentence | null => {
    const names = [...verdicts].flatMap(([{ name }, own]) => (own === verdict ? [name] : []))
    const mark = style === 'marked' ? `${MARKS[verdict]} ` : ''
    if (names.length === 0) return null
    if (names.length === verdicts.size) return [mark + (names.length > 1 ? `${BY[verdict]} all` : STANDINGS[verdict])]
    return sentence`${mark}${BY[verdict]} ${style === 'named' && verdict !== 'pass' ? namesIn(names) : names.length}`
  })
  return joined(parts, style === 'named' ? '; ' : ', ')
}

/** More trials may not decide a target that a gap keeps open, so the first such variant says what to write. */
function whyOpen({ target, verdicts }: ComparedTarget): Sentence {
  for (const { name, targets = [] } of verdicts.keys()) {
    const own = targets.find(({ text }) => text === target.text)
    if (own?.withdrawn === 'pass') return sentence`; in ${nameIn(name)}, ${own.why}`
  }
  return []
}

function targetLine(result: CompareResult, compared: ComparedTarget): Sentence {
  const { target, isChecked, verdicts } = compared
  const whose = result.target === null ? '' : "the file's "
  const aside = countsTime(result, target) ? ' (time, not requests)' : ''
  const head = sentence`${whose}target ${nameIn(targetText(target))}${aside}`
  if (!isChecked) return sentence`${head}: not checked, because ${target.why}`
  const isMarked = result.target === null && targetsOf(result).length === 1
  const tally = tallyOf(verdicts, isMarked ? 'marked' : result.question === 'curve' ? 'counted' : 'named')
  return sentence`${head}: ${tally}${whyOpen(compared)}`
}

/** The line of `--target`; none without that option. */
function askedLines(result: CompareResult): Sentence[] {
  if (result.target === null) return []
  const verdicts = new Map(result.variants.map(variant => [variant, variant.meets ?? 'unknown']))
  return [sentence`target ${targetLabel(result)}: ${tallyOf(verdicts, 'marked')}`]
}

export const targetLines = (result: CompareResult): Sentence[] => [
  ...askedLines(result),
  ...targetsOf(result).map(one => targetLine(result, one)),
]

/** Of several targets, those that every variant meets take one line together, and so do those that were not checked. */
export function briefTargetLines(result: CompareResult): string[] {
  const all = targetsOf(result)
  const met = all.filter(({ verdicts }) => [...verdicts.values()].every(verdict => verdict === 'pass'))
  const unchecked = all.filter(({ isChecked }) => !isChecked)
  const folded = met.length > 2 ? met : []
  const more = unchecked.length > 1 ? ` and ${counted(unchecked.length - 1, 'more target')}` : ''
  return [
    ...askedLines(result).map(plainOf),
    ...all.filter(one => one.isChecked && !folded.includes(one)).map(one => plainOf(targetLine(result, one))),
    ...(folded.length > 0 ? [`${folded.length} targets are met by all`] : []),
    ...unchecked.slice(0, 1).map(({ target }) => `not checked: ${targetText(target)}${more}`),
  ]
}

/** A target as a line in a chart. */
export interface Limit {
  /** In the unit of the chart's metric. */
  readonly value: number
  /** As it is written. */
  readonly text: string
  verdictOf(variant: ComparedVariant): Verdict | null
}

const limitFrom = ({ target, verdicts }: ComparedTarget, factor = 1): Limit => ({
  value: factor * target.threshold,
  text: thresholdText(target),
  verdictOf: variant => verdicts.get(variant) ?? null,
})

const sharedTargets = (result: CompareResult): ComparedTarget[] =>
  checkedTargets(result).filter(({ verdicts }) => verdicts.size === result.variants.length)

/** The target that all variants have on the deciding metric; null if there is none. */
export function limitOf(result: CompareResult): Limit | null {
  const { by, target, targetValue } = result
  if (target !== null) {
    return targetValue === undefined
      ? null
      : { value: targetValue, text: plainOf(targetLabel(result)), verdictOf: ({ meets }) => meets }
  }
  const find = (text: string): ComparedTarget | undefined => sharedTargets(result).find(one => isOn(one, text))
  const own = find(by.text)
  if (own !== undefined) return limitFrom(own)
  // Availability and downtime are one figure in two units.
  const isDowntime = by.metric === 'downtime'
  if (!isDowntime && by.metric !== 'availability') return null
  const other = find(by.text.replace(by.metric, isDowntime ? 'availability' : 'downtime'))
  const year = by.year ?? YEAR
  return other === undefined ? null : limitFrom(other, isDowntime ? year : 1 / year)
}

/** The target on the availability that the variants state beside the deciding metric; null if there is none. */
export function availabilityLimit(result: CompareResult): Limit | null {
  const isOfMain = ({ target }: ComparedTarget): boolean =>
    target.metric === 'availability' &&
    (result.service === undefined
      ? target.observed?.value === result.variants[0].unavailability?.value
      : target.subject === result.service && !target.unplanned)
  const found = sharedTargets(result).find(isOfMain)
  return found === undefined ? null : limitFrom(found)
}
