/** The rules for an unknown key or word that no table of guesses has. */

import { type Problem, topicHint, words } from '../../base/diagnostics/index.js'
import { helpAt } from '../key-help.js'
import { isKeyList } from '../shape/object.js'
import { keysOf, type Lines, type Written } from './guess.js'
import { linesForOtherPlace } from './other-place.js'
import type { LineTrial } from './tried-lines.js'

/** A longer list does not help. */
const MOST_LISTED = 8

/** Whether the shapes had nothing to say of this key but a list or a similar key. */
export const isPlainUnknownKey = ({ code, help, suggestion }: Problem): boolean =>
  code === 'S101' && (suggestion?.otherwise ?? help).some(isKeyList)

export function linesForUnknownKey(written: Written, tryLines: LineTrial): Lines | null {
  const { path, parent, key } = written
  const hint = topicHint(key)
  const lines = linesForOtherPlace(written, tryLines)
  const keys = keysOf(parent)
  const isProvider =
    path.length === 3 && path[0] === 'services' && keys.includes('availability') && !keys.includes('on')
  if (!isProvider) return lines ?? (hint === null ? null : { note: hint })
  const provider = 'a provider has no nodes, and fails by its `availability` and `mttr` alone'
  return { note: [provider, hint ?? lines?.note].filter(Boolean).join('; ') }
}

/** Names the command that lists the keys of the map, where they are too many for an error. */
export function withWayToKeys(problem: Problem, { path }: Written): Problem {
  const parent = path.slice(0, -1).filter(step => step !== '-')
  if (helpAt(parent).keys.length <= MOST_LISTED || parent.some(step => !/^[\w-]+$/.test(step))) return problem
  const way = words(`\`nines explain ${parent.join('.') || 'keys'}\` lists the keys that may stand here`)
  const replaced = (help: Problem['help']): Problem['help'] => help.map(one => (isKeyList(one) ? way : one))
  const { help, suggestion } = problem
  return {
    ...problem,
    help: replaced(help),
    suggestion: suggestion && { ...suggestion, otherwise: replaced(suggestion.otherwise ?? []) },
  }
}

/** `protocol: galera` gets what `nines explain galera` says, before the list of words. */
export function withMeaningOfWord(problem: Problem, { text }: Written): Problem {
  const hint = problem.code === 'S108' && text !== '' ? topicHint(text) : null
  return hint === null ? problem : { ...problem, suggestion: null, help: [words(hint)] }
}
