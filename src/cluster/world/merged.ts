/**
 * Merges the fields that parts contribute into one object, which has the same hidden class of V8 in every trial.
 * `Object.assign` turns a large object into a hash table. A spread changes its hidden class after a few calls, and V8
 * then discards the optimised code of all handlers.
 */
export function merged<T extends object>(shares: readonly (Partial<T> | undefined)[]): T {
  return Object.fromEntries(shares.flatMap(share => Object.entries(share ?? {}))) as T
}
