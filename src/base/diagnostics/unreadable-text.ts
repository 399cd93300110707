/** What is wrong with the text that `decodeText` has made of a file. */

export const SAVE_AS_UTF8 = 'save the file as UTF-8'

/** Whether some of its bytes were not valid. Different names could then look equal, so a text that is used must have none. */
export const hasInvalidBytes = (text: string): boolean => text.includes('\ufffd')

interface NotText {
  readonly why: string
  readonly help: string
}

/** The beginnings of files that are often mistaken for text. */
const OTHER_FILES: readonly (readonly [start: string, NotText])[] = [
  ['PK\x03\x04', { why: 'is a zip archive, as Excel workbooks are', help: 'save the sheet as CSV' }],
  ['\ufffd\ufffd\x11\ufffd', { why: 'is an old Excel workbook', help: 'save the sheet as CSV' }],
  ['\x1f\ufffd', { why: 'is compressed by gzip', help: 'unpack it, or pipe it in with `zcat`' }],
]

/** Null for a file that may be text. A log can have bytes 0 after a crash, so only its start counts. */
export function whyNotText(text: string): NotText | null {
  const other = OTHER_FILES.find(([start]) => text.startsWith(start))
  if (other !== undefined) return other[1]
  const why = 'is a binary file, or UTF-16 without a byte-order mark'
  return text.slice(0, 100).includes('\0') ? { why, help: SAVE_AS_UTF8 } : null
}
