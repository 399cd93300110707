/** Reports in text and Markdown name no format. They are known by phrases that stand at fixed places. */
import { stripVTControlCharacters } from 'node:util'

const PROBABILITY = String.raw`[\d.e-]+(?: to [\d.e-]+)?`

/** Beginnings of a verdict, `calc history`, `calc fit`, the forecast of a comparison, and a trial without an outage. */
const TEXT = [
  /^(?:PASS|FAIL|UNKNOWN|DONE|ERROR) {2}\S/,
  /^availability {4}[\d.]+% {2}\(/,
  /^file {12}\S/,
  /^(?:[\d,]+ variants?: \d+ by formula, |a search for the limit: )/,
  /^trial \d+ has no outage/,
]

/** Titles of a trace, a forecast and a fault tree. They have the user's names, and may be wrapped anywhere. */
const TITLES = [
  / trial [\d,]+ \S seed /,
  / \S forecast, nothing was run /,
  new RegExp(`^${PROBABILITY} .* fault tree `),
]

/** Beginnings of the short form, a check, histories, a fault tree, and the two answers of the calculator. */
const MARKDOWN = [
  /^### .*\n\| (?:verdict \| \w+ \| observed|service \| availability|input \| range \| .*|variant \| .*) \|\n\|---\|/,
  /^## .*\n\n(?:✓ pass|✗ \*\*fail\*\*|\? unknown): /,
  /^(?:[\d,]+ files: .*\n\n)?# (?:PASS|FAIL|UNKNOWN|ERROR): .*\n\n\*\*.*\*\*\n(?:\n\| \| \|\n|\n# [A-Z]+: |$)/,
  new RegExp(`^# .*: ${PROBABILITY}\n\nFault tree.*\\.\n`),
  /^- \*\*availability\*\*: [\d.]+% {2}\(/,
  /^- \*\*file\*\*: .*\n- \*\*[a-z]/,
]

/** A whole report in Markdown begins with the name of its scenario. It ends with its command, and then its method. */
const METHOD = /\n```sh\nnines .*\n```\n\n(?:\| \| \|\n\|---\|---\|\n|nines \d+\.\d+\.\d+\b)/

/** The forms of histories, `solve` and `compare` in version 0.7.0. */
const EARLY_MARKDOWN = [
  /^(?:\d+ files: .*\n\n)?## [A-Z]+: .*\n\n.*\n\n\| \| \|\n\|---\|---\|\n\| operations \|/,
  /^# .*\n\n(?:.*\n\n)?solved by formula[ .]/,
  /^# (?:.*\n)+\| (?:pairing|method) \| .* \|\n\n```sh\nnines compare /,
]

export function isReportInProse(given: string): boolean {
  const text = stripVTControlCharacters(given)
  const title = `${text.split('\n\n', 1)[0]} `.replace(/\s+/g, ' ')
  return (
    [...TEXT, ...MARKDOWN, ...EARLY_MARKDOWN].some(sign => sign.test(text)) ||
    TITLES.some(sign => sign.test(title)) ||
    (text.startsWith('# ') && METHOD.test(text))
  )
}
