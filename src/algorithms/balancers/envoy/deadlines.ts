/** An earliest-deadline-first schedule (edf_scheduler.h). Each entry is due 1/weight after it was added. */
export interface EdfSchedule {
  time: number
  order: number
  readonly entries: Entry[]
}

interface Entry {
  host: number
  deadline: number
  order: number
}

/** Added to the weights at the start, so that rounding does not make multiples of each other equal. */
const epsilon = 1e-13

/**
 * A schedule as it is after some picks (`EdfScheduler::createWithPicks`). Each entry gets its share of the picks,
 * rounded down, and the remaining picks are made one by one.
 */
export function newSchedule(hosts: readonly number[], weightOf: (host: number) => number, picks: number): EdfSchedule {
  const schedule: EdfSchedule = { time: 0, order: hosts.length, entries: [] }
  if (hosts.length === 0) return schedule
  const count = picks % 429_496_729
  const total = hosts.reduce((sum, host) => sum + (weightOf(host) + epsilon), 0)
  let made = 0
  for (const [order, host] of hosts.entries()) {
    const weight = weightOf(host) + epsilon
    let had = Math.floor((weight * count) / total)
    if (had > 0 && had / weight >= count / total) had--
    schedule.entries.push({ host, deadline: (had + 1) / weight, order })
    schedule.time = Math.max(schedule.time, had / weight)
    made += had
  }
  for (; made < count; made++) nextDue(schedule, weightOf)
  return schedule
}

/**
 * Takes the host that is due first; of equal ones, the one that was added first. The host is added again with its
 * present weight.
 */
export function nextDue(schedule: EdfSchedule, weightOf: (host: number) => number): number {
  const due = schedule.entries.reduce((best, entry) =>
    entry.deadline < best.deadline || (entry.deadline === best.deadline && entry.order < best.order) ? entry : best,
  )
  schedule.time = due.deadline
  due.deadline = schedule.time + 1 / weightOf(due.host)
  due.order = schedule.order++
  return due.host
}
