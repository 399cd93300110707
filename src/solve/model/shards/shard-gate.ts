import { pow } from '../../../base/numerics/index.js'
import { fatalLosses, placementUnits, type Service, type Sharding } from '../../../scenario/index.js'
import { AnalysisLimitError } from '../../bdd/index.js'
import { FixedChance } from './fixed-placement.js'
import { LostCounts } from './lost-counts.js'
import { type BoundedChance, type GroupChances, type MemberGroup, nestedGroups } from './member-groups.js'
import { SpreadChance, unspreadChance } from './random-placement.js'

/** `any`: the probability that some shard is down. `mean`: the mean share of shards that are down. */
export type ShardMeasure = 'any' | 'mean'

/** The ways in which a member goes down. Each lists the events that must all happen. */
export type MemberFailures = readonly (readonly number[])[]

/** What is left out of a probability is at most this share of it, unless the work is limited. */
const PRECISION = 1e-10
/** The same for more members, where each digit takes much work. */
const OF_MANY = { members: 60, precision: 1e-6 }
const LEAST_CHANCE = 1e-280
/** Maximum number of combinations of the events that cross groups. */
const MOST_CASES = 2000

/** A chance below this share of another is lost in their sum. */
const ROUNDING = 1e-15

/** The shards of a service as a function of the probabilities of independent events. */
export class ShardGate {
  readonly #sharding: Sharding
  readonly #measure: ShardMeasure
  readonly #all: MemberGroup
  /** The failures of each member, without the events of its groups. */
  readonly #own: readonly MemberFailures[]
  /** Events of several members that are in no group. They are tried with both values. */
  readonly #crossing: readonly number[]
  readonly #known = new Map<string, BoundedChance>()

  constructor(service: Service, measure: ShardMeasure, failures: readonly MemberFailures[]) {
    const sharding = service.sharding!
    const isRandom = sharding.copysets === undefined
    this.#sharding = isRandom && measure === 'mean' ? { ...sharding, shards: 1 } : sharding
    this.#measure = measure
    const struck = new Map<number, number[]>()
    for (const [m, ways] of failures.entries())
      for (const event of ways.flat()) if (!struck.get(event)?.push(m)) struck.set(event, [m])
    const joint = new Set(failures.flat().flatMap(way => (way.length > 1 ? way : [])))
    const shared = [...struck].filter(([, members]) => members.length > 1)
    const plain = new Map(shared.filter(([event]) => !joint.has(event)))
    const units = isRandom && sharding.spread !== undefined ? placementUnits(service) : []
    const { all, crossing } = nestedGroups(failures.length, units, plain)
    for (const event of crossing) plain.delete(event)
    this.#all = all
    this.#own = failures.map(ways => ways.filter(way => !plain.has(way[0])))
    this.#crossing = shared.map(([event]) => event).filter(event => !plain.has(event))
  }

  /** @throws {AnalysisLimitError} if too many events cross the groups */
  chance(probabilities: Float64Array): BoundedChance {
    const open = this.#crossing.filter(event => probabilities[event] > 0 && probabilities[event] < 1)
    if (open.length === 0) return this.#nested(probabilities)

    // Shannon's expansion over the crossing events. A branch with little weight is not followed, and goes to the upper bound.
    const trial = probabilities.slice()
    let value = 0
    let low = 0
    let high = 0
    let cases = 0
    const tryFrom = (i: number, weight: number): void => {
      if (weight < (PRECISION / MOST_CASES) * value) {
        high += weight
      } else if (i === open.length) {
        if (++cases > MOST_CASES)
          throw new AnalysisLimitError('steps', MOST_CASES, 'too many faults strike overlapping nodes of the shards')
        const found = this.#nested(trial)
        value += weight * found.value
        low += weight * found.low
        high += weight * found.high
      } else {
        const p = probabilities[open[i]]
        for (const happens of [0, 1]) {
          trial[open[i]] = happens
          tryFrom(i + 1, weight * (happens === 1 ? p : 1 - p))
        }
      }
    }
    tryFrom(0, 1)
    return { value, low, high }
  }

  #nested(probabilities: Float64Array): BoundedChance {
    let least = 1
    const either = (a: number, b: number): number => {
      if (b > 0 && b < least) least = b
      return a + b * (1 - a)
    }
    const ofMember = new Float64Array(this.#own.length)
    for (let m = 0; m < ofMember.length; m++) {
      for (const way of this.#own[m]) {
        let all = 1
        for (const event of way) all *= probabilities[event]
        ofMember[m] = either(ofMember[m], all)
      }
    }
    const ofGroups = new Map<MemberGroup, number>()
    for (const group of groupsIn(this.#all))
      ofGroups.set(group, group.events.map(event => probabilities[event]).reduce(either, 0))
    const chances: GroupChances = { ofMember, ofGroup: group => ofGroups.get(group)! }
    const sharding = this.#sharding
    if (sharding.copysets !== undefined) {
      return precisely(this.#own.length, negligible =>
        new FixedChance(sharding, chances, negligible, this.#measure === 'mean').of(this.#all),
      )
    }
    // The least probable outage needs so many of the least probable events.
    const counts = new LostCounts(chances, Math.max(LEAST_CHANCE, ROUNDING * pow(least, fatalLosses(sharding))))
    const key = counts.keyOf(this.#all)
    if (!this.#known.has(key)) this.#known.set(key, this.#atRandom(chances, counts))
    return this.#known.get(key)!
  }

  #atRandom(chances: GroupChances, counts: LostCounts): BoundedChance {
    if (this.#sharding.spread !== undefined) {
      return precisely(this.#own.length, negligible =>
        new SpreadChance(this.#sharding, chances, counts, negligible).of(this.#all),
      )
    }
    const value = Math.min(1, unspreadChance(this.#sharding, this.#all, counts))
    return { value, low: value, high: value }
  }
}

const groupsIn = (group: MemberGroup): MemberGroup[] => [group, ...group.inner.flatMap(groupsIn)]

/**
 * The chance below which states are dropped: at first as a share of the precision, then of the last such chance, and of the
 * error that is allowed. What is dropped goes to the upper bound, so these decide only the effort.
 */
const CUT_OFF = { first: 1e-4, step: 1e-2, aim: 1e-3 }

/** Lowers the probability of what is left out until it does not matter beside the result, or until that stops helping. */
function precisely(
  members: number,
  compute: (negligible: number) => BoundedChance & { readonly dropped: number },
): BoundedChance {
  const precision = members > OF_MANY.members ? OF_MANY.precision : PRECISION
  let before = Infinity
  for (let negligible = CUT_OFF.first * precision; ;) {
    const { value, low, high, dropped } = compute(negligible)
    if (dropped <= precision * value || negligible <= LEAST_CHANCE || (value > 0 && dropped > before / 2))
      return { value: Math.min(1, value), low: Math.min(1, low), high: Math.min(1, high) }
    before = value > 0 ? dropped : Infinity
    negligible = Math.max(
      LEAST_CHANCE,
      Math.min(CUT_OFF.step * negligible, CUT_OFF.aim * precision * (value || negligible)),
    )
  }
}
