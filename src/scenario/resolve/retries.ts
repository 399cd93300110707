import type { ServiceEntry } from '../language/services.js'
import type { WorkloadEntry } from '../language/watchers.js'
import type { Service, Workload } from '../scenario.js'
import type { Reading } from '../shape/reading.js'
import { type Machines, settingsByNode } from './balancer.js'

export type WrittenRetries = Pick<WorkloadEntry['value'], 'retries' | 'back-off' | 'retry-budget' | 'deadline'>

/** The back-off and the retry budget of a workload or a call. */
export function retryingOf(written: WrittenRetries): Pick<Workload, 'backOff' | 'retryBudget'> {
  const { retries, 'back-off': backOff, 'retry-budget': budget } = written
  return retries === 0
    ? {}
    : { ...(backOff !== null && { backOff: backOff.value }), ...(budget !== null && { retryBudget: budget.value }) }
}

/** The share of errors of each member, or the one share of a service without members; absent if there are none. */
export function errorsOf(
  written: ServiceEntry['value']['errors'],
  members: readonly number[],
  machines: Machines,
  reading: Reading,
): Pick<Service, 'errors'> {
  if (written === null) return {}
  const { value } = written
  const told = typeof value === 'number' ? null : settingsByNode(value, new Set(members), machines, reading)
  const errors = (members.length === 0 ? [-1] : members).map(n =>
    typeof value === 'number' ? value : (told?.get(n) ?? 0),
  )
  return errors.some(share => share > 0) ? { errors } : {}
}
