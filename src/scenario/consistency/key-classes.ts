/** The keys of a service's load, in classes of keys that are requested equally often. */
import { expm1, pow, sum } from '../../base/numerics/index.js'
import { SECOND } from '../../base/units/index.js'
import type { DataLoad } from '../services/replication.js'
import type { Keys } from '../traffic/requests.js'

/** Rates are those of one key, for each microsecond. */
export interface KeyClass {
  readonly count: number
  readonly writes: number
  /** By load. */
  readonly reads: readonly number[]
  /** The writes after which the key stays in use. */
  readonly lasting: number
  /** The requests after which a visitor leaves, and a new key takes the place of this one. */
  readonly turnover: number
}

type RankedKeys = Exclude<Keys, { kind: 'sessions' }>

/** Keys are numbers from 0, so workloads share their first ones. Visitors belong to their workload. */
export function keyClassesOf(load: readonly DataLoad[]): KeyClass[] {
  const classOf = (count: number, shares: readonly number[], leaving: number): KeyClass => {
    const rates = load.map(({ rate }, l) => (rate * shares[l]) / count / SECOND)
    const writes = sum(rates.map((rate, l) => rate * (1 - load[l].reads)))
    return {
      count,
      writes,
      reads: rates.map((rate, l) => rate * load[l].reads),
      lasting: writes * (1 - leaving),
      turnover: sum(rates) * leaving,
    }
  }
  const ranked = load.map(({ keys = { kind: 'uniform', count: 1 } }) => (keys.kind === 'sessions' ? null : keys))
  const ends = [...new Set(ranked.flatMap(keys => (keys === null ? [] : endsOf(keys))))].sort((a, b) => a - b)
  const shares = ranked.map(keys => (keys === null ? ends.map(() => 0) : sharesOf(keys, ends)))
  const ofRanks = ends.map((end, c) =>
    classOf(
      end - (ends[c - 1] ?? 0),
      shares.map(ofLoad => ofLoad[c]),
      0,
    ),
  )
  const only = (l: number): number[] => load.map((_, other) => (other === l ? 1 : 0))
  const ofVisitors = load.flatMap(({ keys }, l) =>
    keys?.kind === 'sessions' ? [classOf(keys.active, only(l), 1 / keys.requests)] : [],
  )
  return [...ofRanks, ...ofVisitors].filter(({ count }) => count > 0)
}

/** Under Zipf's law the rates of a class differ by up to 10%, which changes a figure by less than 0.1%. */
function endsOf(keys: RankedKeys): number[] {
  if (keys.kind !== 'zipf') return keys.kind === 'hot' ? [keys.hot, keys.count] : [keys.count]
  const ends: number[] = []
  const growth = 0.1 / Math.min(4, Math.max(1, keys.exponent))
  for (let end = 1; end < keys.count; end += Math.max(1, Math.floor(end * growth))) ends.push(end)
  return [...ends, keys.count]
}

/** The share of requests for the keys from one end to the next. */
function sharesOf(keys: RankedKeys, ends: readonly number[]): number[] {
  return normalised(ends.map((end, c) => (end > keys.count ? 0 : weightOf(keys, ends[c - 1] ?? 0, end))))
}

function weightOf(keys: RankedKeys, from: number, to: number): number {
  if (keys.kind === 'uniform' || from === to) return to - from
  if (keys.kind === 'hot')
    return (to - from) * (to <= keys.hot ? keys.share / keys.hot : (1 - keys.share) / (keys.count - keys.hot))
  // Gauss's rule of two points, for a sum over the ranks from + 1 to `to`.
  const middle = (from + to + 1) / 2
  const spread = Math.sqrt(((to - from) * (to - from) - 1) / 12)
  return ((to - from) * (pow(middle - spread, -keys.exponent) + pow(middle + spread, -keys.exponent))) / 2
}

/** The share of all writes that goes to each class. */
export const writeSharesOf = (classes: readonly KeyClass[]): number[] =>
  normalised(classes.map(({ count, writes }) => count * writes))

/** The same for the reads of one load. */
export const readSharesOf = (classes: readonly KeyClass[], load: number): number[] =>
  normalised(classes.map(({ count, reads }) => count * reads[load]))

function normalised(weights: readonly number[]): number[] {
  const total = sum(weights)
  return weights.map(weight => (total > 0 ? weight / total : 0))
}

/**
 * The number of keys that two sides both write while they are apart. Each side is given as the time in which all
 * members together take as many writes. For K equal keys it is K (1 − e^(−w a)) (1 − e^(−w b)).
 */
export function keysWrittenByBoth(classes: readonly KeyClass[], a: number, b: number): number {
  const ofClass = ({ count, writes, lasting, turnover }: KeyClass): number => {
    if (turnover === 0) return count * expm1(-writes * a) * expm1(-writes * b)
    // Visitors leave during the whole time. A write counts if it is the first of its visitor on these sides.
    const left = turnover * (a + b)
    const writtenIn = (time: number): number => {
      const ends = lasting * time + left
      return (writes * time * (left + (lasting * time * -expm1(-ends)) / ends)) / ends
    }
    return count * Math.max(0, writtenIn(a) + writtenIn(b) - writtenIn(a + b))
  }
  return sum(classes.map(ofClass))
}
