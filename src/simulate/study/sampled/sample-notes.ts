/** What a sample has seen of overloads that do not end, and the notes on its reliability. */
import { sum } from '../../../base/numerics/index.js'
import { grouped } from '../../../base/units/index.js'
import type { Note, WorkloadResult } from '../../../results/index.js'
import type { TrafficSample } from './strata.js'

/**
 * The trials with a kind of change after which requests of workload `w` were still failing when a simulation was cut short or its trial
 * ended, although the state after it has settled without such trouble. Null if the system always recovered.
 */
export function findCollapses({ strata }: TrafficSample, w: number): NonNullable<WorkloadResult['unrecovered']> | null {
  const trials = new Set<number>()
  let failing = 0
  for (const { draws, sizes } of strata.changes.values()) {
    for (const { task, counted } of draws) {
      const { unrecovered } = counted
      if (task.aim !== 'change' || task.next === null || !unrecovered?.failing[w]) continue
      const isAtEnd =
        task.until === strata.plan.scenario.horizon && unrecovered.at > task.to + strata.plan.sampling!.quiet
      if (!unrecovered.isCut && !isAtEnd) continue
      failing = Math.max(failing, unrecovered.failing[w])
      for (const t of sizes.keys()) trials.add(t)
    }
  }
  return trials.size === 0 ? null : { trials: trials.size, failing }
}

export function sampleNotes({ strata, isTooSmall }: TrafficSample): Note[] {
  const unsettled = strata.states.filter(({ settling }) => settling?.leadIn === Infinity)
  const cut = sum(
    [...strata.changes.values()].map(({ draws }) => draws.filter(one => one.counted.unrecovered?.isCut).length),
  )
  const reasons = [
    ...(isTooSmall ? ['the sample reached its limit before it had the requested precision'] : []),
    ...(cut > 0
      ? [`${grouped(cut)} of its simulations ended before their queues had settled, so all later requests may fail`]
      : []),
  ]
  const notes: Note[] = []
  if (unsettled.length > 0) {
    const message = `queues do not settle in ${unsettled.length} of ${strata.states.length} states, such as "${unsettled[0].label}", so each is simulated from its start`
    notes.push({ code: 'R411', severity: 'note', message })
  }
  if (reasons.length > 0) {
    notes.push({
      code: 'R412',
      severity: 'warning',
      message: `${reasons.join('; ')}; a higher \`requests\` under \`traffic\` allows more`,
    })
  }
  return notes
}
