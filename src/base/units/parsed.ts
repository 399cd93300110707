/**
 * The result of parsing a text. A refusal has a reason (lower case, without a full stop) and a place: `at` is an index
 * into the text, and `length` a number of characters from there.
 */
export type Parsed<T> = { readonly ok: true; readonly value: T } | Refusal

export interface Refusal {
  readonly ok: false
  readonly reason: string
  /** Present for the refusals that a caller words differently. */
  readonly kind?: 'different-offsets' | 'named-zone'
  /** The corrected text, which the parser accepts. */
  readonly suggestion?: string
  /** An example of a valid text, if the written one cannot be corrected. */
  readonly example?: string
  /** The units that a bare number may take. Only its author knows which one is meant, so there is no suggestion. */
  readonly units?: readonly string[]
  /** The maximum, if the value is too large. */
  readonly most?: string
  readonly at?: number
  readonly length?: number
}

/** Longer texts are refused at once. No quantity needs them, and exact arithmetic would be slow. */
const LONGEST_TEXT = 400

/** A refusal if the text is too long for a quantity. */
export function tooLong(text: string): Refusal | undefined {
  return text.length > LONGEST_TEXT ? refuse(`longer than ${LONGEST_TEXT} characters`, 0, LONGEST_TEXT) : undefined
}

export function accept<T>(value: T): Parsed<T> {
  return { ok: true, value }
}

export function refuse(reason: string, at: number, length: number, suggestion?: string): Refusal {
  return suggestion === undefined ? { ok: false, reason, at, length } : { ok: false, reason, at, length, suggestion }
}

/** The refusal of a number that lacks one of these units. */
export function refuseWithoutUnit(noun: string, at: number, length: number, units: readonly string[]): Refusal {
  return { ok: false, reason: `a ${noun} needs a unit`, at, length, units }
}

/** A refusal without a correction, with an example instead. */
export function refuseWithExample(reason: string, at: number, length: number, example: string): Refusal {
  return { ok: false, reason, at, length, example }
}

/** Maximum number of mistakes that are corrected in a text. */
const MOST_MISTAKES = 8

/**
 * The result of `parse`, with a suggestion that `parse` accepts or none. Each suggestion corrects one mistake, so the
 * suggestions for a text with several mistakes are followed to the end.
 */
export function parseCorrecting<T>(text: string, parse: (text: string) => Parsed<T>): Parsed<T> {
  const parsed = parse(text)
  if (parsed.ok || parsed.suggestion === undefined) return parsed
  const { suggestion, ...refusal } = parsed
  let next: string | undefined = suggestion
  for (let mistakes = 1; next !== undefined && mistakes <= MOST_MISTAKES; mistakes++) {
    const corrected = parse(next)
    if (corrected.ok) return { ...refusal, suggestion: next }
    next = corrected.suggestion
  }
  return refusal
}
