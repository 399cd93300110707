/** What the intervals in a result say about the way of the run, which those who compute them do not know. */

type Described = { readonly method: string; readonly level?: number }

/** An interval takes a batch for a trial, and its `method` counts them as such. All trials together are always more. */
export const withBatchesNamed = <T>(result: T, batches: number): T =>
  withEach(result, ({ method }) => ({
    method: method.replace(/(\d+) trials/g, (words, count) =>
      Number(count) <= batches ? `${count} batches of trials` : words,
    ),
  }))

/**
 * The intervals of a continued run are computed at a stricter level, so that they have the stated one.
 *
 * @param stated the level for each stricter one
 */
export const withLooksNamed = <T>(result: T, stated: ReadonlyMap<number | undefined, number>): T =>
  withEach(result, ({ method, level }) =>
    stated.has(level) ? { method: `${method}; widened for repeated looks`, level: stated.get(level) } : { method },
  )

function withEach<T>(value: T, change: (interval: Described) => Described): T {
  if (Array.isArray(value)) return value.map(item => withEach(item, change)) as T
  if (typeof value !== 'object' || value === null) return value
  const fields = Object.fromEntries(Object.entries(value).map(([key, field]) => [key, withEach(field, change)]))
  return (typeof fields.method === 'string' ? { ...fields, ...change(fields as Described) } : fields) as T
}
