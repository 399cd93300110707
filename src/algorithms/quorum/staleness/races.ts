/**
 * The race between a write and a later read: the WARS model of Bailis et al., "Probabilistically Bounded Staleness"
 * (VLDB 2012). They sample it. Here it is computed, since the replicas are independent at each age of the write.
 */
import {
  allValuesOf,
  chanceAbove,
  type Discrete,
  discreteSum,
  kthSmallest,
} from '../../../base/distributions/discrete/index.js'
import { exp, expm1 } from '../../../base/numerics/index.js'
import { affinitiesOf, TURN_STEP } from './round-robin.js'

/** The delays between one replica and the coordinators of a write and of a read. */
export interface ReplicaDelays {
  /** From the start of the write until the replica has it. */
  readonly write: Discrete
  /** From the same start until the coordinator knows that. */
  readonly confirmed: Discrete
  /** From the start of the read until the replica gets it; null if the read does not ask it. */
  readonly read: Discrete | null
}

/** All times are ages of the write at the start of the read. The read is stale if `missed` ≤ age < `seen`. */
export interface Race {
  /** From this age on, the read finds the write. */
  readonly seen: Discrete
  /** From this age on, the write is acknowledged. */
  readonly acknowledged: Discrete
  /** The same by the replicas that the read does not ask. It is independent of `seen`. */
  readonly missed: Discrete
}

/** @param turn the time from the coordinator's acknowledgement to a client, and from a client to a coordinator */
export function raceOf(replicas: readonly ReplicaDelays[], acks: number, turn: Discrete): Race {
  const acknowledgedBy = (some: readonly ReplicaDelays[]): Discrete =>
    discreteSum(
      kthSmallest(
        some.map(({ confirmed }) => confirmed),
        acks,
      ),
      turn,
    )
  const found = replicas.flatMap(({ write, read }) => (read === null ? [] : [discreteSum(write, read, -1)]))
  return {
    seen: kthSmallest(found, 1),
    acknowledged: acknowledgedBy(replicas),
    missed: acknowledgedBy(replicas.filter(({ read }) => read === null)),
  }
}

/** The share of writes that make a read stale, and of those that settle whether it is. */
interface Odds {
  readonly stale: number
  readonly decisive: number
}

/** What one read meets among the writes of its key, from each of some ages to the next. */
export type RaceTable = readonly {
  readonly age: number
  readonly all: Odds
  /** Among the writes of its own coordinator. */
  readonly own: Odds
}[]

/**
 * A read is stale if, going back in time, it meets an acknowledged write that it misses before one that it finds.
 *
 * @param races each with its share of the writes
 * @param own that of the read's own coordinator; null if this takes no writes
 * @param isLog whether a read needs the last acknowledged write itself, and no later one can stand in for it
 */
export function raceTableOf(races: readonly (readonly [Race, number])[], own: Race | null, isLog: boolean): RaceTable {
  const ages = allValuesOf(races.flatMap(([{ seen, acknowledged, missed }]) => [seen, acknowledged, missed]))
  const oddsAt = (age: number, some: typeof races): Odds => {
    let stale = 0
    let decisive = 0
    for (const [{ seen, acknowledged, missed }, share] of some) {
      const unseen = chanceAbove(seen, age)
      const misses = unseen * (1 - chanceAbove(missed, age))
      stale += share * misses
      decisive += share * (isLog ? 1 - chanceAbove(acknowledged, age) : 1 - unseen + misses)
    }
    return { stale, decisive }
  }
  return [0, ...ages.filter(age => age > 0 && age < Infinity)].map(age => {
    const all = oddsAt(age, races)
    return { age, all, own: own === null ? all : oddsAt(age, [[own, 1]]) }
  })
}

/** Members that take the requests in turn, and the rate of the requests that do not write the key. */
export interface Turns {
  readonly members: number
  readonly rate: number
}

/** The share of stale reads of a key with Poisson writes. Going back in time, the key begins at the rate `turnover`. */
export function staleShareOf(table: RaceTable, writes: number, turnover = 0, turns: Turns | null = null): number {
  const affinities = turns === null ? [0] : affinitiesOf(turns.members)
  const step = turns === null || !(turns.rate > 0) ? Infinity : TURN_STEP / turns.rate
  let share = 0
  let undecided = 1
  for (let row = 0, turn = 0, age = 0; age < Infinity && undecided > 0;) {
    const isLast = turn + 1 === affinities.length
    const rowEnd = table[row + 1]?.age ?? Infinity
    const turnEnd = isLast ? Infinity : (turn + 1) * step
    const end = Math.min(rowEnd, turnEnd)
    const within = turnEnd === Infinity ? 0 : (age + end) / 2 / step - turn
    const affinity = affinities[turn] + within * ((affinities[turn + 1] ?? 0) - affinities[turn])
    const { all, own } = table[row]
    const stale = writes * Math.max(0, all.stale + affinity * (own.stale - all.stale))
    const rate = writes * Math.max(0, all.decisive + affinity * (own.decisive - all.decisive)) + turnover
    if (rate > 0) {
      share += (undecided * stale * -expm1(-rate * (end - age))) / rate
      undecided *= exp(-rate * (end - age))
    }
    age = end
    if (end === rowEnd) row++
    if (end === turnEnd) turn++
  }
  return share
}
