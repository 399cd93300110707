import type { Severity } from './problem.js'

/** A part of a scenario file, with the files beside it. */
export interface Example {
  readonly text: string
  /** Further files, by path. */
  readonly files?: { readonly [path: string]: string }
  /** The encoding of those files, if the example is about encodings. */
  readonly savedAs?: 'UTF-8' | 'Windows-1252'
  /** True if the text is a whole file. Otherwise the keys that every scenario needs are left out. */
  readonly whole?: boolean
  /** Printed instead of the text, for files that cannot be printed. */
  readonly inWords?: string
}

/** The explanation of a code, for `nines explain`. */
export interface CodePage {
  readonly code: string
  readonly severity: Severity | 'note'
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

function page(severity: CodePage['severity']) {
  return (code: string, title: string, text: string, wrong?: Shown, right?: Shown): CodePage => ({
    code,
    severity,
    title,
    text,
    wrong: example(wrong),
    right: example(right),
  })
}

export const errorPage = page('error')
export const warningPage = page('warning')
export const notePage = page('note')
