/** Adds the lines to write to the errors of a natural guess. The shapes cannot, because they see only their own value. */
import { messageOf, type Phrase, type Problem, say, words } from '../../base/diagnostics/index.js'
import { flowOf, printText } from '../text/print-tree.js'
import { type MapTree, type Place, spanOf, type Tree } from '../text/tree.js'
import type { Lines, Written } from './guess.js'
import { ofMachines } from './of-machines.js'
import { ofPlans } from './of-plans.js'
import { ofServices } from './of-services.js'

const GUESSES = [...ofMachines, ...ofServices, ...ofPlans]

/** No guess is deeper. */
const MOST_DEPTH = 6
const LONGEST_LINE = 400

const isIn = ({ source, start, end }: Place, { severity, span }: Problem): boolean =>
  severity === 'error' && span?.file === source.file && span.start >= start && span.start < Math.max(end, start + 1)

/** All errors within such an entry become one. */
export function withLinesToWrite(root: MapTree, problems: readonly Problem[]): Problem[] {
  let found = [...problems]
  const visit = (parent: Tree, above: readonly string[]): void => {
    if (parent.kind === 'scalar' || above.length === MOST_DEPTH) return
    const parts =
      parent.kind === 'map' ? parent.entries : parent.items.map(value => ({ key: '-', keyPlace: value.place, value }))
    for (const { key, keyPlace, value: tree } of parts) {
      // The value of an alias stands elsewhere.
      const place = { ...keyPlace, end: Math.max(keyPlace.end, tree.place.end) }
      const own = found.filter(problem => isIn(place, problem))
      if (own.length === 0) continue
      const path = [...above, key]
      const text = tree.kind === 'scalar' ? tree.text : ''
      const lines = linesFor({
        root,
        path,
        parent,
        tree,
        key,
        text,
        owner: printText(above.at(-1) ?? ''),
        value: flowOf(tree),
      })
      if (lines === null || (lines.instead ?? lines.add ?? '').length > LONGEST_LINE) {
        visit(tree, path)
        continue
      }
      // The map may lack the very key that the lines have.
      const supplied = (lines.instead?.match(/^[\w-]+(?=:)/) ?? lines.add?.match(/[\w-]+(?=:)/g) ?? []).map(
        name => `\`${name}\``,
      )
      const isMended = (problem: Problem): boolean =>
        own.includes(problem) ||
        (problem.span?.start === parent.place.start && supplied.some(name => messageOf(problem).includes(name))) ||
        // An entry in the wrong place leaves its name undefined for those that use it.
        (lines.add !== undefined && problem.code === 'S201' && messageOf(problem).endsWith(`\`${key}\``))
      found = [...found.filter(problem => !isMended(problem)), withLines(own[0], lines, place, path)]
    }
  }
  visit(root, [])
  return found
}

function linesFor(written: Written): Lines | null {
  const path = written.path.join(' ')
  return GUESSES.reduce<Lines | null>(
    (lines, [pattern, of]) => lines ?? (pattern.test(path) ? of(written) : null),
    null,
  )
}

/** The words of a user are shortened in messages, but these must be copied whole. */
const unclipped = (line: string): Phrase => words(`\`${line}\``)

function withLines(
  problem: Problem,
  { instead, add, note, movesParent }: Lines,
  place: Place,
  path: readonly string[],
): Problem {
  const removal = say`remove ${path.at(movesParent ? -2 : -1)!}`
  const help: Phrase[] = [
    ...(instead === undefined
      ? [add === undefined ? removal : say`${removal}, and add ${unclipped(add)} to the file`]
      : []),
    ...(note === undefined ? [] : [words(note)]),
  ]
  const edits = instead === undefined ? [] : [{ span: spanOf(place), replacement: instead }]
  return {
    ...problem,
    help,
    suggestion: instead === undefined ? null : { text: say`write ${unclipped(instead)}`, edits },
  }
}
