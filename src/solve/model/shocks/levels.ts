/** What a shock contributes to a question: weights on its levels. At level 0 no victim is down. */
import { mean } from '../../../base/distributions/index.js'
import { expm1, log1p } from '../../../base/numerics/index.js'
import { addTo, binomialCounts, type Counts, poisson, scaled, totalOf } from './counts.js'
import type { Shock } from './shock.js'
import { type VictimsDown, victimsDown } from './victims-down.js'

export interface Levels {
  readonly shares: Counts
  /** The rate at which shocks enter each level, less the rate at which they leave it. */
  readonly changes: Counts
  /** Weights that give a lower and an upper bound, and a share of time that the latter does not cover. */
  bounds(): { readonly least: Counts; readonly most: Counts; readonly unknown: number }
}

const changesOf = (rates: Counts): Counts => rates.map((rate, k) => rate - (rates[k + 1] ?? 0))

/** A level is the number of victims that are down. */
export function countedLevels({ process, spared }: Shock, down: VictimsDown): Levels {
  const bounds = () => {
    if (spared === 0) return { least: down.least, most: down.shares, unknown: down.unknown }
    const { shares, unknown } = victimsDown(process) ?? { shares: [1], unknown: Infinity }
    const least = down.least.reduce<number[]>((sum, share, k) => addTo(sum, binomialCounts(k, 1 - spared), share), [])
    return { least, most: shares, unknown }
  }
  return { shares: down.shares, changes: changesOf(down.rates.slice(0, down.shares.length)), bounds }
}

/** Levels at which victims are independent, for nodes that differ too much to be counted. */
export function independentLevels(shock: Shock, rate: number): Levels & { readonly chances: readonly number[] } {
  const { hits, duration, gap } = shock.process
  const load = shock.process.rate * mean(duration)
  if (shock.down === null) {
    const bounds = () => ({ least: [1], most: [1], unknown: Infinity })
    const all = { shares: [0, Math.min(1, load)], changes: [-rate, rate] }
    return { chances: [0, 1], bounds, ...(shock.isRough ? all : { shares: [1], changes: [0] }) }
  }
  const isApart = shock.down.unknown === 0
  if (hits.kind !== 'each' || duration.kind !== 'constant' || (gap !== null && !isApart))
    return upperLevels(shock, shock.down)
  // A level is the number of shocks that last.
  const shares = gap === null ? poisson(load) : [1 - load, load]
  const chances = shares.map((_, shocks) => (shocks === 0 ? 0 : -expm1(shocks * log1p(-hits.probability))))
  const least = [...scaled(shares, 0), ...shares]
  return {
    chances: [...chances, ...scaled(chances, 1 - shock.spared)],
    shares,
    changes: gap === null ? changesOf([0, ...scaled(shares.slice(0, -1), rate)]) : [-rate, rate],
    bounds: () => ({ least, most: shares, unknown: 0 }),
  }
}

/**
 * The shock is left out, with an upper bound. If each of n nodes is down with probability k / n, at least k are in at
 * least half of all cases, because k is the median.
 */
function upperLevels(shock: Shock, down: VictimsDown): ReturnType<typeof independentLevels> {
  const counted = countedLevels(shock, down)
  const { most, unknown } = counted.bounds()
  const some = scaled(most.slice(1), 2)
  return {
    chances: most.map((_, k) => k / shock.nodes.length),
    ...(shock.isRough ? counted : { shares: [1], changes: [0] }),
    bounds: () => ({ least: [1], most: [1 - totalOf(some), ...some], unknown }),
  }
}
