import { escapeControls } from './escape.js'

/** The text of a file, or the reason why its bytes are not text. */
export type DecodedText =
  | {
      readonly ok: true
      readonly text: string
      /** The assumed code page of a file that is neither UTF-8 nor UTF-16. */
      readonly codePage: 'Windows-1252' | 'GBK' | null
      /** Present if the code page may well be wrong, because the text is not in the Latin alphabet. */
      readonly isDoubtful?: true
      /** The first line, from 1, with a byte that is not UTF-8. */
      readonly line: number
    }
  | { readonly ok: false; readonly why: string; readonly help: string; readonly kind?: OtherKind }

type OtherKind = 'workbook' | 'gzip'

/** The first bytes of other files that are often mistaken for text. */
const otherKinds: readonly (readonly [magic: readonly number[], kind: OtherKind, why: string])[] = [
  [[0x50, 0x4b, 0x03, 0x04], 'workbook', 'is a zip archive, as Excel workbooks are'],
  [[0xd0, 0xcf, 0x11, 0xe0], 'workbook', 'is an old Excel workbook'],
  [[0x1f, 0x8b], 'gzip', 'is compressed by gzip'],
]

/**
 * Decodes the bytes of a file. UTF-16 is recognised by its byte-order mark or by the zeros in its first character (YAML
 * 1.2.2, section 5.2). A file that is not UTF-8 either is read as GBK if it looks Chinese, and otherwise as
 * Windows-1252. The result names that. A byte-order mark is dropped.
 */
export function decodeText(bytes: Uint8Array): DecodedText {
  const other = otherKinds.find(([magic]) => magic.every((byte, i) => bytes[i] === byte))
  if (other !== undefined) return { ok: false, kind: other[1], why: other[2], help: 'save it as text' }
  const wide = utf16Of(bytes)
  const text = decoded(bytes, wide ?? 'utf-8')
  if (text !== null) return { ok: true, text, codePage: null, line: 0 }
  if (wide !== null) return { ok: false, why: 'is not valid UTF-16 text', help: 'save it again as UTF-8' }
  const line = lineOfFault(bytes)
  const isDoubtful = hasWholeWordsAboveAscii(bytes)
  const chinese = isDoubtful && looksLikeGbk(bytes) ? decoded(bytes, 'gbk') : null
  if (chinese !== null) return { ok: true, text: chinese, codePage: 'GBK', line, isDoubtful: true }
  const unknown = bytes.some(byte => windows1252[byte - 0x80] === 0)
  if (unknown || bytes.includes(0)) {
    return { ok: false, why: `is not valid UTF-8 text (line ${line})`, help: 'save it again as UTF-8' }
  }
  return { ok: true, text: fromWindows1252(bytes), codePage: 'Windows-1252', line, ...(isDoubtful && { isDoubtful }) }
}

/** What a command says of a file whose encoding is a guess; empty for other files. */
export const describeEncodingDoubt = (file: string, found: DecodedText & { readonly ok: true }): string =>
  found.isDoubtful
    ? `warning: \`${escapeControls(file)}\` is not UTF-8 and is read as ${found.codePage}; if its names look wrong, save it as UTF-8\n`
    : ''

/** Western text has letters outside ASCII singly or in pairs. Four in a row are two Chinese characters, or a Russian word. */
const LEAST_RUN = 4
/** Below this byte, Windows-1252 has mostly quotes and dashes. */
const FIRST_LETTER = 0xa1

function hasWholeWordsAboveAscii(bytes: Uint8Array): boolean {
  let run = 0
  return bytes.some(byte => (run = byte < FIRST_LETTER ? 0 : run + 1) >= LEAST_RUN)
}

/** The share of characters that must be in the first level of GB 2312, which has nearly all that Chinese text uses. */
const COMMON_SHARE = 0.8

/** Its common characters have a first byte from 0xb0 to 0xd7, and its punctuation one from 0xa1 to 0xa3. */
function looksLikeGbk(bytes: Uint8Array): boolean {
  let characters = 0
  let common = 0
  for (let i = 0; i < bytes.length; i++) {
    const first = bytes[i]
    if (first < 0x80) continue
    characters++
    const isCommon = (first >= 0xb0 && first <= 0xd7) || (first >= 0xa1 && first <= 0xa3)
    if (bytes[++i] >= 0xa1 && isCommon) common++
  }
  return common >= COMMON_SHARE * characters
}

function utf16Of(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | null {
  const [a, b] = bytes
  if ((a === 0xff && b === 0xfe) || (a > 0 && b === 0)) return 'utf-16le'
  if ((a === 0xfe && b === 0xff) || (a === 0 && b > 0)) return 'utf-16be'
  return null
}

function decoded(bytes: Uint8Array, encoding: string): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    return null
  }
}

/** The first line with bytes that are not UTF-8. */
function lineOfFault(bytes: Uint8Array): number {
  let line = 1
  for (let start = 0; start < bytes.length; line++) {
    const next = bytes.indexOf(0x0a, start)
    const end = next < 0 ? bytes.length : next + 1
    if (decoded(bytes.subarray(start, end), 'utf-8') === null) break
    start = end
  }
  return line
}

/**
 * The characters for the bytes from 0x80 to 0x9f, after the index of the WHATWG Encoding Standard; 0 for undefined
 * ones.
 */
const windows1252 = [
  ...[0x20ac, 0, 0x201a, 0x0192, 0x201e, 0x2026, 0x2020, 0x2021, 0x02c6, 0x2030, 0x0160, 0x2039, 0x0152, 0, 0x017d, 0],
  ...[0, 0x2018, 0x2019, 0x201c, 0x201d, 0x2022, 0x2013, 0x2014, 0x02dc, 0x2122, 0x0161, 0x203a, 0x0153, 0, 0x017e],
  0x0178,
]

/**
 * `TextDecoder` is not used, because some versions of Node 20 to 24 decode these bytes as Latin-1 (nodejs/node#56542).
 */
function fromWindows1252(bytes: Uint8Array): string {
  const wide = new Uint8Array(bytes.length * 2)
  bytes.forEach((byte, i) => {
    const code = windows1252[byte - 0x80] ?? byte
    wide[2 * i] = code & 0xff
    wide[2 * i + 1] = code >> 8
  })
  return new TextDecoder('utf-16le').decode(wide)
}
