import type { QueueResult, RunResult } from '../../index.js'
import { figure, named } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { counted, duration } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { emptyText, loadText, peopleText, waitText } from '../run/queue-facts.js'

/** Crews and stocks of spares, with the waits for them. */
export function queueTable({ crews = [], spares = [] }: RunResult): Content {
  const all = [
    ...crews.map(queue => ({
      queue,
      name: html`the crew ${named(queue.id)}`,
      size: peopleText(queue),
      use: loadText(queue),
    })),
    ...spares.map(queue => ({
      queue,
      name: html`a spare of ${named(queue.id)}`,
      size: counted(queue.count, 'spare'),
      use: emptyText(queue),
    })),
  ]
  if (all.length === 0) return null
  const slowest = all.reduce((a, b) => (b.queue.meanWait > a.queue.meanWait ? b : a))
  const waits = ({ jobs, delayed, meanWait, longestWait }: QueueResult): string[] => [
    jobs === 0 ? '' : percent(delayed, jobs),
    waitText(meanWait),
    waitText(longestWait),
  ]
  return figure(
    {
      finding:
        slowest.queue.meanWait === 0
          ? 'No job had to wait'
          : html`A job waits ${duration(slowest.queue.meanWait)} for ${slowest.name} on average`,
      titles: ['waiting for', 'size', 'use', 'jobs that queue', 'mean wait', 'longest wait'],
      rows: all.map(({ queue, name, size, use }) => [name, size, use, ...waits(queue)]),
    },
    null,
  )
}
