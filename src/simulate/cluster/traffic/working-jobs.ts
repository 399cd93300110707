/**
 * The jobs in the slots of a member, oldest first. A member may have thousands. Those that end are mostly the oldest, after
 * a timeout or a fixed time of work, or else the newest, beside jobs that hang. So both functions work from the nearer end.
 */
import type { Job } from './state.js'

/** The index of the job with this number, or -1. A holder keeps the slot of a job during its calls, and has no end scheduled. */
export function indexOfJob(jobs: readonly Job[], serial: number, isHolder: boolean): number {
  for (let first = 0, last = jobs.length - 1; first <= last; first++, last--) {
    if (jobs[first].serial === serial && jobs[first].handle < 0 === isHolder) return first
    if (jobs[last].serial === serial && jobs[last].handle < 0 === isHolder) return last
  }
  return -1
}

/** `shift` costs about as much as moving this many jobs. */
const COST_OF_SHIFT = 16

export function removeJob(jobs: Job[], place: number): void {
  if (place + COST_OF_SHIFT < jobs.length - place) {
    for (let i = place; i > 0; i--) jobs[i] = jobs[i - 1]
    jobs.shift()
  } else {
    for (let i = place + 1; i < jobs.length; i++) jobs[i - 1] = jobs[i]
    jobs.pop()
  }
}
