import { defaultKeymap, history, historyKeymap } from '@codemirror/commands'
import { yaml } from '@codemirror/lang-yaml'
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import { linter, lintKeymap } from '@codemirror/lint'
import { EditorState, type Extension } from '@codemirror/state'
import { EditorView, keymap, lineNumbers } from '@codemirror/view'
import { tags } from '@lezer/highlight'
import type { EditorProblem } from '../worker/reading.js'
import { assistance } from './assistance.js'

interface Listener {
  changed(text: string): void
  /** Called when typing pauses. */
  lint(): Promise<EditorProblem[]>
  run(): void
}

const look: Extension = [
  EditorView.theme({
    '&': { height: '100%', fontSize: '13px' },
    '&.cm-focused': { outline: '2px solid var(--accent)', outlineOffset: '-2px' },
    '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.55' },
    '.cm-content': { caretColor: 'var(--ink)' },
    '.cm-gutters, .cm-panels': { background: 'var(--panel)', color: 'var(--faint)', border: 'none' },
    '.cm-tooltip': { background: 'var(--panel)', border: '1px solid var(--rule)', maxWidth: 'min(34em, 90vw)' },
    '.meaning': { padding: '4px 8px' },
  }),
  syntaxHighlighting(
    HighlightStyle.define([
      { tag: tags.definition(tags.propertyName), color: 'var(--accent)' },
      { tag: tags.comment, color: 'var(--faint)', fontStyle: 'italic' },
      { tag: [tags.string, tags.labelName], color: 'var(--good)' },
    ]),
  ),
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
      [lineNumbers(), history(), yaml(), look, assistance, EditorView.lineWrapping],
      keymap.of([{ key: 'Mod-Enter', run }, ...defaultKeymap, ...historyKeymap, ...lintKeymap]),
      EditorView.contentAttributes.of({ 'aria-label': 'Text of the scenario', tabindex: '0' }),
      EditorView.updateListener.of(({ docChanged, state }) => docChanged && listener.changed(state.doc.toString())),
      EditorView.domEventHandlers({ beforeinput: typeOver }),
      linter(() => listener.lint(), { delay: 400 }),
    ]
    // In a shadow root, CodeMirror adopts its style sheet. Elsewhere it adds a style element, which the policy blocks.
    const root = host.attachShadow({ mode: 'open' })
    this.#view = new EditorView({ root, parent: root })
  }

  /** Shows a text from its first key on, because the comment before it can fill the screen. */
  open(doc: string): void {
    const anchor = Math.max(0, doc.search(/^\w/m))
    this.#view.setState(EditorState.create({ doc, selection: { anchor }, extensions: this.#extensions }))
    this.#view.dispatch({ effects: EditorView.scrollIntoView(anchor, { y: 'start', yMargin: 24 }) })
  }

  focus(): void {
    this.#view.focus()
  }

  goTo(offset: number): void {
    this.#view.dispatch({ selection: { anchor: Math.min(offset, this.#view.state.doc.length) }, scrollIntoView: true })
    this.#view.focus()
  }

  change({ changes }: NonNullable<EditorProblem['fix']>): void {
    this.#view.dispatch({ changes })
    this.goTo(changes[0].from)
  }
}
