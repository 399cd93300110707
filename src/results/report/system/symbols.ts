import { heatLevel } from '../drawing/heat.js'
import { type Content, html, type Markup } from '../drawing/markup.js'
import type { Palette } from '../drawing/palette.js'
import type { Line } from './diagram.js'
import type { Point } from './geometry.js'

export const CODE = 'ui-monospace, Menlo, Consolas, Liberation Mono, monospace'

export interface Shade {
  readonly fill: string
  readonly opacity: number
  readonly stroke: string
}

/** Null for a part with too little downtime to be coloured. */
export function shadeOf(heat: number, colour: Palette): Shade | null {
  const level = heatLevel(heat)
  if (level === 0) return null
  const tone = level === 3 ? 'bad' : 'warn'
  return { fill: colour(`${tone}-wash`), opacity: level === 1 ? 0.45 : 1, stroke: colour(level === 1 ? 'faint' : tone) }
}

/** Symbols are drawn around a centre, and are not characters, because fonts differ. */
export const singlePoint = ({ x, y }: Point, colour: Palette): Markup =>
  html`<g transform="translate(${x} ${y})"><path d="M0-5.5L6 5H-6Z" fill="${colour('bad')}" stroke="${colour('bad')}" stroke-width="1.6" stroke-linejoin="round"/>
    <path d="M0-2.2V1.4M0 3.6V3.7" stroke="${colour('paper')}" stroke-width="1.5" stroke-linecap="round"/></g>`

export const lightning = ({ x, y }: Point, colour: Palette): Markup =>
  html`<path d="M${x + 2} ${y - 7}l-6.5 8h4l-1.5 6l6.5-8h-4z" fill="${colour('warn')}"/>`

export const person = ({ x, y }: Point, colour: Palette): Markup =>
  html`<path d="M${x - 3.2} ${y - 4}a3.2 3.2 0 1 0 6.4 0a3.2 3.2 0 1 0-6.4 0M${x - 6} ${y + 7}a6 6 0 0 1 12 0z" fill="${colour('faint')}"/>`

const HEAD = 6.5

const DASHES: Partial<Record<Line['kind'], string>> = {
  soft: '4 3',
  'optional call': '4 3',
  fallback: '1.5 3',
  partial: '9 2 1.5 2',
}

export function lineOf({ kind, points: given, radius, isPale }: Line, colour: Palette): Content {
  const points = given.filter((point, i) => i === 0 || distance(point, given[i - 1]) > 0.01)
  if (points.length < 2) return null
  const [before, tip] = points.slice(-2)
  if (kind === 'runs on')
    return html`<path d="${pathOf(points, radius)}" fill="none" stroke="${colour('accent')}" stroke-opacity=".35" stroke-width="1.2"/>`
  const isDependency = kind === 'hard' || kind === 'partial' || kind === 'soft' || kind === 'member'
  const stroke = colour(isDependency ? 'faint' : 'accent')
  const length = distance(before, tip)
  const dx = ((tip.x - before.x) / length) * HEAD
  const dy = ((tip.y - before.y) / length) * HEAD
  const base = { x: tip.x - dx, y: tip.y - dy }
  const pattern = DASHES[kind]
  const dashes = pattern !== undefined && html` stroke-dasharray="${pattern}"`
  const head = html`M${base.x - dy * 0.55} ${base.y + dx * 0.55}L${tip.x} ${tip.y}L${base.x + dy * 0.55} ${base.y - dx * 0.55}`
  const end =
    kind === 'member'
      ? html`<circle cx="${tip.x - dx / 2}" cy="${tip.y - dy / 2}" r="${HEAD / 2}"/>`
      : html`<path d="${head}" ${isDependency ? html`fill="${stroke}" stroke="none"` : html`stroke-linejoin="round"`}/>`
  // A dependency has a filled head, a call an open one and a member a ring, so that they differ without colour.
  return html`<g fill="none" stroke="${stroke}" stroke-width="1.4"${isPale === true && html` opacity=".3"`}>
    <path d="${pathOf(isDependency ? [...points.slice(0, -1), base] : points, radius)}"${dashes}/>
    ${end}</g>`
}

const distance = (a: Point, b: Point): number => Math.sqrt((a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y))

/** Straight lines with rounded bends. */
function pathOf(points: readonly Point[], radius: number): Content {
  const towards = (from: Point, to: Point): Markup => {
    const part = Math.min(0.5, radius / Math.max(0.01, distance(from, to)))
    return html`${from.x + (to.x - from.x) * part} ${from.y + (to.y - from.y) * part}`
  }
  return points.map((point, i) => {
    if (i === 0 || i === points.length - 1) return html`${i === 0 ? 'M' : 'L'}${point.x} ${point.y}`
    return html`L${towards(point, points[i - 1])}Q${point.x} ${point.y} ${towards(point, points[i + 1])}`
  })
}
