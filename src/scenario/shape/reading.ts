import { type Details, type Phrase, type Problem, plain, problem, say } from '../../base/diagnostics/index.js'
import type { FileDoubt } from '../scenario.js'
import { type Place, spanOf } from '../text/tree.js'

/** The names of the columns that a map reads from its CSV file, by its keys; null for a key that is left out. */
export type AskedColumns = Readonly<Record<string, string | null>>

/** What a pager uses of a rule file. */
export interface UsedRules {
  /** Indices of the rules that it evaluates. */
  readonly rules: readonly number[]
  /** The labels by which it chooses its alerts. */
  readonly chosenBy: readonly { readonly name: string; readonly value: readonly string[] }[]
}

/** What a scenario uses of a file. Nothing else of that file is stored in pages, parts and baselines. */
export type FileUse = { readonly columns: AskedColumns } | UsedRules

/** Reads a file named in a scenario, relative to the file that names it. */
export type ReadFile = (
  path: string,
  from: string,
  use?: FileUse,
) =>
  | {
      readonly file: string
      readonly text: string
    }
  | { readonly reason: string }

/** The context in which a shape reads a tree: a list for problems, and the name of the current object. */
export interface Reading {
  readonly problems: Problem[]
  /** The warnings among them that could change a verdict. */
  readonly doubts: FileDoubt[]
  /** For example `node `web``; empty at the top. */
  readonly where: Phrase
  readonly readFile: ReadFile
  /** Placeholders for values that could not be read. They cause no further reports. */
  readonly broken: WeakSet<object>
  /** The number of each key that the CSV files have had so far. */
  readonly keyNumbers: Map<string, string>
}

/**
 * A context for the language's own defaults, or for a variant of the file. It has its own list of problems, and reads
 * no files.
 */
export function readingAside(problems: Problem[] = []): Reading {
  return {
    problems,
    doubts: [],
    where: [],
    readFile: () => ({ reason: '' }),
    broken: new WeakSet(),
    keyNumbers: new Map(),
  }
}

/** Maximum number of problems. More do not help a reader, and would take long to report. */
const mostProblems = 500

/** Whether there are enough problems of this severity. */
export function full(
  reading: { readonly problems: readonly Problem[] },
  severity: 'error' | 'warning' = 'error',
): boolean {
  return (
    reading.problems.length >= mostProblems &&
    reading.problems.filter(p => p.severity === severity).length >= mostProblems
  )
}

/** Whether there is an error after the first `before` problems. A value with a warning is still used. */
export function failedSince({ problems }: { readonly problems: readonly Problem[] }, before: number): boolean {
  return problems.slice(before).some(({ severity }) => severity === 'error')
}

export function report(
  reading: { readonly problems: Problem[] },
  code: string,
  place: Place,
  message: Phrase,
  details: Details = {},
  severity: 'error' | 'warning' = 'error',
): void {
  if (full(reading, severity)) return
  const { use } = place
  const ofUse = use === undefined ? [] : [{ span: spanOf(use.place), text: say`${`$${use.name}`} is used here` }]
  const secondary = [...ofUse, ...(details.secondary ?? [])]
  const found = problem(code, severity, message, { ...details, secondary, span: spanOf(place) })
  // A value with an anchor is read once for each alias. But one map may lack several keys.
  const same = (p: Problem) =>
    p.code === code &&
    p.span?.start === found.span!.start &&
    p.span.file === found.span!.file &&
    (code !== 'S102' || JSON.stringify(p.help) === JSON.stringify(found.help))
  if (!reading.problems.some(same)) reading.problems.push(found)
}

/** The targets that a doubt touches, what it can cost them, and the lines that end it. */
export type DoubtScope = Omit<FileDoubt, 'code' | 'why'>

/** Reports a warning. With a scope it is a doubt, which keeps those targets from a pass. Unless it has lines, its first help says what to write. */
export function reportWarning(
  reading: Reading,
  code: string,
  place: Place,
  message: Phrase,
  help: Phrase[] = [],
  scope?: DoubtScope,
): void {
  report(reading, code, place, message, { help }, 'warning')
  const sentences = [message, ...(scope?.lines === undefined ? help.slice(0, 1) : [])]
  if (scope !== undefined) reading.doubts.push({ code, why: sentences.map(plain).join('; '), ...scope })
}

/** ` in node `web``, or an empty phrase at the top. */
export function inWhere(reading: Reading): Phrase {
  return reading.where.length === 0 ? [] : say` in ${reading.where}`
}

/** The context of a part: `disk` of node `web`. */
export function within(reading: Reading, part: string): Reading {
  return { ...reading, where: reading.where.length === 0 ? say`${part}` : say`${part} of ${reading.where}` }
}

export function named(reading: Reading, noun: string, name: string): Reading {
  return { ...reading, where: [noun + ' ', { user: name }] }
}
