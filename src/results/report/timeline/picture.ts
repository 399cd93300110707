import { displayWidth } from '../../../base/diagnostics/index.js'
import type { Stretch, Timeline } from '../../index.js'
import { html, type Markup } from '../drawing/markup.js'
import { hatch, inPage, onPaper, type Palette } from '../drawing/palette.js'
import { counted } from '../format/numbers.js'
import { cut, wrap } from '../format/width.js'
import { Axis } from './axis.js'
import { outageCause } from './explanations.js'
import { BAND, DATA_BAND, Frame, LETTER, TOP } from './frame.js'
import { Labels, shortened } from './labels.js'
import { type Band, countWhile, TimelineLayout } from './layout.js'
import { arrowShapes, eventMarks, legendOf } from './marks.js'
import { originText, titleOf } from './sentences.js'

/**
 * The lanes of a view. The number of shapes is bounded by the pixels, however many events there are.
 *
 * @param labelsId the id of the group of labels, by which the layer of the cursor repeats them
 */
export function picture(frame: Frame, colour: Palette = inPage, labelsId?: string): Markup {
  const { width, height, left, axis } = frame
  const { roles, conditions, data, timeline } = axis.layout
  const labels = new Labels(frame, colour)
  // These labels come first, so that they displace others.
  const losses = lossShapes(frame, colour, labels)
  const lanes = timeline.lanes.map((_, lane) => {
    const y = frame.y(lane)
    const above = visible(frame, roles[lane]).map(({ x, length, label, tone }) => {
      labels.within(label, x + 9, y - 5, length - 10, 'ink', `${tone}-wash`)
      const fill =
        length < 3 && tone !== 'faint' ? colour(tone) : tone === 'bad' ? 'url(#hatch)' : colour(`${tone}-wash`)
      return html`<rect x="${x}" y="${y - BAND}" width="${Math.max(1.5, length - (length > 20 ? 1 : 0))}" height="${BAND}" fill="${fill}"/>`
    })
    const below = visible(frame, conditions[lane]).map(({ x, length, label, tone }) => {
      labels.within(label, x + 7, y + 14, length - 8, tone, 'paper')
      return html`<rect x="${x}" y="${y}" width="${Math.max(1.5, length)}" height="2.5" fill="${colour(tone)}"/>`
    })
    const copies = visible(frame, data[lane] ?? []).map(({ x, length, label, tone }) => {
      labels.within(label, x + 9, y - BAND - 4, length - 10, 'ink', `${tone}-wash`)
      return html`<rect x="${x}" y="${y - BAND - DATA_BAND - 1}" width="${Math.max(1.5, length - 1)}" height="${DATA_BAND}" fill="${colour(`${tone}-wash`)}"/>`
    })
    return html`${nameOf(frame, lane, colour)}
      ${copies}${above}<path d="M${left} ${y}H${width}" stroke="${colour('rule')}"/>${below}`
  })
  const marks = eventMarks(frame, colour, labels)
  const arrows = arrowShapes(frame, colour, labels)
  return html`<svg role="img" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-size="11" fill="${colour('ink')}">
    <title>${titleOf(timeline)}</title>${unrecorded(frame, colour)}${ticks(frame, colour, TOP - 4, height)}${lanes}${losses}${arrows}${marks}${labelsId === undefined ? labels.all : html`<g id="${labelsId}">${labels.all}</g>`}</svg>`
}

/** The lost writes, in the band of data of the member that acknowledged them. A dashed line leads to their loss. */
function lossShapes(frame: Frame, colour: Palette, labels: Labels): Markup[] {
  const { axis, view } = frame
  return (axis.layout.timeline.losses ?? []).flatMap(({ lane, during, at, writes }) => {
    const places = [...during, at].map(time => axis.positionAt(time))
    if (places[2] < view[0] || places[0] > view[1]) return []
    const [from, to, lost] = places.map(place => frame.clamp(frame.scale(place)))
    const y = frame.y(lane) - BAND - DATA_BAND - 1
    const text = `${writes === 0 ? 'writes' : writes < 1 ? 'under 1 write' : counted(Math.round(writes), 'write')} lost`
    const fits = to - from > text.length * LETTER + 10
    labels.put(
      text,
      fits ? from + 9 : Math.max(to, from + 3) + 4,
      y + 11,
      fits ? 'paper' : 'bad',
      fits ? 'bad' : 'paper',
    )
    return html`<rect x="${from}" y="${y}" width="${Math.max(3, to - from)}" height="${DATA_BAND}" fill="${colour('bad')}"/>
      <path d="M${to} ${y}H${lost}V${frame.y(0)}" fill="none" stroke="${colour('bad')}" stroke-dasharray="2 3"/>`
  })
}

/** The name of a lane, joined to its service by a line. The names of culprits have the colour of failures. */
function nameOf(frame: Frame, lane: number, colour: Palette): Markup {
  const { name, kind, parent, culprit } = frame.axis.layout.timeline.lanes[lane]
  const x = frame.indent(lane)
  const y = frame.y(lane)
  const branch =
    parent !== undefined &&
    html`<path d="M${Math.min(x - 7, frame.indent(parent) + 2)} ${frame.y(parent)}V${y - 8}H${x - 2}" fill="none" stroke="${colour('rule')}"/>`
  return html`${branch}<text x="${x}" y="${y - 4}" font-size="12" font-weight="${kind === 'service' ? 700 : 400}" fill="${colour(culprit ? 'bad' : 'ink')}">${shortened(name, Math.floor((frame.left - x - 4) / 7))}</text>`
}

/** The bands of a view. Of those within two pixels only one is kept, and one more if it is a failure. */
function visible(frame: Frame, bands: readonly Band[]): (Band & { readonly x: number; length: number })[] {
  const { axis, view } = frame
  const found: ReturnType<typeof visible> = []
  let i = countWhile(bands.length, b => axis.of(bands[b].to) <= view[0])
  for (; i < bands.length && axis.of(bands[i].from) <= view[1]; i++) {
    const x = frame.clamp(frame.x(bands[i].from))
    const end = frame.clamp(frame.x(bands[i].to))
    const last = found.at(-1)
    const isSliver = last !== undefined && end - x < 2 && x - last.x - last.length < 1
    if (isSliver && last.tone === bands[i].tone) {
      found[found.length - 1] = {
        ...last,
        length: end - last.x,
        label: end - frame.x(last.to) < 6 ? last.label : commonPart(last.label, bands[i].label),
      }
    } else if (isSliver && last.length < 2 && bands[i].tone !== 'bad') {
      last.length = end - last.x
    } else {
      found.push({ ...bands[i], x, length: end - x })
    }
  }
  // Narrow bands are widened, so they must lie on top.
  return found.sort((a, b) => Number(a.length < 3) - Number(b.length < 3))
}

/** `candidate` for many terms as a candidate. */
const commonPart = (one: string, other: string): string => (one === other ? one : one.split(' · ')[0])

function ticks(frame: Frame, colour: Palette, top: number, bottom: number): Markup[] {
  const { axis, view, left, width } = frame
  let free = 0
  return axis.ticks(view, Math.max(3, (width - left) / 110)).map(({ at, label }) => {
    const x = frame.scale(at)
    const half = (displayWidth(label) * LETTER) / 2
    const fits = x - half >= free && x + half <= width
    if (fits) free = x + half + 8
    return html`<path d="M${x} ${top}V${bottom}" stroke="${colour('rule')}" opacity=".6"/>
      ${fits && html`<text x="${x}" y="12" text-anchor="middle" fill="${colour('faint')}">${label}</text>`}`
  })
}

/** Shades the times without recorded messages, which would otherwise look like silence. */
function unrecorded(frame: Frame, colour: Palette): Markup[] {
  const { axis, height } = frame
  const { detailed, holds, trial, round } = axis.layout.timeline
  if (trial === 0 || (round === '' && axis.layout.arrows.length === 0)) return []
  const edges = [holds[0], ...detailed.flat(), holds[1]].map(time => frame.clamp(frame.scale(axis.positionAt(time))))
  return edges.flatMap((x, i) => {
    const length = edges[i + 1] - x
    if (i % 2 === 1 || length < 2) return []
    return html`<rect x="${x}" y="${TOP}" width="${length}" height="${height - TOP}" fill="${colour('panel')}"/>
      ${length > 150 && html`<text x="${x + length / 2}" y="${height - 4}" text-anchor="middle" font-style="italic" fill="${colour('faint')}">messages not recorded</text>`}`
  })
}

/** A strip with failures, the density of events, and the view within it. */
export function overviewPicture(frame: Frame, view: Stretch): Markup {
  const { axis, left, width, scale } = frame
  const { roles } = axis.layout
  const row = 24 / roles.length
  const failures = roles.map((bands, lane) =>
    visible(frame, bands)
      .filter(({ tone }) => tone === 'bad')
      .map(({ x, length }) => html`M${x} ${18 + lane * row}h${Math.max(2, length)}v${0.8 * row}H${x}z`),
  )
  const density: string[] = []
  for (let x = left; x < width; x += 3) {
    const count = axis.eventFrom(scale.invert(x + 3)) - axis.eventFrom(scale.invert(x))
    if (count > 0) density.push(`M${x + 1} 43v-${Math.min(24, 3 * (32 - Math.clz32(count)))}`)
  }
  const [from, to] = view.map(position => frame.clamp(scale(position)))
  return html`<svg aria-hidden="true" width="${width}" height="46" font-size="11">
    <rect x="${left}" y="16" width="${width - left}" height="28" fill="var(--panel)"/>${ticks(frame, inPage, 16, 44)}
    <path d="${density.join('')}" stroke="var(--faint)" stroke-width="2" opacity=".4"/><path d="${failures}" fill="var(--bad)" opacity=".7"/>
    <rect x="${from}" y="16" width="${Math.max(2, to - from)}" height="28" rx="2" fill="var(--accent)" fill-opacity=".14" stroke="var(--accent)" stroke-width="1.5"/></svg>`
}

const MOST_IN_FLIGHT = 60

/** What changes while scrubbing: the cursor, the messages under way, and the chain that led to the selected event. */
export function cursorLayer(
  frame: Frame,
  position: number,
  chain: readonly number[],
  veil: boolean,
  labelsId?: string,
): Markup {
  const { axis, width, height } = frame
  const { events } = axis.layout
  const x = frame.scale(position)
  const flying = frame.arrows([position, position]).filter(({ to }) => axis.of(to) > position)
  const dots = flying.slice(0, MOST_IN_FLIGHT).map(({ from, to, lane, peer }) => {
    const share = (position - axis.of(from)) / (axis.of(to) - axis.of(from))
    const y = frame.y(lane) + share * (frame.y(peer) - frame.y(lane))
    return html`<circle cx="${x}" cy="${y}" r="4" fill="var(--accent)"/>`
  })
  const links = chain.map((to, i) => {
    const { cause: from, lane: peer } = events[to]
    const cx = frame.x(to)
    const cy = frame.y(peer)
    const ring = cx === frame.clamp(cx) && html`<circle cx="${cx}" cy="${cy}" r="${i === 0 ? 9 : 5}"/>`
    if (from === undefined || cx < frame.left || frame.x(from) > width) return ring
    const [x1, y1, x2, y2] = frame.segment({ from, to, lane: events[from]?.lane ?? peer, peer, text: '', lost: false })
    return html`<path d="M${x1} ${y1}L${x2} ${y2}"/>${ring}`
  })
  // The labels of the picture are repeated on top, so that the lines of this layer do not strike through them.
  const labels = labelsId !== undefined && !veil && html`<use href="#${labelsId}" font-size="11"/>`
  return html`<svg aria-hidden="true" width="${width}" height="${height}">
    ${veil && html`<rect x="${frame.clamp(x)}" y="${TOP}" width="${width}" height="${height}" fill="var(--paper)" opacity=".8"/>`}
    ${x === frame.clamp(x) && html`<path d="M${x} ${TOP - 5}V${height}" stroke="var(--ink)"/>${dots}`}
    <g fill="none" stroke="var(--accent)" stroke-width="2.5">${links}</g>${labels}</svg>`
}

/** A picture for a document, with its title and legend. */
export function renderTimelineSvg(timeline: Timeline): string {
  const axis = new Axis(new TimelineLayout(timeline))
  const frame = new Frame(axis, axis.focus, 960)
  const hidden = timeline.events.some(({ routine }) => routine) ? ' Routine messages are not drawn.' : ''
  const lines = wrap(`${outageCause(axis.layout)} ${originText(timeline)}${hidden}`.trim(), 150)
  const top = 42 + 16 * lines.length
  const width = frame.width + 32
  const height = top + frame.height + 34
  const { text } =
    html`<svg xmlns="http://www.w3.org/2000/svg" role="img" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="Helvetica, Arial, sans-serif" font-size="12" fill="${onPaper('faint')}">
    <title>${titleOf(timeline)}</title>${hatch(onPaper)}<rect width="${width}" height="${height}" fill="${onPaper('paper')}"/>
    <text x="16" y="26" font-size="16" font-weight="700" fill="${onPaper('ink')}">${cut(titleOf(timeline), 100, '…')}</text>
    ${lines.map((line, i) => html`<text x="16" y="${44 + 16 * i}">${line}</text>`)}<g transform="translate(16 ${top})">${picture(frame, onPaper)}</g>
    <text x="16" y="${height - 12}">${legendOf(timeline).join('\u2003')}</text></svg>`
  return `${text}\n`
}
