import { suggest } from '../../base/diagnostics/index.js'
import { scalar } from '../shape/scalar.js'

/** Number of members that a service needs. `of` is the number of members that the author expects, or null. */
export type NeededMembers =
  | { readonly kind: 'number'; readonly least: number; readonly of: number | null }
  | { readonly kind: 'any' | 'all' | 'majority' }

export function leastOf(needs: NeededMembers, members: number): number {
  if (needs.kind === 'number') return needs.least
  if (needs.kind === 'all') return members
  return needs.kind === 'any' ? 1 : Math.floor(members / 2) + 1
}

const WORDS: { readonly [word: string]: string } = { quorum: 'majority', most: 'majority', one: 'any', every: 'all' }

/** The correction of another notation; undefined if it is ambiguous. */
function meant(text: string): string | undefined {
  const lower = text.toLowerCase()
  const share = /^(\d+)\s*(?:\/|out of|of the|of)\s*(\d+)(?:\s+\p{L}+)?$/u.exec(lower)
  if (share !== null) return `${share[1]} of ${share[2]}`
  return Object.hasOwn(WORDS, lower) ? WORDS[lower] : (suggest(lower, ['any', 'all', 'majority']) ?? undefined)
}

export const needs = scalar<NeededMembers>({
  name: 'needs',
  expected: '`any`, `all`, `majority`, a number, or `2 of 3`',
  parse(written) {
    const text = written.trim()
    if (text === 'any' || text === 'all' || text === 'majority') return { ok: true, value: { kind: text } }
    const match = /^(\d{1,9})(?:\s+of\s+(\d{1,9}))?$/.exec(text)
    if (match === null) {
      const suggestion = meant(text)
      return { ok: false, reason: 'this is not a number of members', ...(suggestion && { suggestion }) }
    }
    const least = Number(match[1])
    const of = match[2] === undefined ? null : Number(match[2])
    if (least === 0) return { ok: false, reason: 'a service needs at least one member' }
    return { ok: true, value: { kind: 'number', least, of } }
  },
  fallback: { kind: 'any' },
  schema: {
    anyOf: [
      { type: 'integer', minimum: 1, maximum: 999_999_999 },
      {
        type: 'string',
        pattern: '^\\s*(any|all|majority|(?=[0-9]{1,9}(\\D|$))0*[1-9][0-9]*(\\s+of\\s+[0-9]{1,9})?)\\s*$',
      },
    ],
    examples: ['2 of 3', 'majority'],
  },
})
