import type { Verdict } from '../../index.js'
import { keepIntervalsWhole, unbroken } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'

/** A key figure at the top of a page. */
export interface Tile {
  readonly label: Content
  readonly value: string
  /** What the value must be read against, such as its confidence interval or its target. */
  readonly note?: Content
  /** The verdict of the target on this figure. */
  readonly verdict?: Verdict | null
}

const MOST_TILES = 4
/** A longer value, such as a range, gets smaller type so that it fits a tile on a phone. */
const LONGEST_LARGE = 11

/** The first four tiles that exist, so callers list theirs in the order of importance. */
export function tiles(all: readonly (Tile | false | null)[]): Content {
  const items = all
    .filter(tile => tile !== false && tile !== null)
    .slice(0, MOST_TILES)
    .map(
      ({ label, value, note = null, verdict }) =>
        html`<li class="${verdict ?? ''}"><span>${label}</span> <b class="${value.length > LONGEST_LARGE && 'long'}">${value}</b> <small>${typeof note === 'string' ? keepIntervalsWhole(unbroken(note)) : note}</small></li>`,
    )
  return items.length > 0 && html`<ul class="tiles">${items}</ul>`
}

/** The value and the note of a tile, from a figure with a remark in brackets: `5m (95% CI 4m–6m)`. */
export function withRemarkAsNote(text: string): Pick<Tile, 'value' | 'note'> {
  const [, value = text, remark = '', rest = ''] = /^(.*?) \(([^)]*)\)(.*)$/.exec(text) ?? []
  return { value, note: remark.replace(/% CI /, '% confidence interval ') + rest }
}
