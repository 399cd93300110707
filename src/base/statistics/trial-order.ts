/**
 * Sorts the summaries of trials by number, wherever and in whatever order they ran. So sums and intervals have the same
 * bits for every order in which trials finish.
 *
 * @throws RangeError if a trial occurs twice or one between the first and the last is missing
 */
export function mergeTrials<T extends { readonly trial: number }>(parts: readonly (readonly T[])[]): T[] {
  const merged = parts.flat().sort((a, b) => a.trial - b.trial)
  for (let i = 1; i < merged.length; i++) {
    const step = merged[i].trial - merged[i - 1].trial
    if (step === 0) throw new RangeError(`trial ${merged[i].trial} occurs twice`)
    if (step !== 1) throw new RangeError(`trial ${merged[i - 1].trial + 1} is missing`)
  }
  return merged
}
