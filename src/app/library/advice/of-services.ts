/** Advice by simulation for a service that misses a target on its downtime or its lost writes. */
import { studentQuantile, sum } from '../../../base/numerics/index.js'
import {
  type Advice,
  type Estimate,
  type LossAdvice,
  type LossChange,
  limitsDowntime,
  limitsLosses,
  type RunResult,
} from '../../../results/index.js'
import { countedUntil, type Measure, type ReadDraft } from '../../../scenario/index.js'
import {
  availabilityOf,
  lostWritesOf,
  type Mean,
  type RoughVariant,
  withDisastersByFormula,
} from '../../../simulate/compare/index.js'
import {
  type Disaster,
  type Disasters,
  enoughOutages,
  findDisasters,
  intervalOn,
} from '../../../simulate/study/index.js'
import {
  adviceOf,
  downtimeTarget,
  type Goal,
  LEAST_GAIN,
  lossOptions,
  type Piece,
  providersAlone,
  unavailabilityOf,
} from '../../../solve/advice/index.js'
import { withDisasters, withoutDisasters } from './blames.js'
import { RoughComparison } from './comparison.js'
import type { Confirmations } from './confirming.js'
import { earnsTick, type Figures, figuresIn, type Question, SimulatingJudge, type Tried } from './judge.js'

export interface MissedDowntime extends Goal {
  /** What the run found. */
  readonly unavailability: Estimate
  readonly meanOutage: number
  /** Whether the targets are those on the time without maintenance. */
  readonly isUnplanned: boolean
}

/** The half-width that further trials aim at, as a share of the figure. */
const TO_PRINT = 0.04
/** A figure with a larger relative standard error is shown as an estimate. */
const ROUGH = 0.1

/** @param unseen what one event adds to a trial. The upper end allows for three that the trials lack (the rule of three). */
function figuresOf({ value, error }: Mean, { trials }: RoughVariant, unseen: number): Figures {
  const margin = studentQuantile(0.975, trials - 1) * error
  const high = value + margin + (3 * unseen) / trials
  // Without any event, only the bound is known.
  if (value === 0) return { unavailability: high, high, isEstimate: true }
  return { unavailability: value, margin, high, ...(error > ROUGH * value && { isEstimate: true }) }
}

/** A figure far below that of the file as it is needs less precision. */
const isImprecise = ({ unavailability, high }: Tried, before: number): boolean =>
  high! - unavailability > TO_PRINT * Math.max(unavailability, before / 3) || high === unavailability

/** The figure of the file as it is: that of the run, with its disasters by formula, unless there are more trials now. */
function bestKnown(
  { unavailability, causes }: MissedDowntime,
  { trials }: RunResult,
  unchanged: RoughVariant,
  disasters: Disasters,
): Mean {
  const { mean, observations } = unchanged
  if (unchanged.trials >= trials.done) return mean
  if (disasters.each.length === 0)
    return { value: unavailability.value, error: (unavailability.high - unavailability.low) / 4 }
  const aftermath = sum(observations.map(one => one[3])) / sum(observations.map(one => one[1]))
  return {
    value: unavailabilityOf(withoutDisasters(causes, disasters)) + disasters.unavailability + aftermath,
    // The interval of the run has the chance of the disasters in it, so the error follows from the spread of these trials.
    error: aftermath > 0 ? mean.error : mean.error * Math.sqrt(unchanged.trials / trials.done),
  }
}

/** Null if the work allows too few trials. */
export async function adviceOnDowntime(
  file: ReadDraft,
  missed: MissedDowntime,
  run: Confirmations,
  share: number,
): Promise<Advice | null> {
  const { s, target, isUnplanned } = missed
  const { result } = run
  const service = file.scenario.services[s]
  const measure: Measure = { ...availabilityOf(service.id), ...(isUnplanned && { unplanned: true }) }
  const comparison = await RoughComparison.start(file.scenario, withDisastersByFormula(measure), run, share)
  if (comparison === null) return null
  const { unchanged } = comparison
  const disastersOf = ({ study }: RoughVariant): Disasters => findDisasters(study.plan, s)
  const known = (): Mean => bestKnown(missed, result, unchanged, disastersOf(unchanged))
  const unseen = missed.meanOutage / countedUntil(service, file.scenario.horizon)
  const question: Question = {
    isAsked(t) {
      const asked = result.expectations[t]
      return asked.subject === service.id && limitsDowntime(asked) && (asked.unplanned === true) === isUnplanned
    },
    roughFigures(variant) {
      const { value, error } = variant.meanBeside(unchanged, known())
      const mean = { value: Math.min(1, Math.max(value, disastersOf(variant).unavailability)), error }
      return { ...figuresOf(mean, variant, unseen), isEnough: target.isMetBy(mean.value + error) }
    },
    needsTrials: tried => !target.isMetBy(tried.high!) && isImprecise(tried, known().value),
    mayConfirm: ({ unavailability, margin }) => margin === undefined || target.isMetBy(unavailability),
    confirmedFigures(whole, tried) {
      const own = whole.services.find(({ id }) => id === service.id)!
      const { unavailability: seen, formula }: Pick<typeof own, 'unavailability' | 'formula'> =
        (isUnplanned && own.unplanned) || own
      const meets = earnsTick(whole, result, question)
      if (formula !== undefined) return { unavailability: formula, margin: undefined, high: formula, meets }
      // A run may lack the disasters that the rough figure has by formula.
      const least = meets ? disastersOf(tried.variant).unavailability : tried.unavailability
      const value = Math.max(seen.value, least) || seen.high
      const figures = seen.value < value ? { margin: tried.margin } : figuresIn(seen)
      const isEstimate = !(figures.margin! <= 2 * ROUGH * value)
      return {
        ...figures,
        unavailability: value,
        high: Math.max(value, seen.high),
        meets,
        ...(isEstimate && { isEstimate }),
      }
    },
  }
  const goal = { ...missed, causes: withDisasters(missed.causes, disastersOf(unchanged)) }
  const found = await new SimulatingJudge(question, comparison, run, share).search(file, goal, () => known().value)
  const before = known().value
  // A whole run has its own doubts.
  const doubted = (piece: Piece<Tried>): Piece<Tried> =>
    run.has(piece.judged)
      ? piece
      : { ...piece, judged: withDoubts(piece.judged, measure, disastersOf(piece.judged.variant)) }
  const shown = { ...found, steps: found.steps.map(doubted), alternatives: found.alternatives.map(doubted) }
  const advice = adviceOf(file.scenario, goal, before, shown, 'simulation')
  const trials = Math.min(
    unchanged.trials,
    ...[...found.steps, ...found.alternatives].map(one => one.judged.variant.trials),
  )
  return { ...advice, why: advice.why || whyByFormula(disastersOf(unchanged), before, result), trials }
}

const rareAmong = ({ each }: Disasters, trials: number): Disaster[] =>
  each.filter(({ perTrial }) => perTrial * trials < enoughOutages)

/** Raises the upper end of a rough figure by what its trials may lack, less the disasters that it has by formula. */
function withDoubts(tried: Tried, measure: Measure, disasters: Disasters): Tried {
  const { variant, unavailability, margin = 0, high } = tried
  const lacked = intervalOn(variant.study, measure, 0.95)!.high - variant.seen(measure)!.high
  const known = sum(rareAmong(disasters, variant.trials).map(one => one.unavailability))
  return { ...tried, high: Math.min(1, Math.max(high!, unavailability + margin + lacked - known)) }
}

/** A disaster with this share of the downtime explains why the figures of advice differ from that of the run. */
const NOTABLE_DISASTER = 0.15

function whyByFormula(disasters: Disasters, before: number, { trials }: RunResult): string {
  const [largest] = rareAmong(disasters, trials.done).sort((a, b) => b.unavailability - a.unavailability)
  return largest?.unavailability >= NOTABLE_DISASTER * before
    ? `"${largest.label}" is too rare for these trials, so it counts by its rate`
    : ''
}

const MOST_LOSS_CHANGES = 3

/** Undefined if no known change keeps more writes, or if the work allows too few trials. */
export async function adviceOnLostWrites(
  file: ReadDraft,
  s: number,
  run: Confirmations,
  share: number,
): Promise<LossAdvice | undefined> {
  const { result } = run
  const service = file.scenario.services[s]
  const comparison = await RoughComparison.start(file.scenario, lostWritesOf(service.id), run, share)
  if (comparison === null) return undefined
  const { unchanged } = comparison
  const isAsked = (t: number): boolean =>
    result.expectations[t].subject === service.id && limitsLosses(result.expectations[t])
  const targets = result.expectations.filter((_, t) => isAsked(t))
  const allowed = Math.min(
    1,
    ...targets.map(({ threshold, observed }) => (observed?.high ? threshold / observed.high : 1)),
  )
  // The figure of a change is the share of the lost writes that remains.
  const question: Question = {
    isAsked,
    roughFigures(variant) {
      const lost = unchanged.mean
      const { value, error } = variant.meanBeside(unchanged, { ...lost, error: 0 })
      const figures = figuresOf({ value: value / lost.value, error: error / lost.value }, variant, 0)
      return { ...figures, isEnough: false }
    },
    needsTrials: tried => tried.unavailability > 0 && isImprecise(tried, 1),
    // A target on the window of a loss does not follow the number of writes.
    mayConfirm: ({ unavailability }) =>
      unavailability <= 2 * allowed || targets.some(({ metric }) => metric !== 'lost-writes'),
    confirmedFigures: (whole, tried) => ({
      unavailability: tried.unavailability,
      meets: earnsTick(whole, result, question),
    }),
  }
  const judge = new SimulatingJudge(question, comparison, run, share)
  const before = result.services.find(({ id }) => id === service.id)!.unavailability.value
  const downIn = (variant: RoughVariant): number => variant.seen(availabilityOf(service.id))!.value
  const tried = []
  for (const { instruction, draft, edits } of lossOptions(service, file.draft, allowed)) {
    const read = comparison.spent < 1 ? draft.withEdits(edits) : null
    const judged = read && (await judge.judge(read))
    if (judged === null) continue
    const unavailability = Math.max(
      providersAlone(judged.scenario, s),
      before + downIn(judged.variant) - downIn(unchanged),
    )
    const isTooLow = downtimeTarget(file.scenario, s)?.isMetBy(unavailability) === false
    tried.push({ instruction, judged, unavailability, isTooLow })
  }
  const best = (await judge.refine(tried))
    .filter(({ judged }) => judged.unavailability <= 1 - 2 * LEAST_GAIN)
    .sort((a, b) => Number(a.isTooLow) - Number(b.isTooLow) || a.judged.unavailability - b.judged.unavailability)
    .slice(0, MOST_LOSS_CHANGES)
  if (best.length === 0) return undefined
  const changes = (await judge.confirm(best)).map(
    ({ instruction, judged, unavailability, isTooLow }): LossChange => ({
      instruction,
      remaining: judged.unavailability || null,
      meets: judged.meets,
      unavailability,
      ...(isTooLow && { isTooLow }),
      edits: judged.draft.edits,
    }),
  )
  return { before, changes, trials: Math.min(...best.map(({ judged }) => judged.variant.trials)) }
}
