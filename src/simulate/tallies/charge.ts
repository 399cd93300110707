import { CHARGE_PHASES, type ChargePhase } from '../../base/units/index.js'

/** A fault in one of its phases. `cause` is an index into the scenario's table of causes. */
export interface Charge {
  readonly cause: number
  readonly phase: ChargePhase
}

/**
 * The minimal sets of active faults without which a predicate would hold. No set contains another, compared by causes.
 * If there are no sets, the predicate holds.
 */
export type ChargeSets = readonly (readonly Charge[])[]

export const isOneCharge = (sets: ChargeSets): boolean => sets.length === 1 && sets[0].length === 1

export const areSameCharges = (a: readonly Charge[], b: readonly Charge[]): boolean =>
  a.length === b.length && a.every(({ cause, phase }, i) => cause === b[i].cause && phase === b[i].phase)

export const areSameSets = (a: ChargeSets, b: ChargeSets): boolean =>
  a === b || (a.length === b.length && a.every((set, i) => areSameCharges(set, b[i])))

/** A small integer for a charge, ascending by cause, then by phase. */
export function chargeKey(charge: Charge): number {
  // A table by name, or `indexOf`, takes several times as long. The most common phases come last.
  let place = CHARGE_PHASES.length - 1
  while (place > 0 && CHARGE_PHASES[place] !== charge.phase) place--
  return charge.cause * CHARGE_PHASES.length + place
}

/** The inverse of `chargeKey`. */
export function chargeOfKey(key: number): Charge {
  return { cause: Math.floor(key / CHARGE_PHASES.length), phase: CHARGE_PHASES[key % CHARGE_PHASES.length] }
}

/** A charge with its downtime. After a spread, V8 would give each of these objects a hidden class of its own. */
export function downtimeOfKey(key: number, downtime: number): Charge & { readonly downtime: number } {
  const { cause, phase } = chargeOfKey(key)
  return { cause, phase, downtime }
}

/** Sets of equal size that contain each charge equally often. */
export interface EqualShares {
  /** Ascending by key, with different causes. */
  readonly charges: readonly Charge[]
  readonly times: number
}

const equal = new WeakMap<ChargeSets, EqualShares>()

/**
 * Records that sets share their charges equally, so that downtime is split without visiting each set. Copies of the
 * sets lose this record and are split set by set, with the same result.
 */
export function shareEqually(sets: ChargeSets, charges: readonly Charge[], times: number): void {
  equal.set(sets, { charges, times })
}

export const equalShares = (sets: ChargeSets): EqualShares | undefined => equal.get(sets)

/** The causes of a partial outage, each with the share of requests that it fails. */
export type FailingShares = readonly (Charge & { readonly share: number })[]
