/** Ways to add a field of a trial or batch to that of a batch. */

/**
 * Returns the sum, which may be `sum` itself after a change. `more` never changes, and gives it no part that will.
 *
 * @param sum undefined at first
 * @param trial the number of the trial that `more` belongs to, unless it is of a batch
 */
export type AddingRule<T> = (sum: T | undefined, more: T, trial: number) => T

export const plus: AddingRule<number> = (sum, more) => (sum ?? 0) + more
export const most: AddingRule<number> = (sum, more) => Math.max(sum ?? 0, more)
export const first = <T>(sum: T | undefined, more: T): T => sum ?? more
/** For a list that is counted in another way. */
export const empty = <T>(sum: T[] | readonly T[] | undefined): T[] => (sum as T[] | undefined) ?? []

/** The first one unless another is greater. */
export const greatest =
  <T>(isGreater: (more: T, than: T) => boolean): AddingRule<T> =>
  (sum, more) =>
    sum === undefined || isGreater(more, sum) ? more : sum

export function numbers(sum: readonly number[] | undefined, more: readonly number[]): number[] {
  if (sum === undefined) return [...more]
  const sums = sum as number[]
  for (let i = 0; i < more.length; i++) sums[i] += more[i]
  return sums
}

/** A field without a rule does not compile. A field with null is left out of batches. */
export type RulesOf<T> = { readonly [K in keyof T]-?: AddingRule<Exclude<T[K], undefined>> | null }

export function fields<T>(rules: NoInfer<RulesOf<T>>): AddingRule<T> {
  const known = new Map(Object.entries(rules) as [string, AddingRule<unknown> | null][])
  return (sum, more, trial) => {
    const sums = (sum ?? {}) as Record<string, unknown>
    const values = more as Record<string, unknown>
    for (const key in values) {
      // A stored trial of a later version may have further fields.
      const rule = known.get(key)
      if (rule && values[key] !== undefined) sums[key] = rule(sums[key], values[key], trial)
    }
    return sums as T
  }
}

/** Lists whose items belong together by their places. */
export function each<T>(
  rule: AddingRule<T>,
): (sum: readonly T[] | undefined, more: readonly T[], trial: number) => T[] {
  return (sum, more, trial) => {
    const sums = (sum ?? []) as T[]
    for (let i = 0; i < more.length; i++) sums[i] = rule(sums[i], more[i], trial)
    return sums
  }
}

/** Lists whose items belong together by a key. The sum is ascending by key. */
export function keyed<T>(keyOf: (item: T) => number | string, rule: AddingRule<T>): ReturnType<typeof each<T>> {
  return (sum, more, trial) => {
    const sums = (sum ?? []) as T[]
    for (const item of more) {
      const key = keyOf(item)
      let low = 0
      for (let high = sums.length; low < high;) {
        const middle = (low + high) >>> 1
        if (keyOf(sums[middle]) < key) low = middle + 1
        else high = middle
      }
      if (low < sums.length && keyOf(sums[low]) === key) sums[low] = rule(sums[low], item, trial)
      else sums.splice(low, 0, rule(undefined, item, trial))
    }
    return sums
  }
}
