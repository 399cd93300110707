/** The first screen of `run` and of `solve`: a row for each target or figure, of which a few are explained. */
import { limitsDowntime } from '../../index.js'
import { type Block, type ExpectationRow, factsBlock, type ReportFormat } from '../document/blocks.js'
import { firstOf, LIST_COLUMNS, withFewPasses } from './brief.js'
import { linesFor } from './verdict-scope.js'

type Target = NonNullable<Parameters<typeof linesFor>[1]> & Parameters<typeof limitsDowntime>[0]

/** A row, with the service or workload that can explain it. A figure has no target. */
export interface ScreenEntry<S, T extends Target> {
  readonly row: ExpectationRow
  readonly subject?: S | undefined
  readonly target?: T | undefined
}

/** A row with what a method says of the data of its subject. */
export interface ExplainedData {
  readonly row: ExpectationRow
  /** Whether it takes the place of the one explanation that a screen has without a missed target. */
  readonly isMain: boolean
}

/** What a method knows of its subjects. */
export interface Explainer<S, T extends Target> {
  /** @param isFirst whether no row above has been explained */
  wants(row: ExpectationRow, isFirst: boolean): boolean
  /** Null unless the entry is about data, which has other causes than downtime. */
  explainData(entry: ScreenEntry<S, T>, isWanted: boolean): ExplainedData | null
  /** The row with its causes and advice; null if there is nothing to say. */
  explain(entry: ScreenEntry<S, T>, subject: S): ExpectationRow | null
  /** The row of a subject whose causes stand under another one. */
  refer(entry: ScreenEntry<S, T>, subject: S): ExpectationRow
}

/** Explains each subject at most once. */
export function explainEntries<S, T extends Target>(
  entries: readonly ScreenEntry<S, T>[],
  explainer: Explainer<S, T>,
): ExpectationRow[] {
  const explained = new Set<S>()
  let hasData = false
  const setsBudget = ({ target }: ScreenEntry<S, T>): boolean => target !== undefined && limitsDowntime(target)
  return entries.map((entry, i) => {
    const { row, subject } = entry
    const isWanted = explainer.wants(row, explained.size === 0 && !hasData)
    const ofData = explainer.explainData(entry, isWanted)
    if (ofData !== null) {
      hasData ||= ofData.isMain
      return ofData.row
    }
    if (subject === undefined || !isWanted) return row
    // The error budget belongs under the target that sets it.
    const isBudgetBelow = entries.slice(i).some(later => later.subject === subject && setsBudget(later))
    const waits = row.verdict === 'pass' && !setsBudget(entry) && isBudgetBelow
    if (waits || explained.has(subject)) return explainer.refer(entry, subject)
    const withCauses = explainer.explain(entry, subject)
    if (withCauses !== null) explained.add(subject)
    return withCauses ?? row
  })
}

interface Screen {
  readonly valueTitle: string
  /** What each verdict rests on, or leaves out. */
  readonly scope: Parameters<typeof linesFor>[0]
  readonly format: ReportFormat
  readonly details: boolean
}

/** The block of the rows. A short text has only some of the targets that are met. */
export function listRows(
  rows: readonly ExpectationRow[],
  targets: readonly (Target | undefined)[],
  { valueTitle, scope, format, details }: Screen,
): Extract<Block, { kind: 'expectations' }> {
  const all = rows.map((row, i) => {
    const lines = [...(row.lines ?? []), ...linesFor(scope, targets[i])]
    return lines.length === 0 ? row : { ...row, lines }
  })
  return { kind: 'expectations', valueTitle, rows: format === 'text' && !details ? withFewPasses(all) : all }
}

/** The figures of the subjects without a row, as far as two lines go. */
export const listOthers = (label: string, figures: readonly string[]): Block | false =>
  figures.length > 0 && factsBlock([{ label, value: firstOf(figures, LIST_COLUMNS) }])
