/** The long run of a group: how many parts of each kind are down together. */
import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { longestClosed } from '../../../base/units/index.js'
import { AnalysisLimitError } from '../../bdd/index.js'
import { type LabelledChain, longRunShares } from '../../markov/index.js'
import { GroupChain, type GroupState } from './group-chain.js'
import type { DownTogether, Group, Kind, SolvedGroup } from './group-data.js'
import { hasProductForm, sensitiveTimes } from './insensitivity.js'
import { type Detail, MOST_STAGES, meanOf, ownTimeOf, workOf } from './steps.js'

/** A chain of this size takes about a second. */
const MOST_STATES = 6000
const MOST_WORK = 5e8
/** A larger chain follows no more jobs once it ignores less than `NEGLIGIBLE` of the failures. */
const FEW_STATES = 1500
const NEGLIGIBLE = 1e-30
/** A chain that ignores more of the failures gives way to a rough one. */
const TOLERABLE = 0.002
/** Larger groups drop counts with a negligible share, which would fill their diagrams. */
const FEW_PARTS = 200

const ROUGH: Detail = { work: 1, delays: false, order: false }
/** The stages of work that is only approximated, if several kinds or people multiply them. */
const FEW_STAGES = 4

/** A heuristic: the rough chain is taken only if it ignores this many times less than the detailed one. */
const GAIN_OF_ROUGH_CHAIN = 10

export function solveGroup(group: Group): SolvedGroup {
  const isProduct = hasProductForm(group)
  const isSimple = group.kinds.length === 1 && group.crews.every(({ count }) => count <= 2)
  const isExact = sensitiveTimes(group).length === 0
  const work = isSimple || isExact ? MOST_STAGES : FEW_STAGES
  // Among equally long jobs the order changes little, so an estimate does without it.
  const lengths = new Set(group.kinds.flatMap(kind => (kind.crew === null ? [] : [meanOf(workOf(kind))])))
  const order = isExact || lengths.size > 1 || group.stocks.length > 0
  const spent = { effort: 0 }
  const fine = deepest(group, isProduct ? ROUGH : { work, delays: true, order }, spent)
  if (fine !== null && fine.ignored <= TOLERABLE) return { ...fine, ...spent, isRough: false }
  const rough = isProduct ? null : deepest(group, ROUGH, spent)
  const best = rough !== null && rough.ignored < (fine?.ignored ?? Infinity) / GAIN_OF_ROUGH_CHAIN ? rough : fine
  return { ...(best ?? unsolved(group)), ...spent, isRough: true }
}

type Attempt = Omit<SolvedGroup, 'effort' | 'isRough'>

/** A chain without failures leaves all parts independent. */
function unsolved(group: Group): Attempt {
  const none = group.kinds.map(() => 0)
  const counts = [{ down: none, share: 1, entries: none, waiting: none }]
  return { group, counts, up: group.sizes.map(() => 1), failures: none, depth: 0, ignored: 1, beyond: 1 }
}

/** It decides only the effort: small steps explore more often, and large ones overshoot the limit. */
const GROWTH_OF_DEPTH = 1.25

/** The whole chain, or the one with the most open jobs that fits the limits. */
function deepest(group: Group, detail: Detail, spent: { effort: number }): Attempt | null {
  const chain = new GroupChain(group, detail)
  const exploredTo = (depth: number, most: number): LabelledChain<GroupState> | null => {
    const explored = withinLimits(() => chain.explored({ depth, most }))
    spent.effort += explored?.states.length ?? most
    return explored
  }
  const solved = (explored: LabelledChain<GroupState> | null, depth: number): Attempt | null => {
    const { length } = explored?.states ?? []
    spent.effort += (length * length) / FEW_STATES
    return explored && withinLimits(() => summary(group, chain, byJobs(explored), depth))
  }

  const whole = solved(exploredTo(Infinity, FEW_STATES), Infinity)
  if (whole !== null) return whole

  // Iterative deepening. A small chain is solved only if no deeper one fits.
  const all = sum([...group.sizes, ...group.stocks.map(({ count }) => count)])
  let best: () => Attempt | null = () => null
  for (let depth = 1, before = Infinity; ; depth = Math.ceil(GROWTH_OF_DEPTH * depth)) {
    const limit = depth < all ? depth : Infinity
    const explored = exploredTo(limit, MOST_STATES)
    if (explored === null) return best()
    const { length } = explored.states
    if (length <= FEW_STATES) {
      best = () => solved(explored, limit)
    } else {
      const next = solved(explored, limit)
      if (next === null) return best()
      if (next.ignored < NEGLIGIBLE) return next
      best = () => next
    }

    // If the number of states grows by the same factor again, the next chain is far too large.
    if (depth >= all || (length * length) / before > 2 * MOST_STATES) return best()
    before = length
  }
}

function withinLimits<T>(compute: () => T): T | null {
  try {
    return compute()
  } catch (error) {
    if (error instanceof AnalysisLimitError) return null
    throw error
  }
}

/** The states with most jobs are the most numerous, and have the fewest links to each other. So they come last. */
function byJobs({ chain, states }: LabelledChain<GroupState>): LabelledChain<GroupState> {
  const order = [...states.keys()].sort((a, b) => states[a].jobs.length - states[b].jobs.length)
  const places = new Int32Array(order.length)
  for (const [place, state] of order.entries()) places[state] = place
  return {
    states: order.map(state => states[state]),
    chain: order.map(state => ({ ...chain[state], to: chain[state].to.map(to => places[to]) })),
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
  const failures = group.kinds.map(() => 0)
  let ignored = 0
  for (const [i, state] of explored.states.entries()) {
    const share = shares[i]
    if (share === 0) continue
    const here = at(chain.downIn(state))
    here.share += share
    for (const job of state.jobs) here.waiting[chain.steps[job].kind] += share * chain.steps[job].waiting
    for (const [of, count] of chain.upIn(state).entries()) up[of] += (share * count) / group.sizes[of]
    for (const [k, rate] of chain.failureRates(state).entries()) {
      if (chain.isFull(state, depth)) {
        ignored += share * rate
      } else if (rate > 0) {
        failures[k] += share * rate
        if (chain.lasts(state, k)) at(here.down.with(k, here.down[k] + 1)).entries[k] += share * rate
      }
    }
  }
  // An ignored failure changes the time until all is up again. Failures during that time prolong it.
  const longest = Math.max(...group.kinds.map(kind => longestMeanOf(group, kind)))
  const untilAllUp = ((depth + 1) * longest) / at(group.kinds.map(() => 0)).share
  const least = sum(group.sizes) > FEW_PARTS ? NEGLIGIBLE : 0
  const all = [...counts.values()]
  const dropped = sum(all.map(({ share }) => (share < least ? share : 0)))
  return {
    group,
    counts: all.filter(({ share }) => share >= least),
    up,
    failures,
    depth,
    ignored: ignored && ignored / (sum(failures) + ignored),
    beyond: Math.min(1, dropped + (ignored && ignored * untilAllUp)),
  }
}

/** The mean time of a job that waits for its own spare and for a whole closed period. */
export function longestMeanOf({ crews, stocks }: Group, kind: Kind): number {
  const hours = kind.crew === null ? undefined : crews[kind.crew].hours
  const delivery = kind.stock === null ? 0 : mean(stocks[kind.stock].restock)
  return ownTimeOf(kind) + delivery + (hours === undefined ? 0 : longestClosed(hours))
}
