import { helpOf, messageOf, plain, renderText } from '../../../base/diagnostics/index.js'
import type { EmbeddedScenario } from '../../../results/report/html/index.js'
import { type LoadedScenario, loadScenario, type ReadFile, withVariantName } from '../../../scenario/index.js'
import type { ComparedFile } from '../../../simulate/compare/index.js'

function load({ text, file, files, variant }: EmbeddedScenario): LoadedScenario {
  const readFile: ReadFile = (path, from) =>
    files.find(one => one.path === path && (one.from ?? from) === from) ?? {
      reason: 'the page has only the files that the scenario named on disk',
    }
  return withVariantName(loadScenario(text, file, { readFile }), variant)
}

/** @throws Error with the diagnostics of the command line */
export function read(carried: EmbeddedScenario): LoadedScenario & ComparedFile {
  const loaded = load(carried)
  const { scenario, original, problems, sources } = loaded
  if (scenario === null || original === undefined) throw new Error(renderText(problems, { sources }))
  return { ...loaded, scenario, original, file: carried.file }
}

/** A problem with offsets into the text of the editor. */
export interface EditorProblem {
  readonly from: number
  readonly to: number
  readonly severity: 'error' | 'warning'
  readonly message: string
  /** The problem as the command line prints it. */
  readonly printed: string
  readonly fix: { readonly name: string; readonly changes: { from: number; to: number; insert: string }[] } | null
}

export function lint(carried: EmbeddedScenario): EditorProblem[] {
  const { problems, sources } = load(carried)
  return problems.map(problem => {
    const { span, severity, code, suggestion } = problem
    const { start: from, end: to } = span?.file === carried.file ? span : { start: 0, end: 0 }
    const edits = suggestion?.edits.filter(edit => edit.span.file === carried.file) ?? []
    const changes = edits.map(({ span, replacement }) => ({ from: span.start, to: span.end, insert: replacement }))
    return {
      from,
      to,
      severity,
      printed: renderText([problem], { sources }).trimEnd(),
      message: [`${code}: ${messageOf(problem)}`, ...helpOf(problem)].join('\n'),
      fix: suggestion === null || changes.length === 0 ? null : { name: plain(suggestion.text), changes },
    }
  })
}
