/**
 * What a part of an outage waits for: that the failure is detected, that a successor is chosen, that the successor is
 * ready to serve, or that something broken is repaired. A failover goes through them in this order.
 */
export const OUTAGE_PHASES = ['detect', 'decide', 'restore', 'repair'] as const

export type OutagePhase = (typeof OUTAGE_PHASES)[number]

/** The same with the waits for a spare part and for a person. Results have those only where they took time. */
export const CHARGE_PHASES = ['detect', 'spare', 'crew', 'decide', 'restore', 'repair'] as const

export type ChargePhase = (typeof CHARGE_PHASES)[number]

/** Whether an outage in this phase lasts until something is repaired. */
export const awaitsRepair = (phase: ChargePhase): boolean => phase === 'repair' || phase === 'crew' || phase === 'spare'

/** An object with a value for each phase, in their order. */
export function byPhase<T>(valueFor: (phase: OutagePhase, index: number) => T): Record<OutagePhase, T> {
  return Object.fromEntries(OUTAGE_PHASES.map((phase, i) => [phase, valueFor(phase, i)])) as Record<OutagePhase, T>
}
