import { Buffer } from 'node:buffer'
import { types } from 'node:util'
import type { Plain } from '../../../algorithms/protocols/index.js'

// Hosts carry and store JSON. Bytes, maps, sets and big integers become `{ $type, value }` there.

/** The context in which values are made, so that `instanceof` holds in it. */
export interface Realm {
  readonly parse: typeof JSON.parse
  readonly Map: MapConstructor
  readonly Set: SetConstructor
  readonly Object: ObjectConstructor
}

export const MAIN_REALM: Realm = { parse: JSON.parse, Map, Set, Object }

export const VIEWS = {
  DataView,
  Int8Array,
  Uint8Array,
  Uint8ClampedArray,
  Int16Array,
  Uint16Array,
  Int32Array,
  Uint32Array,
  Float32Array,
  Float64Array,
  BigInt64Array,
  BigUint64Array,
}

function tagged(this: Record<string, unknown>, key: string, converted: unknown): unknown {
  const value = this[key]
  if (typeof value === 'bigint') return { $type: 'BigInt', value: String(value) }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return converted
  if (ArrayBuffer.isView(value)) {
    const $type = Buffer.isBuffer(value) ? 'Buffer' : Reflect.get(value, Symbol.toStringTag)
    return { $type, value: Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString('base64') }
  }
  if (types.isArrayBuffer(value)) return { $type: 'ArrayBuffer', value: Buffer.from(value).toString('base64') }
  if (types.isMap(value)) return { $type: 'Map', value: [...value] }
  if (types.isSet(value)) return { $type: 'Set', value: [...value] }
  // An object of the program that looks like one of the adapter.
  if (!('$type' in Object(converted) || '$socket' in Object(converted))) return converted
  return { $type: 'Object', value: Object.entries(converted as object).filter(([, part]) => part !== undefined) }
}

export const encode = (value: unknown): Plain => JSON.parse(JSON.stringify(value, tagged) ?? 'null')

export function decode<T>(encoded: unknown, realm: Realm): T {
  const text = JSON.stringify(encoded) ?? 'null'
  if (!text.includes('"$type"')) return realm.parse(text)
  return realm.parse(text, (_, part) => (typeof part?.$type === 'string' ? untagged(part, realm) : part))
}

function untagged(part: { readonly $type: string; readonly value: never }, realm: Realm): unknown {
  const { $type, value } = part
  if ($type === 'BigInt') return BigInt(value)
  if ($type === 'Map') return new realm.Map(value)
  if ($type === 'Set') return new realm.Set(value)
  if ($type === 'Object') return realm.Object.fromEntries(value)
  const { buffer } = new Uint8Array(Buffer.from(value, 'base64'))
  if ($type === 'Buffer') return Buffer.from(buffer)
  return $type === 'ArrayBuffer' ? buffer : Reflect.construct(VIEWS[$type as keyof typeof VIEWS], [buffer])
}
