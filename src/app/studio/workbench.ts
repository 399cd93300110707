import type { ScenarioEdit } from '../../results/index.js'
import type { DiskState, EmbeddedScenario } from '../../results/report/html/index.js'
import { html } from '../../results/report/timeline/index.js'
import { DiskFile } from './disk-file.js'
import { diskNoticeOf } from './disk-notice.js'
import { Editor } from './editor/editor.js'
import { button, download, element, part } from './elements.js'
import { ResultsPane } from './results-pane.js'
import { reader } from './simulator.js'
import type { EditorProblem } from './worker/reading.js'

/** A scenario in the editor. */
interface OpenScenario {
  /** The scenario before any edit. */
  readonly first: EmbeddedScenario
  readonly label: string
  /** The name of its download. */
  readonly name: string
  carried: EmbeddedScenario
  /** The last text that also exists outside the page; null for none. */
  kept: string | null
  /** Only the scenario that was read from the opened file has one, so no other can be saved there. */
  disk: DiskFile | null
}

interface OpenOptions {
  /** For the download; by default that of the file. */
  readonly name?: string
  /** False for a text that exists only in the page. */
  readonly isWritten?: boolean
}

export const stemOf = (file: string): string => (file === '-' ? 'scenario' : file.replace(/^.*[\\/]|\.ya?ml$/g, ''))

/** Milliseconds between two readings of the opened file. */
const POLL = 700

const LAYOUT = html`<div class="panes"><section class="source" aria-label="Scenario">
  <div class="tools"><select aria-label="Open scenarios" data-name="scenario"></select>
    <button data-name="save"></button><span role="status" data-name="saved"></span></div>
  <div role="alert" data-name="disk"></div><div data-name="editor"></div>
  <p class="aside">Ctrl+S saves. Ctrl+Enter runs. Ctrl+Space lists keys. Point at a key for its meaning.</p></section></div>`

/** An editor beside the result of its scenario. */
export class Workbench {
  readonly root: HTMLElement = element(LAYOUT)
  readonly #results = new ResultsPane(
    () => this.#current.carried,
    edits => this.apply(edits),
  )
  readonly #editor = new Editor(this.#part('editor'), {
    changed: text => this.#acceptText(text),
    lint: () => this.#lint(),
    run: () => this.#results.start(),
  })
  readonly #choice = part<HTMLSelectElement>(this.root, 'scenario')
  readonly #all: OpenScenario[] = []
  /** What the notice about the file shows. It is drawn again only after a change, so that its buttons keep the focus. */
  #noticed = ''

  constructor() {
    this.root.append(this.#results.root)
    this.#choice.onchange = () => this.#showCurrent()
    this.#part('save').onclick = () => this.#save()
    addEventListener('keydown', event => {
      const isSave = (event.ctrlKey || event.metaKey) && !event.shiftKey && !event.altKey && /^s$/i.test(event.key)
      if (!isSave || !this.root.isConnected || this.root.hidden) return
      event.preventDefault()
      this.#save()
    })
    addEventListener('beforeunload', event => {
      if (this.#all.some(isUnsaved)) event.preventDefault()
    })
  }

  get isEmpty(): boolean {
    return this.#all.length === 0
  }

  /** Shows a scenario. One that was open before keeps its edits. */
  open(first: EmbeddedScenario, { name = `${stemOf(first.file)}.yaml`, isWritten = true }: OpenOptions = {}): void {
    const isSame = (one: OpenScenario): boolean =>
      one.first === first || (one.disk === null && one.name === name && one.carried.text === first.text)
    if (!this.#all.some(isSame)) {
      const namesakes = this.#all.filter(one => one.first.file === first.file).length
      const label = namesakes === 0 ? first.file : `${first.file} (${namesakes + 1})`
      this.#all.push({ first, label, name, carried: first, kept: isWritten ? first.text : null, disk: null })
      this.#choice.append(new Option(label))
    }
    this.#choice.selectedIndex = this.#all.findIndex(isSame)
    this.#showCurrent()
  }

  /** Ties the scenario that is shown to the file that the server has opened. */
  follow(state: DiskState): void {
    const own = this.#current
    const disk = new DiskFile(`${location.pathname}/file`, state, own.carried.text, {
      text: () => own.carried.text,
      load: scenario => this.#load(own, scenario),
      update: () => this.#showSaving(),
    })
    own.disk = disk
    this.#showSaving()
    const poll = async (): Promise<void> => {
      if (!document.hidden) await disk.poll()
      setTimeout(poll, POLL)
    }
    setTimeout(poll, POLL)
  }

  /** Makes the edits of an advised change, as one step of the editor's history. */
  async apply(edits: readonly ScenarioEdit[]): Promise<void> {
    const { carried } = this.#current
    try {
      const text = await reader.ask('edit', { carried, edits })
      if (carried !== this.#current.carried) return
      this.#editor.goTo(this.#editor.replace(text))
      this.#results.scrollToTop()
    } catch (error) {
      this.#results.showFailure((error as Error).message)
    }
  }

  focus(): void {
    this.#editor.focus()
  }

  stop(): void {
    this.#results.stop('')
  }

  #part(name: string): HTMLElement {
    return part(this.root, name)
  }

  get #current(): OpenScenario {
    return this.#all[this.#choice.selectedIndex]
  }

  #showCurrent(): void {
    this.#editor.open(this.#current.carried.text)
    this.#results.reset()
    this.#showSaving()
  }

  #acceptText(text: string): void {
    const { carried, first, name, disk } = this.#current
    // The options of a report's command hold until the reader edits the keys that they replace.
    const [before, after] = [carried.text, text].map(
      one => `${one.match(/^(seed|trials|precision|fidelity|traffic):.*/gm)}`,
    )
    // The commands in a result must run the edited text, and not the example or the file that it comes from.
    const source = disk !== null ? carried : text === first.text ? first : renamed(first, name)
    this.#current.carried = { ...source, text, study: before === after ? carried.study : undefined }
    this.#results.markStale()
    this.#showSaving()
  }

  #load(into: OpenScenario, scenario: EmbeddedScenario): void {
    if (JSON.stringify([scenario.text, scenario.files]) === JSON.stringify([into.carried.text, into.carried.files]))
      return
    into.carried = scenario
    if (into !== this.#current) return
    this.#editor.replace(scenario.text)
    this.#results.markStale()
  }

  async #lint(): Promise<EditorProblem[]> {
    const { carried } = this.#current
    const problems = await reader.ask('lint', carried)
    if (carried !== this.#current.carried) return []
    const items = problems.map(({ printed, severity, from, fix }) => {
      const item = element(html`<div class="problem ${severity}"></div>`)
      item.append(button('Go there', () => this.#editor.goTo(from)))
      if (fix !== null) {
        item.append(
          ' ',
          button('Apply the suggestion', () => carried === this.#current.carried && this.#editor.change(fix)),
        )
      }
      item.append(Object.assign(document.createElement('pre'), { textContent: printed }))
      return item
    })
    const hasErrors = problems.some(({ severity }) => severity === 'error')
    this.#results.showProblems(items, hasErrors)
    return problems
  }

  #save(): void {
    const { disk } = this.#current
    if (disk === null) this.#download()
    else disk.save()
  }

  async #download(): Promise<void> {
    const current = this.#current
    const { carried, name } = current
    if (isAlone(current)) download(name, carried.text)
    else download(name.replace(/yaml$/, 'zip'), await reader.ask('archive', { carried, name }))
    current.kept = carried.text
    this.#showSaving()
  }

  #showSaving(): void {
    const current = this.#current
    const { disk, label } = current
    for (const [i, one] of this.#all.entries())
      setText(this.#choice.options[i], one.label + (isUnsaved(one) ? ' •' : ''))
    setText(
      this.#part('save'),
      disk !== null ? 'Save' : isAlone(current) ? 'Download scenario' : 'Download scenario and its files',
    )
    setText(this.#part('saved'), isUnsaved(current) ? 'Unsaved edits' : disk === null ? '' : 'Same as on disk')
    const noticed = disk === null ? '' : `${disk.failure} ${disk.conflict?.version}`
    if (noticed === this.#noticed) return
    this.#noticed = noticed
    const notice = disk && diskNoticeOf(disk, label, { download: () => this.#download(), done: () => this.focus() })
    this.#part('disk').replaceChildren(notice ?? '')
    this.#editor.revealCursor()
  }
}

const isUnsaved = ({ disk, carried, kept }: OpenScenario): boolean =>
  disk === null ? carried.text !== kept : !disk.isSaved

/** Whether a download needs no further files. Those beside an opened one are on disk already. */
const isAlone = ({ disk, carried }: OpenScenario): boolean => disk !== null || carried.files.length === 0

/** The text of a variant is a file of its own. */
const renamed = ({ variant: _, ...scenario }: EmbeddedScenario, file: string): EmbeddedScenario => ({
  ...scenario,
  file,
  files: scenario.files.map(one => (one.from === scenario.file ? { ...one, from: file } : one)),
})

/** A screen reader announces a status again whenever it is written. */
function setText(target: HTMLElement, text: string): void {
  if (target.textContent !== text) target.textContent = text
}
