/** A correction is offered only if it works. Each one is made in a copy of the file, and the copy is read again. */
import { messageOf, type Problem, type SourceText, type Span } from '../../base/diagnostics/index.js'

/** The errors of the files, with these texts in place of what some of them have. */
export type ErrorsWith = (texts: ReadonlyMap<string, string>) => readonly Problem[]

type Sources = (file: string) => SourceText | undefined
type Edit = { readonly span: Span; readonly replacement: string }

/** A reading takes about a second for each of these characters. Corrections beyond that are tried together. */
const CHARACTERS_READ = 500_000
const MOST_TRIED_ALONE = 20

export const affordableReadings = (characters: number): number =>
  Math.min(MOST_TRIED_ALONE, Math.floor(CHARACTERS_READ / characters))

const editsOf = ({ severity, suggestion }: Problem): readonly Edit[] =>
  severity === 'error' ? (suggestion?.edits ?? []) : []

/** The problems without the suggestions that would leave their error in place or bring a new one. */
export function withTriedSuggestions(
  problems: readonly Problem[],
  sources: Sources,
  errorsWith: ErrorsWith,
): Problem[] {
  const suggesting = problems.filter(problem => editsOf(problem).length > 0)
  if (suggesting.length === 0) return [...problems]
  const size = sources(editsOf(suggesting[0])[0].span.file)?.text.length ?? 1
  const alone = affordableReadings(size)
  const groups = [...suggesting.slice(0, alone).map(problem => [problem]), suggesting.slice(alone)]
  const failed = new Set(groups.filter(group => group.length > 0 && !isFixedBy(group)).flat())
  return problems.map(problem => {
    if (!failed.has(problem)) return problem
    const help = problem.help.length > 0 ? problem.help : (problem.suggestion?.otherwise ?? [])
    return { ...problem, suggestion: null, help }
  })

  function isFixedBy(group: readonly Problem[]): boolean {
    const texts = editedTexts(group.flatMap(editsOf), sources)
    // Edits move the places of later errors, so errors are compared by their words.
    const others = problems.filter(problem => !group.includes(problem)).map(messageOf)
    return texts !== null && errorsWith(texts).every(error => others.includes(messageOf(error)))
  }
}

/** Null if an edit lies outside of the files, such as in an option of the command line. */
function editedTexts(edits: readonly Edit[], sources: Sources): Map<string, string> | null {
  const texts = new Map<string, string>()
  for (const { span, replacement } of [...edits].sort((a, b) => b.span.start - a.span.start)) {
    const text = texts.get(span.file) ?? sources(span.file)?.text
    if (text === undefined) return null
    texts.set(span.file, text.slice(0, span.start) + replacement + text.slice(span.end))
  }
  return texts
}
