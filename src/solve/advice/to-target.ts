/** The search for advice. It takes remedies for the largest causes, and a judge says what each one gains. */
import { nearly } from '../../base/numerics/index.js'
import { type AdvisedChange, LARGE_GAIN } from '../../results/index.js'
import { needsQuorum, type ReadDraft, type Scenario } from '../../scenario/index.js'
import { Model, runningCost } from '../model/index.js'
import {
  type ChangeKind,
  type Described,
  isHalving,
  isMechanism,
  isOfProviders,
  isOfWaits,
  isStructural,
  WEIGHTS,
} from './design.js'
import { withFailovers } from './instructions.js'
import { weakensData } from './keeping-data.js'
import { actsOnLargestCause } from './largest-cause.js'
import { providersAlone } from './providers.js'
import { type Blame, type Remedy, remediesFor, removableBy } from './remedies.js'
import type { DowntimeTarget } from './targets.js'

/** A file with the figure of the service. */
export interface Judged
  extends ReadDraft,
    Pick<AdvisedChange, 'unavailability' | 'meets' | 'isEstimate' | 'margin' | 'high' | 'wideBounds'> {
  failoversPerYear(s: number): number
  /** The upper end by formulas, where there is no `high`. */
  readonly bound?: number
  /** Whether no further step is needed. Where bounds are loose, that may be so without `meets`. */
  readonly isEnough: boolean
}

/** Formulas, or a comparison by simulation. Both count their work, not time, so every machine gives the same advice. */
export interface Judge<J extends Judged, Answer = J | null> {
  /** The share of its work that is used. */
  readonly spent: number
  countRead(scenario: Scenario): void
  /** Null if it has no figure for the changed file. */
  judge(read: ReadDraft, from: J, kind: ChangeKind): Answer
  /** Whether the change makes another target worse, and miss. */
  harms(after: J, before: J): boolean
}

export interface Goal {
  readonly s: number
  /** Present for a target on the requests of this workload, which go to service `s`. */
  readonly workload?: number
  readonly target: DowntimeTarget
  /** The largest first. */
  readonly causes: readonly Blame[]
}

export interface Piece<J> extends Described {
  readonly remedy: Remedy
  readonly judged: J
}

export interface Found<J> {
  readonly steps: readonly Piece<J>[]
  readonly alternatives: readonly Piece<J>[]
  readonly truncated: boolean
  /** The remedies that got a figure for the file as it is, whether they helped or not. */
  readonly tried: readonly Remedy[]
}

const MOST_STEPS = 3
const MOST_ALTERNATIVES = 4
/** A step may be repeated, as with further spares. */
const MOST_ROUNDS = 8
/** The remedies that the first round tries at most, and a later one. */
const MOST_TRIED = { first: 12, later: 5 }
/** The share of the work that may be used by the end of the first round, the second, and all later ones. */
const ENDS = [0.55, 0.8, 1]
/** Once a single change is enough, the work is better spent on its figure than on further alternatives. */
const END_OF_ALTERNATIVES = 0.3
/** Every further member of a protocol slows its writes, which no judge sees. */
const MOST_VOTERS = 7
/** A change must remove this share of the unavailability. */
export const LEAST_GAIN = 0.05
/** A large gain from shorter waits counts this many times, because further nodes only hide that repairs wait. */
const WAITS_FIRST = 2.5
/** A change of the team's own comes before all changes of providers if it removes this share of the unavailability. */
const OWN_FIRST = 0.1
/** So many remedies for the largest cause are tried first, because the work may end before the others. */
const OF_LARGEST = 2

/** The remedies that may gain enough, the most promising first. */
export function promising(from: ReadDraft, { s, workload, target, causes }: Goal, unavailability: number): Remedy[] {
  const { allowed } = target
  const design = {
    ...from,
    model: new Model(from.scenario),
    s,
    workload,
    allowed,
    excess: 1 - allowed / unavailability,
  }
  const promise = ({ kind, causes }: Remedy): number => nearly(WEIGHTS[kind] * removableBy(causes))
  // Causes that must meet share their downtime, and the end of either removes all of it.
  const mostGain = ({ kind, causes }: Remedy): number => (isStructural(kind) ? 2 : 1) * removableBy(causes)
  const all = remediesFor(design, causes)
    .filter(remedy => mostGain(remedy) >= LEAST_GAIN * unavailability)
    .sort((a, b) => promise(b) - promise(a))
  const first = all.filter(actsOnLargestCause(causes)).slice(0, OF_LARGEST)
  return [...new Set([...first, ...all])]
}

const isOwn = ({ remedy }: { readonly remedy: Remedy }): boolean => !isOfProviders(remedy.kind)

const halves = ({ remedy }: { readonly remedy: Remedy }): boolean => isHalving(remedy.kind)

/** Up to three steps to the target, each the best after those before it, and other single changes. */
export function changesToTarget<J extends Judged>(start: J, goal: Goal, judge: Judge<J>): Found<J> {
  const steps = search(start, goal, judge)
  for (let step = steps.next(); ; step = steps.next(step.value)) if (step.done) return step.value
}

/** The same with a judge that answers later. */
export async function awaitChangesToTarget<J extends Judged>(
  start: J,
  goal: Goal,
  judge: Judge<J, Promise<J | null>>,
): Promise<Found<J>> {
  const steps = search(start, goal, judge)
  for (let step = steps.next(); ; step = steps.next(await step.value)) if (step.done) return step.value
}

/** It yields each answer of the judge, and goes on with the figure in it. */
function* search<J extends Judged, Answer>(
  start: J,
  goal: Goal,
  judge: Judge<J, Answer>,
): Generator<Answer, Found<J>, J | null> {
  const steps: Piece<J>[] = []
  const made = new Set<string>()
  let { causes } = goal
  let singles: Piece<J>[] = []
  let tried: Remedy[] = []
  let times = 0
  let truncated = false
  for (let round = 0; round < MOST_ROUNDS; round++) {
    const last = steps.at(-1)
    const from = last?.judged ?? start
    if (from.isEnough) break
    // A time is halved only once, or any target would seem within reach.
    const remedies = promising(from, { ...goal, causes }, from.unavailability).filter(
      ({ kind, keys }) => !keys.some(key => made.has(key)) && (steps.length < MOST_STEPS || kind === last?.remedy.kind),
    )
    const { found, judged, isCut } = yield* tryRemedies(remedies, from, judge, round)
    // Where providers alone miss the target, no step of the team's own can be the last one.
    const needsProviders =
      steps.length === MOST_STEPS - 1 && !goal.target.isMetBy(providersAlone(from.scenario, goal.s))
    const pieces = ranked(found, from, goal.target, needsProviders)
    truncated ||= isCut || (pieces.length === 0 && remedies.length > MOST_TRIED.first)
    if (round === 0) {
      singles = pieces
      tried = judged
    }
    const next = round === 0 ? firstStep(pieces, goal) : pieces[0]
    const isRepeated = last?.repeated !== undefined && next !== undefined && repeats(next, last)
    const isReplacement = last !== undefined && next !== undefined && replaces(next, last)
    if (next === undefined || (steps.length === MOST_STEPS && !isRepeated && !isReplacement)) break
    // A second, a third and a fourth spare are one step.
    times = isRepeated ? times + 1 : 1
    if (isRepeated) steps[steps.length - 1] = { ...next, repeated: last.repeated, instruction: last.repeated(times) }
    else if (isReplacement) steps[steps.length - 1] = next
    else steps.push(next)
    for (const key of next.remedy.keys) made.add(key)
    causes = lessened(causes, next, from.unavailability)
  }
  // A step is not needed if a later one is enough by itself, unless that one only halves a number.
  const alone = singles.find(({ what, judged }) => judged.isEnough && steps.slice(1).some(step => step.what === what))
  const series = alone !== undefined && isOwn(alone) && (!halves(alone) || halves(steps[0])) ? [alone] : steps
  return { steps: series, alternatives: alternativesTo(series, singles, goal), truncated, tried }
}

/** Whether a change adds as many nodes, spares or people to the same thing as the one before it. */
const repeats = (next: Piece<unknown>, last: Piece<unknown>): boolean =>
  next.repeated !== undefined &&
  next.remedy.kind === last.remedy.kind &&
  next.added === last.added &&
  next.names[0] === last.names[0]

/** A better SLA takes the place of the one that the step before has bought from the same provider. */
const replaces = (next: Piece<unknown>, last: Piece<unknown>): boolean =>
  next.remedy.kind === 'sla' && last.remedy.kind === 'sla' && next.names[0] === last.names[0]

/** First one for the largest cause if the steps leave that alone, then those that are enough, and last what providers can do. */
function alternativesTo<J extends Judged>(
  steps: readonly Piece<J>[],
  singles: readonly Piece<J>[],
  goal: Goal,
): Piece<J>[] {
  // A later step is worth a second row only if it is enough by itself.
  const isNew = ({ what, judged }: Piece<J>): boolean =>
    steps.every((step, i) => step.what !== what || (i > 0 && judged.isEnough))
  // A mechanism for one part is not offered beside the same mechanism for all of them.
  const isPartOfStep = ({ what, remedy }: Piece<J>): boolean =>
    isMechanism(remedy.kind) && steps.some(step => step.remedy.keys.length > 1 && step.remedy.keys.includes(what))
  const others = singles.filter(piece => isNew(piece) && !isPartOfStep(piece))
  const own = others.filter(isOwn).sort((a, b) => Number(b.judged.isEnough) - Number(a.judged.isEnough))
  const isOfLargest = actsOnLargest(goal.causes)
  const ofLargest = steps.some(isOfLargest) ? [] : own.filter(isOfLargest)
  const first = [...new Set([...ofLargest.slice(0, 1), ...own])].slice(0, MOST_ALTERNATIVES)
  const rented = others.filter(piece => !isOwn(piece))
  return [...first, ...rented.slice(0, Math.max(1, MOST_ALTERNATIVES - first.length))]
}

/** The changes that help and harm no other target, as far as the work reaches. */
function* tryRemedies<J extends Judged, Answer>(
  remedies: readonly Remedy[],
  from: J,
  judge: Judge<J, Answer>,
  round: number,
): Generator<Answer, { found: Piece<J>[]; judged: Remedy[]; isCut: boolean }, J | null> {
  const own = remedies.filter(remedy => isOwn({ remedy })).slice(0, MOST_TRIED[round === 0 ? 'first' : 'later'])
  const rented = remedies.filter(remedy => !isOwn({ remedy })).slice(0, MOST_TRIED.later)
  const pieces: Piece<J>[] = []
  const withFigures: Remedy[] = []
  let isCut = false
  for (const remedy of [...own, ...rented]) {
    const isAnswered = pieces.some(piece => piece.judged.isEnough && !halves(piece))
    if (round > 0 && !isOwn({ remedy }) && isAnswered) break
    const end = round === 0 && isAnswered ? END_OF_ALTERNATIVES : ENDS[Math.min(round, ENDS.length - 1)]
    isCut = judge.spent >= (pieces.length === 0 ? 1 : end)
    if (isCut) break
    judge.countRead(from.scenario)
    for (const { draft, scenario, ...described } of remedy.changes()) {
      // An additional domain is the same change for every service with `spread`.
      const isKnown = pieces.some(({ instruction }) => instruction === described.instruction)
      if (isKnown || !isSafe(scenario, from.scenario)) continue
      const judged = yield judge.judge({ draft, scenario }, from, remedy.kind)
      if (judged !== null) withFigures.push(remedy)
      if (
        judged !== null &&
        judged.unavailability <= (1 - LEAST_GAIN) * from.unavailability &&
        !judge.harms(judged, from)
      )
        pieces.push({ ...described, remedy, judged })
    }
  }
  return { found: pieces, judged: withFigures, isCut }
}

/** The best first. The team's own large gains come before changes of providers, unless only those can reach the target. */
function ranked<J extends Judged>(
  pieces: readonly Piece<J>[],
  from: J,
  { allowed }: DowntimeTarget,
  needsProviders: boolean,
): Piece<J>[] {
  const prices = pieces.map(({ judged }) => costOf(judged.scenario) - costOf(from.scenario))
  const cheapest = Math.min(...prices.filter(price => price > 0))
  // A gain beyond the target counts for nothing. Only the bounds may still miss it, and then any gain is enough.
  const needed = Math.max(from.unavailability - allowed, LEAST_GAIN * from.unavailability)
  const scored = pieces.map((piece, i) => {
    const { remedy, judged } = piece
    const gain = from.unavailability - judged.unavailability
    const byWaits = isOfWaits(remedy.kind) && gain >= LARGE_GAIN * from.unavailability ? WAITS_FIRST : 1
    const byPrice = prices[i] > 0 ? cheapest / prices[i] : 1
    const counted = judged.isEnough ? needed : Math.min(0.99 * needed, gain)
    const isLargeOwn = isOwn(piece) && !halves(piece) && (judged.isEnough || gain >= OWN_FIRST * from.unavailability)
    const comesFirst = needsProviders ? !isOwn(piece) : isLargeOwn
    return { piece, gain, comesFirst, score: nearly(WEIGHTS[remedy.kind] * byWaits * byPrice * counted) }
  })
  scored.sort((a, b) => Number(b.comesFirst) - Number(a.comesFirst) || b.score - a.score || b.gain - a.gain)
  return scored.map(({ piece }) => piece)
}

/** The best change for the largest cause that the team owns, unless only another change of its own is enough by itself. */
function firstStep<J extends Judged>(pieces: readonly Piece<J>[], { causes }: Goal): Piece<J> | undefined {
  const [best] = pieces
  const ofLargest = pieces.find(actsOnLargest(causes))
  if (ofLargest === undefined) return best
  const isAsGood = ofLargest.judged.isEnough && !halves(ofLargest)
  return isOwn(best) && best.judged.isEnough && !isAsGood ? best : ofLargest
}

function actsOnLargest(causes: readonly Blame[]): (piece: Piece<unknown>) => boolean {
  const acts = actsOnLargestCause(causes)
  return ({ remedy }) => acts(remedy)
}

/** The causes after a step, roughly. Those that it acts on have lost its gain, but may still be what is left. */
function lessened(causes: readonly Blame[], { remedy, judged }: Piece<Judged>, before: number): Blame[] {
  const { unavailability } = judged
  const own = removableBy(remedy.causes)
  const left = Math.max(own - (before - unavailability), unavailability / 4) / own
  const less = (cause: Blame): Blame => ({
    ...cause,
    unavailability: left * cause.unavailability,
    inFailovers: left * (cause.inFailovers ?? 0),
  })
  return causes
    .map(cause => (remedy.causes.includes(cause) ? less(cause) : cause))
    .sort((a, b) => b.unavailability - a.unavailability)
}

const costOf = (scenario: Scenario): number => (scenario.costs && runningCost(new Model(scenario))?.running) ?? 0

/** The doubts about a drain, a rollout or a restart that does not end in time, and so costs less than it should. */
const OF_STALLS = ['S320', 'S324', 'S340']

const countStalls = ({ doubts = [] }: Scenario): number =>
  doubts.filter(({ code, services }) => OF_STALLS.includes(code) && services?.length !== 0).length

/**
 * What no judge sees: guarantees on data, the size of a quorum, a limit on the time without a soft dependency, and
 * whether operations still end.
 */
export function isSafe(after: Scenario, before: Scenario): boolean {
  const overgrows = before.services.some(
    (service, s) =>
      needsQuorum(service) && after.services[s].members.length > Math.max(MOST_VOTERS, service.members.length),
  )
  const softIn = ({ services }: Scenario, id: string): number =>
    services.find(service => service.id === id)?.dependsOn.filter(({ kind }) => kind === 'soft').length ?? 0
  const degrades = before.expectations.some(
    ({ metric, subject }) => metric === 'degraded' && softIn(after, subject) > softIn(before, subject),
  )
  const stalls = countStalls(after) > countStalls(before)
  return !overgrows && !degrades && !stalls && !weakensData(after, before)
}

export function advisedChange({ judged, ...described }: Omit<Piece<Judged>, 'remedy'>): AdvisedChange {
  const { unavailability, meets, isEstimate, margin, high, wideBounds, draft } = judged
  const { names, assumes } = described
  return {
    instruction: withFailovers(described, judged.failoversPerYear),
    names,
    unavailability,
    meets,
    ...(isEstimate && { isEstimate }),
    ...(margin !== undefined && { margin }),
    ...(high !== undefined && { high }),
    ...(wideBounds && { wideBounds }),
    ...(assumes && { assumes }),
    edits: draft.edits,
  }
}
