/** The rates of faults with `probability` or `hits`, for the harm that formulas do not know. */
import { exponential } from '../../../base/laws/index.js'
import { meanRepair } from '../../../base/laws/renewal/index.js'
import { tailsOf } from '../../../base/numerics/index.js'
import { isUncertain, thinned } from '../../../scenario/index.js'
import { type ShareAndRate, victimsLeft } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import type { FaultProcess } from './fault-process.js'

/** Faults at given times that happen by chance, with their rate in a trial. */
export function scheduledByChance({ sources, scenario: { horizon } }: Plan): FaultProcess[] {
  return sources.flatMap((source): FaultProcess[] => {
    const { id, times, probability } = source
    if (!isUncertain(source)) return []
    const ended = (probability ?? 1) * times.filter(time => time < horizon).length
    if (ended === 0) return []
    const cycle = { life: exponential(horizon / ended), repair: source.repair.map(({ law }) => law) }
    const trials = { rate: ended / horizon, share: Math.min(1, (ended * meanRepair(cycle)) / horizon) }
    return [{ source, cycle, trials, longRun: trials, ended, kind: `scheduled ${id}` }]
  })
}

/** Up to this number of victims, each number is a size of its own. */
const FEW = 8
/** Sizes that are less probable are left out. */
const NEGLIGIBLE = 1e-15

/** Small shocks that trials show say nothing of large ones. So a shock is one fault for each least number of victims. */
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
