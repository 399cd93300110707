import { byPhase } from '../../../base/units/index.js'
import type { CauseShare, PhaseTimes } from '../../../results/index.js'
import type { Plan } from '../../cluster/index.js'
import type { OutageRecord } from '../../tallies/index.js'

/** The downtime of outages or trials by phase. */
export function phasesOf(charged: readonly Pick<OutageRecord, 'charges'>[]): PhaseTimes {
  const times: { -readonly [Phase in keyof PhaseTimes]: number } = byPhase(() => 0)
  for (const { charges } of charged)
    for (const { phase, downtime } of charges) times[phase] = (times[phase] ?? 0) + downtime
  return times
}

export const phasesOfOutage = (record: OutageRecord): PhaseTimes => phasesOf([record])

/** The causes of one outage, largest share first. */
export function causesOfOutage(plan: Plan, record: OutageRecord): CauseShare[] {
  const byCause = new Map<number, number>()
  for (const { cause, downtime } of record.charges) byCause.set(cause, (byCause.get(cause) ?? 0) + downtime)
  return [...byCause]
    .sort((a, b) => b[1] - a[1] || a[0] - b[0])
    .map(([cause, downtime]) => ({ ...plan.causes[cause], downtime, outages: 1 }))
}
