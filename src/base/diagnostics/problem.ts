import { type Phrase, plain, words } from './phrase.js'
import type { Span } from './source.js'

export type Severity = 'error' | 'warning'

/** A second place that explains the first, for example `first defined here`. */
export interface Label {
  readonly span: Span
  readonly text: Phrase
}

/** A change to the file that would fix the problem. */
export interface Suggestion {
  readonly text: Phrase
  readonly edits: readonly { readonly span: Span; readonly replacement: string }[]
  /** The help to give in its place if the changed file turns out to be wrong. */
  readonly otherwise?: readonly Phrase[]
}

/** A mistake in the user's input, as data. Renderers lay out the sentences. */
export interface Problem {
  /** A code such as `S101`. `explain` has a page for every code. */
  readonly code: string
  readonly severity: Severity
  readonly message: Phrase
  /** Null if the problem concerns no place in a file. */
  readonly span: Span | null
  /** Shown beside the caret. */
  readonly label: Phrase
  readonly secondary: readonly Label[]
  readonly help: readonly Phrase[]
  readonly suggestion: Suggestion | null
}

/** Optional parts of a problem. */
export interface Details {
  readonly span?: Span | null
  readonly label?: Phrase
  readonly secondary?: readonly Label[]
  readonly help?: readonly Phrase[]
  readonly suggestion?: Suggestion | null
}

export function problem(code: string, severity: Severity, message: Phrase, details: Details = {}): Problem {
  return {
    code,
    severity,
    message,
    span: details.span ?? null,
    label: details.label ?? [],
    secondary: details.secondary ?? [],
    help: details.help ?? [],
    suggestion: details.suggestion ?? null,
  }
}

export function messageOf(problem: Problem): string {
  return plain(problem.message)
}

/** The help as lines, with the suggestion first. */
export function helpOf(problem: Problem): string[] {
  const first = problem.suggestion === null ? [] : [plain(problem.suggestion.text)]
  return [...first, ...problem.help.map(plain)]
}

export function hasErrors(problems: readonly Problem[]): boolean {
  return problems.some(p => p.severity === 'error')
}

/** The problems of a strict reading, in which every warning is an error. */
export const asErrors = (problems: readonly Problem[]): Problem[] =>
  problems.map(one =>
    one.severity === 'error'
      ? one
      : { ...one, severity: 'error', help: [...one.help, words('this is a warning, which `strict` makes an error')] },
  )

/**
 * Sorts problems by file in the order of `files` (others after them, by name), then by position. Problems without a
 * place come first. Equal places keep their order.
 */
export function sortProblems(problems: readonly Problem[], files: readonly string[] = []): Problem[] {
  const rank = (file: string) => (files.includes(file) ? files.indexOf(file) : files.length)
  return problems
    .map((p, found) => ({ p, found }))
    .sort((a, b) => {
      const x = a.p.span
      const y = b.p.span
      if (x === null || y === null) return Number(x !== null) - Number(y !== null) || a.found - b.found
      if (x.file !== y.file) return rank(x.file) - rank(y.file) || (x.file < y.file ? -1 : 1)
      return x.start - y.start || a.found - b.found
    })
    .map(({ p }) => p)
}
