import { type Verdict, worst } from '../../index.js'
import type { Brief, ExpectationRow } from '../document/blocks.js'
import { verdictLine } from '../document/headline.js'
import type { TextOptions } from '../document/page.js'
import { grouped } from '../format/numbers.js'

/** What the short reports of `run` and `solve` share. */

/** More targets that are met than this are counted, so that they cannot push the answer off the screen. */
const MOST_MET = 10

/** A scenario without targets shows this many services and workloads. */
export const MOST_UNTARGETED = 6
/** Two lines beside a label. */
export const LIST_COLUMNS = 110
/**
 * Notes that qualify a verdict: no requests, infinite means, uncertain inputs, targets on differences, retries that
 * formulas do not check, estimates of waits, requests that were sampled or left out, side runs, and
 * members that join at no cost.
 * Others explain the method, and wait for `--details`.
 */
export const QUALIFYING = [
  'R409',
  'R424',
  'R430',
  'R431',
  'R446',
  'R452',
  'R461',
  'R475',
  'R476',
  'R487',
  'R503',
  'R504',
  'R534',
  'R536',
  'R540',
  'R571',
]

/** The end of a report on a file in which nothing fails. An availability of 100% would be no finding. */
export const FOR_CHECK: Brief = {
  notes: [],
  closing: 'This scenario is written for `nines check`, and has no availability to report',
}

const ORDER: readonly ExpectationRow['verdict'][] = ['fail', 'unknown', 'not-solved', 'pass', 'none']

/** Missed targets first. Rows with the same verdict keep the order of the file. */
export const byUrgency = <T extends Pick<ExpectationRow, 'verdict'>>(rows: readonly T[]): T[] =>
  ORDER.flatMap(verdict => rows.filter(row => row.verdict === verdict))

/** The rows for one screen: all that did not pass, the first that did, and those with lines of their own. */
export function withFewPasses(rows: readonly ExpectationRow[]): ExpectationRow[] {
  const met = rows.filter(({ verdict }) => verdict === 'pass')
  if (met.length <= MOST_MET) return [...rows]
  const hidden = new Set(met.slice(MOST_MET - 1).filter(({ lines = [] }) => lines.length === 0))
  if (hidden.size < 2) return [...rows]
  const text = `${grouped(hidden.size)} more targets`
  return [...rows.filter(row => !hidden.has(row)), { verdict: 'pass', text, name: '', value: 'see --details', why: '' }]
}

/** `1 of 3 targets is missed`, for the last line. */
export function targetsText(all: readonly { readonly verdict: Verdict | 'not-solved' }[]): string {
  if (all.length === 0) return 'The scenario has no target; `expect` sets one'
  const count = (verdict: string): number => all.filter(one => one.verdict === verdict).length
  const some = (n: number, one: string, many: string): string => {
    if (all.length === 1) return `The target ${one}`
    const which = n < all.length ? `${grouped(n)} of ${grouped(all.length)}` : n === 2 ? 'Both' : `All ${grouped(n)}`
    return `${which} targets ${n === 1 ? one : many}`
  }
  if (count('fail') > 0) return some(count('fail'), 'is missed', 'are missed')
  if (count('unknown') > 0) return some(count('unknown'), 'is inconclusive', 'are inconclusive')
  const open = count('not-solved')
  if (open === all.length) return some(open, 'needs a simulation', 'need a simulation')
  if (open > 0) return `${some(all.length - open, 'is met', 'are met')}; ${grouped(open)} not solved`
  return some(all.length, 'is met', 'are met')
}

/** The last line of several reports. Without it the screen would end with the verdict of the last file alone. */
export function totalLine(verdicts: readonly Verdict[], refused: number, options: TextOptions): string {
  if (verdicts.length + refused < 2 || verdicts.length === 0) return ''
  const count = (verdict: Verdict): number => verdicts.filter(one => one === verdict).length
  const counts = { 'not read': refused, failed: count('fail'), inconclusive: count('unknown'), passed: count('pass') }
  const parts = Object.entries(counts).flatMap(([word, n]) => (n === 0 ? [] : [`${grouped(n)} ${word}`]))
  const text = `${grouped(verdicts.length + refused)} scenarios: ${parts.join(', ')}`
  const verdict = refused > 0 ? 'error' : worst(verdicts)
  return `\n${verdictLine(verdict, text, options)}`
}

/** The first items that fit into `columns`, and the number of the others: `edge 99.9%, db 99.99% and 3 more`. */
export function firstOf(items: readonly string[], columns: number): string {
  for (let n = items.length; n > 1; n--) {
    const text = items.slice(0, n).join(', ') + (n < items.length ? ` and ${grouped(items.length - n)} more` : '')
    if (text.length <= columns) return text
  }
  return items.length > 1 ? `${items[0]} and ${grouped(items.length - 1)} more` : items.join('')
}
