import { dirname, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Status, Write } from '../../../algorithms/protocols/index.js'
import { type Distribution, mean } from '../../../base/distributions/index.js'
import { packageRoot, withSlashes } from '../../../base/modules/index.js'
import { CheckError } from '../check-error.js'

/** A value of a protocol in a message to its author. */
export function shown(value: unknown): string {
  if (typeof value === 'function') return 'a function'
  if (typeof value !== 'object' && typeof value !== 'string') return String(value)
  try {
    const text = JSON.stringify(value)
    return text.length > 60 ? `${text.slice(0, 59)}…` : text
  } catch {
    return 'an object that is not plain data'
  }
}

export function requireDistribution(call: string, distribution: Distribution): void {
  let average = Number.NaN
  try {
    average = distribution.kind === 'constant' ? distribution.value : mean(distribution)
  } catch {
    // Reported below.
  }
  // A deadline that has just passed gives a negative length. Such a timer goes off at once.
  if (Number.isFinite(average) || (average > 0 && distribution.kind !== 'constant')) return
  throw new CheckError(
    `\`${call}\` was given ${shown(distribution)} as a distribution`,
    helpOnDistribution(distribution?.kind),
  )
}

const FIELDS: Readonly<Partial<Record<Distribution['kind'], string>>> = {
  constant: 'value: 1000',
  uniform: 'low: 150_000, high: 300_000',
  exponential: 'mean: 1000',
  weibull: 'shape: 2, scale: 1000',
  lognormal: 'mu: 7, sigma: 0.5',
  gamma: 'shape: 2, scale: 1000',
  pareto: 'minimum: 1000, shape: 2',
  empirical: 'values: [1000, 2000]',
}

function helpOnDistribution(kind: Distribution['kind']): string {
  const kinds = Object.hasOwn(FIELDS, kind) ? [kind] : (['constant', 'uniform'] as const)
  return `give a distribution in microseconds, such as ${kinds.map(one => `{ kind: '${one}', ${FIELDS[one]} }`).join(' or ')}`
}

export function requireWrites(writes: readonly Write[]): void {
  if (Array.isArray(writes) && writes.every(isWrite)) return
  throw new CheckError(
    `\`persist\` was given ${shown(writes)}`,
    "give a token and a list such as [{ kind: 'put', key, value }]",
  )
}

function isWrite(write: Write | null): boolean {
  if (write?.kind === 'put') return typeof write.key === 'string'
  if (write?.kind === 'append') return Number.isInteger(write.from) && Array.isArray(write.entries)
  return write?.kind === 'drop' && Number.isInteger(write.before)
}

export function requireStatus(status: Status | undefined, members: number): Status {
  const wrong = wrongField(status, members)
  if (wrong === null) return status!
  const [field, kind] = wrong
  const found =
    typeof status === 'object' && status !== null
      ? `${shown(status[field])} as \`${field}\`, which must be ${kind}`
      : shown(status)
  throw new CheckError(
    `\`status\` returned ${found}`,
    'return { role, term, leader, serving, lastIndex, commitIndex, pending }',
  )
}

function wrongField(status: Status | undefined, members: number): readonly [keyof Status, string] | null {
  if (typeof status?.role !== 'string') return ['role', 'a text']
  if (!Number.isFinite(status.term)) return ['term', 'a number']
  if (typeof status.serving !== 'boolean') return ['serving', 'true or false']
  if (!Number.isInteger(status.leader) || status.leader < -1 || status.leader >= members)
    return ['leader', 'a member or -1']
  if (status.quorum !== undefined && typeof status.quorum?.kind !== 'string')
    return ['quorum', 'a value of nines/quorum']
  if (!Number.isFinite(status.lastIndex)) return ['lastIndex', 'a number']
  return Number.isFinite(status.commitIndex) ? null : ['commitIndex', 'a number']
}

/** What was thrown, with its place if that is in the user's code. */
export function thrown(error: unknown, module: { readonly file: string; readonly url: string } | null): string {
  // An error from another realm is not an instance of this realm's `Error`.
  const { name, message, stack = '' } = (error ?? {}) as Partial<Error>
  if (typeof message !== 'string') return shown(error)
  const place = module === null ? null : placeIn(String(stack), module)
  return `${name}: ${message.slice(0, 300)}${place === null ? '' : ` (${place})`}`
}

/** The frames from the script of the guard outwards. They lead to the user's test, which has only started the check. */
const CALLERS_OF_GUARD = /^ +at evalmachine.*(\n +at (?!async ).*)*/gm

/** The innermost call in the user's own files, or else in the user's packages. */
export function placeIn(stack: string, { file, url }: { readonly file: string; readonly url: string }): string | null {
  const own = packageRoot()
  const calls = [
    ...stack
      .replace(CALLERS_OF_GUARD, '')
      .matchAll(/^\s+at (?:.*? \()?((?:file:|\/|[A-Za-z]:\\|\\\\).*?):(\d+:\d+)\)?$/gm),
  ]
    .map(([, path, line]) => ({ path: path.startsWith('file:') ? fileURLToPath(path) : path, line }))
    .filter(({ path }) => !/^(dist|src|\.cache)[\\/]/.test(relative(own, path)))
  const call = calls.find(({ path }) => !path.includes('node_modules')) ?? calls[0]
  if (call === undefined) return null
  const path = url === '' ? call.path : join(dirname(file), relative(dirname(fileURLToPath(url)), call.path))
  return `${url !== '' && call.path === fileURLToPath(url) ? file : withSlashes(path)}:${call.line}`
}
