/**
 * Colours for keys, comments and quoted text. The YAML parser gives a map that begins with a comment a wrong start, so
 * CodeMirror's own highlighter skips it. This walk relies on the ends of maps only.
 */
import { syntaxTree } from '@codemirror/language'
import type { Extension, Range } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'

const MARKS: Readonly<Record<string, Decoration | undefined>> = {
  Key: Decoration.mark({ class: 'key' }),
  Comment: Decoration.mark({ class: 'comment' }),
  QuotedLiteral: Decoration.mark({ class: 'quoted' }),
}

function marksIn({ state, viewport }: EditorView): DecorationSet {
  const marks: Range<Decoration>[] = []
  const node = syntaxTree(state).cursor()
  for (let enters = true; node.next(enters);) {
    const { name, from, to } = node
    const mark = MARKS[name]
    enters = mark === undefined && to >= viewport.from
    if (mark === undefined) continue
    if (from > viewport.to) break
    if (from < to) marks.push(mark.range(from, to))
  }
  return Decoration.set(marks, true)
}

export const highlighting: Extension = [
  EditorView.decorations.of(marksIn),
  EditorView.theme({
    '.key': { color: 'var(--accent)' },
    '.comment': { color: 'var(--faint)', fontStyle: 'italic' },
    '.quoted': { color: 'var(--good)' },
  }),
]
