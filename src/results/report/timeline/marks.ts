import type { Timeline, TimelineEvent } from '../../index.js'
import { gistOfMessage, stanceOfMessage } from '../../stored-text/index.js'
import { html, type Markup, trusted } from '../drawing/markup.js'
import type { Palette, Tone } from '../drawing/palette.js'
import { cut } from '../format/width.js'
import { BAND, type Frame, LETTER } from './frame.js'
import { type Labels, shortened } from './labels.js'
import type { Arrow } from './layout.js'

export function legendOf({ round, lanes, changes }: Timeline): string[] {
  const messages = round !== '' || lanes.some(({ kind }) => kind === 'clients') ? ['→ message', '× lost'] : []
  const protocol = round === '' ? [] : ['⇢ refusal', '★ serves', '◆ timer', '■ disk write']
  return [
    '▼ failure',
    '▲ recovery',
    ...messages,
    ...protocol,
    '● other event',
    ...(changes.some(({ data }) => data !== undefined) ? ['upper band: data'] : []),
    ...(lanes.some(({ culprit }) => culprit) ? ['red name: causes the outage'] : []),
  ]
}

/** With more arrows in a view they lose their labels, and then their heads. */
const MOST = { labelled: 60, arrows: 600 }

const tenth = (x: number): number => Math.round(x * 10) / 10

const TONES = { refuses: 'warn', grants: 'good', asks: 'accent' } as const

function toneOf({ lost, text }: Arrow): Tone {
  if (lost) return 'bad'
  const stance = stanceOfMessage(text)
  return stance === null ? 'faint' : TONES[stance]
}

const shortName = (text: string): string => cut(gistOfMessage(text), 24, '…')

export function arrowShapes(frame: Frame, colour: Palette, labels: Labels): Markup[] {
  const arrows = frame.arrows()
  if (arrows.length > MOST.arrows) return [crowd(frame, arrows, colour)]
  // Upright arrows lie on top of each other, so a label would not tell which one it names.
  const slanted = arrows.filter(({ from, to }) => frame.x(to) - frame.x(from) >= 4).length
  const isClear = arrows.length <= MOST.labelled && 3 * slanted >= arrows.length
  const paths = new Map<Tone, { lines: string; heads: string }>()
  for (const arrow of arrows) {
    const [x1, y1, x2, y2] = frame.segment(arrow).map(tenth)
    const tone = toneOf(arrow)
    const path = paths.get(tone) ?? { lines: '', heads: '' }
    paths.set(tone, path)
    path.lines += `M${x1} ${y1}L${x2} ${y2}`
    if (frame.x(arrow.to) <= frame.width)
      path.heads += `M${x2} ${y2}${arrow.lost ? 'm-3-3l6 6m0-6l-6 6' : head(x2 - x1, y2 - y1)}`
    if (!isClear || arrow.lost) continue
    const name = shortName(arrow.text)
    // Labels go into the gaps between lanes, beginning at the sender.
    const way = Math.sign(arrow.peer - arrow.lane)
    const gaps = Array.from(
      { length: Math.abs(arrow.peer - arrow.lane) },
      (_, i) => arrow.lane + way * i + Math.min(0, way),
    )
    gaps
      .flatMap(lane => [frame.y(lane + 1) - BAND - 10, frame.y(lane) + 14])
      .some(y => {
        const share = (y - y1) / (y2 - y1)
        return (
          share > 0 && share < 1 && labels.put(name, x1 + share * (x2 - x1) - 0.45 * LETTER * name.length, y + 3, tone)
        )
      })
  }
  return [...paths].map(
    ([tone, { lines, heads }]) =>
      html`<g stroke="${colour(tone)}" fill="${colour(tone)}" stroke-width="${tone === 'good' ? 1.8 : 1}">
        <path d="${trusted(lines)}" stroke-dasharray="${tone === 'warn' ? '5 3' : tone === 'bad' ? '2 3' : 'none'}" opacity="${tone === 'bad' || tone === 'faint' ? (isClear ? 0.7 : 0.3) : 1}"/>
        <path d="${trusted(heads)}" opacity="${isClear ? 1 : 0.5}"/></g>`,
  )
}

function head(dx: number, dy: number): string {
  const length = Math.sqrt(dx * dx + dy * dy) || 1
  const x = dx / length
  const y = dy / length
  return `l${tenth(-7 * x - 2.5 * y)} ${tenth(-7 * y + 2.5 * x)}l${tenth(5 * y)} ${tenth(-5 * x)}z`
}

/** One stroke for every three pixels, across the lanes that exchange messages there. */
function crowd(frame: Frame, arrows: readonly Arrow[], colour: Palette): Markup {
  const top = new Uint8Array(Math.ceil(frame.width / 3) + 1).fill(255)
  const bottom = new Uint8Array(top.length)
  for (const { from, lane, peer } of arrows) {
    const column = Math.round(frame.clamp(frame.x(from)) / 3)
    top[column] = Math.min(top[column], lane, peer)
    bottom[column] = Math.max(bottom[column], lane, peer)
  }
  const strokes = [...top].map((lane, c) => (lane === 255 ? '' : `M${3 * c} ${frame.y(lane)}V${frame.y(bottom[c])}`))
  return html`<path d="${trusted(strokes.join(''))}" stroke="${colour('faint')}" opacity=".25"/>`
}

const dot = (r: number): string => `m${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`

/** From the least important to the most, which is the one that is drawn where several meet. */
const MARKS: readonly {
  readonly kinds: readonly TimelineEvent['kind'][]
  readonly shape: string
  readonly tone: Tone
}[] = [
  { kinds: ['commit', 'apply', 'note', 'held', 'status'], shape: dot(2), tone: 'faint' },
  // A timer that changes no role.
  { kinds: [], shape: 'm0-3l3 3l-3 3l-3-3z', tone: 'faint' },
  { kinds: ['synced'], shape: 'm-3-3h6v6h-6z', tone: 'faint' },
  { kinds: ['timer'], shape: 'm0-4.5l4.5 4.5l-4.5 4.5l-4.5-4.5z', tone: 'warn' },
  { kinds: ['vote', 'suspect', 'trust'], shape: dot(3.5), tone: 'accent' },
  { kinds: ['repair', 'start', 'up'], shape: 'm0-5l5 9h-10z', tone: 'good' },
  { kinds: ['fault', 'stop', 'down', 'broken'], shape: 'm0 6l5.5-10h-11z', tone: 'bad' },
]
const RANKS = new Map(MARKS.flatMap(({ kinds }, rank) => kinds.map(kind => [kind, rank])))
const CELL = 6

export function eventMarks(frame: Frame, colour: Palette, labels: Labels): Markup[] {
  const { axis, view } = frame
  const { events, lanes } = axis.layout.timeline
  const columns = Math.ceil(frame.width / CELL) + 1
  const ranks = new Int8Array(columns * lanes.length).fill(-1)
  const chosen = new Int32Array(ranks.length)
  for (let i = axis.eventFrom(view[0]), last = axis.eventAt(view[1]); i <= last; i++) {
    const { kind } = events[i]
    const rank = kind === 'timer' && !axis.layout.isDecisive(i) ? 1 : (RANKS.get(kind) ?? -1)
    const cell = events[i].lane * columns + Math.floor(frame.x(i) / CELL)
    if (rank <= ranks[cell] || !axis.layout.isShown(i)) continue
    ranks[cell] = rank
    chosen[cell] = i
  }
  return MARKS.map(({ shape, tone }, rank) => {
    const some = [...chosen.filter((_, cell) => ranks[cell] === rank)]
    const shapes = some.map(i => {
      const { kind, lane, text } = events[i]
      const x = tenth(frame.x(i))
      const y = frame.y(lane)
      const matters = kind === 'timer' ? axis.layout.isDecisive(i) : ['vote', 'suspect', 'broken'].includes(kind)
      if (matters && some.length <= MOST.labelled) {
        const label = shortened(text.split(':')[0], 40)
        if (!labels.put(label, x + 5, y + 14, tone))
          labels.put(label, x - 5 - 0.9 * LETTER * label.length, y + 14, tone)
      }
      return `M${x} ${y}${shape}`
    })
    return html`<path d="${trusted(shapes.join(''))}" fill="${colour(tone)}"/>`
  })
}
