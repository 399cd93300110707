import { tailsOf } from '../../../base/numerics/index.js'
import { thinned } from '../../../scenario/index.js'
import { type ShareAndRate, victimsLeft } from '../../../solve/model/outage-kinds/index.js'
import type { FaultProcess } from './fault-process.js'

/** Up to this number of victims, each number is a size of its own. */
const FEW = 8
/** Sizes that are less probable are left out. */
const NEGLIGIBLE = 1e-15

/**
 * Small shocks that trials show say nothing of large ones. So a shock is one fault for each least number of victims k, with
 * its rate times the chance of k or more. A size that is more than half as likely as the last one is seen with it.
 */
export function bySize(timed: FaultProcess): FaultProcess[] {
  const { source, cycle } = timed
  if (source.hits === undefined || !('nodes' in source.effect)) return [timed]
  const struck = victimsLeft(source.hits, source.effect.nodes.length)
  const [tails, victims] = [tailsOf(struck), tailsOf(struck.map((chance, count) => chance * count))]
  const isConstant = cycle.repair.every(({ kind }) => kind === 'constant')
  const sizes: FaultProcess[] = []
  for (let least = 1, before = 2; tails[least] > NEGLIGIBLE; least += Math.ceil(least / FEW)) {
    const chance = Math.min(1, tails[least])
    if (chance > before / 2) continue
    before = chance
    // So many victims are down for at most the sum of all durations, divided by their number.
    const longer = isConstant ? chance : victims[least] / least
    const scaled = ({ rate, share }: ShareAndRate): ShareAndRate => ({
      rate: rate * chance,
      share: Math.min(1, share * longer),
    })
    sizes.push({
      ...{ source, cycle: { ...cycle, life: thinned(cycle.life, chance) }, kind: `${timed.kind} ${least}` },
      ...{ trials: scaled(timed.trials), longRun: scaled(timed.longRun), ended: timed.ended * chance },
      ...(least > 1 && { label: `${source.label} on ${least} or more nodes` }),
    })
  }
  return sizes
}
