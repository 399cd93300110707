/** A rollout or a drain that waits forever causes no outage, so the figures lack what it would cost. */
import { inPercent } from '../../../base/units/index.js'
import { isStated, linesToWrite, pathOfPods, timeOfOrders } from '../../../scenario/index.js'
import { asOutages, type Gap, OF_FAILURES } from '../../../solve/model/index.js'
import { trialCount } from '../estimates/batch.js'
import { type StudyTrials, total } from '../run/study-trials.js'

/** A fault can hold up a single round until the next is due. The share that must end is a heuristic. */
const LEAST_ENDED = 0.9

export function stalledOperationGaps({ plan: { scenario }, trials }: StudyTrials): Gap[] {
  const { orders = [], sets = [] } = scenario.kubernetes ?? {}
  // Trials that an earlier version has stored lack the counts.
  const counted = trials.filter(trial => trial.orders !== undefined)
  return orders.flatMap(({ id, times, order }, o) => {
    if (order.kind !== 'rollout' && order.kind !== 'drain-nodes') return []
    const concerned = sets.filter(({ hosts }, i) =>
      order.kind === 'rollout' ? i === order.set : hosts.some(n => order.nodes.includes(n)),
    )
    if (concerned.some(set => isStated(scenario, set.id, 'meant'))) return []
    const within = times.filter(time => time < scenario.horizon)
    // The end of a trial may cut off a round that begins late.
    const rounds = within.length - Number(within.at(-1)! > scenario.horizon / 2)
    const share = total(counted, trial => trial.orders![o].ended) / (rounds * trialCount(counted))
    if (!(share < LEAST_ENDED)) return []
    return scenario.services.flatMap(({ pods }, service): Gap[] =>
      pods === undefined || !concerned.includes(sets[pods.set])
        ? []
        : [
            {
              id: `${id} stalled`,
              service,
              families: OF_FAILURES,
              why: `only ${inPercent(share, 2)}% of the rounds of ${id} end, so the figures lack the others`,
              remedy: `remove what they wait for, or ${linesToWrite(scenario, { path: [...pathOfPods(sets[pods.set]), 'meant'], value: 'true' })}`,
              ...asOutages(scenario, [service], timeOfOrders(scenario, sets[pods.set])),
            },
          ],
    )
  })
}
