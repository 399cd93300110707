import type { ScenarioEdit } from '../../results/index.js'
import type { EmbeddedScenario } from '../../results/report/html/index.js'
import { html } from '../../results/report/timeline/index.js'
import { changeOf } from './change.js'
import { element, fill, part } from './elements.js'
import { Simulator } from './simulator.js'
import { attachViewersWithReplay, causesIn } from './what-if.js'
import type { Headline } from './worker/headlines.js'
import type { Outcome } from './worker/jobs.js'

const MODES = { run: 'Run', solve: 'Solve', compare: 'Compare', matters: 'What matters' }
type Mode = keyof typeof MODES

const FIELDS = ['path', 'values', 'by', 'target']

const LAYOUT = html`<section class="answers" aria-label="Results"><div class="tools">
    <span class="group">${Object.entries(MODES).map(([mode, label]) => html`<button data-name="${mode}">${label}</button>`)}</span>
    <button data-name="stop" disabled>Stop</button>
    <label><input type="checkbox" data-name="live" checked> after every change</label>
    <span role="status" data-name="progress"></span></div>
  <div data-name="problems" role="status"></div><div data-name="change" role="status"></div>
  <div class="results" role="group" aria-label="Result" tabindex="0"><form class="tools" data-name="variants" hidden>
    <label>Vary <input data-name="path" list="paths" size="24" placeholder="the variants in the file" spellcheck="false"></label><datalist id="paths"></datalist>
    <label>over <input data-name="values" size="12" placeholder="3, 5 or 1s..9s"></label>
    <label>by <input data-name="by" size="14" placeholder="the first target"></label>
    <label>to reach <input data-name="target" size="14" placeholder="the file’s target"></label><button class="primary">Compare these</button>
    <span class="aside">To vary a second setting with the first, write the values like this: 6,7 with shop.needs=5,5</span></form>
    <pre data-name="failure" role="alert" hidden></pre><div data-name="output"></div></div></section>`

/** Shows the buttons of the advice in a result, which are hidden in a page without an editor. */
export function attachAdvice(root: HTMLElement, apply: (edits: readonly ScenarioEdit[]) => void): void {
  for (const one of root.querySelectorAll<HTMLElement>('button[data-apply]')) {
    one.hidden = false
    one.onclick = () => apply(JSON.parse(one.dataset.apply!))
  }
}

/** The result of the editor's scenario. Problems stand here too, so that they take no room from the editor. */
export class ResultsPane {
  readonly root: HTMLElement = element(LAYOUT)
  readonly #simulator = new Simulator()
  readonly #scenario: () => EmbeddedScenario
  readonly #apply: (edits: readonly ScenarioEdit[]) => void
  #mode: Mode = 'run'
  /** The scenario of the last job. */
  #started: EmbeddedScenario | null = null
  /** The last result of each mode, and the one before the last edit. */
  readonly #history = new Map<
    Mode,
    { carried: EmbeddedScenario; now: readonly Headline[]; before: readonly Headline[] }
  >()

  constructor(scenario: () => EmbeddedScenario, apply: (edits: readonly ScenarioEdit[]) => void) {
    this.#scenario = scenario
    this.#apply = apply
    for (const mode of Object.keys(MODES) as Mode[]) this.#part(mode).onclick = () => this.start(mode)
    this.#part('stop').onclick = () => this.stop('Stopped.')
    this.#part('variants').onsubmit = event => {
      event.preventDefault()
      this.start()
    }
  }

  /** Starts afresh for another scenario. `flags` fill the fields of the comparison, as in `--target 99.95%`. */
  reset(flags: readonly string[]): void {
    const { text, study } = this.#scenario()
    for (const name of FIELDS) this.#part(name).value = flags.find((_, i) => flags[i - 1] === `--${name}`) ?? ''
    for (const name of ['output', 'problems']) fill(this.#part(name), null)
    this.#history.clear()
    this.start(study === undefined && /^variants:/m.test(text) ? 'compare' : 'run')
  }

  markStale(): void {
    this.stop('The scenario has changed.')
    this.#part('output').classList.add('stale')
    this.#part('change').classList.add('outdated')
  }

  /** Shows the problems of the scenario as it is, and runs it if it has changed and can run. */
  showProblems(items: readonly HTMLElement[], hasErrors: boolean): void {
    this.#part('problems').replaceChildren(...items)
    if (hasErrors) {
      this.#part('failure').hidden = true
      this.stop('The scenario has errors.')
    } else if (this.#part('live').checked && this.#scenario() !== this.#started) {
      this.start()
    }
  }

  showFailure(message: string): void {
    Object.assign(this.#part('failure'), { textContent: message, hidden: false })
    this.scrollToTop()
  }

  scrollToTop(): void {
    this.root.querySelector('.results')!.scrollTop = 0
  }

  stop(status: string): void {
    this.#simulator.stop()
    this.#part('stop').disabled = true
    this.#part('progress').textContent = status
  }

  async start(mode: Mode = this.#mode): Promise<void> {
    const carried = this.#scenario()
    const output = this.#part('output')
    if (mode !== this.#mode || !this.#history.has(mode)) fill(this.#part('change'), null)
    this.#mode = mode
    this.#started = carried
    for (const one of Object.keys(MODES)) this.#part(one).setAttribute('aria-pressed', `${one === mode}`)
    this.#part('variants').hidden = mode !== 'compare'
    this.stop('Working…')
    this.#part('stop').disabled = false
    this.#part('failure').hidden = true
    output.classList.add('stale')
    const began = performance.now()
    const progress = (text: string): void => this.#part('progress').replaceChildren(text)
    try {
      // The diagram needs no simulation, so it fills the pane until there is a first result.
      if (output.querySelector('article') === null) {
        output.innerHTML = await this.#simulator.ask('diagram', carried)
        output.classList.remove('stale')
      }
      const { markup, headlines } = await (mode === 'compare'
        ? this.#compare(carried, progress)
        : this.#simulator.ask(mode, carried, progress))
      output.innerHTML = markup
      output.classList.remove('stale')
      attachViewersWithReplay(output)
      attachAdvice(output, this.#apply)
      this.#showChange(carried, headlines)
      this.stop(`Done in ${((performance.now() - began) / 1000).toFixed(1)} s.`)
    } catch (error) {
      this.showFailure((error as Error).message)
      for (const name of ['output', 'change']) fill(this.#part(name), null)
      this.stop('No result.')
    }
  }

  #part(name: string): HTMLInputElement {
    return part(this.root, name)
  }

  #showChange(carried: EmbeddedScenario, now: readonly Headline[]): void {
    const last = this.#history.get(this.#mode)
    const before = (last?.carried === carried ? last.before : last?.now) ?? []
    this.#history.set(this.#mode, { carried, now, before })
    fill(this.#part('change'), changeOf(before, now))
    this.#part('change').classList.remove('outdated')
  }

  async #compare(carried: EmbeddedScenario, progress: (text: string) => void): Promise<Outcome> {
    const causes = causesIn(this.#part('output'))
    const settings = await this.#simulator.ask('settings', { carried, causes })
    fill(
      this.root.querySelector('datalist')!,
      settings.map(({ path, value, label }) => html`<option value="${path}">${label ?? value}</option>`),
    )
    const [path, values, by, target] = FIELDS.map(name => this.#part(name))
    const first = settings.find(({ value, label }) => /^\d+[a-z]+$/.test(value) || (label !== null && value === '1'))
    // A first comparison shows what the fields are for.
    if (path.value === '' && first !== undefined && !/^variants:/m.test(carried.text)) {
      path.value = first.path
      values.value = `${first.value},${first.value.replace(/\d+/, number => `${2 * Number(number)}`)}`
    }
    const vary = path.value.trim() === '' ? [] : [`${path.value.trim()}=${values.value.trim()}`]
    const request = { vary, by: by.value.trim() || undefined, target: target.value.trim() || undefined }
    return this.#simulator.ask('compare', { carried, ...request }, progress)
  }
}
