import { helpOf, makeSource, messageOf, type Problem, plain, renderText } from '../../../base/diagnostics/index.js'
import type { EmbeddedScenario } from '../../../results/report/html/index.js'
import { type LoadedScenario, loadScenario, type ReadFile, withVariantName } from '../../../scenario/index.js'
import { type PathSetting, readAxis, readVariant, VARY } from '../../../scenario/variants/index.js'
import type { ComparedFile } from '../../../simulate/compare/index.js'
import { describeFieldErrors } from './field-errors.js'

const UNREAD =
  'the page has only the files that the scenario on disk names. In `nines studio`, save it, so that this one is read'

/** Reads the files that a page carries. */
export const readerOf =
  ({ files }: EmbeddedScenario): ReadFile =>
  (path, from) =>
    files.find(one => one.path === path && (one.from ?? from) === from) ?? { reason: UNREAD }

const load = (carried: EmbeddedScenario): LoadedScenario =>
  withVariantName(loadScenario(carried.text, carried.file, { readFile: readerOf(carried) }), carried.variant)

/** @throws Error with the diagnostics of the command line */
export function read(carried: EmbeddedScenario): LoadedScenario & ComparedFile {
  const loaded = load(carried)
  const { scenario, original, problems, sources } = loaded
  if (scenario === null || original === undefined) throw new Error(renderText(problems, { sources }))
  return { ...loaded, scenario, original, file: carried.file }
}

/**
 * The same with one setting changed.
 *
 * @throws Error if the value cannot be read, or gives a scenario with errors
 */
export function readChanged(carried: EmbeddedScenario, change?: PathSetting): ComparedFile {
  const file = read(carried)
  if (change === undefined) return file
  const problems: Problem[] = []
  const name = `${change.path}=${change.value}`
  const varied = readAxis(makeSource('value', VARY + name), problems)
  if (varied?.some(({ values }) => values.length > 1))
    throw new Error('Enter one value. Write decimals with a point, as in 1.5s.')
  const changes = varied?.map(({ key, keyPlace, values }) => ({ key, keyPlace, value: values[0].tree }))
  const variant = changes === undefined ? null : readVariant(file.original, { name, changes }, problems)
  if (variant !== null)
    return { ...file, scenario: variant.scenario, original: { ...file.original, tree: variant.tree } }
  // The last help of each problem only repeats what was typed.
  const own = problems.map(one => ({ ...one, help: one.help.filter(help => !plain(help).includes(name)) }))
  const isElsewhere = problems.some(({ severity, span }) => severity === 'error' && span?.file !== 'value')
  throw new Error(
    describeFieldErrors(own) +
      (isElsewhere ? `\nTo change another setting too, write: ${change.value} with PATH=VALUE` : ''),
  )
}

/** A problem with offsets into the text of the editor. */
export interface EditorProblem {
  readonly from: number
  readonly to: number
  readonly severity: 'error' | 'warning'
  readonly message: string
  /** The problem as the command line prints it. */
  readonly printed: string
  readonly fix: { readonly name: string; readonly changes: { from: number; to: number; insert: string }[] } | null
}

export function lint(carried: EmbeddedScenario): EditorProblem[] {
  const { problems, sources } = load(carried)
  return problems.map(problem => {
    const { span, severity, code, suggestion } = problem
    const { start: from, end: to } = span?.file === carried.file ? span : { start: 0, end: 0 }
    const edits = suggestion?.edits.filter(edit => edit.span.file === carried.file) ?? []
    const changes = edits.map(({ span, replacement }) => ({ from: span.start, to: span.end, insert: replacement }))
    return {
      from,
      to,
      severity,
      printed: renderText([problem], { sources }).trimEnd(),
      message: [`${code}: ${messageOf(problem)}`, ...helpOf(problem)].join('\n'),
      fix: suggestion === null || changes.length === 0 ? null : { name: plain(suggestion.text), changes },
    }
  })
}
