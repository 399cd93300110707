import type { Span } from '../../base/diagnostics/index.js'

/** A check that cannot give a verdict, because of its options, its schedule or the code of the protocol. */
export class CheckError extends Error {
  readonly help: string
  /** The step of a schedule that does not fit. */
  readonly span: Span | undefined

  constructor(message: string, help: string, span?: Span) {
    super(message)
    this.name = 'CheckError'
    this.help = help
    this.span = span
  }
}
