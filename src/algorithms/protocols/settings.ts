import type { Distribution } from '../../base/distributions/index.js'
import type { Quorum } from '../quorum/index.js'
import type { Setting } from './own-protocol.js'
import type { Releases } from './releases.js'

/** What the settings of built-in protocols may be beyond those of a user's module. */
type FurtherKind =
  | 'drift'
  | 'size'
  | 'bytes'
  | 'members'
  | 'nodes'
  /** The members in a domain or a group. */
  | 'place'
  | 'numbers'
  | 'quorums'
  | 'votes'
  | 'detector'
  | 'release'

/**
 * One setting of a built-in protocol. The scenario language makes its key, its check, its schema and its reference from
 * this description.
 */
export interface BuiltInSetting extends Omit<Setting, 'is' | 'default'> {
  readonly is: Setting['is'] | FurtherKind
  /** As in a scenario; null: the setting is null where the scenario does not give it. */
  readonly default: Setting['default'] | { readonly [key: string]: string } | null
  /** Range of a count. A duration with a `least` above 0 must be positive. */
  readonly least?: number
  readonly most?: number
  /** Of a duration that a product's own file has as a bare number: the length of its unit. The key then takes both. */
  readonly unit?: number
  /** Of a duration with a `unit` and without a default: -1 means the same as leaving it out. */
  readonly mayBeUnlimited?: true
  /** Keys that other tools use for the same, for suggestions. */
  readonly misspellings?: readonly string[]
  /** Of members: false for those that have no vote. */
  readonly vote?: boolean
  /** `silence`: a follower acts after this silence of its leader. `attempt`: a proposal is given up after this time. */
  readonly means?: 'silence' | 'attempt'
  /** Of a choice: other defaults that a word brings with it. */
  readonly brings?: { readonly [word: string]: { readonly [setting: string]: string | boolean } }
  /** Of a release: what differs between the releases of the product. */
  readonly releases?: Releases
}

export interface BuiltInSettings {
  readonly [name: string]: BuiltInSetting
}

/** Quorums as a scenario describes them, by place among the members. */
export interface ChosenQuorums {
  readonly elect: Quorum
  readonly commit: Quorum
  /** Members that vote and hold no data, ascending; absent where all hold data. */
  readonly witnesses?: readonly number[]
}

interface Values {
  readonly duration: number
  readonly law: Distribution
  readonly count: number
  readonly share: number
  readonly flag: boolean
  readonly drift: number
  readonly size: number
  readonly members: readonly number[]
  readonly place: readonly number[]
  /** Like `members`, but nodes outside of `on` join the service. */
  readonly nodes: readonly number[]
  /** A count for each member; null where none is given. */
  readonly numbers: readonly (number | null)[]
  readonly quorums: ChosenQuorums
  readonly votes: Quorum
  readonly release: string
}

type ValueOf<S extends BuiltInSetting> = S extends { readonly is: 'choice'; readonly of: readonly (infer Word)[] }
  ? Word
  : S['is'] extends keyof Values
    ? Values[S['is']]
    : never

/**
 * The values of settings: times in microseconds, members by place. The detector is left out, because it belongs to the
 * host.
 */
export type ValuesOf<S extends BuiltInSettings> = {
  readonly [K in keyof S as S[K]['is'] extends 'detector' ? never : K]:
    | ValueOf<S[K]>
    | (S[K]['default'] extends null ? null : never)
}

const largest = 1_000_000

/** A count from 1 on. */
export function many<const D extends number>(byDefault: D, about: string) {
  return { is: 'count', default: byDefault, about, least: 1, most: largest } as const
}

/** A count that may be 0, where 0 has a meaning of its own. */
export function manyOrNone<const D extends number>(byDefault: D, about: string, most = 1_000_000_000) {
  return { is: 'count', default: byDefault, about, least: 0, most } as const
}

/** A time above 0. */
export function positive<const D extends string | null>(byDefault: D, about: string) {
  return { is: 'duration', default: byDefault, about, least: 1 } as const
}

/** A time above 0, which the product's own file has as a number of `unit`s. */
export function positiveIn<const D extends string>(unit: number, byDefault: D, about: string) {
  return { ...positive(byDefault, about), unit } as const
}

/** Settings that several replicated logs share. */
export const heartbeatSetting = {
  ...positive('50ms', "time between a leader's heartbeats"),
  misspellings: ['interval', 'heartbeat-interval'],
} as const
export const sessionsSetting = many(1024, 'maximum number of client sessions')
export const batchSetting = many(64, 'maximum number of entries in a message')
export const windowSetting = many(256, 'maximum number of unacknowledged entries')
