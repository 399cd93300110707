import type { CounterexampleRow } from '../../../results/index.js'
import { isEffect, withoutTimeOfSending } from '../../../results/stored-text/index.js'
import { withoutNumbers } from './loose-play.js'

/** So many of the steps after the faults are told, and so many that differ only by numbers. */
const MOST_TOLD = 40
const MOST_ALIKE = 2

/** A group that is stuck does the same again and again. Of the steps that differ only by numbers, the first few are told. */
export function withoutRepeats(rows: readonly CounterexampleRow[]): CounterexampleRow[] {
  const seen = new Map<string, Set<string>>()
  const isTold: boolean[] = []
  let count = 0
  return rows.filter(({ member, from, kind, event, effects, routine, folded }) => {
    if (folded) return false
    if (isEffect('condition', effects.at(-1))) return true
    if (routine) return isTold[member] === true
    const text = `${withoutTimeOfSending(event)} ${effects}`
    const shape = `${member} ${from} ${withoutNumbers(text)}`
    const alike = seen.get(shape) ?? new Set()
    // Messages must not crowd out the clients.
    const isOfClient = kind === 'write' || kind === 'read' || isEffect('answer', effects.at(-1))
    // An entry of a log that is overwritten is often the bug.
    const isNew = effects.some(effect => isEffect('log', effect)) || (alike.size < MOST_ALIKE && !alike.has(text))
    isTold[member] = count < (isOfClient ? MOST_TOLD : MOST_TOLD / 2) && isNew
    if (!isTold[member]) return false
    seen.set(shape, alike.add(text))
    count += 1
    return true
  })
}
