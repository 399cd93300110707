import { say, words } from '../../../base/diagnostics/index.js'
import {
  type Calendar,
  fromIso,
  isAllowance,
  isFailureRate,
  isNines,
  type Parsed,
  parseAllowance,
  parseFailureRate,
  parseMeanDuration,
  parseNines,
  parseRatio,
  unitLength,
} from '../../../base/units/index.js'
import { allowedUnavailability } from '../budgets/index.js'
import type { PartValue } from './expression.js'
import type { Reader } from './reader.js'
import type { Token } from './tokens.js'

const NUMBER = /^[\d.]+$/
const SUFFIX = /^(%|‰|ppm|ppb|percent|nines?)$/i
const PER = /^(per|an?)$/i

const isUnit = (word: string): boolean => unitLength(word) !== undefined || /^(M|mo|months?)$/i.test(word)

/** Whether a quantity whose last word is `last` continues with the next token. */
function goesOn(last: string, { text }: Token, after: Token): boolean {
  if (SUFFIX.test(text) || text.startsWith('/') || last.endsWith('/') || PER.test(last)) return true
  if (NUMBER.test(last)) return isUnit(text.split('/')[0]) || text === '9s'
  if (!isUnit(last.replace(/^[\d.]+/, ''))) return false
  if (PER.test(text)) return after.kind === 'word'
  return NUMBER.test(text) ? isUnit(after.text) : /^[\d.]+[^\d.%]/.test(text)
}

/** Reads the unavailability of `99.95%`, `0.9995`, `4 nines` or `4.38h/y`. */
export function readAvailability(reader: Reader, calendar: Calendar): number {
  const { start, text } = gather(reader)
  if (isNines(text)) return accepted(reader, start, text, parseNines(text)).complement
  if (isAllowance(text)) {
    const allowed = allowedUnavailability(accepted(reader, start, text, parseAllowance(text)), calendar)
    if (allowed <= 1) return allowed
    throw reader.refuse('E103', { start, end: start + text.length }, words('the downtime is longer than its window'))
  }
  if (parseMeanDuration(text).ok) {
    throw reader.refuse('E103', { start, end: start + text.length }, say`${text} is a duration, not an availability`, {
      help: [say`write ${`${text}/y`} for a downtime per year, or ${`mtbf 60d mttr ${text}`}`],
    })
  }
  const copies = /^([2-9]|[1-4]\d)x?$/i.exec(text)?.[1]
  if (copies !== undefined) {
    throw reader.refuse('E103', { start, end: start + text.length }, say`${text} is not an availability`, {
      help: [
        words(
          `write copies as \`1 of ${copies} (99.9%)\` if one is enough, or \`${copies} of ${copies} (99.9%)\` if all are needed`,
        ),
      ],
    })
  }
  return accepted(reader, start, text, parseRatio(text)).complement
}

/** Reads a share: `1%`. */
export function readShare(reader: Reader): number {
  if (!/^[\d.+-]/.test(reader.peek().text)) throw reader.unexpected('a share such as `1%`')
  const { start, text } = gather(reader)
  return accepted(reader, start, text, parseRatio(text)).value
}

/** Reads a duration in microseconds; null for `?`. */
export function readDuration(reader: Reader, mayBeRate = false): number | null {
  if (reader.peek().kind === '?') {
    reader.next()
    return null
  }
  const { text: next } = reader.peek()
  if (!/^[\d.+-]/.test(next) && fromIso(next) === next) throw reader.unexpected('a duration such as `10m`')
  const { start, text } = gather(reader)
  return accepted(
    reader,
    start,
    text,
    mayBeRate && isFailureRate(text) ? parseFailureRate(text) : parseMeanDuration(text),
  )
}

/** Reads `mtbf 60d mttr 10m`, in either order. */
export function readCycle(reader: Reader): PartValue {
  const first = reader.next()
  const other = first.text.toLowerCase() === 'mtbf' ? 'mttr' : 'mtbf'
  const value = readDuration(reader, other === 'mttr')
  if (!reader.at(other)) {
    throw reader.unexpected(`\`${other}\``, null, [
      words(`a part that fails and is repaired needs both, as in \`mtbf 60d mttr 10m\``),
    ])
  }
  const second = reader.next()
  const rest = readDuration(reader, other === 'mtbf')
  const [meanUp, meanDown] = other === 'mttr' ? [value, rest] : [rest, value]
  if (meanUp === 0) {
    throw reader.refuse('E103', other === 'mttr' ? first : second, words('the mean up time must be above zero'))
  }
  return { meanUp, meanDown }
}

/**
 * Joins the words of one quantity: `99.95 %`, `4 nines`, `1h 30m`, `1 hour 30 minutes`, `5m / month`, `5 min per
 * month`.
 */
function gather(reader: Reader): { readonly start: number; readonly text: string } {
  const first = reader.next()
  let { end, text: last } = first
  for (let token = reader.peek(); token.kind === 'word' && goesOn(last, token, reader.peek(1)); token = reader.peek()) {
    end = token.end
    last = token.text
    reader.next()
  }
  const comma = reader.peek()
  const after = reader.peek(1)
  if (comma.kind === ',' && comma.start === end && after.start === comma.end && /^\d+(\.|%|$)/.test(after.text)) {
    const text = reader.source.text.slice(first.start, after.end)
    const refusal = {
      ok: false,
      reason: 'the decimal separator must be a point',
      at: end - first.start,
      length: 1,
    } as const
    throw reader.unreadable(first.start, text, { ...refusal, suggestion: text.replace(',', '.') })
  }
  return { start: first.start, text: reader.source.text.slice(first.start, end) }
}

function accepted<T>(reader: Reader, start: number, text: string, parsed: Parsed<T>): T {
  if (parsed.ok) return parsed.value
  throw reader.unreadable(start, text, parsed)
}
