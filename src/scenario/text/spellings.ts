/** Keys with two spellings. A file may change under one what its base has under the other. */

/** For each kind of map that has such keys, the main name of each of its spellings. The shapes add them. */
const kinds: ReadonlyMap<string, string>[] = []

export function addSpellings(mainNames: ReadonlyMap<string, string>): void {
  kinds.push(mainNames)
}

/** The one of `keys` that is `key` in its other spelling. Only a map that may have all these keys counts. */
export function otherSpelling(key: string, keys: readonly string[]): string | undefined {
  if (keys.includes(key)) return undefined
  const fitting = kinds.filter(kind => kind.has(key) && keys.every(one => kind.has(one)))
  return keys.find(one => fitting.some(kind => kind.get(one) === kind.get(key)))
}
