import { displayWidth } from '../../../base/diagnostics/index.js'
import type { Referral } from '../format/heading.js'
import { padStart, wrap } from '../format/width.js'
import type { Headline } from './blocks.js'
import { COLUMNS, Page, type TextOptions } from './page.js'

type Verdict = Pick<Headline, 'verdict'>

export const wordOf = ({ verdict }: Verdict): string => (verdict ?? 'done').toUpperCase()

/** Empty if there are none. */
export const placeholderText = ({ placeholders: count }: Pick<Headline, 'placeholders'>): string =>
  count ? `${count} ${count === 1 ? 'figure is a placeholder' : 'figures are placeholders'}, marked FILL IN` : ''

/** A line with the same at its end. */
export const withPlaceholders = (text: string, of: Pick<Headline, 'placeholders'>): string =>
  [text, placeholderText(of)].filter(Boolean).join('; ')

/** The verdict with the answer, or with the name if there is no answer. The method stands beside it if it fits. */
export function addHeadline(page: Page, headline: Headline, withDetails = true): void {
  const { figure, name, answer, how = '', lines = [] } = headline
  if (figure === undefined) addVerdict(page, headline, answer ?? name, page.safe(how))
  else page.addTitle(`${figure}  ${name}`, how)
  if (answer !== undefined) page.addText(name, wordOf(headline).length + 2, page.paint.faint)
  if (headline.question) page.addText(headline.question, wordOf(headline).length + 2, page.paint.faint)
  if (headline.referral) addReferral(page, headline.referral, wordOf(headline).length + 2)
  if (headline.placeholders) page.addText(placeholderText(headline), 6, page.paint.warn)
  for (const { text, strong, warning, detail } of lines) {
    if (text === '' || (detail && !withDetails)) continue
    page.addText(text, 6, warning ? page.paint.warn : strong ? page.paint.strong : page.paint.faint)
  }
}

function addReferral(page: Page, { text, command }: Referral, indent: number): void {
  const line = `${text} ${command}`
  const fits = displayWidth(page.safe(line)) <= COLUMNS - indent
  page.addText(fits ? line : text, indent)
  if (!fits) page.addCommand('', command)
}

export function addVerdict(page: Page, headline: Verdict, title: string, aside = ''): void {
  const word = wordOf(headline)
  const { verdict } = headline
  const indent = word.length + 2
  const lines = wrap(page.safe(title), COLUMNS - indent)
  const room = COLUMNS - indent - displayWidth(lines[lines.length - 1]) - 2
  const beside = aside !== '' && displayWidth(aside) <= room
  lines.forEach((line, i) => {
    const head = i === 0 ? `${shade(page, verdict)(word)}  ` : ' '.repeat(indent)
    const tail = beside && i === lines.length - 1 ? `  ${page.paint.faint(padStart(aside, room))}` : ''
    page.addLine(head + page.paint.strong(line) + tail)
  })
  if (!beside && aside !== '') page.addText(aside, indent, page.paint.faint)
}

/** The colour of a verdict. */
export function shade({ paint }: Page, verdict: Headline['verdict']): (text: string) => string {
  if (verdict === null) return paint.strong
  return verdict === 'pass' ? paint.good : verdict === 'unknown' ? paint.warn : paint.bad
}

/** The whole output of `--quiet`. It is never wrapped, because scripts read it by lines. */
export function verdictLine(verdict: Headline['verdict'], text: string, options: TextOptions): string {
  const page = new Page(options)
  page.addLine(`${shade(page, verdict)(wordOf({ verdict }))}  ${page.safe(text)}`)
  return page.toString()
}
