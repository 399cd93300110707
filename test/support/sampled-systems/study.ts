/** Runs a text through the library of any checkout. Work is counted in events, so that all machines agree. */
import { plain } from '../../../src/base/diagnostics/index.js'

export const load = (nines, text: string, options = {}) => nines.loadScenario(text, 'system.yaml', options)

/** The first error of a text, or null. */
export function errorOf(nines, text: string, options = {}): string | null {
  const error = load(nines, text, options).problems.find(({ severity }) => severity === 'error')
  return error === undefined ? null : `${error.code} ${plain(error.message)}`
}

class OutOfEvents extends Error {}

/** The result, or null if it takes more than `mostEvents`. */
export async function study(nines, text: string, mostEvents: number, options = {}) {
  let spent = 0
  function onTurn(events: number) {
    spent += events
    if (spent > mostEvents) throw new OutOfEvents()
  }
  try {
    return await nines.runStudy(load(nines, text).scenario, { workers: 1, onTurn, ...options })
  } catch (error) {
    if (error instanceof OutOfEvents) return null
    throw error
  }
}
