/** A part that is down does not age, and a shock spares a crashed node. The formulas ignore both, which adds losses. */
import { cdf, mean, survival, survivalQuantile } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { natureOf, nodesStruck, shareHit } from '../../../scenario/index.js'
import type { Model } from '../model.js'
import type { DataStore, Erasure } from './erasures.js'
import { totalOfSteps } from './times.js'

/** The largest share of time in which a holder is kept from being erased. */
export interface IdleShares {
  /** By its own failures that erase nothing, and by boots. */
  readonly own: number
  /** By domains and faults that erase nothing. */
  readonly shared: number
  /** At most by faults at given times. */
  readonly timed: number
  /** By domains and faults that have erased it. */
  readonly erasedTogether: number
  /** By its own erasures. */
  readonly erasedAlone: number
}

/** Rebuilds are taken to be over when this share of them is left. */
const OVER = 1e-3

export function idleSharesOf(model: Model, { erasures, year }: DataStore, holders: readonly number[]): IdleShares {
  const { written: scenario, layout, unmerged } = model
  const kinds = [...new Map(erasures.map(one => [one.family, one])).values()]
  // A second erasure would change something only if the first rebuild ends within the year.
  const erasing = new Map(
    kinds.map(one => [one.family, (one.crew ?? one.waits) ? 1 : cdf(totalOfSteps(one.steps), year)]),
  )
  const [own, shared, atTimes, erasedTogether, erasedAlone] = [0, 0, 0, 0, 0].map(
    () => new Float64Array(scenario.nodes.length),
  )
  for (const { effect, family, part, unavailability, repairing, meanUp, shock } of unmerged) {
    const isTimed = part.kind === 'fault' && scenario.faults[part.index].when.kind === 'at'
    if (effect.kind !== 'stop' || effect.pause || shock !== undefined || isTimed) continue
    const erased = erasing.has(family) ? repairing : 0
    for (const n of effect.nodes) {
      ;(part.kind === 'node' ? erasedAlone : erasedTogether)[n] +=
        Math.min(erased, year / meanUp) * (erasing.get(family) ?? 0)
      ;(part.kind === 'node' ? own : shared)[n] += unavailability - erased
    }
  }
  const lengthOf = ({ steps }: Erasure): number => survivalQuantile(totalOfSteps(steps), OVER)
  const timed = kinds.flatMap(one => ('times' in one.onset ? [{ ...one, times: one.onset.times }] : []))
  const longest = Math.max(0, ...kinds.map(({ onset, steps }) => ('life' in onset ? sum(steps.map(mean)) : 0)))
  for (const { id, when, effect, hits, duration, crew, page } of scenario.faults) {
    if (when.kind !== 'at' || natureOf(effect.kind) !== 'stop') continue
    const nodes = nodesStruck(scenario, effect, layout.nodesOfDomain)
    const share = hits === undefined ? 1 : shareHit(hits, nodes.length)
    const count =
      when.recurs === undefined ? when.times.length : (when.recurs.first.length * year) / when.recurs.every + 1
    const length = (crew ?? page) === undefined ? survivalQuantile(duration, OVER) : year
    const meets = (other: (typeof timed)[number]): boolean =>
      when.recurs !== undefined ||
      when.times.some(at => other.times.some(time => at < time + lengthOf(other) && time < at + length))
    // A crash at a given time may spare a node just when others are erased.
    const others = timed.filter(other => other.id !== id && (!erasing.has(id) || (hits && other.shock)))
    const gaps = timed.flatMap(other =>
      other.id === id ? other.times.slice(1).map((at, i) => at - other.times[i]) : [],
    )
    const again = hits && duration.kind !== 'constant' && gaps.length > 0 ? survival(duration, Math.min(...gaps)) : 0
    const boot = Math.max(0, ...nodes.map(n => mean(scenario.nodes[n].boot)))
    const idle = erasing.has(id) ? longest && longest + boot : Math.min(mean(duration), year) + boot
    const amount = share * (others.some(meets) ? 1 : again + (count * idle) / year)
    for (const n of nodes) atTimes[n] += amount
  }
  const mostOf = (shares: Float64Array): number => holders.reduce((most, n) => Math.max(most, shares[n]), 0)
  return {
    own: mostOf(own),
    shared: mostOf(shared),
    timed: mostOf(atTimes),
    erasedTogether: mostOf(erasedTogether),
    erasedAlone: mostOf(erasedAlone),
  }
}
