/** Objects of finished jobs are used again, because V8 allocates each time and handle of a new object separately. */
import type { World } from '../world/world.js'
import type { Job } from './state.js'

declare module '../world/state.js' {
  interface Tools {
    /** Their contents have no meaning. */
    readonly spareJobs: Job[]
  }
}

/**
 * The first value of times and handles. V8 stores a fraction as a double. A field that began as an integer would change
 * its layout at the first large value, and all handlers would be compiled again.
 */
export const unset = -0.5

/** Returns a job whose fields the caller must all set. */
export const spareJob = (world: World): Job =>
  world.tools.spareJobs.pop() ?? {
    request: 0,
    serial: 0,
    where: unset,
    order: null,
    task: null,
    demand: unset,
    handle: unset,
    began: unset,
    queuedAt: unset,
  }

/** Optional fields cannot be reset, so jobs that have them are not used again. */
export function recycle(world: World, job: Job): void {
  if (job.called === undefined && job.held === undefined) append(world.tools.spareJobs, job)
}

/** The entry that keeps the slot of a job during its calls. A spread would give it another layout than other jobs. */
export function slotHolderOf(world: World, job: Job): Job {
  const holder = spareJob(world)
  holder.request = job.request
  holder.serial = job.serial
  holder.where = job.where
  holder.order = job.order
  holder.task = job.task
  holder.demand = job.demand
  holder.handle = -1
  holder.began = job.began
  holder.queuedAt = job.queuedAt
  return holder
}

/** Like `push`, which V8 stops inlining once it has seen both an array that was never used and one with objects. */
export function append(jobs: Job[], job: Job): void {
  jobs[jobs.length] = job
}
