/** Explains a target that names a period, as in `99.9% per month`. Dropping the words would ask another question. */
import { type Phrase, say, words } from '../../base/diagnostics/index.js'
import { type Line, type Piece, reportPiece } from './expectation-line.js'

const MONTH = 'monthly|months?|(?:28|30|31)[ -]?d(?:ays?)?|(?:4|four) weeks'
const YEAR = 'yearly|annual(?:ly)?|years?|annum|12 months|365[ -]?d(?:ays)?'
const OTHER = String.raw`daily|weekly|quarterly|day|week|quarter|\d+[ -]?(?:days|weeks)`
const LEAD = String.raw`(?:\s*/\s*|\s+(?:(?:per|a|each|every|any|in|over|for|within|the|last|one|rolling|calendar)\s+)*)`
const AFTER_THRESHOLD = new RegExp(`${LEAD}(?<period>${MONTH}|${YEAR}|${OTHER})(?: window)?$`, 'i')
const ALONE = new RegExp(`^(?:${MONTH}|${YEAR}|${OTHER})$`, 'i')
const IS_YEAR = new RegExp(`^(?:${YEAR})$`, 'i')

/** The metrics whose periods `months-broken` and `years-broken` count. */
const OBJECTIVES = ['availability', 'request-availability', 'good-minutes']

/** How to ask for a target in each period. */
export function adviseOnPeriod(metric: string, subject: string, period: string): Phrase {
  const unit = IS_YEAR.test(period) ? 'year' : 'month'
  const count = `${unit}s-broken(${subject}) <= 5%`
  if (OBJECTIVES.includes(metric)) return say`to judge each ${words(unit)}, add the target ${count}`
  return say`only an availability can be judged in each ${words(unit)}, by ${`${unit}s-broken`}`
}

function reportPeriod(line: Line, piece: Piece, period: string): void {
  const advice = adviseOnPeriod(line.piece('metric')?.text ?? '', line.piece('subject')?.text ?? '', period)
  reportPiece(line, 'S209', piece, words('a target is judged over all simulated time, and has no period'), null, [
    say`remove ${piece.text}; ${advice}`,
  ])
}

/** Reports a threshold that is followed by a period, and returns whether it is. */
export function reportPeriodAfterThreshold(line: Line): boolean {
  const value = line.piece('value')!
  const found = AFTER_THRESHOLD.exec(value.text)
  if (found === null) return false
  const text = found[0].trimStart()
  reportPeriod(line, { text, at: value.at + value.text.length - text.length }, found.groups!['period'])
  return true
}

/** The same for an argument, as in `availability(shop, month)`. */
export function reportPeriodInArgument(line: Line, argument: Piece): boolean {
  if (!ALONE.test(argument.text)) return false
  reportPeriod(line, argument, argument.text)
  return true
}
