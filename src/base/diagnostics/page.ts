import type { Severity } from './problem.js'

/** A part of a scenario file, with the files beside it. */
export interface Example {
  readonly text: string
  /** Further files, by path. */
  readonly files?: { readonly [path: string]: string }
  /** True if the text is a whole file. Otherwise the keys that every scenario needs are left out. */
  readonly whole?: boolean
  /** Printed instead of the text, for files that cannot be printed. */
  readonly inWords?: string
}

/**
 * What a diagnostic does to an answer. A refusal gives none. A doubt keeps the targets that it could change from a
 * pass. A remark cannot turn a miss into a pass: it explains, or the system is simulated as the file states it.
 */
export type Outcome = 'refusal' | 'doubt' | 'remark'

/** The explanation of a code, for `nines explain`. */
export interface CodePage {
  readonly code: string
  readonly severity: Severity | 'note'
  readonly outcome: Outcome
  readonly title: string
  readonly text: string
  /** An example that raises the problem; null if no short scenario does. */
  readonly wrong: Example | null
  /** The corrected example. */
  readonly right: Example | null
}

type Shown = string | Example

function example(of: Shown | undefined): Example | null {
  return of === undefined ? null : typeof of === 'string' ? { text: of } : of
}

type Texts = [title: string, text: string, wrong?: Shown, right?: Shown]

function page(severity: CodePage['severity'], code: string, outcome: Outcome, texts: Texts): CodePage {
  const [title, text, wrong, right] = texts
  return { code, severity, outcome, title, text, wrong: example(wrong), right: example(right) }
}

export const errorPage = (code: string, ...texts: Texts): CodePage => page('error', code, 'refusal', texts)

export const warningPage = (code: string, outcome: 'doubt' | 'remark', ...texts: Texts): CodePage =>
  page('warning', code, outcome, texts)

export const notePage = (code: string, outcome: 'doubt' | 'remark', ...texts: Texts): CodePage =>
  page('note', code, outcome, texts)
