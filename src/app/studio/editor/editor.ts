import { defaultKeymap, history, historyKeymap, isolateHistory } from '@codemirror/commands'
import { yaml } from '@codemirror/lang-yaml'
import { linter, lintKeymap } from '@codemirror/lint'
import { EditorState, type Extension, StateEffect } from '@codemirror/state'
import { EditorView, highlightActiveLine, keymap, lineNumbers } from '@codemirror/view'
import type { EditorProblem } from '../worker/reading.js'
import { assistance } from './assistance.js'
import { highlighting } from './highlighting.js'

interface Listener {
  changed(text: string): void
  /** Called when typing pauses. */
  lint(): Promise<EditorProblem[]>
  run(): void
}

const MOST_COMMENT_LINES = 6

/** Asks for a check although the text may be the same, because a file that it names has changed. */
const recheck = StateEffect.define()

const look: Extension = [
  EditorView.theme({
    '&': { height: '100%', fontSize: '13px' },
    '&.cm-focused': { outline: 'none' },
    // An outline would lie under the gutter and the active line.
    '&.cm-focused::after': {
      content: '""',
      position: 'absolute',
      inset: 0,
      border: '2px solid var(--accent)',
      pointerEvents: 'none',
    },
    '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.55' },
    '.cm-activeLine': { background: 'var(--panel)' },
    // The rest of a wrapped line is indented, so that it does not read as a key at the top.
    '.cm-line': { paddingLeft: 'calc(6px + 6ch)', textIndent: '-6ch' },
    '.cm-content': { caretColor: 'var(--ink)' },
    '.cm-gutters, .cm-panels': { background: 'var(--panel)', color: 'var(--faint)', border: 'none' },
    '.cm-tooltip': { background: 'var(--panel)', border: '1px solid var(--rule)', maxWidth: 'min(34em, 90vw)' },
    '.meaning': { padding: '4px 8px' },
  }),
  highlighting,
]

/** When a browser replaces coloured text itself, it adds a `style` attribute, which violates the policy. */
function typeOver({ inputType, data }: InputEvent, view: EditorView): boolean {
  if (inputType !== 'insertText' || data === null || view.state.selection.main.empty) return false
  view.dispatch(view.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true })
  return true
}

export class Editor {
  readonly #view: EditorView
  readonly #extensions: Extension

  constructor(host: HTMLElement, listener: Listener) {
    const run = (): boolean => {
      listener.run()
      return true
    }
    this.#extensions = [
      [lineNumbers(), highlightActiveLine(), history(), yaml(), look, assistance, EditorView.lineWrapping],
      keymap.of([{ key: 'Mod-Enter', run }, ...defaultKeymap, ...historyKeymap, ...lintKeymap]),
      EditorView.contentAttributes.of({ 'aria-label': 'Text of the scenario', tabindex: '0' }),
      EditorView.updateListener.of(({ docChanged, state }) => docChanged && listener.changed(state.doc.toString())),
      EditorView.domEventHandlers({ beforeinput: typeOver }),
      linter(() => listener.lint(), {
        delay: 400,
        needsRefresh: ({ transactions }) => transactions.some(({ effects }) => effects.some(one => one.is(recheck))),
      }),
    ]
    // In a shadow root, CodeMirror adopts its style sheet. Elsewhere it adds a style element, which the policy blocks.
    const root = host.attachShadow({ mode: 'open' })
    this.#view = new EditorView({ root, parent: root })
  }

  /** Shows a text with a new history. A long comment before the first key is scrolled away, because it can fill the screen. */
  open(doc: string): void {
    const anchor = Math.max(0, doc.search(/^\w/m))
    this.#view.setState(EditorState.create({ doc, selection: { anchor }, extensions: this.#extensions }))
    const top = this.#view.state.doc.lineAt(anchor).number > MOST_COMMENT_LINES ? anchor : 0
    this.#view.dispatch({ effects: EditorView.scrollIntoView(top, { y: 'start', yMargin: 24 }) })
  }

  /** Changes the text in one step that can be undone, and returns where the change begins. The cursor stays in text that is kept. */
  replace(text: string): number {
    const old = this.#view.state.doc.toString()
    const most = Math.min(old.length, text.length)
    let from = 0
    let kept = 0
    while (from < most && old[from] === text[from]) from++
    while (from + kept < most && old.at(-1 - kept) === text.at(-1 - kept)) kept++
    const changes = { from, to: old.length - kept, insert: text.slice(from, text.length - kept) }
    this.#view.dispatch({ changes, annotations: isolateHistory.of('full'), effects: recheck.of(null) })
    return from
  }

  /** Keeps the line that is being typed in view, after something has taken room from the editor. */
  revealCursor(): void {
    if (this.#view.hasFocus)
      this.#view.dispatch({ effects: EditorView.scrollIntoView(this.#view.state.selection.main.head) })
  }

  focus(): void {
    this.#view.focus()
  }

  goTo(offset: number): void {
    const anchor = Math.min(offset, this.#view.state.doc.length)
    this.#view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { yMargin: 80 }) })
    this.#view.focus()
  }

  change({ changes }: NonNullable<EditorProblem['fix']>): void {
    this.#view.dispatch({ changes })
    this.goTo(changes[0].from)
  }
}
