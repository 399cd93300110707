/** Reading goes on after an error, with a guess in place of what was written. Errors in that guess are not the user's. */
import type { Problem } from '../../base/diagnostics/index.js'
import type { Place, Tree } from '../text/tree.js'

/** The codes of a value that could not be read, and so was replaced by a placeholder such as one second. */
const UNREAD_VALUE = ['S102', 'S103', 'S105', 'S106', 'S107', 'S108']

/** Errors that depend on names alone, and so hold whatever the placeholders are. */
const ABOUT_NAMES = ['S117', 'S119', 'S201', 'S202', 'S206', 'S208', 'S211']

/** Of the problems that were found in typed values, those that do not rest on a placeholder. */
export function withoutErrorsOfPlaceholders(ofReading: readonly Problem[], later: readonly Problem[]): Problem[] {
  if (!ofReading.some(({ severity, code }) => severity === 'error' && UNREAD_VALUE.includes(code))) return [...later]
  return later.filter(({ code }) => ABOUT_NAMES.includes(code))
}

/** A misspelt key is read as the key that it resembles. What that reading finds in its value is left out. */
export function withoutErrorsUnderGuessedKeys(root: Tree, problems: readonly Problem[]): Problem[] {
  const guessed = problems.filter(({ code, suggestion }) => code === 'S101' && suggestion !== null)
  if (guessed.length === 0) return [...problems]
  const entries: Place[] = []
  const visit = (tree: Tree): void => {
    if (tree.kind === 'list') tree.items.forEach(visit)
    if (tree.kind !== 'map') return
    for (const { keyPlace, value } of tree.entries) {
      if (guessed.some(problem => isIn(keyPlace, problem)))
        entries.push({ ...keyPlace, end: Math.max(keyPlace.end, value.place.end) })
      else visit(value)
    }
  }
  visit(root)
  const isOfKey = (problem: Problem, { start }: Place): boolean =>
    guessed.includes(problem) && problem.span?.start === start
  return problems.filter(problem => entries.every(entry => !isIn(entry, problem) || isOfKey(problem, entry)))
}

export const isIn = ({ source, start, end }: Place, { severity, span }: Problem): boolean =>
  severity === 'error' && span?.file === source.file && span.start >= start && span.start < Math.max(end, start + 1)
