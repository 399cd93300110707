/** The preset `cassandra`: quorums without a primary. */
import { moreThanHalf } from '../../algorithms/quorum/index.js'
import { suggest } from '../../base/diagnostics/index.js'
import { refine } from '../shape/collection.js'
import { maybe, preset } from '../shape/object.js'
import { count, duration, flag, scalar } from '../shape/scalar.js'
import { type Located, located } from '../shape/shape.js'
import { withProductKeys } from './product-keys.js'
import { cassandraReleases, releaseKey } from './product-releases.js'
import { presetObject } from './release.js'
import type { Copies } from './replication.js'
import { at, type StoreBody } from './store-body.js'

/** The levels that count by data centre have these numbers while there is only one. */
const LEVELS: { readonly [level: string]: Copies } = {
  ONE: 1,
  TWO: 2,
  THREE: 3,
  QUORUM: 'majority',
  ALL: 'all',
  LOCAL_ONE: 1,
  LOCAL_QUORUM: 'majority',
  EACH_QUORUM: 'majority',
}
const levels = Object.keys(LEVELS)

/** The lowest level that asks at least so many of all `copies`. */
export function levelOf(least: number, copies: number): string {
  const majority = moreThanHalf(copies)
  if (least < majority && least <= 3) return levels[least - 1]
  return least <= majority ? 'QUORUM' : 'ALL'
}

const level = located(
  scalar<string>({
    expected: 'a consistency level such as `ONE`, `QUORUM` or `ALL`',
    parse(text) {
      const found = levels.find(name => name === text || name.toLowerCase() === text)
      if (found !== undefined) return { ok: true, value: found }
      if (/^any$/i.test(text))
        return { ok: false, reason: 'a hint as the only copy is not modelled', suggestion: 'ONE' }
      if (/serial$/i.test(text))
        return { ok: false, reason: 'lightweight transactions are not modelled', suggestion: 'QUORUM' }
      const meant = levels.find(name => `${LEVELS[name]}` === text) ?? suggest(text.toUpperCase(), levels)
      return { ok: false, reason: 'this is not a consistency level', ...(meant && { suggestion: meant }) }
    },
    fallback: 'ONE',
    schema: { enum: [...levels, ...levels.map(name => name.toLowerCase())] },
  }),
)

const fields = {
  release: releaseKey(cassandraReleases),
  replication_factor: maybe(
    located(count(1, 100)),
    'number of nodes that hold each row; by default all, or with `shards` the `replicas`',
    { misspellings: ['rf', 'replicas'] },
  ),
  consistency: maybe(level, 'the consistency level of reads and writes; `ONE` by default', {
    misspellings: ['consistency_level', 'cl', 'level'],
  }),
  write_consistency: maybe(level, 'the level of writes, if it differs', {
    misspellings: ['write', 'writes', 'write_consistency_level', 'acks'],
  }),
  read_consistency: maybe(level, 'the level of reads, if it differs', {
    misspellings: ['read', 'reads', 'read_consistency_level', 'read-from'],
  }),
  hinted_handoff_enabled: preset(flag, true, 'whether missed writes are kept for an absent node'),
  max_hint_window: preset(located(duration), '3h', "how long into a node's absence its writes are kept", {
    misspellings: ['hints'],
  }),
}

export const cassandra = refine(
  presetObject(cassandraReleases, withProductKeys(fields)),
  (keys, { place }): StoreBody => {
    const { replication_factor: replicas, hinted_handoff_enabled: keepsHints, max_hint_window: window } = keys
    const both = keys.consistency ?? { value: 'ONE', place: { ...place, byDefault: true } }
    const write = keys.write_consistency ?? both
    const read = keys.read_consistency ?? both
    const copies = (level: Located<string>): Located<Copies> => at(level, LEVELS[level.value])
    return {
      kind: 'store',
      standby: null,
      keys: { acks: copies(write), 'read-from': copies(read), hints: keepsHints ? window : null },
      names: { acks: 'write_consistency', 'read-from': 'read_consistency', hints: 'max_hint_window' },
      rules: { preset: 'cassandra' },
      ...(replicas !== null && { replicas }),
      local: [write, read].filter(({ value }) => value.includes('_')),
      idle: [],
    }
  },
)
