import type { RunResult, ServiceResult, WorstOutage } from '../../index.js'
import { aside, figure, named } from '../document/html-elements.js'
import { cellBar } from '../drawing/inline-bars.js'
import { type Content, html } from '../drawing/markup.js'
import { offsetText } from '../format/duration-text.js'
import { counted, duration } from '../format/numbers.js'
import { causeText, eventText } from '../trace/event-words.js'
import { outageLink } from './timeline-figure.js'

const MOST_CAUSES = 2
/** If the shortest of the outages is longer than this share of the longest, their bars would look the same. */
const ALIKE = 0.8

/** The longest outages of a service. Each is a link to its timeline. */
export function longestOutages(service: ServiceResult, result: RunResult): Content {
  const { worst, lengths, count } = service.outages
  if (worst.length < 2) return null
  const longest = worst[0].length
  const shortest = worst[worst.length - 1].length
  const rows = worst.map(outage => {
    const { trial, start, length, censored, causes } = outage
    const place = `trial ${trial}, after ${duration(start)}`
    const text = (censored ? 'at least ' : '') + duration(length)
    const labels = causes.slice(0, MOST_CAUSES).map(({ label }) => causeText(label))
    return [
      html`<a href="${outageLink(result, service.id, outage)}">${place}</a>`,
      labels.join(', ') + (causes.length > MOST_CAUSES ? ` and ${causes.length - MOST_CAUSES} more` : ''),
      shortest < ALIKE * longest ? cellBar(text, length, longest) : text,
    ]
  })
  const usual = lengths !== null && `; the median of all ${counted(count, 'outage')} is ${duration(lengths.p50)}`
  const finding = html`The ${worst.length} longest outages of ${named(service.id)} last ${duration(shortest)} or more${count > worst.length && usual}`
  return figure({ finding, titles: ['outage', 'caused by', 'length'], rows }, null)
}

/** For a stored result whose trial cannot run again. */
export function storedOutage(outage: WorstOutage | undefined): Content {
  if (outage === undefined) return null
  const { service, length, trial, lines, start, omitted } = outage
  const rows = lines.map(({ at, subject, kind, text }) => [
    offsetText(at - start),
    eventText(kind, `${subject} ${text}`),
  ])
  const finding = html`${named(service)} is down for ${duration(length)} in trial ${trial}`
  return [
    figure({ finding, titles: ['time', 'event'], rows }, null),
    omitted > 0 && aside(`${counted(omitted, 'more event')} left out.`),
  ]
}
