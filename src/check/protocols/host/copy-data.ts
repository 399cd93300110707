/** A deep copy of data that the audit has found to be plain. Every restart makes one, and a way through JSON takes three times as long. */
export function copyData<T>(data: T): T {
  if (typeof data !== 'object' || data === null) return data
  if (Array.isArray(data)) return data.map(copyData) as T
  const copy = { ...data }
  for (const key in copy) if (typeof copy[key] === 'object') copy[key] = copyData(copy[key])
  return copy
}
