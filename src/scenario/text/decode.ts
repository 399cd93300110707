import { decodeText, type Problem, problem, say, whyNotText, words } from '../../base/diagnostics/index.js'

/**
 * Maximum size of a scenario file in bytes. It allows about thirty thousand lines; put measured values into a CSV file.
 */
export const mostBytes = 1024 * 1024

/** The text of a file, or the problem with its bytes. */
export type Decoded = { readonly ok: true; readonly text: string } | { readonly ok: false; readonly problem: Problem }

/** Decodes the bytes of a scenario file. Files that are too large or binary are refused. */
export function decodeScenario(bytes: Uint8Array, file: string): Decoded {
  if (bytes.length > mostBytes) {
    return refuse(
      'S114',
      file,
      'is larger than 1 MiB, the maximum for a scenario',
      'measured values belong in a CSV file',
    )
  }
  const text = decodeText(bytes)
  const wrong = whyNotText(text)
  if (wrong !== null) return refuse('S113', file, wrong.why, wrong.help)
  return text.includes('\0') ? refuse('S113', file, 'is a binary file, not text') : { ok: true, text }
}

function refuse(code: string, file: string, why: string, help = ''): Decoded {
  const details = { help: help === '' ? [] : [words(help)] }
  return { ok: false, problem: problem(code, 'error', say`${file} ${words(why)}`, details) }
}
