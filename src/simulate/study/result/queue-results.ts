import { openTimeUntil } from '../../../base/units/index.js'
import type { QueueResult, RunResult } from '../../../results/index.js'
import type { QueueSummary } from '../../tallies/index.js'
import { trialCount } from '../estimates/batch.js'
import { type StudyTrials, total } from '../run/study-trials.js'

/** The load and the waits of each crew and each stock of spares. */
export function queueResults({ plan, trials }: StudyTrials): Pick<RunResult, 'crews' | 'spares'> {
  const { crews, spares, horizon } = plan.scenario
  const of = (key: 'crews' | 'spares'): (readonly QueueSummary[])[] => trials.map(trial => trial[key]!)
  const ofCrews = crews && of('crews')
  const ofSpares = spares && of('spares')
  const usedIn = (queues: readonly QueueSummary[]): number => total(queues, ({ used }) => used) / trialCount(trials)
  return {
    ...(crews && {
      crews: crews.map(({ id, count, hours }, c) => {
        const queues = ofCrews!.map(all => all[c])
        const open = hours === undefined ? horizon : openTimeUntil(hours, horizon)
        return {
          id,
          count,
          ...(hours && { hours: hours.text }),
          load: open && usedIn(queues) / (count * open),
          ...waitsOf(queues),
        }
      }),
    }),
    ...(spares && {
      spares: spares.map(({ id, count }, i) => {
        const queues = ofSpares!.map(all => all[i])
        return { id, count, empty: usedIn(queues) / horizon, ...waitsOf(queues) }
      }),
    }),
  }
}

/** By Little's law, the mean wait is the time in the queue divided by the arrivals. That needs no complete waits. */
function waitsOf(queues: readonly QueueSummary[]): Omit<QueueResult, 'id' | 'count'> {
  const jobs = total(queues, queue => queue.jobs)
  const most = (key: keyof QueueSummary): number => queues.reduce((found, queue) => Math.max(found, queue[key]), 0)
  return {
    jobs,
    delayed: total(queues, ({ delayed }) => delayed),
    meanWait: jobs && total(queues, ({ waiting }) => waiting) / jobs,
    longestWait: most('longestWait'),
    longestQueue: most('longestQueue'),
  }
}
