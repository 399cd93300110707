/** A parser notices a missing bracket or quote only at a later line, and blames that line's indentation. */
import { CST } from 'yaml'

export interface Unclosed {
  readonly offset: number
  readonly what: 'bracket' | 'brace' | 'quote'
  readonly closing: string
}

function asUnclosed(token: CST.Token | null | undefined): Unclosed | null {
  if (token?.type === 'flow-collection') {
    const [what, closing] = token.start.source === '[' ? (['bracket', ']'] as const) : (['brace', '}'] as const)
    return token.end[0]?.source === closing ? null : { offset: token.offset, what, closing }
  }
  if (token?.type !== 'single-quoted-scalar' && token?.type !== 'double-quoted-scalar') return null
  const { offset, source } = token
  const isClosed = source.length > 1 && source.endsWith(source[0]) && !source.includes('\n')
  return isClosed ? null : { offset, what: 'quote', closing: source[0] }
}

/**
 * The last bracket or quote before the first error that was not closed; null for none. Those around it then lack their
 * ends too. A text of several lines counts as not closed, because the next quote of the file would end it.
 */
export function findUnclosed(tokens: readonly CST.Token[], firstError: number): Unclosed | null {
  const found: Unclosed[] = []
  for (const token of tokens) {
    if (token.type !== 'document') continue
    CST.visit(token, ({ key, value }) => {
      for (const part of [key, value]) {
        const unclosed = asUnclosed(part)
        const reachesError =
          unclosed?.what !== 'quote' || unclosed.offset + (part as CST.FlowScalar).source.length + 1 >= firstError
        if (unclosed !== null && unclosed.offset <= firstError && reachesError) found.push(unclosed)
      }
    })
  }
  return found.at(-1) ?? null
}
