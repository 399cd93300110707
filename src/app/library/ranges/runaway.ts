/** Some values in a range make a system restart without end, such as a start that outlasts its liveness probe. */
import type { Scenario } from '../../../scenario/index.js'
import { KernelLimitError } from '../../../simulate/kernel/index.js'

/** A trial of a draw may have this many times the events of one with the middle of the ranges, and so many more. */
const ALLOWED = { times: 5, more: 20_000 }

/** @param usual the events of a trial with the middle of the ranges */
export function withFewEvents(drawn: Scenario, usual: number): Scenario {
  const eventsPerTrial = Math.min(drawn.limits.eventsPerTrial, Math.ceil(ALLOWED.times * usual) + ALLOWED.more)
  return { ...drawn, limits: { ...drawn.limits, eventsPerTrial } }
}

/** Null if a trial reaches its limit of events. */
export function unlessRunaway<T>(simulate: () => T): T | null {
  try {
    return simulate()
  } catch (error) {
    if (error instanceof KernelLimitError) return null
    throw error
  }
}
