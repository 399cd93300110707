export type Keys<T> = readonly (keyof T & string)[]

/** Whether every key of `value` is among `keys`, or is empty. So a key that is new to the code is never overlooked. */
export function hasOnly(value: object, keys: readonly string[]): boolean {
  for (const key in value) if (!keys.includes(key) && !isEmpty(value[key as keyof object])) return false
  return true
}

function isEmpty(field: unknown): boolean {
  if (field instanceof Map || field instanceof Set) return field.size === 0
  return field === undefined || field === null || (Array.isArray(field) && field.length === 0)
}
