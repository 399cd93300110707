/** What the presets of data stores share. Each stands for keys that a service could have without it. */
import type { Replication } from '../services/replication.js'
import type { Reference } from '../shape/reference.js'
import type { Located } from '../shape/shape.js'
import type { BuiltInBody } from './protocols.js'
import type { ReplicationKeys } from './replication.js'

export interface StoreBody {
  readonly kind: 'store'
  readonly standby: BuiltInBody | null
  /** The keys of `replication`, at the places of the product's keys. */
  readonly keys: Partial<ReplicationKeys>
  /** The product's name of each key of `replication` that it has. */
  readonly names: { readonly [K in keyof ReplicationKeys]?: string }
  /** Rules that `replication` has no key for. */
  readonly rules: Pick<Replication, 'preset' | 'cutOff' | 'maxLag' | 'byDefault' | 'eligibleBelow'>
  /** The service that elects its leaders. */
  readonly controllers?: Reference
  /** The number of replicas of a shard, if the product's keys give it. */
  readonly replicas?: Located<number>
  /** Consistency levels that count by data centre. */
  readonly local?: readonly Located<string>[]
  /** Keys that are written and change nothing, each with the setting that it needs. */
  readonly idle: readonly Located<{ readonly key: string; readonly needs: string }>[]
}

/** Another value at the place of a key. */
export const at = <const T>({ place }: Located<unknown>, value: T): Located<T> => ({ value, place })

/** Those of the keys that are written, as `StoreBody.idle`. */
export function idleKeys(keys: { readonly [key: string]: Located<unknown> | null }, needs: string): StoreBody['idle'] {
  return Object.entries(keys).flatMap(([key, read]) =>
    read === null || read.place.byDefault ? [] : [at(read, { key, needs })],
  )
}
