import type { ScenarioEdit } from '../../results/index.js'
import type { EmbeddedScenario } from '../../results/report/html/index.js'
import { html } from '../../results/report/timeline/index.js'
import { changeOf } from './change.js'
import { COMPARISON_FORM, ComparisonFields } from './comparison-fields.js'
import { element, fill, part } from './elements.js'
import { Simulator } from './simulator.js'
import { attachViewersWithReplay, runIn, subjectIn } from './what-if.js'
import type { Headline } from './worker/headlines.js'
import type { Outcome } from './worker/jobs.js'

const MODES = { run: 'Run', solve: 'Solve', compare: 'Compare', matters: 'What matters' }
type Mode = keyof typeof MODES

const LAYOUT = html`<section class="answers" aria-label="Results"><div class="tools">
    <span class="group">${Object.entries(MODES).map(([mode, label]) => html`<button data-name="${mode}">${label}</button>`)}</span>
    <button data-name="stop" disabled>Stop</button>
    <label><input type="checkbox" data-name="live" checked> after every change</label>
    <span role="status" data-name="progress"></span></div>
  <div data-name="problems" role="status"></div><div data-name="change" role="status"></div>
  <div class="results" role="group" aria-label="Result" tabindex="0">${COMPARISON_FORM}
    <pre data-name="failure" role="alert" hidden></pre><div data-name="output"></div></div></section>`

const hasVariants = (text: string): boolean => /^variants:/m.test(text)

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
  readonly #fields = new ComparisonFields(this.#part('variants'))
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

  /** Starts afresh for another scenario. */
  reset(): void {
    const { text, study, comparison } = this.#scenario()
    this.#fields.reset(comparison)
    for (const name of ['output', 'problems']) fill(this.#part(name), null)
    this.#history.clear()
    const compares = comparison !== undefined || (study === undefined && hasVariants(text))
    this.start(comparison?.whatMatters ? 'matters' : compares ? 'compare' : 'run')
  }

  markStale(): void {
    this.stop('The scenario has changed.')
    this.#greyOut()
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
    this.#greyOut()
    const began = performance.now()
    const progress = (text: string): void => this.#part('progress').replaceChildren(text)
    try {
      // The diagram needs no simulation, so it fills the pane until there is a first result.
      if (output.querySelector('article') === null) {
        output.innerHTML = await this.#simulator.ask('diagram', carried)
        output.classList.remove('stale')
      }
      const show = (outcome: Outcome): void => this.#show(carried, outcome)
      show(
        await (mode === 'compare'
          ? this.#compare(carried, progress)
          : this.#simulator.ask(mode, carried, { progress, early: show })),
      )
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

  /** Advice has the new values for the text of its result. In another text they would overwrite later edits. */
  #greyOut(): void {
    this.#part('output').classList.add('stale')
    for (const one of this.root.querySelectorAll<HTMLButtonElement>('button[data-apply]')) one.disabled = true
  }

  #show(carried: EmbeddedScenario, { markup, headlines }: Outcome): void {
    const output = this.#part('output')
    output.innerHTML = markup
    output.classList.remove('stale')
    attachViewersWithReplay(output)
    attachAdvice(output, this.#apply)
    this.#showChange(carried, headlines)
  }

  #showChange(carried: EmbeddedScenario, now: readonly Headline[]): void {
    const last = this.#history.get(this.#mode)
    const before = (last?.carried === carried ? last.before : last?.now) ?? []
    this.#history.set(this.#mode, { carried, now, before })
    fill(this.#part('change'), changeOf(before, now))
    this.#part('change').classList.remove('outdated')
  }

  async #compare(carried: EmbeddedScenario, progress: (text: string) => void): Promise<Outcome> {
    const result = runIn(this.#part('output'))
    const settings = await this.#simulator.ask('settings', { carried, subject: subjectIn(result), result })
    this.#fields.offer(settings, hasVariants(carried.text))
    return this.#simulator.ask('compare', { carried, ...this.#fields.request }, { progress })
  }
}
