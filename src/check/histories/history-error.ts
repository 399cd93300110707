import {
  type Phrase,
  type Problem,
  plain,
  problem,
  type SourceText,
  spanIn,
  words,
} from '../../base/diagnostics/index.js'

interface Related {
  readonly at: number
  readonly text: string
}

/** The reason why a history cannot be judged. Reading stops at the first one, because later ones follow from it. */
export class HistoryError extends Error {
  readonly problemIn: (source: SourceText) => Problem

  /** `at` is an offset in the text. */
  constructor(code: string, at: number, message: Phrase, help: string, related?: Related) {
    super(plain(message))
    this.problemIn = source => {
      const span = (start: number) => spanIn(source, start, start + 1)
      const secondary = related === undefined ? [] : [{ span: span(related.at), text: words(related.text) }]
      return problem(code, 'error', message, { span: span(at), secondary, help: [words(help)] })
    }
  }
}
