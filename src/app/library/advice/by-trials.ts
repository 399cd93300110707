/** Advice whose figures come from paired trials. */

import { studentQuantile, sum } from '../../../base/numerics/index.js'
import { yearLength } from '../../../base/units/index.js'
import type { Advice, Estimate, LossAdvice, LossChange, RunResult } from '../../../results/index.js'
import { countedUntil, type Expectation, type ReadDraft, type Scenario } from '../../../scenario/index.js'
import { type Disasters, enoughOutages, highWithDoubts } from '../../../simulate/study/index.js'
import {
  adviceOf,
  changesToTarget,
  downtimeTarget,
  type Goal,
  type Judge,
  type Judged,
  LEAST_GAIN,
  lossOptions,
  mayTickForData,
  type Piece,
  REREAD,
  readWork,
  unavailabilityOf,
} from '../../../solve/advice/index.js'
import { isLargeSystem } from '../../../solve/model/index.js'
import { withDisasters, withoutDisasters } from './blames.js'
import { type Budget, EVENTS_PER_WORK } from './budget.js'
import { boundsWithoutTrials, withDoubts } from './doubted.js'
import { harms, lossTargetsOf } from './other-targets.js'
import { extendForChoice, type Mean, type Pairing, refine, sizeForChoice, Trials } from './paired-trials.js'

interface Tried extends Judged {
  readonly trials: Trials
  readonly high: number
}

/** The share of the budget for the choice. The rest makes the figures precise, which takes less work with replays. */
const TO_CHOOSE = { simulated: 0.7, replayed: 0.85 }

/** The upper end of a 95% interval. The term of the rule of three allows for outages that these trials did not have. */
function highOf({ value, error }: Mean, { values }: Trials, unseen: number): number {
  return value + studentQuantile(0.975, values.length - 1) * error + (3 * unseen) / values.length
}

export interface Asked extends Goal {
  /** What the run found. */
  readonly unavailability: Estimate
  readonly meanOutage: number
  readonly isUnplanned: boolean
}

/** The figure of the unchanged design: that of the run, with its disasters by formula, unless there are more trials now. */
function bestKnown({ unavailability, causes }: Asked, { trials }: RunResult, unchanged: Trials): Mean {
  const { length } = unchanged.values
  if (length >= trials.done) return unchanged.mean
  const { each, unavailability: byFormula } = unchanged.disasters!
  if (each.length === 0) return { value: unavailability.value, error: (unavailability.high - unavailability.low) / 4 }
  const rest = unavailabilityOf(withoutDisasters(causes, unchanged.disasters!))
  // The interval of the run has the chance of the disasters in it, so the error follows from the spread of these trials.
  const { mean, aftermath } = unchanged
  const variance = (mean.error * mean.error * length) / trials.done + aftermath.error * aftermath.error
  return { value: rest + byFormula + aftermath.value, error: Math.sqrt(variance) }
}

/** Null if the budget allows too few trials. */
export function adviceByTrials(file: ReadDraft, ofRun: Asked, result: RunResult, pairing: Pairing): Advice | null {
  const { s, target, isUnplanned } = ofRun
  const { budget } = pairing
  const trialsOf = (scenario: Scenario): Trials =>
    new Trials(scenario, pairing, { s, figure: isUnplanned ? 'unplanned' : 'downtime' })
  const unchanged = trialsOf(file.scenario)
  if (!sizeForChoice(unchanged, budget)) return null
  const asked = { ...ofRun, causes: withDisasters(ofRun.causes, unchanged.disasters!) }
  const known = (): Mean => bestKnown(ofRun, result, unchanged)
  const unseen = asked.meanOutage / countedUntil(file.scenario.services[asked.s], file.scenario.horizon)
  const figuresOf = ({ draft, scenario }: ReadDraft, trials: Trials): Tried => {
    const beside = trials.meanBeside(unchanged, known())
    const mean = { ...beside, value: Math.max(beside.value, trials.disasters!.unavailability) }
    const high = Math.min(1, highOf(mean, trials, unseen))
    const meets = target.isMetBy(high)
    // Without any outage, only the bound is known.
    const unavailability = mean.value === 0 ? high : Math.min(1, mean.value)
    const isEnough = meets || target.isMetBy(mean.value + mean.error)
    const isRough = mean.value === 0 || mean.error > 0.1 * mean.value
    const margin = mean.value === 0 ? undefined : studentQuantile(0.975, trials.values.length - 1) * mean.error
    const failoversPerYear = (n: number): number =>
      (trials.failoversPerTrial(n) * yearLength(scenario.calendar)) / scenario.horizon
    const figures = { unavailability, meets, isEnough, margin, high, failoversPerYear }
    return { draft, scenario, trials, ...figures, ...(isRough && { isEstimate: true }) }
  }
  const judge: Judge<Tried> = {
    get spent(): number {
      return budget.used / (TO_CHOOSE[unchanged.free > 0 ? 'replayed' : 'simulated'] * budget.whole)
    },
    countRead(scenario) {
      budget.used += EVENTS_PER_WORK * REREAD * readWork(scenario)
    },
    judge(read) {
      const trials = trialsOf(read.scenario)
      return extendForChoice(trials, unchanged, budget) ? figuresOf(read, trials) : null
    },
    harms: (after, before) => harms(after.trials, before.trials, before.scenario, s),
  }
  const start = { ...figuresOf(file, unchanged), unavailability: known().value, isEnough: false }
  const { steps, alternatives, ...rest } = changesToTarget(start, asked, judge)
  const chosen = [...steps, ...alternatives].map(({ judged }) => judged.trials)
  refine(unchanged, chosen, known, budget, unseen)
  const before = known().value
  // A gain that was luck of the first trials is gone now.
  const refined = (piece: Piece<Tried>): Piece<Tried> => ({
    ...piece,
    judged: doubted(() => figuresOf(piece.judged, piece.judged.trials), asked, { unchanged, budget }),
  })
  const gains = ({ judged }: Piece<Tried>, from: number): boolean => judged.unavailability <= (1 - LEAST_GAIN) * from
  const series = steps.map(refined)
  const end = series.findIndex(
    (step, i) => !gains(step, series[i - 1]?.judged.unavailability ?? before) || series[i - 1]?.judged.meets,
  )
  const others = alternatives.map(refined).filter(piece => gains(piece, before))
  const found = {
    steps: end === 0 ? others.splice(0, 1) : series.slice(0, end < 0 ? undefined : end),
    alternatives: others,
    ...rest,
  }
  const trials = Math.min(unchanged.values.length, ...chosen.map(({ values }) => values.length))
  const advice = adviceOf(file.scenario, asked, before, found, 'trials')
  return { ...advice, why: advice.why || whyByFormula(unchanged.disasters!, before, result), trials }
}

/** A disaster with this share of the downtime explains why the figures of advice differ from that of the run. */
const NOTABLE_DISASTER = 0.15

function whyByFormula({ each }: Disasters, before: number, { trials }: RunResult): string {
  const rare = each.filter(({ perTrial }) => perTrial * trials.done < enoughOutages)
  const [largest] = rare.sort((a, b) => b.unavailability - a.unavailability)
  return largest?.unavailability >= NOTABLE_DISASTER * before
    ? `"${largest.label}" is too rare for these trials, so it counts by its rate`
    : ''
}

/** The doubts of a verdict cost more than a few trials, so only the chosen changes get them. */
function doubted(
  figuresNow: () => Tried,
  { s, target, isUnplanned }: Asked,
  { unchanged, budget }: { readonly unchanged: Trials; readonly budget: Budget },
): Tried {
  const { scenario, trials } = figuresNow()
  const limit = availabilityTarget(scenario, s, isUnplanned)
  const bounds = boundsWithoutTrials(scenario, s, limit)
  for (;;) {
    const tried = figuresNow()
    // In a large system they cost as much as the search, so there they only guard a tick.
    if (!tried.meets && isLargeSystem(scenario)) {
      return {
        ...tried,
        unavailability: Math.max(tried.unavailability, bounds.low),
        high: Math.max(tried.high, bounds.low),
      }
    }
    const { value, high, highAtBest } = withDoubts(
      { value: tried.unavailability, high: tried.high },
      trials,
      limit,
      bounds,
    )
    const meets = target.isMetBy(high)
    // As a run does, the change gets more trials where they could decide its target.
    const { length } = trials.values
    const isAffordable = budget.used + length * (trials.cost + unchanged.cost) <= budget.whole
    const goesOn = !meets && target.isMetBy(highAtBest) && isAffordable
    if (!goesOn || !unchanged.extend(2 * length) || !trials.extend(2 * length))
      return { ...tried, unavailability: value, meets, high }
  }
}

const availabilityTarget = ({ services }: Scenario, s: number, isUnplanned: boolean): Expectation => ({
  text: '',
  name: '',
  metric: 'availability',
  subject: services[s].id,
  quantile: 0,
  op: '>=',
  threshold: 0,
  level: 0.95,
  span: null,
  ...(isUnplanned && { unplanned: true }),
})

const MOST_LOSS_CHANGES = 3

/** Undefined if no known change keeps more writes, or if the budget allows too few trials. */
export function lossAdviceByTrials(
  file: ReadDraft,
  s: number,
  result: RunResult,
  pairing: Pairing,
): LossAdvice | undefined {
  const { budget } = pairing
  const { id } = file.scenario.services[s]
  const trialsOf = (scenario: Scenario): Trials => new Trials(scenario, pairing, { s, figure: 'lost-writes' })
  const unchanged = trialsOf(file.scenario)
  if (!sizeForChoice(unchanged, budget)) return undefined
  const targets = lossTargetsOf(result.expectations, id)
  const allowed = Math.min(
    1,
    ...targets.map(({ threshold, observed }) => (observed?.high ? threshold / observed.high : 1)),
  )
  const tried = lossOptions(file.scenario.services[s], file.draft, allowed).flatMap(({ instruction, draft, edits }) => {
    const read = budget.used < budget.whole ? draft.withEdits(edits) : null
    const trials = read && trialsOf(read.scenario)
    return read && trials && extendForChoice(trials, unchanged, budget) ? [{ instruction, read, trials }] : []
  })
  refine(
    unchanged,
    tried.map(({ trials }) => trials),
    () => unchanged.mean,
    budget,
  )
  const lost = unchanged.mean
  const downIn = ({ all }: Trials, count = all.length): number =>
    sum(all.slice(0, count).map(trial => trial[s].downtime)) /
    count /
    countedUntil(file.scenario.services[s], file.scenario.horizon)
  const before = result.services.find(service => service.id === id)!.unavailability.value
  const changes = tried.flatMap(({ instruction, read, trials }): LossChange[] => {
    const mean = trials.meanBeside(unchanged, lost)
    const most = highOf(mean, trials, Math.max(...unchanged.values)) / lost.value
    const meets =
      mayTickForData(read.scenario, s, 'lost-writes') &&
      targets.every(
        ({ metric, observed, threshold }) =>
          metric === 'lost-writes' && observed !== null && most * observed.high <= threshold,
      ) &&
      lossTargetsOf(read.scenario.expectations, id).every(one => highWithDoubts(trials.study, one) <= one.threshold)
    const { low } = boundsWithoutTrials(read.scenario, s, availabilityTarget(read.scenario, s, false))
    const unavailability = Math.max(low, before + downIn(trials) - downIn(unchanged, trials.all.length))
    const isTooLow = downtimeTarget(file.scenario, s)?.isMetBy(unavailability) === false
    const remaining = mean.value === 0 ? null : mean.value / lost.value
    if ((remaining ?? 0) > 1 - 2 * LEAST_GAIN) return []
    return [{ instruction, remaining, meets, unavailability, ...(isTooLow && { isTooLow }), edits: read.draft.edits }]
  })
  changes.sort(
    (a, b) => Number(a.isTooLow ?? false) - Number(b.isTooLow ?? false) || (a.remaining ?? 0) - (b.remaining ?? 0),
  )
  if (changes.length === 0) return undefined
  const trials = Math.min(...tried.map(({ trials }) => trials.values.length))
  return { before, changes: changes.slice(0, MOST_LOSS_CHANGES), trials }
}
