/** Where a curve over one input stops meeting the targets of its file. */
import { SECOND } from '../../../base/units/index.js'
import {
  type ComparedAxis,
  type ComparedVariant,
  type CompareResult,
  type ExpectationResult,
  worst,
} from '../../index.js'
import { counted, duration } from '../format/numbers.js'
import { isBounded } from './numbers.js'
import { joined, nameIn, type Sentence, sentence } from './sentence.js'
import { type ComparedTarget, checkedTargets } from './targets.js'

export interface Crossing {
  /** The last point that meets all targets, and the first that misses one. */
  readonly met: ComparedVariant
  readonly missed: ComparedVariant
  /** Whether the targets are met at the lower values of the input. */
  readonly isMetBelow: boolean
  /** The first of the targets that `missed` misses. */
  readonly broken: ComparedTarget
  /** The value at which its estimate reaches its threshold. */
  readonly at: string | null
}

/** In the order of the input. */
export function crossingsOf(result: CompareResult): Crossing[] {
  const [axis, second] = result.axes
  const targets = checkedTargets(result)
  if (result.question !== 'curve' || targets.length === 0 || !axis?.numbers || second !== undefined) return []
  const verdictOf = (variant: ComparedVariant) => worst(targets.map(one => one.verdicts.get(variant) ?? 'unknown'))
  const sorted = result.variants.toSorted((a, b) => a.at[0] - b.at[0])
  const decided = sorted.filter(one => verdictOf(one) !== 'unknown')
  return decided.slice(1).flatMap((high, i) => {
    const low = decided[i]
    if (verdictOf(low) === verdictOf(high)) return []
    const isMetBelow = verdictOf(low) === 'pass'
    const [met, missed] = isMetBelow ? [low, high] : [high, low]
    const broken = targets.find(({ verdicts }) => verdicts.get(missed) === 'fail')!
    const between = sorted.slice(sorted.indexOf(low), sorted.indexOf(high) + 1)
    return { met, missed, isMetBelow, broken, at: interpolate(axis, between, broken.target) }
  })
}

/** Where the straight line between two neighbouring estimates meets the threshold; null for counts. */
function interpolate(
  { numbers, unit }: ComparedAxis,
  points: readonly ComparedVariant[],
  { text, threshold }: ExpectationResult,
): string | null {
  if (unit === '' && numbers!.every(Number.isInteger)) return null
  const xs = points.map(({ at }) => numbers![at[0]])
  const ys = points.map(one => one.targets!.find(own => own.text === text)!.observed?.value ?? Infinity)
  const i = ys.findIndex(y => y > threshold !== ys[0] > threshold)
  if (i < 0 || !isBounded(ys[i - 1]) || !isBounded(ys[i])) return null
  const x = xs[i - 1] + ((xs[i] - xs[i - 1]) * (threshold - ys[i - 1])) / (ys[i] - ys[i - 1])
  return inputText(x, xs.at(-1)! - xs[0], unit)
}

export const labelOf = ({ axes }: CompareResult, { at }: ComparedVariant): string => axes[0].labels[at[0]]

const MOST_SATURATED = 3

/** Why the first limit is not narrower, what is saturated there, and where the targets cross again. */
export function crossingLines(result: CompareResult): Sentence[] {
  const [first, ...later] = crossingsOf(result)
  if (first === undefined) return []
  const full = (first.missed.saturated ?? []).slice(0, MOST_SATURATED).map(({ service, slots, during, down }) => {
    const ofFault = during === undefined ? [] : sentence` during ${nameIn(during)}`
    const when = down === undefined ? ofFault : sentence` while ${nameIn(down)} is down`
    return sentence`the ${counted(slots, 'slot')} of ${nameIn(service)}${when}`
  })
  const again = later.map(({ met, missed, isMetBelow }) =>
    isMetBelow ? `missed at ${labelOf(result, missed)}` : `met at ${labelOf(result, met)}`,
  )
  return [
    ...(full.length > 0 ? [sentence`saturated at ${labelOf(result, first.missed)}: ${joined(full, ', and ')}`] : []),
    ...(again.length > 0 ? [[`further on, the targets are ${again.join(', then ')}`]] : []),
  ]
}

const TIME_STEPS = [1e-6, 1e-5, 1e-4, 1e-3, 0.01, 0.1, 1, 10, 60, 600, 3600, 86_400]

/** A value of an input, to a third of the gap between two points. */
function inputText(x: number, gap: number, unit: string): string {
  if (unit !== 's') return `${Number(x.toPrecision(x > 20 * gap ? 3 : 2))}${unit}`
  const step = TIME_STEPS.findLast(one => one <= gap / 3) ?? TIME_STEPS[0]
  return duration(Math.round(x / step) * step * SECOND)
}
