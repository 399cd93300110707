/**
 * The cache of a member: a limited number of keys, of which the least recently used is replaced. It is plain data, a
 * list in order of use that is linked by slots.
 */
export interface MemberCache {
  /** The slot of each key, by the name from `nameOf`. */
  readonly slots: { [name: string]: number | undefined }
  readonly names: string[]
  /** For each slot, the slots used immediately before and after it, or -1. */
  readonly older: number[]
  readonly newer: number[]
  oldest: number
  newest: number
}

export function emptyCache(): MemberCache {
  return { slots: {}, names: [], older: [], newer: [], oldest: -1, newest: -1 }
}

/**
 * Looks up a key, and stores it when it is missing.
 *
 * @returns whether it was present
 */
export function lookUp(cache: MemberCache, key: number | string, entries: number): boolean {
  const name = nameOf(key)
  const known = cache.slots[name] ?? -1
  if (known === cache.newest && known >= 0) return true
  if (known >= 0) unlink(cache, known)
  const slot = known >= 0 ? known : freeSlot(cache, entries)
  cache.slots[name] = slot
  cache.names[slot] = name
  link(cache, slot)
  return known >= 0
}

/** Like `lookUp`, but a missing key stays missing. */
export const touch = (cache: MemberCache, key: number | string, entries: number): boolean =>
  cache.slots[nameOf(key)] !== undefined && lookUp(cache, key, entries)

export function copyOfCache({ slots, names, older, newer, oldest, newest }: MemberCache): MemberCache {
  const own = Object.assign(Object.create(Object.getPrototypeOf(slots)), slots)
  return { slots: own, names: [...names], older: [...older], newer: [...newer], oldest, newest }
}

/** Like a copy, but it inherits the slots of a cache that never changes. Copying a million of them would take a second. */
export function inheritCache({ slots, names, older, newer, oldest, newest }: MemberCache): MemberCache {
  return { slots: Object.create(slots), names: [...names], older: [...older], newer: [...newer], oldest, newest }
}

export function isHeldByAny(members: readonly { readonly cache?: MemberCache }[], key: number | string): boolean {
  const name = nameOf(key)
  return members.some(({ cache }) => cache?.slots[name] !== undefined)
}

/** Returns a property name for a key. The prefix makes `__proto__` safe. */
const nameOf = (key: number | string): string => `=${key}`

/** Returns an unlinked slot: an unused one, or that of the least recently used key. */
function freeSlot(cache: MemberCache, entries: number): number {
  if (cache.names.length < entries) return cache.names.length
  const slot = cache.oldest
  unlink(cache, slot)
  const name = cache.names[slot]
  delete cache.slots[name]
  // An inherited key cannot be deleted, so it is hidden.
  if (cache.slots[name] !== undefined) cache.slots[name] = undefined
  return slot
}

function unlink(cache: MemberCache, slot: number): void {
  const { older, newer } = cache
  if (older[slot] >= 0) newer[older[slot]] = newer[slot]
  else cache.oldest = newer[slot]
  if (newer[slot] >= 0) older[newer[slot]] = older[slot]
  else cache.newest = older[slot]
}

function link(cache: MemberCache, slot: number): void {
  const { older, newer, newest } = cache
  older[slot] = newest
  newer[slot] = -1
  if (newest >= 0) newer[newest] = slot
  else cache.oldest = slot
  cache.newest = slot
}
