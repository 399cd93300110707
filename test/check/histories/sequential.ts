/** Sequential objects for tests. They share no code with the judge. */

export type Kind =
  'register' | 'cas-register' | 'multi-register' | 'strings' | 'lists' | 'queue' | 'set' | 'counter' | 'lock'
export type Store = Readonly<Record<string, unknown>>

export interface Call {
  readonly f: string
  readonly key?: number
  readonly value: unknown
}

const EMPTY: Partial<Record<Kind, unknown>> = { strings: '', lists: [], queue: [], set: [], counter: 0, lock: false }

/** The store after a call, and the value of its return. Null if the call is not possible. */
export function apply(kind: Kind, store: Store, { f, key = 0, value }: Call): { store: Store; value: unknown } | null {
  const held = store[key] ?? EMPTY[kind] ?? null
  const list = held as number[]
  const leaves = (next: unknown, result = value) => ({ store: { ...store, [key]: next }, value: result })
  switch (f) {
    case 'read':
      return { store, value: held }
    case 'write':
      return leaves(value)
    case 'cas':
      return (value as unknown[])[0] === held ? leaves((value as unknown[])[1]) : null
    case 'append':
    case 'enqueue':
      return leaves(kind === 'strings' ? `${held}${value}` : [...list, value])
    case 'dequeue':
      return leaves(list.slice(1), list[0] ?? null)
    case 'add':
      if (kind === 'counter') return leaves(Number(held) + Number(value))
      return leaves([...new Set([...list, Number(value)])].sort((a, b) => a - b))
    case 'remove':
      return leaves(list.filter(element => element !== value))
    case 'acquire':
      return held ? null : leaves(true)
    case 'release':
      return held ? leaves(false) : null
    default: {
      let current = store
      const results = (value as [string, number, unknown][]).map(([f, key, value]) => {
        const next = apply(kind, current, { f, key, value })!
        current = next.store
        return [f, key, next.value]
      })
      return { store: current, value: results }
    }
  }
}
