/** The search for advice by simulation. A rough comparison ranks the changes, and whole runs confirm the best. */
import { yearLength } from '../../../base/units/index.js'
import {
  type Estimate,
  type ExpectationResult,
  isProven,
  needsRequests,
  type RunResult,
  type TargetLimit,
} from '../../../results/index.js'
import type { ReadDraft, Scenario } from '../../../scenario/index.js'
import type { RoughVariant } from '../../../simulate/compare/index.js'
import {
  awaitChangesToTarget,
  type Found,
  type Goal,
  type Judged,
  LEAST_GAIN,
  type Piece,
} from '../../../solve/advice/index.js'
import { workOfResult } from './budget.js'
import type { RoughComparison } from './comparison.js'
import type { Confirmations } from './confirming.js'

export interface Tried extends Judged {
  readonly variant: RoughVariant
}

export type Figures = Pick<Judged, 'unavailability' | 'margin' | 'high' | 'isEstimate'>

/** What the search needs to know of the missed targets. */
export interface Question {
  /** Whether the advice is for target `t` of the file. */
  isAsked(t: number): boolean
  /** Null if the trials show too little. */
  roughFigures(variant: RoughVariant, scenario: Scenario): (Figures & Pick<Judged, 'isEnough'>) | null
  /** Whether further trials of a change are worth their work. */
  needsTrials(tried: Tried): boolean
  mayConfirm(tried: Tried): boolean
  confirmedFigures(whole: RunResult, tried: Tried): (Figures & Pick<Judged, 'meets'>) | null
}

/** Another figure is worse if it changes by this factor. */
const WORSE = 1.05
/** Further changes are confirmed while the runs so far have taken less work, by whether one of them has earned a tick. */
const TO_CONFIRM = { withTick: 1_000_000, without: 4_000_000 }
/** The work of a run beside its trials. Side runs and the strata of a sample take most of it. */
const OF_RESULT = { plain: 100_000, withPass: 600_000 }

export const isMetBy = (target: ExpectationResult, value: number): boolean => isProven(target as TargetLimit, value)

export const figuresIn = ({ value, low, high }: Estimate): Figures => ({
  unavailability: value,
  margin: value - low,
  high,
})

/** Whether the targets in question pass, and all that have passed without the change. */
export const earnsTick = ({ expectations }: RunResult, before: RunResult, { isAsked }: Question): boolean =>
  expectations.every(
    ({ verdict }, t) => verdict === 'pass' || !(isAsked(t) || before.expectations[t].verdict === 'pass'),
  )

/** Whether an estimate misses its target, and has moved away from it. */
export function isHarmed(target: ExpectationResult, now: number | undefined, then: number | undefined): boolean {
  if (now === undefined || isMetBy(target, now)) return false
  if (then === undefined || isMetBy(target, then)) return true
  return now > target.threshold ? now > WORSE * then : now < then / WORSE
}

function workOfRun(result: RunResult, scenario: Scenario): number {
  const hasPass = result.sampled !== undefined || result.services.some(({ forcing }) => forcing !== undefined)
  return OF_RESULT[hasPass ? 'withPass' : 'plain'] + workOfResult(result, scenario)
}

export class SimulatingJudge {
  readonly #question: Question
  readonly #comparison: RoughComparison
  readonly #run: Confirmations
  readonly #share: number
  #workOfRuns = 0
  #hasTick = false

  /** @param share of the work for the whole run */
  constructor(question: Question, comparison: RoughComparison, run: Confirmations, share: number) {
    this.#question = question
    this.#comparison = comparison
    this.#run = run
    this.#share = share
  }

  /** @param before the figure of the file as it is, by the trials so far */
  async search(file: ReadDraft, goal: Goal, before: () => number): Promise<Found<Tried>> {
    const comparison = this.#comparison
    const start = { ...this.#triedOf(file, comparison.unchanged)!, unavailability: before(), isEnough: false }
    const rough = await awaitChangesToTarget(start, goal, {
      get spent(): number {
        return comparison.spent
      },
      countRead: scenario => comparison.countRead(scenario),
      judge: read => this.judge(read),
      harms: (after, from) => this.#harms(after, from),
    })
    const refined = await this.refine([...rough.steps, ...rough.alternatives])
    // A gain that was luck of the first trials is gone now.
    const gains = ({ judged }: Piece<Tried>, from: number): boolean => judged.unavailability <= (1 - LEAST_GAIN) * from
    const series = refined.slice(0, rough.steps.length)
    const end = series.findIndex((step, i) => !gains(step, series[i - 1]?.judged.unavailability ?? before()))
    const others = refined.slice(series.length).filter(piece => gains(piece, before()))
    const steps: Piece<Tried>[] = []
    // A rough estimate needs a margin to end the search, so a step before the last may be enough.
    for (const step of end === 0 ? others.splice(0, 1) : series.slice(0, end < 0 ? undefined : end))
      if (!steps.at(-1)?.judged.meets) steps.push(await this.#confirmed(step))
    const alternatives = await this.confirm(others)
    alternatives.sort((a, b) => Number(b.judged.meets) - Number(a.judged.meets))
    return { ...rough, steps, alternatives }
  }

  /** The rough figure of a change; null if it has none. */
  async judge(read: ReadDraft): Promise<Tried | null> {
    const variant = await this.#comparison.add(read.scenario)
    return variant && this.#triedOf(read, variant)
  }

  /** The same changes after further trials. */
  async refine<T extends { readonly judged: Tried }>(changes: readonly T[]): Promise<T[]> {
    const now = (): T[] => changes.map(one => ({ ...one, judged: this.#triedOf(one.judged, one.judged.variant)! }))
    await this.#comparison.refine(() =>
      now().flatMap(({ judged }) => (this.#question.needsTrials(judged) ? [judged.variant] : [])),
    )
    return now()
  }

  /** The same changes, of which the best have the figures of whole runs. */
  async confirm<T extends { readonly judged: Tried }>(changes: readonly T[]): Promise<T[]> {
    const all = [...changes]
    for (const one of changes.toSorted((a, b) => a.judged.unavailability - b.judged.unavailability))
      all[changes.indexOf(one)] = await this.#confirmed(one)
    return all
  }

  async #confirmed<T extends { readonly judged: Tried }>(change: T): Promise<T> {
    const { judged } = change
    const isKnown = this.#run.has(judged)
    const isAffordable = this.#workOfRuns < this.#share * TO_CONFIRM[this.#hasTick ? 'withTick' : 'without']
    if (!this.#question.mayConfirm(judged) || !(isKnown || isAffordable)) return change
    const whole = await this.#run.of(judged)
    if (!isKnown) this.#workOfRuns += workOfRun(whole ?? this.#run.result, judged.scenario)
    const figures = whole && this.#question.confirmedFigures(whole, judged)
    this.#hasTick ||= figures?.meets === true
    return figures === null ? change : { ...change, judged: { ...judged, isEstimate: undefined, ...figures } }
  }

  #triedOf({ draft, scenario }: ReadDraft, variant: RoughVariant): Tried | null {
    const figures = this.#question.roughFigures(variant, scenario)
    const failoversPerYear = (s: number): number =>
      (variant.failoversPerTrial(s) * yearLength(scenario.calendar)) / scenario.horizon
    return figures && { draft, scenario, variant, ...figures, meets: false, failoversPerYear }
  }

  #harms(after: Tried, before: Tried): boolean {
    const hasRequests = after.variant.scenario.expectations.some(needsRequests)
    return after.scenario.expectations.some((target, t) => {
      if (this.#question.isAsked(t) || (needsRequests(target) && !hasRequests)) return false
      const [now, then] = [after, before].map(({ variant }) => variant.seen(target)?.value)
      return isHarmed(this.#run.result.expectations[t], now, then)
    })
  }
}
