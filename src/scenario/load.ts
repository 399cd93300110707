import { hasErrors, makeSource, type Problem, type SourceText, sortProblems } from '../base/diagnostics/index.js'
import { Draft } from './draft.js'
import { withoutErrorsOfPlaceholders, withoutErrorsUnderGuessedKeys } from './guesses/own-errors.js'
import { type ErrorsWith, withTriedSuggestions } from './guesses/tried.js'
import { makeLineTrial } from './guesses/tried-lines.js'
import { withLinesToWrite } from './guesses/with-lines.js'
import { isDifference } from './language/expectations.js'
import { type Root, root } from './language/root.js'
import { warnOfImplausible } from './lint/plausibility.js'
import { withTimesInTrial } from './resolve/calendar.js'
import { resolve } from './resolve/resolve.js'
import type { Scenario } from './scenario.js'
import { WRITTEN_FILE } from './scenario.js'
import { withReads } from './services/reads.js'
import { statedSettingsIn } from './services/stated-settings.js'
import type { FileUse, ReadFile, Reading } from './shape/reading.js'
import { isInUse, type MarkedLine, placeholdersLeftIn } from './text/draft-marks.js'
import { extend } from './text/extend.js'
import { otherFormat } from './text/other-format.js'
import { parseTree } from './text/parse.js'
import { withPlaceholdersFilled } from './text/placeholders.js'
import { printTree } from './text/print-tree.js'
import { entryOf, type MapTree, withEntry } from './text/tree.js'
import { withMiddles } from './text/uncertain.js'
import { checkValues, warnOfUnusedValues, withoutUnusedValues, withValuesWrittenOut } from './text/values.js'
import { variantNamesIn, variantTree } from './variants/choice.js'
import { WrittenFile } from './written-file.js'

export interface LoadOptions {
  /** Overrides the seed in the file, like the next options override theirs. */
  readonly seed?: string
  readonly trials?: number
  readonly precision?: number
  readonly fidelity?: Scenario['fidelity']
  /** Reads this entry of `variants` as if it were written as a file. `base` is the file without them. */
  readonly variant?: string
  /** Reads the files named by `extends`, `csv` and `rules`. Without it none can be read. */
  readonly readFile?: ReadFile
}

/** The result of reading a scenario file. */
export interface LoadedScenario {
  /** Null if `problems` contains errors. */
  readonly scenario: Scenario | null
  /** Errors and warnings in order of position. */
  readonly problems: readonly Problem[]
  /** The text of every file that was read, for renderers of problems. */
  readonly sources: (file: string) => SourceText | undefined
  /** The file merged with everything it extends, for `printResolved`; null if there are errors. */
  readonly tree: MapTree | null
  /** The file in a form that can be evaluated with changes; null if there are errors. */
  readonly draft: Draft | null
  /** Absent if there are errors. */
  readonly original?: Original
  /** The lines that are marked as placeholders; absent if there are errors. */
  readonly placeholders?: readonly MarkedLine[]
}

/** A file as its author wrote it, merged with everything it extends. Variants are made from it. */
export interface Original {
  readonly text: string
  readonly tree: MapTree
  readonly readFile: ReadFile
  /** Texts of the CSV and rule files that were read so far, by their paths in the scenario. Only `storedTables` is for storing. */
  readonly tables: ReadonlyMap<string, string>
  /** For each of those files, its different uses, by their JSON. */
  readonly uses: ReadonlyMap<string, ReadonlyMap<string, FileUse>>
}

/**
 * Reads a scenario: text to tree, tree to typed values, names to indices, and checks for plausibility. It never throws
 * because of the text, and reads other files only through `readFile`.
 */
export function loadScenario(text: string, file: string, options: LoadOptions = {}): LoadedScenario {
  const loaded = loadUntried(text, file, options)
  if (loaded.scenario !== null) return loaded
  const errorsWith: ErrorsWith = texts => {
    const readFile: ReadFile = (path, from) => {
      const found = options.readFile?.(path, from) ?? { reason: NO_FILES }
      return 'text' in found ? { ...found, text: texts.get(found.file) ?? found.text } : found
    }
    const { problems } = loadUntried(texts.get(file) ?? text, file, { ...options, readFile }, false)
    return problems.filter(({ severity }) => severity === 'error')
  }
  return { ...loaded, problems: withTriedSuggestions(loaded.problems, loaded.sources, errorsWith) }
}

const NO_FILES = 'no other files can be read here'

function loadUntried(text: string, file: string, options: LoadOptions, triesLines = true): LoadedScenario {
  const problems: Problem[] = []
  const source = makeSource(file, text)
  const sources = new Map([[file, source]])
  const texts = new Map<string, string>()
  const readFile: ReadFile = (path, from) => {
    const found = options.readFile?.(path, from) ?? { reason: NO_FILES }
    if ('text' in found) texts.set(found.file, found.text)
    return found
  }
  const parsed = parseTree(source, problems)
  const tree = parsed === null ? null : extend(parsed, { problems, readFile, sources })
  const { variant } = options
  const chosen = tree === null || variant === undefined ? tree : variantTree(tree, variant, problems)
  const asked = chosen === null ? null : override(chosen, options)
  const reader = cachedReader(readFile)
  const readTable = reader.readFile
  const made = asked === null ? null : readTree(asked, readTable, problems, tree!)
  if (tree !== null && !hasErrors(problems)) warnOfUnusedValues(tree, problems)
  const marked =
    asked === null
      ? []
      : placeholdersLeftIn(withoutUnusedValues(asked), sources.values()).filter(
          mark => mark.file === file || isInUse(mark, entryOf(asked, 'workload') !== undefined),
        )
  const placeholders = marked.length
  const readAgain = (edited: MapTree): Problem[] => {
    const found: Problem[] = []
    if (triesLines) readTree(edited, readTable, found)
    return found
  }
  const helped =
    asked !== null && hasErrors(problems)
      ? withoutErrorsUnderGuessedKeys(
          asked,
          withLinesToWrite(asked, problems, makeLineTrial(problems, readAgain, text.length)),
        )
      : problems
  const other = hasErrors(problems) ? otherFormat(source) : null
  const found = {
    problems: other === null ? sortProblems(helped, [...sources.keys()]) : [other],
    sources: (name: string) => sources.get(name) ?? (texts.has(name) ? makeSource(name, texts.get(name)!) : undefined),
  }
  if (asked === null || made === null || hasErrors(problems))
    return { ...found, scenario: null, tree: null, draft: null }
  const whole = asked === parsed ? text.replace(/\r\n?/g, '\n') : printTree(asked)
  const original = { text: whole, tree: asked, ...reader }
  const names = variant === undefined ? variantNamesIn(asked) : { variant }
  const scenario = { ...made.scenario, ...names, ...(placeholders > 0 && { placeholders }) }
  return {
    ...found,
    scenario,
    tree: made.tree,
    draft: makeDraft(made.parsed, asked, readTable),
    original,
    placeholders: marked,
  }
}

/** Its values are written out, so an edit changes one use of a `$name` and leaves the others. */
function makeDraft(parsed: Root, written: MapTree, readFile: ReadFile): Draft {
  const tree = withValuesWrittenOut(withPlaceholdersFilled(written), [])
  return new Draft(parsed, { tree, edits: [] }, (edited, problems) => readTree(edited, readFile, problems, tree))
}

/** Replaces values of the file by those of the options, which are checked in the same way. */
function override(tree: MapTree, { seed, trials, precision, fidelity }: LoadOptions): MapTree {
  let whole = tree
  const set = (key: string, type: 'text' | 'number', value: string | number | undefined) => {
    if (value === undefined) return
    const place = { source: makeSource(`--${key}`, ''), start: 0, end: 0, byDefault: false }
    whole = withEntry(whole, key, { kind: 'scalar', place, text: String(value), type, offset: null })
  }
  set('seed', 'text', seed)
  set('trials', 'number', trials)
  set('precision', 'number', precision)
  set('fidelity', 'text', fidelity)
  return whole
}

/**
 * Reads the tree of a whole file. The result is valid only if no errors were added to `problems`.
 *
 * @param file the tree from which a variant or an edit has made `written`
 */
export function readTree(
  written: MapTree,
  readFile: ReadFile,
  problems: Problem[],
  file: MapTree = written,
): { readonly scenario: Scenario; readonly parsed: Root; readonly tree: MapTree } {
  const reading: Reading = { problems, doubts: [], where: [], readFile, broken: new WeakSet(), keyNumbers: new Map() }
  const nameProblems: Problem[] = []
  checkValues(written, nameProblems)
  // The middles come first, so that a named range is listed once.
  const { tree: withNames, uncertain } = withMiddles(withPlaceholdersFilled(written, problems), problems)
  const tree = withValuesWrittenOut(withNames, nameProblems)
  const parsed = withTimesInTrial(root.read(tree, reading), reading)
  const readingProblems = [...problems]
  const scenario = resolve(parsed, reading)
  problems.push(...withoutErrorsOfPlaceholders(readingProblems, problems.splice(readingProblems.length)))
  const expect = parsed.expect.filter(line => !isDifference(line))
  if (!hasErrors(problems)) warnOfImplausible({ ...parsed, expect }, scenario, file, reading)
  const subjects = [...scenario.expectations, ...(scenario.differences ?? [])].map(({ subject }) => subject)
  const whole = withReads(scenario, subjects)
  // A name that was not replaced would be reported again as a wrong value.
  if (nameProblems.length > 0)
    problems.splice(0, problems.length, ...nameProblems, ...problems.filter(isApartFrom(nameProblems)))
  const { certainty } = parsed
  const statedSettings = hasErrors(problems) ? [] : statedSettingsIn(tree, scenario)
  const guessed = uncertain.length > 0 && { uncertain, ...(certainty !== null && { certainty }) }
  const { doubts } = reading
  const marks = { ...(statedSettings.length > 0 && { statedSettings }), ...(doubts.length > 0 && { doubts }) }
  const asWritten = new WrittenFile(
    () => tree,
    (edited, found) => readTree(edited, readFile, found, file),
  )
  return { scenario: { ...whole, ...guessed, ...marks, [WRITTEN_FILE]: asWritten }, parsed, tree }
}

const isApartFrom =
  (others: readonly Problem[]) =>
  ({ span }: Problem): boolean =>
    !others.some(
      ({ span: other }) => span && other?.file === span.file && span.start < other.end && other.start < span.end,
    )

/** Variants of a file name the same CSV files, which are read once. */
function cachedReader(read: ReadFile): Pick<Original, 'readFile' | 'tables' | 'uses'> {
  const known = new Map<string, ReturnType<ReadFile>>()
  const tables = new Map<string, string>()
  const uses = new Map<string, Map<string, FileUse>>()
  const readFile: ReadFile = (path, from, use) => {
    const key = JSON.stringify([path, from])
    const found = known.get(key) ?? read(path, from)
    known.set(key, found)
    if ('reason' in found) return found
    tables.set(path, found.text)
    if (use !== undefined) uses.set(path, (uses.get(path) ?? new Map()).set(JSON.stringify(use), use))
    return found
  }
  return { readFile, tables, uses }
}

/** The stored text of a chosen variant has no `variants`, so its name is added again after reading it. */
export function withVariantName<T extends LoadedScenario>(loaded: T, variant: string | undefined): T {
  const { scenario } = loaded
  return scenario === null || variant === undefined ? loaded : { ...loaded, scenario: { ...scenario, variant } }
}
