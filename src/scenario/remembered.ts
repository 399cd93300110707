/** A cache is emptied at this size. */
const MOST_REMEMBERED = 20_000

export function remembered<K, T>(cache: Map<K, T>, key: K, compute: () => T): T {
  if (!cache.has(key)) {
    const value = compute()
    if (cache.size >= MOST_REMEMBERED) cache.clear()
    cache.set(key, value)
  }
  return cache.get(key)!
}
