import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete'
import type { Extension } from '@codemirror/state'
import { type EditorView, hoverTooltip, type Tooltip } from '@codemirror/view'
import { html } from '../../../results/report/timeline/index.js'
import { element } from '../elements.js'
import { reader } from '../simulator.js'
import { placeAfter } from './key-path.js'

/** The entries of `values` after a `$`. */
async function completeName(context: CompletionContext): Promise<CompletionResult | null> {
  const name = context.matchBefore(/\$[\w.-]*/)
  if (name === null) return null
  const values = await reader.ask('values', context.state.doc.toString())
  if (!context.explicit && values.some(({ key }) => `$${key}` === name.text)) return null
  return { from: name.from, options: values.map(({ key, text }) => ({ label: `$${key}`, detail: text })) }
}

async function complete(context: CompletionContext): Promise<CompletionResult | null> {
  const { from, text } = context.matchBefore(/[\w.%-]*/)!
  // A list that opens at every digit would take the Enter after a number.
  const place = context.explicit || /^[a-z]/.test(text) ? placeAfter(context.state.sliceDoc(0, from)) : null
  if (place === null) return null
  const { keys, values } = await reader.ask('help', place.path)
  // A list beside a whole value would take the Enter after it.
  if (place.isValue && !context.explicit && values.includes(text)) return null
  const colon = context.state.sliceDoc(context.pos, context.pos + 1) === ':' ? '' : ': '
  const options = place.isValue
    ? values.map(label => ({ label }))
    : keys.map(({ key, description }) => ({ label: key, apply: key + colon, info: description }))
  return { from, options, validFor: place.isValue ? undefined : /^[\w.%-]*$/ }
}

async function hover({ state }: EditorView, at: number): Promise<Tooltip | null> {
  const line = state.doc.lineAt(at)
  const rest = /^[\w-]*:/.exec(state.sliceDoc(at, line.to))
  const place = rest && placeAfter(state.sliceDoc(0, at + rest[0].length))
  const key = place?.path.at(-1)
  if (!rest || !place || key === undefined) return null
  const { description } = await reader.ask('help', place.path)
  const end = at + rest[0].length - 1
  const create = () => ({ dom: element(html`<div class="meaning"><b>${key}</b>: ${description}</div>`) })
  return description === '' ? null : { pos: Math.max(line.from, end - key.length), end, above: true, create }
}

/** Completion and hover from the schema of scenarios. */
export const assistance: Extension = [
  autocompletion({ override: [complete, completeName], icons: false }),
  hoverTooltip(hover),
]
