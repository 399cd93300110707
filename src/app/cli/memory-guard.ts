import type { Environment } from './environment.js'
import { limitReached, trialTooLarge } from './failure.js'

/**
 * Maximum share of the heap for old objects. Above 0.8, V8 ends the whole process with a stack trace when several
 * collections in a row free little.
 */
const MOST_IN_USE = 0.75
/** Below this share of the heap, no garbage is collected. */
const FIRST_LOOK = 0.7
/** Share of the heap that is allocated between two collections. One at every call would take longer than the trial. */
const BETWEEN_LOOKS = 0.05

/** Ends the command when a trial on this thread is about to use all memory. It must be called often. */
export function memoryGuard(environment: Environment): () => void {
  let nextLook = FIRST_LOOK
  return () => {
    if (environment.memory() < nextLook) return
    const inUse = environment.memoryInUse()
    if (inUse > MOST_IN_USE) throw limitReached(environment, trialTooLarge)
    nextLook = Math.max(FIRST_LOOK, inUse + BETWEEN_LOOKS)
  }
}
