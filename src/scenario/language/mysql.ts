/** The preset `mysql`, also for MariaDB. The keys of a standby describe the tool or the person that fails over. */

import { builtIn, isSince } from '../../algorithms/protocols/index.js'
import { say, words } from '../../base/diagnostics/index.js'
import { constant } from '../../base/distributions/index.js'
import { refine } from '../shape/collection.js'
import { preset } from '../shape/object.js'
import { report } from '../shape/reading.js'
import { count, scalar } from '../shape/scalar.js'
import { located } from '../shape/shape.js'
import { entryOf } from '../text/tree.js'
import { mysqlReleases, releaseKey } from './product-releases.js'
import { milliseconds } from './product-times.js'
import { fieldsOf, type ParsedSettings } from './protocol-settings.js'
import { presetObject } from './release.js'
import { standbyFields, standbyRefusals, standbyRules } from './standby.js'
import { at, idleKeys, type StoreBody } from './store-body.js'

const inAnyCase = (word: string): string[] => [word, word.toUpperCase(), word[0].toUpperCase() + word.slice(1)]
const ON = ['1', ...['true', 'on'].flatMap(inAnyCase)]
const OFF = ['0', ...['false', 'off'].flatMap(inAnyCase)]

const onOrOff = scalar<boolean>({
  expected: '`ON` or `OFF`',
  parse: text =>
    ON.includes(text) || OFF.includes(text)
      ? { ok: true, value: ON.includes(text) }
      : { ok: false, reason: 'this is neither on nor off' },
  fallback: false,
  schema: { enum: [true, false, 1, 0, ...ON, ...OFF] },
})

const ENABLED = 'rpl_semi_sync_source_enabled'
const TIMEOUT = 'rpl_semi_sync_source_timeout'
const COUNT = 'rpl_semi_sync_source_wait_for_replica_count'

/** The names of MariaDB, and of MySQL before 8.0.26. */
const older = (key: string): string => key.replace('source', 'master').replace('replica', 'slave')

const { settings } = builtIn.standby
const elect = { ...settings.elect, default: 'newest', about: 'which replica is promoted' }

const fields = {
  release: releaseKey(mysqlReleases),
  [ENABLED]: preset(located(onOrOff), false, 'whether a commit waits for replicas', {
    alias: older(ENABLED),
    misspellings: ['semi-sync', 'semi_sync', 'semisync', 'semi-synchronous', 'acks'],
  }),
  [TIMEOUT]: preset(milliseconds, '10s', 'wait after which the source continues asynchronously', {
    alias: older(TIMEOUT),
    misspellings: ['timeout', 'fall-back'],
  }),
  [COUNT]: preset(located(count(1, 65_535)), 1, 'number of replicas that a commit waits for', { alias: older(COUNT) }),
  ...fieldsOf({ ...settings, elect }),
  ...standbyFields,
}

export const mysql = refine(
  presetObject(mysqlReleases, fields, standbyRules, standbyRefusals),
  (keys, tree, reading): StoreBody => {
    const { release, [ENABLED]: enabled, [TIMEOUT]: timeout, [COUNT]: replicas, ...failover } = keys
    const isMariaDb = release !== null && isSince(release, '10') && !isSince(release, '26')
    if (isMariaDb && replicas.value > 1) {
      report(reading, 'S265', replicas.place, say`MariaDB ${words(release)} always waits for one replica`, {
        help: [words('remove the count, or write a `release` of MySQL')],
      })
    }
    const hasOlderNames = isMariaDb || (release !== null && !isSince(release, '8.0.26'))
    const isOlder = hasOlderNames || [ENABLED, TIMEOUT, COUNT].some(key => entryOf(tree, older(key)) !== undefined)
    const name = (key: string): string => (isOlder ? older(key) : key)
    return {
      kind: 'store',
      standby: { kind: 'standby', settings: failover as unknown as ParsedSettings },
      keys: enabled.value
        ? { acks: at(replicas, replicas.value + 1), 'fall-back': at(timeout, constant(timeout.value)) }
        : {},
      names: { acks: name(enabled.value ? COUNT : ENABLED), 'fall-back': name(TIMEOUT) },
      rules: { preset: 'mysql' },
      // A written `OFF` is meant.
      idle: !enabled.place.byDefault
        ? []
        : idleKeys({ [name(TIMEOUT)]: timeout, [name(COUNT)]: replicas }, `${name(ENABLED)}: ON`),
    }
  },
)
