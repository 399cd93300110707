import type { EmbeddedScenario } from '../../results/report/html/index.js'
import { html, type Markup } from '../../results/report/timeline/index.js'
import { Editor } from './editor/editor.js'
import { button, download, element, fill, part } from './elements.js'
import { reader, Simulator } from './simulator.js'
import { attachViewersWithReplay } from './what-if.js'
import type { EditorProblem } from './worker/reading.js'

const MODES = { run: 'Run', solve: 'Solve', compare: 'Compare' }
type Mode = keyof typeof MODES

const layout = (scenarios: readonly EmbeddedScenario[]): Markup => html`<main class="bench">
  <div class="tools top" data-name="bar"><h1>nines studio</h1>
    <select aria-label="Scenario" data-name="scenario">${scenarios.map(({ file }) => html`<option>${file}</option>`)}</select>
    <span class="group">${Object.entries(MODES).map(([mode, label]) => html`<button data-name="${mode}">${label}</button>`)}</span>
    <button data-name="stop" disabled>Stop</button>
    <label><input type="checkbox" data-name="live" checked> after every change</label>
    <span role="status" data-name="progress"></span><button data-name="save">Download scenario</button></div>
  <section class="source" aria-label="Scenario"><div data-name="editor"></div><div data-name="problems" role="status"></div>
    <p class="aside">Ctrl+Enter runs. Ctrl+Space lists keys and values. Point at a key for its meaning.</p></section>
  <section class="results" aria-label="Results" tabindex="0"><form class="tools" data-name="variants" hidden>
    <label>Vary <input data-name="path" list="paths" size="30" placeholder="the variants in the file" spellcheck="false"></label><datalist id="paths"></datalist>
    <label>over <input data-name="values" size="14" placeholder="3, 5 or 1s..9s"></label>
    <label>by <input data-name="by" size="16" placeholder="the first promise"></label><button class="primary">Compare these</button>
    <span class="aside">Two settings vary together like this: 6,7 with shop.needs=5,5</span></form>
    <pre data-name="failure" role="alert" hidden></pre><div data-name="output"></div></section></main>`

/** An editor beside the result of its scenario. */
export class Workbench {
  readonly root: HTMLElement
  readonly #simulator = new Simulator()
  readonly #editor: Editor
  /** Each scenario with its edits, and its text when it was last saved. */
  readonly #drafts: { carried: EmbeddedScenario; saved: string }[]
  #mode: Mode = 'run'
  /** The scenario of the last job. */
  #started: EmbeddedScenario | null = null

  constructor(scenarios: readonly EmbeddedScenario[], back?: () => void) {
    this.root = element(layout(scenarios))
    this.#drafts = scenarios.map(carried => ({ carried, saved: carried.text }))
    this.#editor = new Editor(this.#part('editor'), {
      changed: text => this.#changed(text),
      lint: () => this.#lint(),
      run: () => this.#start(),
    })
    for (const mode of Object.keys(MODES) as Mode[]) this.#part(mode).onclick = () => this.#start(mode)
    this.#part('stop').onclick = () => this.#stop('Stopped.')
    this.#part('scenario').onchange = () => this.#open()
    this.#part('save').onclick = () => {
      const { file, text } = this.#draft.carried
      download(`${file.replace(/^.*[\\/]|\.ya?ml$/g, '')}.yaml`, text)
      this.#draft.saved = text
    }
    this.#part('variants').onsubmit = event => {
      event.preventDefault()
      this.#start()
    }
    if (back !== undefined) this.#part('bar').append(button('Back to the report', () => [this.#stop(''), back()]))
    addEventListener('beforeunload', event => {
      if (this.#drafts.some(({ carried, saved }) => carried.text !== saved)) event.preventDefault()
    })
    this.#open()
  }

  focus(): void {
    this.#editor.focus()
  }

  #part(name: string): HTMLInputElement {
    return part(this.root, name)
  }

  get #draft(): { carried: EmbeddedScenario; saved: string } {
    return this.#drafts[part<HTMLSelectElement>(this.root, 'scenario').selectedIndex]
  }

  #open(): void {
    const { text, study } = this.#draft.carried
    for (const name of ['path', 'values', 'by']) this.#part(name).value = ''
    fill(this.#part('output'), null)
    this.#editor.open(text)
    this.#start(study === undefined && /^variants:/m.test(text) ? 'compare' : 'run')
  }

  #changed(text: string): void {
    const { carried } = this.#draft
    // The options of a report's command hold until the reader edits the keys that they replace.
    const [before, after] = [carried.text, text].map(
      one => `${one.match(/^(seed|trials|precision|fidelity|traffic):.*/gm)}`,
    )
    this.#draft.carried = { ...carried, text, study: before === after ? carried.study : undefined }
    this.#stop('The scenario has changed.')
    this.#part('output').classList.add('stale')
  }

  async #lint(): Promise<EditorProblem[]> {
    const { carried } = this.#draft
    const problems = await reader.ask('lint', carried)
    if (carried !== this.#draft.carried) return []
    const items = problems.map(({ printed, severity, from, fix }) => {
      const item = element(html`<div class="problem ${severity}"></div>`)
      item.append(button('Go there', () => this.#editor.goTo(from)))
      if (fix !== null)
        item.append(
          ' ',
          button('Apply the suggestion', () => carried === this.#draft.carried && this.#editor.change(fix)),
        )
      item.append(Object.assign(document.createElement('pre'), { textContent: printed }))
      return item
    })
    this.#part('problems').replaceChildren(...items)
    if (problems.some(({ severity }) => severity === 'error')) this.#stop('The scenario has errors.')
    else if (this.#part('live').checked && carried !== this.#started) this.#start()
    return problems
  }

  #stop(status: string): void {
    this.#simulator.stop()
    this.#part('stop').disabled = true
    this.#part('progress').textContent = status
  }

  async #start(mode: Mode = this.#mode): Promise<void> {
    const { carried } = this.#draft
    const [output, failure] = [this.#part('output'), this.#part('failure')]
    this.#mode = mode
    this.#started = carried
    for (const one of Object.keys(MODES)) this.#part(one).setAttribute('aria-pressed', `${one === mode}`)
    this.#part('variants').hidden = mode !== 'compare'
    this.#stop('Working…')
    this.#part('stop').disabled = false
    failure.hidden = true
    output.classList.add('stale')
    const began = performance.now()
    const progress = (text: string): void => this.#part('progress').replaceChildren(text)
    try {
      output.innerHTML = await (mode === 'compare'
        ? this.#compare(carried, progress)
        : this.#simulator.ask(mode, carried, progress))
      output.classList.remove('stale')
      attachViewersWithReplay(output)
      this.#stop(`Done in ${((performance.now() - began) / 1000).toFixed(1)} s.`)
    } catch (error) {
      failure.textContent = (error as Error).message
      failure.hidden = false
      fill(output, null)
      this.#stop('No result.')
    }
  }

  async #compare(carried: EmbeddedScenario, progress: (text: string) => void): Promise<string> {
    const settings = await this.#simulator.ask('settings', carried)
    fill(
      this.root.querySelector('datalist')!,
      settings.map(({ path, value }) => html`<option value="${path}">${value}</option>`),
    )
    const [path, values, by] = ['path', 'values', 'by'].map(name => this.#part(name))
    const first = settings.find(one => /^\d+[a-z]+$/.test(one.value))
    // A first comparison shows what the fields are for.
    if (path.value === '' && first !== undefined && !/^variants:/m.test(carried.text)) {
      path.value = first.path
      values.value = `${first.value},${first.value.replace(/\d+/, number => `${2 * Number(number)}`)}`
    }
    const vary = path.value.trim() === '' ? [] : [`${path.value.trim()}=${values.value.trim()}`]
    return this.#simulator.ask('compare', { carried, vary, by: by.value.trim() || undefined }, progress)
  }
}
