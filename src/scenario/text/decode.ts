import { decodeText, type Problem, problem, say, words } from '../../base/diagnostics/index.js'

/**
 * Maximum size of a scenario file in bytes. It allows about thirty thousand lines; put measured values into a CSV file.
 */
export const mostBytes = 1024 * 1024

/** The text of a file, or the problem with its bytes. */
export type Decoded = { readonly ok: true; readonly text: string } | { readonly ok: false; readonly problem: Problem }

/** Decodes the bytes of a scenario file. Files that are too large, binary or in an old code page are refused. */
export function decodeScenario(bytes: Uint8Array, file: string): Decoded {
  if (bytes.length > mostBytes) {
    return refuse(
      'S114',
      file,
      'is larger than 1 MiB, the maximum for a scenario',
      'measured values belong in a CSV file',
    )
  }
  const decoded = decodeText(bytes)
  if (!decoded.ok) return refuse('S113', file, decoded.why, decoded.help)
  if (decoded.text.includes('\0')) return refuse('S113', file, 'is a binary file, not text')
  if (decoded.codePage === null) return { ok: true, text: decoded.text }
  return refuse('S113', file, `is not valid UTF-8 text (line ${decoded.line})`, 'save it again as UTF-8')
}

function refuse(code: string, file: string, why: string, help = ''): Decoded {
  const details = { help: help === '' ? [] : [words(help)] }
  return { ok: false, problem: problem(code, 'error', say`${file} ${words(why)}`, details) }
}
