import { createHash } from 'node:crypto'
import { commentInJson, decodeText, whyNotText } from '../../base/diagnostics/index.js'
import { byText } from '../../base/numerics/index.js'
import type { Baseline, Part } from '../../results/index.js'
import type { Environment } from './environment.js'
import { fileError, usageError } from './failure.js'

/** JSON is parsed from one string, and V8 limits those to 512 MiB. */
export const MOST_STORED = 400_000_000

export const checksumOf = (data: string | Uint8Array): string =>
  createHash('sha256').update(data).digest('hex').slice(0, 16)

/** Formatters of a repository may change white space and the order of keys, so neither counts. */
function sealOf(document: object): string {
  const sorted = (_: string, value: unknown): unknown =>
    typeof value !== 'object' || value === null || Array.isArray(value)
      ? value
      : Object.fromEntries(Object.entries(value).sort(([a], [b]) => byText(a, b)))
  return checksumOf(JSON.stringify(document, sorted))
}

/** A document with a checksum, so that damage cannot pass for a result. */
export const withChecksum = (document: Baseline | Part): string =>
  `${JSON.stringify({ ...document, checksum: sealOf(document) })}\n`

interface Stored {
  'nines.baseline/1': Baseline
  'nines.part/1': Part
}

const KINDS = {
  'nines.baseline/1': { noun: 'baseline', help: '`nines compare --save-baseline` writes one' },
  'nines.part/1': { noun: 'part', help: '`nines run --shard` and `nines compare --shard` write parts' },
} as const

/** Reads what `sealed` wrote. Ends the command for any other file. */
export async function readStored<F extends keyof Stored>(
  environment: Environment,
  file: string,
  format: F,
): Promise<Stored[F]> {
  const { noun, help } = KINDS[format]
  const refuse = (why: string) => usageError(environment, `\`${file}\` is not a usable ${noun}: ${why}`, help)
  const bytes = await environment.files.read(file, MOST_STORED + 1).catch((error: unknown) => {
    throw fileError(environment, 'read', file, error, help)
  })
  if (bytes.length > MOST_STORED) throw refuse(`it is larger than ${MOST_STORED / 1e6} MB`)
  const text = decodeText(bytes)
  const wrong = whyNotText(text)
  if (wrong !== null) throw refuse(`it ${wrong.why}`)
  const found = objectIn(text)
  if (found === null) throw refuse(bytes.length === 0 ? 'it is empty' : whyNotJson(text))
  const { checksum, ...document } = found
  if (document.format !== format) {
    throw refuse(
      typeof document.format === 'string' ? `its format is ${document.format}, not ${format}` : 'it has no format',
    )
  }
  const parsed = (await import('../../results/json/index.js')).storedSchemas[format].safeParse(document)
  if (!parsed.success) throw refuse(`the field ${parsed.error.issues[0].path.join('.')} is wrong`)
  if (checksum !== sealOf(document)) throw refuse('it was changed after it was written')
  return parsed.data as Stored[F]
}

/** Null if the text is not JSON. Other values than objects have no fields. */
export function objectIn(text: string): { readonly [field: string]: unknown } | null {
  try {
    return { ...JSON.parse(text) }
  } catch {
    return null
  }
}

/** Why a text could not be parsed. `place` is where the parser stopped, if that is known. */
export function whyNotJson(text: string, place = ''): string {
  const comment = commentInJson(text)
  return comment === null ? `it is not JSON, or it is cut off${place}` : `${comment.why} (line ${comment.line})`
}
