import { asErrors, lineAt, type Problem, type SourceText } from '../../base/diagnostics/index.js'
import { parseTree } from './parse.js'
import type { MapTree, Place, Tree } from './tree.js'

/** The comment with which an import marks a value that its files do not contain. */
export const PLACEHOLDER_MARK = 'FILL IN'

/** The mark begins the first comment of its line. So lines that are commented out have none. */
const marked = new RegExp(String.raw`^[^#\n]*#[ \t]*${PLACEHOLDER_MARK}\b`, 'gm')

export const placeholdersIn = (text: string): number => text.match(marked)?.length ?? 0

export interface MarkedLine {
  readonly file: string
  /** From 1. */
  readonly line: number
  /** Without its comment. */
  readonly text: string
}

/** The marks in some files, without those whose whole value is absent from the tree that they merge to. */
export function placeholdersLeftIn(merged: MapTree, sources: Iterable<SourceText>): MarkedLine[] {
  const found: MarkedLine[] = []
  for (const source of sources) {
    const marks = [...source.text.matchAll(marked)]
    if (marks.length === 0) continue
    const left = new Set(leavesOf(merged).flatMap(place => (place.source === source ? [place.start] : [])))
    const byLine = leavesByLine(source)
    const lines = source.text.split('\n')
    for (const { index } of marks) {
      let line = lineAt(source, index)
      // A long comment stands above its value.
      while (lines[line]?.trimStart().startsWith('#')) line++
      if (byLine.get(line)?.some(({ start }) => left.has(start)) ?? true)
        found.push({ file: source.file, line: line + 1, text: (lines[line] ?? '').replace(/#.*/s, '').trim() })
    }
  }
  return found
}

const partsOf = (tree: Tree): readonly Tree[] =>
  tree.kind === 'map' ? tree.entries.map(({ value }) => value) : tree.kind === 'list' ? tree.items : []

const leavesOf = (tree: Tree): Place[] => (partsOf(tree).length === 0 ? [tree.place] : partsOf(tree).flatMap(leavesOf))

/** For each line of a file, the places of the single values under the keys and items that begin in it. */
function leavesByLine(source: SourceText): ReadonlyMap<number, readonly Place[]> {
  const byLine = new Map<number, Place[]>()
  const visit = (tree: Tree): void => {
    for (const [i, part] of partsOf(tree).entries()) {
      const { start } = tree.kind === 'map' ? tree.entries[i].keyPlace : part.place
      const line = lineAt(source, start)
      byLine.set(line, [...(byLine.get(line) ?? []), ...leavesOf(part)])
      visit(part)
    }
  }
  const own = parseTree(source, [])
  if (own !== null) visit(own)
  return byLine
}

/** The first words of every draft that an import writes. */
export const DRAFT_OPENING = 'Imported from'

const opening = new RegExp(String.raw`^(?:# yaml-language-server:.*\r?\n)?# ${DRAFT_OPENING}\s`)

/** No import writes `extends`, so a file with that key is the user's own, even if it began as a copy of a draft. */
export const looksLikeDraft = (text: string): boolean => opening.test(text) && !/^extends *:/m.test(text)

/**
 * The problems of a strict reading of some files. A warning about a draft that they extend stays a warning, because it
 * describes the imported system, and the draft is not to be edited.
 */
export function strictProblems(
  {
    problems,
    sources,
  }: { readonly problems: readonly Problem[]; readonly sources: (file: string) => SourceText | undefined },
  files: readonly string[],
): Problem[] {
  const isOfDraft = ({ span }: Problem): boolean =>
    span !== null && !files.includes(span.file) && looksLikeDraft(sources(span.file)?.text ?? '')
  return problems.flatMap(one => (isOfDraft(one) ? [one] : asErrors([one])))
}

/** The keys that only requests read. */
const OF_REQUESTS = /^(concurrency|call-time|call-timeout):/

/** Without a workload, a file does not use the placeholders of requests in the draft that it extends. */
export const isInUse = ({ text }: MarkedLine, hasWorkload: boolean): boolean => hasWorkload || !OF_REQUESTS.test(text)
