import type { RangeShare } from '../../index.js'
import { named } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { rangesText } from '../format/ranges.js'

/** The share of the ranges that meets each target. It qualifies the verdict, so it stands beside it. */
export function rangeNotes(targets: readonly { readonly text: string; readonly ranges?: RangeShare }[]): Content {
  return targets.map(
    target =>
      target.ranges !== undefined &&
      html`<p class="note${target.ranges.meeting < 1 && ' warning'}">${named(target.text)}: ${rangesText(target)}.</p>`,
  )
}
