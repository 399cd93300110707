/**
 * Which replicas lack the last write of a key: a Markov chain for each class of keys. A write restarts it, and hints
 * and read repair shrink the set.
 */
import { sum } from '../../../../base/numerics/index.js'
import type { KeyClass, ShardRates } from '../../../../scenario/consistency/index.js'
import { bitCount } from '../../services/views.js'
import { relaxed } from '../decay.js'
import type { KeysBehind } from './state.js'

export type Lack = Omit<KeysBehind, 'shares'>

/** A smaller share of the keys is forgotten. */
const NONE = 1e-15

/** A time in which nothing changes. */
export interface Period {
  readonly length: number
  readonly classes: readonly KeyClass[]
  readonly rates: ShardRates
  /** The share of the load that arrives. */
  readonly share: number
  /** By writer, the state in which its writes leave a key. */
  readonly written: readonly Lack[]
  /** States in which fewer replicas lack a write do no harm, and are forgotten. */
  readonly harmful: number
}

/** A state with the shares of reads that are stale in it, and that repair it to another. */
interface Step {
  readonly keys: KeysBehind
  readonly stale: number
  readonly repairs: readonly { readonly to: KeysBehind | null; readonly share: number }[]
  readonly repaired: number
}

/** Returns the entry of a state, which is added if it is new; null for one that does no harm. */
function entryOf(
  all: KeysBehind[],
  { lacking, hinted, by }: Lack,
  classes: number,
  harmful: number,
): KeysBehind | null {
  if (bitCount(lacking) < harmful) return null
  const holder = (hinted & lacking) === 0 ? -1 : by
  const found = all.find(one => one.lacking === lacking && one.hinted === (hinted & lacking) && one.by === holder)
  if (found !== undefined) return found
  all.push({ lacking, hinted: hinted & lacking, by: holder, shares: new Array<number>(classes).fill(0) })
  return all[all.length - 1]
}

/** Advances the states. Returns by class of keys the mean share of reads that ask only replicas without the write. */
export function advanceKeys(all: KeysBehind[], period: Period): number[] {
  const { length, classes, rates, share, written, harmful } = period
  const entry = (lack: Lack): KeysBehind | null => entryOf(all, lack, classes.length, harmful)
  const sources = written.map(entry)
  const steps: Step[] = []
  // The loop also visits the states that repairs add.
  for (const keys of all) steps.push(stepOf(keys, rates, entry))
  steps.sort((a, b) => bitCount(b.keys.lacking) - bitCount(a.keys.lacking))
  const places = new Map(steps.map(({ keys }, i) => [keys, i]))
  const isChained = steps.some(({ repairs }) => repairs.some(({ to }) => to !== null))
  const writtenInto = steps.map(({ keys }) => sum(sources.map((one, w) => (one === keys ? rates.writers[w].share : 0))))
  const inflow = new Float64Array(steps.length)
  return classes.map(({ lasting, turnover, reads }, k) => {
    const reading = share * sum(reads)
    const replaced = share * (lasting * rates.acknowledged + turnover)
    let stale = 0
    // One piece is exact unless a repair leads to another state. What flows there is taken as even within a piece.
    for (let at = 0; at < length;) {
      const piece = Math.min(length - at, isChained ? Math.max(at / 4, 0.1 / (reading + replaced)) : length)
      for (let i = 0; i < steps.length; i++) inflow[i] = share * lasting * writtenInto[i]
      for (let i = 0; i < steps.length; i++) {
        const step = steps[i]
        const rate = replaced + reading * step.repaired
        const before = step.keys.shares[k]
        if (before === 0 && inflow[i] === 0) continue
        const { mean, after } = relaxed(before, inflow[i] * piece, rate * piece)
        step.keys.shares[k] = after < NONE ? 0 : after
        stale += step.stale * mean * piece
        for (const { to, share } of step.repairs) if (to !== null) inflow[places.get(to)!] += mean * reading * share
      }
      at += piece
    }
    return stale / length
  })
}

function stepOf(keys: KeysBehind, { readers }: ShardRates, entry: (lack: Lack) => KeysBehind | null): Step {
  const repairs: Step['repairs'][number][] = []
  let stale = 0
  let repaired = 0
  for (const { asked, share } of readers) {
    if ((asked & ~keys.lacking) === 0) {
      stale += share
    } else if ((asked & keys.lacking) !== 0) {
      repairs.push({ to: entry({ ...keys, lacking: keys.lacking & ~asked }), share })
      repaired += share
    }
  }
  return { keys, stale, repairs, repaired }
}

/** Gives each state the hints of the replicas that `reachedBy` its coordinator returns, and joins equal states. */
export function withHintsDelivered(
  all: readonly KeysBehind[],
  reachedBy: (by: number) => number,
  harmful: number,
): KeysBehind[] {
  const next: KeysBehind[] = []
  for (const { lacking, hinted, by, shares } of all) {
    if (shares.every(share => share === 0)) continue
    const entry = entryOf(next, { lacking: lacking & ~(hinted & reachedBy(by)), hinted, by }, shares.length, harmful)
    if (entry !== null) for (const [k, share] of shares.entries()) entry.shares[k] += share
  }
  return next
}
