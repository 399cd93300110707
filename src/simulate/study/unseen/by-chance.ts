/**
 * Splits a shock, which is a fault with `hits`, into one fault for each size. This is thinning: the shocks with k or
 * more victims keep the share P(V ≥ k) of the rate, where V is the random number of victims.
 */
import { tailsOf } from '../../../base/numerics/index.js'
import { thinned } from '../../../scenario/index.js'
import { type ShareAndRate, victimsLeft } from '../../../solve/model/outage-kinds/index.js'
import type { FaultProcess } from './fault-process.js'

/** Up to this number of victims, each number is a size of its own. */
const FEW_VICTIMS = 8
/** Sizes that are less probable are left out. */
const NEGLIGIBLE = 1e-15

/**
 * Small shocks that trials show say nothing of large ones. So a shock is one fault for each least number of victims k,
 * with its rate times the chance of k or more. A size that is more than half as likely as the last one is seen with it.
 *
 * With V victims, the time in which k or more are down is at most the sum of their durations divided by k. So the share
 * of the shock is multiplied by E[V; V ≥ k] / k. Constant durations end together, so the factor is then P(V ≥ k). For
 * example, a shock has one victim with the chance 0.9 and two with 0.1. For k = 2, its rate is multiplied by 0.1, and
 * its share by 0.2 / 2 = 0.1.
 */
export function bySize(timed: FaultProcess): FaultProcess[] {
  const { source, cycle } = timed
  if (source.hits === undefined || !('nodes' in source.effect)) return [timed]
  const victimChances = victimsLeft(source.hits, source.effect.nodes.length)
  const tailChances = tailsOf(victimChances)
  const tailVictims = tailsOf(victimChances.map((chance, count) => chance * count))
  const isConstant = cycle.repair.every(({ kind }) => kind === 'constant')
  const sizes: FaultProcess[] = []
  // Half of this is at least any chance, so the first size is always kept.
  let previousChance = 2
  for (let least = 1; tailChances[least] > NEGLIGIBLE; least += Math.ceil(least / FEW_VICTIMS)) {
    const chance = Math.min(1, tailChances[least])
    if (chance > previousChance / 2) continue
    previousChance = chance
    const shareFactor = isConstant ? chance : tailVictims[least] / least
    const scaled = ({ rate, share }: ShareAndRate): ShareAndRate => ({
      rate: rate * chance,
      share: Math.min(1, share * shareFactor),
    })
    sizes.push({
      source,
      cycle: { ...cycle, life: thinned(cycle.life, chance) },
      kind: `${timed.kind} ${least}`,
      trials: scaled(timed.trials),
      longRun: scaled(timed.longRun),
      ended: timed.ended * chance,
      ...(least > 1 && { label: `${source.label} on ${least} or more nodes` }),
    })
  }
  return sizes
}
