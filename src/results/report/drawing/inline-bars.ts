import { type Content, html, type Markup } from './markup.js'

/** Bars that stand beside their numbers in HTML, where text can wrap. Screen readers get only the numbers. */

/** Percent of the width, so that a part that is not zero stays visible. */
const THINNEST = 0.4

/** A bar in a cell of a table, with its value in words before it. */
export function cellBar(text: string, value: number, full: number): Markup {
  return html`<span class="cell-bar"><b>${text}</b><svg aria-hidden="true" height="12">
    ${value > 0 && html`<rect class="bar" width="${Math.max(THINNEST, (100 * value) / full)}%" height="12" rx="2"/>`}</svg></span>`
}

export interface Part {
  /** The number of its colour, from 1 to 6. */
  readonly colour: number
  readonly value: number
  readonly label: Content
}

export interface Stack {
  readonly label: Content
  /** The sum of the parts in words. */
  readonly text: string
  readonly parts: readonly Part[]
}

const sumOf = (parts: readonly Part[]): number => parts.reduce((sum, { value }) => sum + value, 0)

/** Stacked bars on one scale. The parts of each are named below it, in their order. */
export function stackedBars(stacks: readonly Stack[]): Content {
  const full = Math.max(...stacks.map(({ parts }) => sumOf(parts)))
  return stacks.map(({ label, text, parts }) => {
    const drawn = parts.filter(({ value }) => value > 0)
    const widths = drawn.map(({ value }) => Math.max(THINNEST, ((100 - 5 * THINNEST) * value) / full))
    const shapes = drawn.map(({ colour }, i) => {
      const x = widths.slice(0, i).reduce((a, b) => a + b, 0)
      return html`<rect class="part-${colour}" x="${x}%" width="${widths[i]}%" height="20"/>`
    })
    return html`<div class="stack"><p><span>${label}</span><b>${text}</b></p>
      <svg aria-hidden="true" width="100%" height="20">${shapes}</svg>
      <ul>${drawn.map(part => html`<li class="part-${part.colour}">${part.label}</li>`)}</ul></div>`
  })
}
