import type { Service, Workload } from '../../../scenario/index.js'
import type { RequestState, RequestTask } from './state.js'

/** Whether `taskOf` may return data for a request of this workload. */
export const hasTasks = ({ cancel, classes, arrivals, forwarded }: Workload, { calls, cache }: Service): boolean =>
  cancel === true ||
  forwarded === true ||
  classes !== undefined ||
  arrivals?.kind === 'replay' ||
  calls !== undefined ||
  cache !== undefined

/** Returns the data that a request carries to its member, or null when there is none. */
export function taskOf(workload: Workload, service: Service, request: RequestState): RequestTask | null {
  const deadline = workload.cancel === true ? request.deadline : -1
  if (service.calls !== undefined || service.cache !== undefined) return taskWithKey(service, request, deadline)
  const { class: of, work } = request
  return of < 0 && work < 0 && deadline < 0 ? null : { kind: 'task', class: of, work, deadline }
}

/** The fields are listed for each case, because spreading objects takes several times as long. */
function taskWithKey({ calls, cache }: Service, request: RequestState, deadline: number): RequestTask {
  const { class: of, work, key } = request
  if (calls === undefined) return { kind: 'task', class: of, work, deadline, key }
  const context = { key, deadline }
  if (cache === undefined) return { kind: 'task', class: of, work, deadline, context }
  return { kind: 'task', class: of, work, deadline, context, key }
}
