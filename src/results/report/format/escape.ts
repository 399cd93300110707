import { escapeControls } from '../../../base/diagnostics/index.js'

/**
 * Names and descriptions come from untrusted files. These functions make them safe to show, and keep printable text as
 * it is.
 */

/** One line without terminal escapes. Controls become visible, line ends and tabs become spaces. */
export function forTerminal(text: string): string {
  return escapeControls(text.replace(/[\n\t]/g, ' '))
}

/** For text content and attributes of XML 1.0, which does not allow control characters even as references. */
export function forXml(text: string): string {
  return forTerminal(text)
    .replace(/[\ufffe\uffff]/g, '\ufffd')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replaceAll("'", '&apos;')
}

/**
 * For a line or table cell of GitHub-flavoured Markdown. The text contains no markup, link, mention or emoji
 * afterwards.
 */
export function forMarkdown(text: string): string {
  return forTerminal(text)
    .replace(/[\\`*_|~$#@&]/g, '\\$&')
    .replace(/<(?=[a-z/!?])/gi, '\\<')
    .replace(/\](?=[([:])/g, '\\]')
    .replace(/:(?=\/\/|\w)/g, '\\:')
    .replace(/^\s*([-+=>])/, '\\$1')
    .replace(/^\s*(\d+)([.)])(?=\s|$)/, '$1\\$2')
    .replace(/www\./gi, 'www\\.')
}

/** A fenced code block, with a fence longer than any run of backticks inside. */
export function fenced(lines: readonly string[], language: string): string {
  const safe = lines.map(forTerminal).join('\n')
  const longest = Math.max(2, ...(safe.match(/`+/g) ?? []).map(run => run.length))
  const fence = '`'.repeat(longest + 1)
  return `${fence}${language}\n${safe}\n${fence}`
}

/**
 * For a cell of a CSV file. An apostrophe keeps a spreadsheet from running the text as a formula. That also holds after
 * a semicolon, where spreadsheets of many countries begin a cell.
 */
export function forCsv(text: string): string {
  const safe = forTerminal(text).replace(/(^|;)(?=[\s"]*[=+\-@＝＋－＠])/g, "$1'")
  return /[",;]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe
}
