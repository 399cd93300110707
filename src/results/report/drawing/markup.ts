import { forXml } from '../format/escape.js'

/** HTML or SVG that is safe to insert. Only `html` and `trusted` make it, so users' text cannot become markup. */
export class Markup {
  readonly text: string

  constructor(text: string) {
    this.text = text
  }
}

export type Content = Markup | string | number | false | null | readonly Content[]

/**
 * A template whose values are escaped. Numbers get two decimals, as coordinates need. Line breaks of the template are
 * removed with their indentation.
 *
 * @throws TypeError for a value that is missing or not finite, as in a damaged result
 */
export function html(parts: TemplateStringsArray, ...values: readonly Content[]): Markup {
  const texts = parts.map((part, i) => (i === 0 ? '' : textOf(values[i - 1])) + part.replace(/\n\s*/g, ''))
  return new Markup(texts.join(''))
}

/** Text that the program wrote itself, such as a script. */
export const trusted = (text: string): Markup => new Markup(text)

function textOf(value: Content): string {
  if (value instanceof Markup) return value.text
  if (typeof value === 'string') return forXml(value)
  if (value === false || value === null) return ''
  if (Array.isArray(value)) return value.map(textOf).join('')
  if (!Number.isFinite(value)) throw new TypeError('a value is missing')
  return `${Math.round(Number(value) * 100) / 100}`
}

/** Data for scripts. No `<` remains in it, so it cannot end its element. */
export const dataBlock = (name: string, data: unknown): Markup =>
  html`<script type="application/json" data-name="${name}">${trusted(JSON.stringify(data).replaceAll('<', '\\u003c'))}</script>`
