/** Adds the lines to write to the errors of a natural guess. The shapes cannot, because they see only their own value. */

import { hasErrors, type Phrase, type Problem, say, words } from '../../base/diagnostics/index.js'
import { flowOf, printText } from '../text/print-tree.js'
import { type MapTree, type Place, spanOf, type Tree } from '../text/tree.js'
import { keysOf, type Lines, sectionOf, type Written } from './guess.js'
import { ofMachines } from './of-machines.js'
import { ofPlans } from './of-plans.js'
import { ofRequests } from './of-requests.js'
import { ofServices } from './of-services.js'
import { ofTimes } from './of-times.js'
import { withKindsOfNames } from './other-kind.js'
import { isIn } from './own-errors.js'
import type { LineTrial } from './tried-lines.js'
import { isPlainUnknownKey, linesForUnknownKey, withMeaningOfWord, withWayToKeys } from './unknown-words.js'

const GUESSES = [...ofRequests, ...ofMachines, ...ofServices, ...ofPlans, ...ofTimes]

/** No guess is deeper. */
const MOST_DEPTH = 6
const LONGEST_LINE = 400

/** All errors within such an entry become one. */
export function withLinesToWrite(root: MapTree, problems: readonly Problem[], tryLines: LineTrial): Problem[] {
  let found = withKindsOfNames(root, problems)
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
      const isUnread = own[0].code === 'S106' && own[0].suggestion === null
      const owner = printText(above.at(-1) ?? '')
      const written = { root, path, parent, tree, key, text, owner, value: flowOf(tree), isUnread }
      const unknown = own.find(problem => problem.span?.start === keyPlace.start && isPlainUnknownKey(problem))
      const guessed = linesFor(written, tryLines)
      const byRule = unknown === undefined || guessed !== null ? null : shortened(linesForUnknownKey(written, tryLines))
      // A similar key comes first, and the rule stands in for it if it does not fix the file.
      const lines = guessed ?? (unknown?.suggestion === null ? byRule : null)
      if (lines === null || isLong(lines)) {
        const improved = (problem: Problem): Problem => {
          if (problem !== unknown) return own.includes(problem) ? withMeaningOfWord(problem, written) : problem
          if (byRule === null || problem.suggestion === null) return withWayToKeys(problem, written)
          const otherwise = withLines(problem, byRule, place, written).help
          return { ...problem, suggestion: { ...problem.suggestion, otherwise } }
        }
        found = found.map(improved)
        visit(tree, path)
        continue
      }
      // The map may lack the very key that the lines have.
      const supplied: readonly string[] = lines.instead?.match(/^[\w-]+(?=:)/) ?? lines.add?.match(/[\w-]+(?=:)/g) ?? []
      const isFixed = (problem: Problem): boolean =>
        own.includes(problem) ||
        (problem.span?.start === parent.place.start && quotedBy(problem).some(name => supplied.includes(name))) ||
        // An entry in the wrong place leaves its name undefined for those that use it.
        ((lines.add !== undefined || lines.isOnlyNote === true) &&
          problem.code === 'S201' &&
          quotedBy(problem).at(-1) === key)
      found = [...found.filter(problem => !isFixed(problem)), withLines(own[0], lines, place, written)]
    }
  }
  visit(root, [])
  return found
}

const isLong = ({ instead, add }: Lines): boolean => (instead ?? add ?? '').length > LONGEST_LINE

const shortened = (lines: Lines | null): Lines | null =>
  lines !== null && isLong(lines) ? { note: lines.note!, isOnlyNote: true } : lines

function linesFor(written: Written, tryLines: LineTrial): Lines | null {
  const path = written.path.join(' ')
  for (const [pattern, guess] of GUESSES) {
    const lines = pattern.test(path) ? guess(written) : null
    if (lines !== null && !hasErrors(tryLines(lines, written))) return lines
  }
  return null
}

/** The words of a user are shortened in messages, but these must be copied whole. */
const unclipped = (line: string): Phrase => words(`\`${line}\``)

/**
 * Whether the lines have a figure that the entry lacks, or pick one of several services. They then show the form, and
 * the user must fill in what is true.
 */
function isExample(lines: string, { root, path, value }: Written): boolean {
  const services = keysOf(sectionOf(root, 'services'))
  const wordsOf = (text: string): string[] => text.match(/[a-z][\w-]*|\d+(\.\d+)?/gi) ?? []
  const own = wordsOf(`${path.join(' ')} ${value}`)
  const isChoice = (word: string): boolean => /^\d/.test(word) || (services.length > 1 && services.includes(word))
  return wordsOf(lines).some(word => isChoice(word) && !own.includes(word))
}

function withLines(problem: Problem, lines: Lines, place: Place, written: Written): Problem {
  const { instead, add, note, movesParent, isOnlyNote } = lines
  const notes = note === undefined ? [] : [words(note)]
  if (isOnlyNote) return { ...problem, help: notes, suggestion: null }
  if (instead === undefined) {
    const removal = say`remove ${written.path.at(movesParent ? -2 : -1)!}`
    const addition = add !== undefined && isExample(add, written) ? words('add lines such as') : words('add')
    const help = add === undefined ? removal : say`${removal}, and ${addition} ${unclipped(add)} to the file`
    return { ...problem, help: [help, ...notes], suggestion: null }
  }
  if (isExample(instead, written))
    return { ...problem, help: [say`write, for example, ${unclipped(instead)}`, ...notes], suggestion: null }
  const edits = [{ span: spanOf(place), replacement: instead }]
  return {
    ...problem,
    help: notes,
    suggestion: { text: say`write ${unclipped(instead)}`, edits, otherwise: problem.help },
  }
}

/** The names and keys that a problem is about. */
const quotedBy = ({ message }: Problem): string[] =>
  message.flatMap(part => (typeof part === 'string' ? [] : [part.user]))
