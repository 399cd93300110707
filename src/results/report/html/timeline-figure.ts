import type { Timeline } from '../../index.js'
import { aside, code, table } from '../document/html-elements.js'
import { type Content, dataBlock, html, type Markup } from '../drawing/markup.js'
import { Axis } from '../timeline/axis.js'
import { chaptersOf } from '../timeline/chapters.js'
import { Frame } from '../timeline/frame.js'
import { TimelineLayout } from '../timeline/layout.js'
import { legendOf } from '../timeline/marks.js'
import { picture } from '../timeline/picture.js'
import { coverageText, recordCommand, timeText } from '../timeline/sentences.js'

/** A still picture with its table, for paper and for readers without scripts. The viewer takes its place on screen. */
export function timelineFigure(timeline: Timeline): Markup {
  const layout = new TimelineLayout(timeline)
  const axis = new Axis(layout)
  const rows = chaptersOf(layout).map(({ from, decided = from, title, text }) => [
    timeText(layout, decided),
    text === '' ? title : `${title}. ${text}`,
  ])
  const command = timeline.command !== '' && [
    aside('This command records a stretch with all its messages:'),
    code(recordCommand(timeline, timeline.focus)),
  ]
  return html`<div class="timeline"><div class="still">
    <div class="scroll" tabindex="0">${picture(new Frame(axis, axis.focus, 800))}</div>
    <p class="aside legend">${legendOf(timeline).map(entry => html`<span>${entry}</span>`)}</p>
    ${table({ titles: ['time', 'event'], rows })}${aside(coverageText(timeline))}${command}</div>${dataBlock('timeline', timeline)}</div>`
}

/** Timelines of which the first is open, and the first with a split vote. Links lead to those two. */
export function timelineFigures(
  all: readonly Timeline[],
  id: string,
): { readonly figures: Content; readonly links: Content } {
  const split = all.findIndex(one =>
    chaptersOf(new TimelineLayout(one)).some(({ title }) => title.startsWith('Split vote')),
  )
  const figures = all.map(
    (timeline, i) => html`<details class="large" id="watch-${id}-${i}"${(i === 0 || i === split) && ' open'}>
      <summary>${timeline.title}${i === split && ', with a split vote'}</summary>${timelineFigure(timeline)}</details>`,
  )
  const link = (i: number, what: string): Content => i >= 0 && html`<a href="#watch-${id}-${i}">Watch ${what} ↓</a>`
  return {
    figures,
    links: all.length > 0 && html`<p class="tools">${link(0, 'the worst outage')}${link(split, 'a split vote')}</p>`,
  }
}
