/** The presets of data stores among the protocols, and the keys of a service that they stand for. */
import { say, words } from '../../base/diagnostics/index.js'
import { type Reading, readingAside, report } from '../shape/reading.js'
import type { Reference } from '../shape/reference.js'
import type { KeyRule } from '../shape/rule.js'
import type { JsonSchema, Located } from '../shape/shape.js'
import { type TaggedCase, taggedOrWord } from '../shape/tagged.js'
import { treeOf } from '../text/tree.js'
import { cassandra } from './cassandra.js'
import { kafka } from './kafka.js'
import { mysql } from './mysql.js'
import { PATRONI_DATA_KEYS, patroniStoreOf } from './patroni.js'
import { type BuiltInBody, builtInCases, ownCase, type ProtocolBody } from './protocols.js'
import { type ReplicationKeys, replication } from './replication.js'
import type { StoreBody } from './store-body.js'

const stores = {
  kafka: { shape: kafka, about: 'one partition of Kafka, with a replica on each node' },
  mysql: { shape: mysql, about: 'MySQL or MariaDB, asynchronous or semi-synchronous' },
  cassandra: { shape: cassandra, about: 'Cassandra in one data centre' },
}

const cases: { readonly [name: string]: TaggedCase<ProtocolBody | StoreBody> } = { ...builtInCases, ...stores }

export const protocolNames: readonly string[] = Object.keys(cases)

/** `raft`, or `{ raft: { heartbeat: 100ms } }`. */
export const protocol = taggedOrWord('protocol', { ...cases, own: ownCase }, Object.keys(cases))

interface Written {
  readonly protocol: Located<ProtocolBody | StoreBody> | null
  readonly standby: BuiltInBody | null
  readonly replication: Located<ReplicationKeys> | null
  readonly 'depends-on': readonly { readonly service: Reference; readonly kind: 'hard' | 'soft' }[]
  readonly shards: Located<number> | null
  readonly replicas: Located<number> | null
}

type Expanded<T> = Omit<T, 'protocol'> & {
  readonly protocol: Located<ProtocolBody> | null
  /** The preset that has set other keys of the service. */
  readonly store: Located<StoreBody> | null
}

/** The write concern depends on the number of members, so the protocol's configuration has it. */
const mongodb: StoreBody = {
  kind: 'store',
  standby: null,
  keys: {},
  idle: [],
  names: { acks: 'w' },
  rules: { preset: 'mongodb' },
}

function storeOf(body: ProtocolBody | StoreBody): StoreBody | null {
  if (body.kind === 'patroni') return patroniStoreOf(body.settings)
  return body.kind === 'store' ? body : body.kind === 'mongodb' ? mongodb : null
}

/** The keys of a service with those that its preset stands for. */
export function withStore<T extends Written>(service: T, reading: Reading): Expanded<T> {
  const body = service.protocol?.value
  const store = body === undefined ? null : storeOf(body)
  if (store === null) return { ...service, store } as Expanded<T>
  const { place } = service.protocol!
  const block = service.replication?.value ?? replication.read(treeOf({}, place), readingAside())
  checkBlock(store, block, reading)
  if (store.replicas && service.replicas && store.replicas.value !== service.replicas.value) {
    const message = say`${'replicas'} is ${service.replicas.value}, but ${'replication_factor'} is ${store.replicas.value}`
    report(reading, 'S177', service.replicas.place, message, { help: [words('they mean the same: keep one')] })
  }
  const keys = { ...block, ...store.keys, 'read-from': block['read-from'] ?? store.keys['read-from'] ?? null }
  return {
    ...service,
    protocol: body === store ? null : service.protocol,
    standby: store.standby,
    replication: { value: keys, place },
    replicas: (service.shards && store.replicas) ?? service.replicas,
    store: { value: store, place },
    'depends-on': [...service['depends-on'], ...softlyOn(store.controllers, service['depends-on'])],
  } as Expanded<T>
}

/** Leaders go on serving without their controllers, so the service is only degraded. */
const softlyOn = (controllers: Reference | undefined, written: Written['depends-on']): Written['depends-on'] =>
  controllers === undefined || written.some(({ service }) => service.value === controllers.value)
    ? []
    : [{ service: controllers, kind: 'soft' }]

/** The keys of `replication` that every preset of a store decides. */
const DECIDED = ['acks', 'fall-back', 'min-acks', 'awaits', 'hints'] as const

const withAnyOf = (keys: readonly string[]): JsonSchema => ({
  type: 'object',
  anyOf: keys.map(key => ({ required: [key] })),
})

const deciding = [...Object.keys(stores), 'mongodb']

const presetWith = (name: string, keys: readonly string[]): JsonSchema => ({
  type: 'object',
  required: [name],
  properties: { [name]: { ...withAnyOf(keys), description: 'settings that decide how data is replicated' } },
})

/** A service with one of these protocols, and one of these keys in `replication`. */
const contradiction = (protocols: readonly JsonSchema[], keys: readonly string[]): JsonSchema => ({
  required: ['protocol', 'replication'],
  properties: {
    protocol: { anyOf: protocols, description: 'the preset of a data store' },
    replication: { ...withAnyOf(keys), description: 'a block with a key that the preset decides' },
  },
})

const contradictions = [
  contradiction([{ enum: deciding }, withAnyOf(deciding), presetWith('patroni', PATRONI_DATA_KEYS)], DECIDED),
  contradiction([presetWith('cassandra', ['consistency', 'read_consistency'])], ['read-from']),
]

/** For the schema alone: `withStore` reports these keys, in the words of the product. */
export const presetDecides: KeyRule = { check() {}, schema: { allOf: contradictions.map(not => ({ not })) } }

/** Reports the keys of a block that its preset decides. */
function checkBlock({ keys, names, rules }: StoreBody, block: ReplicationKeys, reading: Reading): void {
  for (const key of [...DECIDED, 'read-from'] as const) {
    const written = block[key]
    if (written === null || (key === 'read-from' && (keys[key]?.place.byDefault ?? true))) continue
    const name = names[key]
    report(reading, 'S176', written.place, say`${key} contradicts the preset ${rules.preset!}`, {
      help: [
        name === undefined ? say`remove ${key}` : say`remove ${key}, and set ${name} in the preset`,
        words('beside a preset, `replication` takes `lag`, `read-from` and `writes`'),
      ],
    })
  }
}
