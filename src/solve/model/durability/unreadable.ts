/**
 * Losses by sectors that a rebuild cannot read. An array of n holders that needs k of them has n − k to spare. It is
 * rebuilt stripe by stripe, so a bad sector matters only when exactly n − k holders are erased. That rebuild reads the k
 * others, and fails with the chance 1 − (1 − u)^k.
 */
import { coefficientOfVariation, mean } from '../../../base/distributions/index.js'
import { expm1, log1p, pow, sum } from '../../../base/numerics/index.js'
import { absorptionOverTime, chainFrom, meanTimeToAbsorption } from '../../markov/index.js'
import type { LossChance } from './by-frequency.js'
import type { DataStore, Erasure } from './erasures.js'

interface DiskArray {
  readonly disks: number
  /** The number of disks that it can lose, at least 1. */
  readonly spare: number
  /** The mean life and the mean rebuild of a disk. */
  readonly life: number
  readonly rebuild: number
  /** The chance that a rebuild without a block to spare fails. */
  readonly fails: number
}

/** The chance of a loss in a year, with its bounds, and the rate of losses. */
type ArrayLoss = Pick<LossChance, 'low' | 'value' | 'high' | 'rate'>

/**
 * The losses by erasures and by bad sectors together; null unless the holders are equal and independent.
 *
 * @param erased the losses by erasures alone
 * @param unreadable the chance of each holder
 * @param idle the share of time in which a holder does not age
 */
export function withUnreadable(
  store: DataStore,
  erased: LossChance,
  unreadable: readonly number[],
  idle: number,
): (LossChance & { readonly because: string }) | null {
  const { erasures, holders, year, sharding } = store
  const [{ onset, steps, family }] = erasures
  const timesOf = (erasure: Erasure): string => JSON.stringify([erasure.onset, erasure.steps])
  const isPlain = (erasure: Erasure): boolean =>
    erasure.part.kind === 'node' &&
    (erasure.crew ?? erasure.waits ?? erasure.rough) === undefined &&
    timesOf(erasure) === timesOf(erasures[0])
  const isEach = erasures.length === holders && new Set(erasures.map(({ members }) => members[0])).size === holders
  if (!erasures.every(isPlain) || !isEach || new Set(unreadable).size > 1) return null
  const rebuild = sum(steps.map(mean))
  if (!('life' in onset) || onset.life.kind !== 'exponential' || !(rebuild < Infinity)) return null
  const { replicas: disks, needs, copysets } = sharding
  const fails = anyOf(needs, unreadable[0])
  const array = { disks, spare: disks - needs, life: onset.life.mean, rebuild, fails }
  const isMarkov = steps.length === 1 && steps[0].kind === 'exponential'
  const isLight = steps.every(distribution => coefficientOfVariation(distribution) <= 1)
  const each = isMarkov ? byChain(array, year) : byRate(array, year, isLight)
  const count = copysets?.length ?? 1
  // The rate leaves out the losses by erasures alone, which count unless the rebuild before them has failed already.
  const rest = isMarkov ? 0 : 1
  const value = either(anyOf(count, each.value), rest * (1 - fails) * erased.value)
  const ageing = pow(Math.max(0, 1 - idle), array.spare + 1)
  const low = Math.min(value, Math.max(erased.low, anyOf(count, each.low) * ageing))
  const high = Math.max(value, either(anyOf(count, each.high), rest * erased.high))
  return {
    low,
    value,
    high,
    // A bad sector takes one shard, and erasures take all of an array.
    shardsLost: Math.max(erased.shardsLost, (count * each.value) / sharding.shards, sharding.shards === 1 ? value : 0),
    rate: count * each.rate + rest * (1 - fails) * erased.rate,
    causes: new Map([[family, value]]),
    because: low === high ? '' : isMarkov ? 'nodes that do not fail while they are down' : 'rebuilds that overlap',
  }
}

/** The chance that at least one of `count` independent events happens. */
const anyOf = (count: number, chance: number): number => (chance < 1 ? -expm1(count * log1p(-chance)) : 1)

const either = (a: number, b: number): number => a + b - a * b

const MOST_WORK = 2e8

/** With exponential rebuilds, the number of erased disks is a Markov chain. It includes the losses by erasures alone. */
function byChain({ disks, spare, life, rebuild, fails }: DiskArray, year: number): ArrayLoss {
  const lost = spare + 1
  const { chain, states } = chainFrom(0, (erased): [number, number][] => {
    if (erased === lost) return []
    const rate = (disks - erased) / life
    const unread = erased + 1 === spare ? fails : 0
    const moves: [number, number][] = [
      [erased - 1, erased / rebuild],
      [erased + 1, rate * (1 - unread)],
      [lost, rate * unread],
    ]
    return moves.filter(([, moving]) => moving > 0)
  })
  const isLost = (state: number): boolean => states[state] === lost
  const value = absorptionOverTime(chain, isLost, MOST_WORK)(year).absorbed
  return { low: value, value, high: value, rate: 1 / meanTimeToAbsorption(chain, isLost, MOST_WORK) }
}

/** The lower bound allows so many mean rebuilds for a new array to reach its steady state. */
const SETTLING = 5

/**
 * For any rebuild. Each of n disks is erased for a share q of the time, so the last of s spare blocks is used up at the
 * rate C(n, s − 1) q^(s − 1) (1 − q)^(n − s + 1) × (n − s + 1) / life. For single parity this is about the usual n / life.
 */
function byRate({ disks, spare, life, rebuild, fails }: DiskArray, year: number, isLight: boolean): ArrayLoss {
  const q = rebuild / (life + rebuild)
  let oneSpareLeft = pow(1 - q, disks - spare + 1)
  for (let i = 0; i < spare - 1; i++) oneSpareLeft *= (q * (disks - i)) / (i + 1)
  const rate = (oneSpareLeft * (disks - spare + 1) * fails) / life
  // The bounds allow for the start, and for losses that follow each other while disks are still erased.
  const allIntact = pow(1 - q, disks)
  const settled = spare === 1 ? 1 : isLight ? Math.max(0, 1 - (SETTLING * rebuild) / year) : 0
  const chanceAt = (perTime: number): number => -expm1(-perTime * year)
  return {
    low: chanceAt(rate * settled * pow(allIntact, spare + 1)),
    value: chanceAt(rate),
    high: chanceAt(rate / allIntact),
    rate,
  }
}
