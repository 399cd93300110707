/** The keys of the preset `patroni` that concern its data. */
import { type Distribution, mixture, uniform } from '../../base/distributions/index.js'
import type { Located } from '../shape/shape.js'
import type { ParsedSettings } from './protocol-settings.js'
import { at, idleKeys, type StoreBody } from './store-body.js'

interface Keys {
  readonly ttl: Located<number>
  readonly loop_wait: Located<number>
  readonly synchronous_mode: Located<'false' | 'true' | 'quorum' | 'off' | 'on'> | null
  readonly synchronous_mode_strict: Located<boolean> | null
  readonly synchronous_node_count: Located<number> | null
  readonly maximum_lag_on_failover: Located<number> | null
  readonly 'write-size': Located<number> | null
}

const DEFAULT_MAXIMUM_LAG = 1_048_576
/** An assumption, of which a warning tells. */
const WRITE_SIZE = 1024

export const patroniDefaults = {
  preset: 'patroni',
  maxLag: DEFAULT_MAXIMUM_LAG / WRITE_SIZE,
  byDefault: ['preset', 'maxLag'],
} as const

/**
 * The member key of a silent standby expires after `ttl`, less the age of its last renewal. The primary drops the standby
 * in its next loop (`current_state` in postgresql/sync.py). The difference of two uniform phases is triangular; two
 * uniform distributions have its mean and its range, and its variance.
 */
const untilKeyIsMissed = (ttl: number, loop: number): Distribution =>
  mixture([
    { weight: 1 / 3, law: uniform(ttl - loop, ttl + loop) },
    { weight: 2 / 3, law: uniform(ttl - loop / 2, ttl + loop / 2) },
  ])

export const PATRONI_DATA_KEYS = [
  'synchronous_mode',
  'synchronous_mode_strict',
  'synchronous_node_count',
  'maximum_lag_on_failover',
  'write-size',
] as const

/** Null without any of these keys. */
export function patroniStoreOf(settings: ParsedSettings): StoreBody | null {
  const keys = settings as unknown as Keys
  if (PATRONI_DATA_KEYS.every(key => keys[key] === null)) return null
  const { synchronous_mode: mode, synchronous_mode_strict: strict } = keys
  const { synchronous_node_count: count, maximum_lag_on_failover: maxLag, 'write-size': size } = keys
  const common = {
    kind: 'store',
    standby: null,
    names: { acks: count ? 'synchronous_node_count' : 'synchronous_mode', 'min-acks': 'synchronous_mode_strict' },
  } as const
  if (mode === null || mode.value === 'false' || mode.value === 'off') {
    const writes = (maxLag?.value ?? DEFAULT_MAXIMUM_LAG) / Math.max(1, size?.value ?? WRITE_SIZE)
    const unused = { synchronous_mode_strict: strict?.value ? strict : null, synchronous_node_count: count }
    return {
      ...common,
      keys: {},
      rules: { preset: 'patroni', maxLag: writes, ...((size ?? maxLag) === null && { byDefault: ['maxLag'] }) },
      idle: idleKeys(unused, 'synchronous_mode: true'),
    }
  }
  return {
    ...common,
    keys: {
      acks: at(count ?? mode, 1 + (count?.value ?? 1)),
      // The primary replaces a standby whose connection has ended in its next loop.
      'fall-back': at(keys.loop_wait, uniform(0, keys.loop_wait.value)),
      'min-acks': at(strict ?? mode, strict?.value ? 2 : 1),
      awaits: at(mode, mode.value === 'quorum' ? 'any' : 'first'),
    },
    rules: {
      preset: 'patroni',
      cutOff: untilKeyIsMissed(keys.ttl.value, Math.min(keys.ttl.value, keys.loop_wait.value)),
    },
    idle: [],
  }
}
