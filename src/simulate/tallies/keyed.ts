/**
 * Lists of entries that are ascending by key. An object with such keys would do the same, but V8 leaves compiled code to
 * add one of its keys, or to list them.
 */
interface Keyed {
  readonly key: number
}

/** The place of the first entry whose key is at least `key`. */
function placeOf(list: readonly Keyed[], key: number): number {
  let low = 0
  let high = list.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (list[middle].key < key) low = middle + 1
    else high = middle
  }
  return low
}

export function entryOf<T extends Keyed>(list: readonly T[], key: number): T | null {
  const place = placeOf(list, key)
  return place < list.length && list[place].key === key ? list[place] : null
}

/** Adds an entry with a new key, and returns it. */
export function insertEntry<T extends Keyed>(list: T[], entry: T): T {
  const place = placeOf(list, entry.key)
  if (list.length - place > 16) {
    list.splice(place, 0, entry)
  } else {
    // `splice` is slow for a short list.
    for (let i = list.length; i > place; i--) list[i] = list[i - 1]
    list[place] = entry
  }
  return entry
}
