import type { EmbeddedComparison } from '../../results/report/html/index.js'
import { html, type Markup } from '../../results/report/timeline/index.js'
import { fill, part } from './elements.js'
import type { NamedSetting } from './worker/named-settings.js'

export const COMPARISON_FORM: Markup = html`<form class="tools" data-name="variants" hidden>
  <label>Vary <input data-name="path" list="paths" size="24" spellcheck="false"></label><datalist id="paths"></datalist>
  <label>over <input data-name="values" size="12" placeholder="3, 5 or 1s..9s"></label>
  <label>by <input data-name="by" size="14" placeholder="the first target"></label>
  <label>to reach <input data-name="target" size="14" placeholder="the file’s target"></label><button class="primary">Compare these</button>
  <span class="aside">To vary a second setting with the first, write the values like this: 6,7 with PATH=5,5</span></form>`

/** The options of a comparison in the editor. Those without a field stay as the command of the report had them. */
export class ComparisonFields {
  readonly #form: HTMLElement
  #given: EmbeddedComparison = {}

  constructor(form: HTMLElement) {
    this.#form = form
  }

  reset(given: EmbeddedComparison = {}): void {
    const [, path = '', values = ''] = /^(.*?)=(.*)$/s.exec(given.vary?.[0] ?? '') ?? []
    this.#given = given
    for (const [name, value = ''] of Object.entries({ path, values, by: given.by, target: given.target }))
      this.#field(name).value = value
    this.#field('path').placeholder = given.balancers === undefined ? 'the variants in the file' : 'the balancers'
  }

  /** A first comparison shows what the fields are for, unless there is something else to compare. */
  offer(settings: readonly NamedSetting[], hasVariants: boolean): void {
    const options = settings.map(({ path, value, label }) => html`<option value="${path}">${label ?? value}</option>`)
    fill(this.#form.querySelector('datalist')!, options)
    const first = settings.find(({ value, label }) => /^\d+[a-z]+$/.test(value) || (label !== null && value === '1'))
    if (this.#field('path').value !== '' || first === undefined || hasVariants || this.#given.balancers) return
    this.#field('path').value = first.path
    this.#field('values').value = `${first.value},${first.value.replace(/\d+/, number => `${2 * Number(number)}`)}`
  }

  get request(): EmbeddedComparison {
    const [path, values, by, target] = ['path', 'values', 'by', 'target'].map(name => this.#field(name).value.trim())
    const vary = [...(path === '' ? [] : [`${path}=${values}`]), ...(this.#given.vary?.slice(1) ?? [])]
    return { ...this.#given, vary, by: by || undefined, target: target || undefined }
  }

  #field(name: string): HTMLInputElement {
    return part(this.#form, name)
  }
}
