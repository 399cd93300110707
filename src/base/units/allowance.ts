import type { BudgetWindow } from './calendar.js'
import { parseDuration } from './duration.js'
import { accept, type Parsed, parseCorrecting, refuse, refuseWithExample, tooLong } from './parsed.js'

/** A downtime in each window of a calendar or of a fixed length. */
export interface Allowance {
  /** Microseconds. */
  readonly downtime: number
  readonly per: BudgetWindow | { readonly duration: number }
}

const WINDOWS: Readonly<Record<string, BudgetWindow>> = {
  d: 'day',
  day: 'day',
  w: 'week',
  wk: 'week',
  week: 'week',
  mo: 'month',
  mon: 'month',
  month: 'month',
  q: 'quarter',
  quarter: 'quarter',
  y: 'year',
  yr: 'year',
  year: 'year',
}

/** Parses a downtime per window: `4.38h/y`, `5 min/month`, `30s per day`, `43m/30d`. `m` is a minute, never a month. */
export function parseAllowance(text: string): Parsed<Allowance> {
  return parseCorrecting(text, readAllowance)
}

/** Whether a text looks like a downtime per window. */
export function isAllowance(text: string): boolean {
  return PER.test(text)
}

const PER = /\s*\/\s*|\s+(?:per|an?)\s+/i

function readAllowance(text: string): Parsed<Allowance> {
  const long = tooLong(text)
  if (long !== undefined) return long
  const per = PER.exec(text)
  if (per === null) return refuse('a downtime needs a window', text.length, 1, `${text.trim()}/y`)
  const at = per.index + per[0].length
  const before = text.slice(0, at)
  const downtime = parseDuration(text.slice(0, per.index))
  if (!downtime.ok) {
    const { suggestion, example, ...refusal } = downtime
    if (example !== undefined) return { ...refusal, example: '5m/month' }
    return suggestion === undefined ? refusal : { ...refusal, suggestion: suggestion + text.slice(per.index) }
  }
  const name = text.slice(at).trim()
  const window = name.toLowerCase()
  if (Object.hasOwn(WINDOWS, window)) return accept({ downtime: downtime.value, per: WINDOWS[window] })
  if (window === 'm') return refuse('`m` is a minute; write `month` for a month', at, 1, `${before}month`)
  const length = parseDuration(name)
  if (!length.ok) {
    const reason = 'the window must be day, week, month, quarter, year or a duration'
    return refuseWithExample(reason, at, Math.max(1, name.length), `${text.slice(0, per.index).trim()}/year`)
  }
  if (length.value === 0) return refuse('the window must be longer than zero', at, name.length)
  return accept({ downtime: downtime.value, per: { duration: length.value } })
}
