import { MINUTE, printDuration, SECOND } from '../../../base/units/index.js'
import type { LaneState, OutageDetail, Stretch, Timeline } from '../../index.js'
import { namesLeader } from '../../stored-text/index.js'
import { offsetText } from '../format/duration-text.js'
import { counted, duration } from '../format/numbers.js'
import { eventText } from '../trace/event-words.js'
import { Axis } from './axis.js'
import { faultIn, type TimelineLayout } from './layout.js'

export function titleOf({ title, service, trial, outage, focus }: Timeline): string {
  if (title !== undefined) return title
  if (outage === undefined) return `${service} during ${duration(focus[1] - focus[0])} in trial ${trial}`
  return outageTitle(service, { trial, ...outage })
}

export const outageTitle = (
  service: string,
  { trial, length, censored, isPartial }: Pick<OutageDetail, 'trial' | 'length' | 'censored'> & { isPartial?: boolean },
): string =>
  `${service} is ${isPartial ? 'partly ' : ''}down for ${censored ? 'at least ' : ''}${duration(length)} in trial ${trial}`

/** An event in one line. */
export function sentenceOf(layout: TimelineLayout, event: number): string {
  const { kind, lane, peer = lane, fate } = layout.events[event]
  const text = eventText(kind, layout.events[event].text)
  const name = layout.nameOf(lane)
  const other = layout.nameOf(peer)
  const isCounterexample = layout.timeline.trial === 0
  const s = layout.timeline.lanes[lane].kind === 'clients' ? '' : 's'
  switch (kind) {
    case 'send':
      return `${name} send${s} “${text}” to ${other}${fate === 'lost' || fate === 'cut' || fate === 'down' ? ' (lost)' : ''}`
    case 'receive':
      return `${name} receive${s} “${text}” from ${other}`
    case 'held':
      return `“${text}” from ${other} waits for ${name}`
    case 'dropped':
      return `“${text}” from ${other} is lost at ${name}`
    case 'timer':
      return `${name}: ${text} fires`
    case 'status':
      return isCounterexample || namesLeader(text) ? `${name}: ${text}` : `${name} is now ${text}`
    case 'commit':
    case 'apply':
      return `${name}: ${text}`
    case 'fault':
    case 'repair':
      return text
    default:
      return layout.timeline.lanes[lane].kind === 'service' ? text : `${name} ${text}`
  }
}

/** What is wrong with a member; empty if nothing is. */
export function conditionOf({ faults = [], suspectedBy = [], cutFrom = [] }: LaneState, name: string): string {
  const listed = (words: string, names: readonly string[]): string[] =>
    names.length > 0 ? [`${words} ${names.join(', ')}`] : []
  return [
    ...faults.map(label => faultIn(name, label)),
    ...listed('suspected by', suspectedBy),
    ...listed('cut off from', cutFrom),
  ].join('; ')
}

export function originText({ origin, trial }: Timeline): string {
  if (origin === 0) return `Time 0 is the start of trial ${trial}.`
  return `Time 0 is ${duration(Math.abs(origin))} ${origin < 0 ? 'before' : 'after'} the start of trial ${trial}.`
}

/** Which stretches a timeline holds. */
export function coverageText(timeline: Timeline): string {
  const { holds, detailed, origin, hidden, events, trial, lanes } = timeline
  if (trial === 0)
    return 'The picture leaves out routine writes to disk, lost messages, and steps that repeat after the last fault.'
  const time = (at: number): string =>
    at === origin ? '0' : (at < origin ? '−' : '+') + duration(Math.abs(at - origin))
  const span = ([from, to]: Stretch): string => `from ${time(from)} to ${time(to)}`
  const messages = events.some(({ kind }) => kind === 'send')
    ? `, and messages ${detailed.map(span).join(' and ')}`
    : ''
  const others = hidden === 0 ? '' : ` It leaves out ${counted(hidden, 'member')}.`
  const isChosen = lanes.some(({ kind }, lane) => lane > 0 && (kind === 'service' || kind === 'host'))
  const chosen = isChosen
    ? ' A pod, or a member of a dependency, has a row only if it is involved in the period that the picture shows at first.'
    : ''
  return `${originText(timeline)} This timeline holds ${counted(events.length, 'event')}: faults and states ${span(holds)}${messages}.${chosen}${others}`
}

/** The command that records all messages of a stretch. */
export const recordCommand = ({ command }: Timeline, [from, to]: Stretch): string =>
  `${command} --from ${printDuration(Math.floor(from))} --to ${printDuration(Math.ceil(to))} --format html -o timeline.html`

/** The time of an event. Far from the origin, fractions of a second matter only between messages. */
export function timeOfEvent(layout: TimelineLayout, event: number): string {
  if (layout.timeline.trial === 0) return `step ${layout.timeline.events[event]?.step ?? new Axis(layout).of(event)}`
  const at = layout.timeOf(event)
  const offset = at - layout.timeline.origin
  const isExact = Math.abs(offset) < MINUTE || (layout.arrows.length > 0 && layout.isDetailed(at, at))
  return offsetText(isExact ? offset : Math.round(offset / SECOND) * SECOND)
}
