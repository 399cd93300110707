import type { Phrase, Problem } from '../diagnostics/index.js'

/** Options as written on the command line. `undefined` takes back one that was given. */
export interface RemedyFlags {
  readonly stateColumn?: string
  readonly down?: string
  readonly by?: string
  readonly ignore?: string
  readonly unit?: string
  readonly timeUnit?: string
  readonly dateOrder?: 'dmy' | 'mdy' | 'ymd'
  readonly decimal?: 'point' | 'comma'
  readonly skipInvalid?: true
  readonly skipOpen?: true
  readonly column?: string
  readonly countColumn?: string
  readonly censored?: string
  readonly as?: 'life'
}

/**
 * Options that may read a refused file. They are data, so that the command can try them and say what they give. So a
 * column of incidents that is only a guess is never a remedy.
 */
export interface Remedy {
  readonly flags: RemedyFlags
  /** The case in which they are right, such as `if every row is an outage`. */
  readonly when?: Phrase
}

export interface Refusal extends Problem {
  readonly remedies?: readonly Remedy[]
}
