/**
 * Fields of JSON output that a program could read `before` and cannot read `now`, by their place. Null and an empty list
 * may hold anything, and the members of a list are taken together, since which of them are there depends on the run.
 */
export function fieldsMissing(before: unknown, now: unknown, at = ''): string[] {
  if (before === null || now === null) return []
  if (Array.isArray(before)) {
    if (!Array.isArray(now)) return [at]
    return now.length === 0 ? [] : [...new Set(before.flatMap(one => fieldsMissing(one, together(now), `${at}[]`)))]
  }
  if (typeof before !== 'object') return typeof now === typeof before ? [] : [at]
  if (typeof now !== 'object' || Array.isArray(now)) return [at]
  return Object.entries(before).flatMap(([key, value]) =>
    Object.hasOwn(now, key) ? fieldsMissing(value, now[key as keyof typeof now], `${at}.${key}`) : [`${at}.${key}`],
  )
}

/** One that has all the fields of all; where they differ in depth, the first that is not null. */
function together(all: readonly unknown[]): unknown {
  const [first, ...others] = all.filter(one => one !== null)
  if (first === undefined) return null
  if (Array.isArray(first)) return [first, ...others].flat()
  if (typeof first !== 'object') return first
  const keys = new Set(all.flatMap(one => Object.keys(one ?? {})))
  const held = (key: string): unknown[] =>
    all.flatMap(one =>
      one !== null && Object.hasOwn(one as object, key) ? [(one as { [key: string]: unknown })[key]] : [],
    )
  return Object.fromEntries([...keys].map(key => [key, together(held(key))]))
}

/** Counts and settings by name. A report lists a name that it does not know with the others. */
const BY_NAME = ['faults', 'operations', 'keys', 'settings']

/** With one more field in every object. */
export const later = <T>(value: T): T =>
  JSON.parse(JSON.stringify(value), (key, part) =>
    part?.constructor === Object && !BY_NAME.includes(key) ? { ...part, addedLater: [1] } : part,
  )
