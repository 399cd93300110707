/** The long run of a group: how many parts of each kind are down together. */
import { mean } from '../../../base/laws/index.js'
import { sum } from '../../../base/numerics/index.js'
import { longestClosed } from '../../../base/units/index.js'
import { AnalysisLimitError } from '../../bdd/index.js'
import { type LabelledChain, longRunShares } from '../../markov/index.js'
import type { Group, Kind } from './group.js'
import { GroupChain, type GroupState } from './group-chain.js'
import { hasProductForm, sensitiveTimes } from './insensitivity.js'
import { type Detail, MOST_STAGES, meanOf, workOf } from './steps.js'

/** All states with the same numbers of failed parts. The arrays are by kind. */
export interface DownTogether {
  readonly down: readonly number[]
  share: number
  /** The failures per microsecond that lead here. */
  readonly entries: number[]
  /** The share of time, multiplied by the number of jobs that wait for a person or a spare. */
  readonly waiting: number[]
}

export interface SolvedGroup {
  readonly group: Group
  readonly counts: readonly DownTogether[]
  /** For each class, the share of time in which one of its parts is up. */
  readonly up: readonly number[]
  /** The number of states of its chain. */
  readonly states: number
  /** True if the chain is too large to follow the distributions and the order of the queues. */
  readonly isRough: boolean
  /** The most open jobs that the chain follows; infinite for all. */
  readonly depth: number
  /** The share of time that failures beyond `depth` may change. */
  readonly beyond: number
}

/** A chain of this size takes about a second. */
const MOST_STATES = 6000
const MOST_WORK = 1e9
/** A larger chain follows no more jobs once it ignores less than `NEGLIGIBLE` of the failures. */
const FEW_STATES = 1500
const NEGLIGIBLE = 1e-24
/** A chain that ignores more of the failures gives way to a rough one. */
const TOLERABLE = 1e-4
/** Beyond this share, a chain counts as rough itself. */
const MOST_IGNORED = 1e-3

const ROUGH: Detail = { work: 1, delays: false, order: false }
/** The stages of work that is only approximated, if several kinds or people multiply them. */
const FEW_STAGES = 4

export function solveGroup(group: Group): SolvedGroup {
  const isProduct = hasProductForm(group)
  const isSimple = group.kinds.length === 1 && group.crews.every(({ count }) => count <= 2)
  const work = isSimple || sensitiveTimes(group).length === 0 ? MOST_STAGES : FEW_STAGES
  const fine = deepest(group, isProduct ? ROUGH : { work, delays: true, order: true })
  const rough = isProduct || (fine !== null && fine.ignored <= TOLERABLE) ? null : deepest(group, ROUGH)
  if (rough !== null && (fine === null || rough.ignored < fine.ignored / 10)) return { ...rough.solved, isRough: true }
  if (fine !== null && fine.ignored <= MOST_IGNORED) return fine.solved
  return { ...(fine?.solved ?? unsolved(group)), isRough: true }
}

/** A chain without failures leaves all parts independent. */
function unsolved(group: Group): SolvedGroup {
  const none = group.kinds.map(() => 0)
  const counts = [{ down: none, share: 1, entries: none, waiting: none }]
  return { group, counts, up: group.sizes.map(() => 1), states: MOST_STATES, isRough: true, depth: 0, beyond: 1 }
}

interface Attempt {
  readonly solved: SolvedGroup
  /** The share of all failures that the chain ignores. */
  readonly ignored: number
}

/** The whole chain, or the one with the most open jobs that fits the limits. */
function deepest(group: Group, detail: Detail): Attempt | null {
  const chain = new GroupChain(group, detail)
  const parts = sum([...group.sizes, ...group.stocks.map(({ count }) => count)])
  let best = attemptOf(group, chain, Infinity, FEW_STATES)
  if (best !== null) return best
  for (let depth = 1; ; depth = Math.ceil(1.25 * depth)) {
    const next = attemptOf(group, chain, depth < parts ? depth : Infinity, MOST_STATES)
    if (next === null) return best
    const { states } = next.solved
    const isLast = (states * states) / (best?.solved.states ?? states) > 2 * MOST_STATES && depth + 1 < parts
    if (depth >= parts || isLast || (states > FEW_STATES && next.ignored < NEGLIGIBLE)) return next
    best = next
  }
}

function attemptOf(group: Group, chain: GroupChain, depth: number, most: number): Attempt | null {
  try {
    return summary(group, chain, chain.explored({ depth, most }), depth)
  } catch (error) {
    if (error instanceof AnalysisLimitError) return null
    throw error
  }
}

function summary(group: Group, chain: GroupChain, explored: LabelledChain<GroupState>, depth: number): Attempt {
  const shares = longRunShares(explored.chain, MOST_WORK)
  const counts = new Map<string, DownTogether>()
  const at = (down: readonly number[]): DownTogether => {
    const key = down.join()
    if (!counts.has(key)) counts.set(key, { down, share: 0, entries: down.map(() => 0), waiting: down.map(() => 0) })
    return counts.get(key)!
  }
  const up = group.sizes.map(() => 0)
  let [followed, ignored] = [0, 0]
  for (const [i, state] of explored.states.entries()) {
    const share = shares[i]
    if (share === 0) continue
    const here = at(chain.downIn(state))
    here.share += share
    for (const job of state.jobs) here.waiting[chain.steps[job].kind] += share * chain.steps[job].waiting
    for (const [of, count] of chain.upIn(state).entries()) up[of] += (share * count) / group.sizes[of]
    for (const [k, rate] of chain.failureRates(state).entries()) {
      if (chain.isFull(state, depth)) ignored += share * rate
      else if (rate > 0) {
        followed += share * rate
        at(here.down.with(k, here.down[k] + 1)).entries[k] += share * rate
      }
    }
  }
  // An ignored failure changes the time until all is up again. Failures during that time prolong it.
  const longest = Math.max(...group.kinds.map(kind => longestMeanOf(group, kind)))
  const untilAllUp = ((depth + 1) * longest) / at(group.kinds.map(() => 0)).share
  const beyond = ignored === 0 ? 0 : Math.min(1, ignored * untilAllUp)
  return {
    solved: { group, counts: [...counts.values()], up, states: shares.length, isRough: false, depth, beyond },
    ignored: ignored && ignored / (followed + ignored),
  }
}

/** The mean time of a job that waits for its own spare and for a whole closed period. */
export function longestMeanOf({ crews, stocks }: Group, kind: Kind): number {
  const hours = kind.crew === null ? undefined : crews[kind.crew].hours
  const delivery = kind.stock === null ? 0 : mean(stocks[kind.stock].restock)
  const own = meanOf([[kind.detect, kind.scale], ...workOf(kind), [kind.boot, 1]])
  return own + delivery + (hours === undefined ? 0 : longestClosed(hours))
}
