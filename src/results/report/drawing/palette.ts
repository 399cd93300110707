import { html, type Markup } from './markup.js'

/** Light and dark. Each colour for text has a contrast of 4.5 or more on `paper`, `panel` and its own wash. */
const COLOURS = {
  paper: ['#ffffff', '#14171c'],
  panel: ['#f3f5f8', '#1e232b'],
  ink: ['#1b2129', '#e6eaf0'],
  faint: ['#535d6b', '#a3adbb'],
  rule: ['#d5dae2', '#39414d'],
  accent: ['#1a5bb8', '#82b4ff'],
  good: ['#136b3c', '#6fd69c'],
  bad: ['#b02020', '#ff9a92'],
  warn: ['#805200', '#f0c263'],
  'faint-wash': ['#e6eaf0', '#2b323d'],
  'accent-wash': ['#dbe8fb', '#1d3354'],
  'good-wash': ['#cfeeda', '#17402b'],
  'bad-wash': ['#fbdedb', '#4d211f'],
  'warn-wash': ['#fbe9bd', '#473712'],
  // The levels of `heat.ts` in a bar. Text in `ink` can be read on each.
  'heat-0': ['#b9c1cc', '#4b5563'],
  'heat-1': ['#f7dc9c', '#6b5a26'],
  'heat-2': ['#f2b04e', '#8f5a0e'],
  'heat-3': ['#ee7b6e', '#ad362e'],
  // Further large causes of one level.
  'heat-a': ['#cdb0ee', '#65409b'],
  'heat-b': ['#86d3c7', '#17675e'],
  'heat-c': ['#9fc3f5', '#28569c'],
  // For the parts of a stacked bar, never for text.
  'part-1': ['#1a5bb8', '#82b4ff'],
  'part-2': ['#e08a1e', '#f0a850'],
  'part-3': ['#1f9e8f', '#4fc9b9'],
  'part-4': ['#8a56c9', '#bd97ee'],
  'part-5': ['#7d8896', '#8c97a6'],
  'part-6': ['#c2487f', '#ee8fb8'],
} as const

export type Tone = 'faint' | 'accent' | 'good' | 'bad' | 'warn'
export type Palette = (name: keyof typeof COLOURS) => string

export const inPage: Palette = name => `var(--${name})`
/** For a picture of its own, since word processors do not support variables. */
export const onPaper: Palette = name => COLOURS[name][0]

export function paletteStyle(): string {
  const [light, dark] = [0, 1].map(scheme =>
    Object.entries(COLOURS)
      .map(([name, values]) => `--${name}:${values[scheme]}`)
      .join(';'),
  )
  return `:root{${light}}@media screen and (prefers-color-scheme:dark){:root{color-scheme:dark;${dark}}}`
}

/** Defines the fill `url(#hatch)`, which marks what is down or broken without relying on colour. */
export const hatch = (colour: Palette): Markup =>
  html`<defs><pattern id="hatch" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
    <rect width="7" height="7" fill="${colour('bad-wash')}"/><rect width="1.5" height="7" fill="${colour('bad')}" opacity=".3"/>
  </pattern></defs>`
