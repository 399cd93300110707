import type { BoundAlert } from './bind-rules.js'

/** A pending or firing alert. */
export interface ActiveAlert {
  /** The index into the `instances` of its rule. */
  readonly instance: number
  /** The first evaluation with a result. */
  readonly activeAt: number
  /** Null while it is pending. */
  readonly firedAt: number | null
  /** While only `keep_firing_for` keeps it: the first evaluation without a result. Otherwise null. */
  readonly keptSince: number | null
}

/** All that a rule remembers between evaluations, as JSON-safe data. It is empty at the start. */
export type AlertState = readonly ActiveAlert[]

export const isFiring = (state: AlertState): boolean => state.some(({ firedAt }) => firedAt !== null)

/**
 * The state after an evaluation. A failed evaluation changes nothing. Evaluations may be skipped while their results
 * would stay the same, if the caller evaluates again when `for` or `keep_firing_for` ends.
 */
export function advanceAlert(alert: BoundAlert, state: AlertState, time: number): AlertState {
  const values = alert.evaluate(time)
  if (typeof values === 'string') return state
  const next: ActiveAlert[] = []
  let known = 0
  for (let instance = 0; instance < values.length; instance++) {
    const before = state[known]?.instance === instance ? state[known++] : null
    if (values[instance] !== null) {
      const activeAt = before?.activeAt ?? time
      const firedAt = before?.firedAt ?? (time - activeAt >= alert.rule.for ? time : null)
      next.push({ instance, activeAt, firedAt, keptSince: null })
    } else if (before !== null && before.firedAt !== null) {
      const keptSince = before.keptSince ?? time
      if (time - keptSince < alert.rule.keepFiringFor) next.push({ ...before, keptSince })
    }
  }
  return next
}
