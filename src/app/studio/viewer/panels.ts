import {
  type Content,
  causesOf,
  conditionOf,
  dataText,
  duration,
  explain,
  html,
  type Markup,
  sentenceOf,
  type TimelineLayout,
} from '../../../results/report/timeline/index.js'

export const LAYOUT: Markup = html`<div class="viewer">
  <div class="chapters" data-name="chapters" role="group" aria-label="Turning points"></div><p class="narration" data-name="narration" aria-live="polite"></p>
  <div class="tools">
    <span class="group"><button data-name="back">Step back</button><button data-name="play" class="primary">Play</button><button data-name="next">Step</button></span>
    <select data-name="speed" aria-label="Speed"><option value="0.3">slow</option><option value="1" selected>normal</option><option value="3">fast</option></select>
    <span class="group"><button data-name="out" aria-label="Zoom out">−</button><button data-name="in" aria-label="Zoom in">+</button><button data-name="all">All</button><button data-name="reset">Reset</button></span>
    <label><input type="checkbox" data-name="steps"> Space events evenly</label>
    <label data-name="routine-switch"><input type="checkbox" data-name="routine"> Show routine messages</label><span class="aside clock" data-name="clock"></span></div>
  <div class="stage" data-name="stage" tabindex="0" role="slider" aria-label="Timeline" aria-valuemin="0"><div data-name="picture"></div><div data-name="cursor"></div></div>
  <div class="overview" data-name="near"><span></span><div></div></div><div class="overview" data-name="far"><span></span><div></div></div>
  <div data-name="legend"></div>
  <div class="viewer-panels"><div class="why" data-name="why" tabindex="0" role="group" aria-label="Why it happened"></div>
    <div><div class="tools search"><input type="search" data-name="search" aria-label="Search events" placeholder="Search events"><span class="aside" data-name="found" role="status"></span></div>
      <div class="list" data-name="list" role="listbox" aria-label="Events" tabindex="0"><div></div></div></div>
    <div class="members" data-name="members" tabindex="0" role="group" aria-label="Members at the cursor"></div></div>
  <p class="aside" data-name="holds"></p><div class="tools" data-name="recording"></div>
  <details data-name="more"><summary>Keys, and the command that records this view</summary>
    <p class="aside">In the picture, ← and → step, Space plays, + and − zoom, Shift with ← and → moves the view, and 0 resets it. Ctrl with the wheel zooms too.</p><pre data-name="command"></pre></details></div>`

export const HINT =
  'Choose a turning point, or click an event to see why it happened. Drag in the picture to move through time, and in a strip below it to zoom.'

export function whyPanel(layout: TimelineLayout, event: number): Content {
  if (event < 0) return html`<p class="aside">No event is recorded before the cursor.</p>`
  const [, ...causes] = causesOf(layout, event)
  const links = causes.map(cause => {
    const before = layout.timeOf(event) - layout.timeOf(cause)
    return html`<li><button data-event="${cause}">${sentenceOf(layout, cause)}${before > 0 && html` <span class="aside">${duration(before)} earlier</span>`}</button></li>`
  })
  return html`<p><b>${sentenceOf(layout, event)}</b></p><p>${explain(layout, event)}</p>${causes.length > 0 && html`<p class="aside">This follows from:</p><ol>${links}</ol>`}`
}

export function membersPanel(layout: TimelineLayout, event: number): Markup {
  const { lanes, round } = layout.timeline
  const hasLog = layout.timeline.changes.some(({ log }) => log)
  const titles = ['member', 'state', ...(round === '' ? [] : [round, 'log', 'commit'].slice(0, hasLog ? 3 : 1))]
  const rows = lanes.map(({ name, kind, parent }, lane) => {
    const state = layout.stateAt(lane, event)
    const words = [
      state.serving && '★',
      state.role,
      (state.run !== 'up' || !state.role) && (state.phase || (state.run === 'empty' ? 'no pod' : state.run)),
    ].filter(Boolean)
    const numbers = [state.round, state.log, state.commit]
      .slice(0, titles.length - 2)
      .map(n => html`<td>${state.role && !parent ? (n ?? '') : ''}</td>`)
    const condition = [conditionOf(state, name), state.isAtRisk && dataText(state, layout.timeline)]
      .filter(Boolean)
      .join('; ')
    const below = condition !== '' && html`<tr class="condition"><td colspan="${titles.length}">${condition}</td></tr>`
    return (
      (kind === 'member' || kind === 'host') &&
      html`<tr><th scope="row">${name}</th><td>${words.join(' ')}</td>${numbers}</tr>${below}`
    )
  })
  return html`<table><thead><tr>${titles.map(title => html`<th scope="col">${title}</th>`)}</tr></thead><tbody>${rows}</tbody></table>`
}
