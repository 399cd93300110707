import { printDuration } from '../../../base/units/index.js'
import type { OutageRef, RunResult, ServiceResult, Timeline } from '../../index.js'
import { aside, code, named, table } from '../document/html-elements.js'
import { type Content, dataBlock, html, type Markup } from '../drawing/markup.js'
import { trialCommand } from '../format/trace-command.js'
import { downtimeOfOutage } from '../run/causes.js'
import { Axis } from '../timeline/axis.js'
import { chaptersOf } from '../timeline/chapters.js'
import { outageCause } from '../timeline/explanations.js'
import { Frame } from '../timeline/frame.js'
import { TimelineLayout } from '../timeline/layout.js'
import { legendOf } from '../timeline/marks.js'
import { picture } from '../timeline/picture.js'
import { coverageText, outageTitle, recordCommand, timeOfEvent, titleOf } from '../timeline/sentences.js'

/**
 * A still picture with its table, for paper and for readers without scripts. The viewer takes its place on screen. With an
 * anchor, the viewer keeps its view in the address.
 */
export function timelineFigure(timeline: Timeline, anchor?: string): Markup {
  const layout = new TimelineLayout(timeline)
  const axis = new Axis(layout)
  const rows = chaptersOf(layout).map(({ from, decided = from, title, text }) => [
    timeOfEvent(layout, decided),
    text === '' ? title : `${title}. ${text}`,
  ])
  const command = timeline.command !== '' && [
    aside('This command records this part of the trial with all its messages:'),
    code(recordCommand(timeline, timeline.focus)),
  ]
  const cause = outageCause(layout)
  return html`${
    cause !== '' &&
    html`<p>${withNames(
      cause,
      timeline.lanes.map(({ name }) => name),
    )}</p>`
  }<div class="timeline"${anchor !== undefined && html` data-anchor="${anchor}"`}><div class="still">
    <div class="scroll" tabindex="0">${picture(new Frame(axis, axis.focus, 800))}</div>
    <p class="aside legend">${legendOf(timeline).map(entry => html`<span>${entry}</span>`)}</p>
    ${table({ titles: ['time', 'event'], rows })}${aside(coverageText(timeline))}${command}</div>${dataBlock('timeline', timeline)}</div>`
}

/** Sets the words of a text that are names in code type. The article in `needs a ready pod` is not a name. */
const withNames = (text: string, names: readonly string[]): Content =>
  text.split(/( a (?=ready|single)| |[(),;:]|\.(?= |$))/).map(word => (names.includes(word) ? named(word) : word))

export const timelineTitle = (timeline: Timeline): Content => withNames(titleOf(timeline), [timeline.service])

type OutagePlace = Pick<OutageRef, 'trial' | 'start'>

/** The same in every page of a result. The fingerprint tells the results of one page apart. */
const anchorOf = ({ fingerprint }: RunResult, service: string, { trial, start }: OutagePlace): string =>
  `outage-${encodeURIComponent(service)}-${trial}-${start}-${fingerprint.slice(0, 6)}`

/** The address of the timeline of one of the longest outages of a service, within the page of its run. */
export const outageLink = (result: RunResult, service: string, outage: OutagePlace): string =>
  `#${anchorOf(result, service, outage)}`

/**
 * Timelines of which the first is open. A link leads to the first with a split vote. The other long outages
 * of the `listed` services appear when their links are followed.
 */
export function timelineFigures(
  all: readonly Timeline[],
  result: RunResult,
  listed: readonly ServiceResult[],
): { readonly figures: Content; readonly further: Content; readonly links: Content } {
  const split = all.findIndex(one => chaptersOf(new TimelineLayout(one)).some(({ isSplitVote }) => isSplitVote))
  const anchors = all.map(({ service, trial, origin }) => anchorOf(result, service, { trial, start: origin }))
  const figures = all.map(
    (timeline, i) => html`<details class="large"${i === 0 && ' open'}>
      <summary>${timelineTitle(timeline)}${i === split && ', with a split vote'}</summary><div id="${anchors[i]}">${timelineFigure(timeline, anchors[i])}</div></details>`,
  )
  return {
    figures,
    further: listed.map(service => furtherOutages(result, service, anchors)),
    links: split >= 0 && html`<p class="tools"><a href="#${anchors[split]}">Watch a split vote ↓</a></p>`,
  }
}

/** Each has the command that draws it. A page with the simulator draws it instead, so no page carries its events. */
function furtherOutages(result: RunResult, { id: service, outages }: ServiceResult, drawn: readonly string[]): Content {
  return outages.worst.map((outage, i) => {
    const { trial, start, length } = outage
    const anchor = anchorOf(result, service, outage)
    const isWorstOfTrial = outages.worst.findIndex(other => other.trial === trial) === i
    const stretch = isWorstOfTrial ? [] : ['--from', printDuration(start), '--to', printDuration(start + length)]
    const command = trialCommand(result.scenario, trial, service, [...stretch, '-o', 'outage.html'])
    return (
      !drawn.includes(anchor) &&
      html`<div class="further-outage" id="${anchor}"><h3>${withNames(outageTitle(service, { ...outage, isPartial: downtimeOfOutage(outage) < length }), [service])}</h3>
        <div data-name="timeline-of"><p role="status" data-name="status"></p>${aside('This command draws the timeline of this outage:')}${code(command)}</div>${dataBlock('outage', { service, trial, start, length })}</div>`
    )
  })
}
