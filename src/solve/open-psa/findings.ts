import {
  type Phrase,
  type Problem,
  problem,
  type SourceText,
  type Span,
  spanIn,
  words,
} from '../../base/diagnostics/index.js'

/** A range of a file by its offsets. Line and column are computed only if a message needs them. */
export interface XmlPlace {
  readonly source: SourceText
  readonly start: number
  readonly end: number
}

export interface FindingDetails {
  readonly label?: Phrase
  readonly help?: readonly Phrase[]
  readonly also?: readonly { readonly place: XmlPlace; readonly text: string }[]
}

/** Maximum number of problems. More are unreadable, and a hostile file could fill the memory. */
const MOST = 1000

/** The problems of all files, in the order in which they are found. */
export class Findings {
  readonly problems: Problem[] = []

  addError(code: string, place: XmlPlace | null, message: Phrase, details: FindingDetails = {}): void {
    this.add('error', code, place, message, details)
  }

  addWarning(code: string, place: XmlPlace | null, message: Phrase, details: FindingDetails = {}): void {
    this.add('warning', code, place, message, details)
  }

  take(problems: readonly Problem[]): void {
    this.problems.push(...problems)
  }

  private add(
    severity: 'error' | 'warning',
    code: string,
    place: XmlPlace | null,
    message: Phrase,
    more: FindingDetails,
  ) {
    if (this.problems.length >= MOST) return
    this.problems.push(
      problem(code, severity, message, {
        span: place === null ? null : spanOf(place),
        label: more.label,
        help: more.help,
        secondary: (more.also ?? []).map(({ place, text }) => ({ span: spanOf(place), text: words(text) })),
      }),
    )
  }
}

export function spanOf({ source, start, end }: XmlPlace): Span {
  return spanIn(source, start, end)
}
