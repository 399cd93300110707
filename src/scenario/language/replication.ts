/** The block `replication` of a service. */
import { suggest, words } from '../../base/diagnostics/index.js'
import { time } from '../shape/distribution.js'
import { type FieldsOf, type KeyRefusal, maybe, object } from '../shape/object.js'
import { choice, duration, positiveDuration, rate, scalar } from '../shape/scalar.js'
import { located, type Shape } from '../shape/shape.js'

/** A number of copies, or a word that stands for one. */
export type Copies<Word extends string = never> = number | 'majority' | 'all' | Word

/** The words of products for the same numbers. */
const MEANT: { readonly [word: string]: string } = {
  one: '1',
  two: '2',
  three: '3',
  quorum: 'majority',
  local_quorum: 'majority',
  '-1': 'all',
  leader: 'primary',
  master: 'primary',
  replica: 'replicas',
  secondary: 'replicas',
  standby: 'replicas',
  follower: 'replicas',
  nearest: 'any',
}

function copies<const Word extends string = never>(further: readonly Word[] = []): Shape<Copies<Word>> {
  const known: readonly string[] = [...further, 'majority', 'all']
  return scalar<Copies<Word>>({
    expected: `a number, ${known.map(word => `\`${word}\``).join(', ')}`,
    parse(written) {
      const text = written.trim()
      if (known.includes(text)) return { ok: true, value: text as Copies<Word> }
      if (/^0+$/.test(text))
        return { ok: false, reason: 'the copy of the member that takes the request counts too', suggestion: '1' }
      if (/^\d{1,9}$/.test(text)) return { ok: true, value: Number(text) }
      const lower = text.toLowerCase()
      const meant = Object.hasOwn(MEANT, lower) ? MEANT[lower] : suggest(lower, known)
      const fits = meant !== null && (known.includes(meant) || /^\d$/.test(meant))
      return { ok: false, reason: 'this is not a number of copies', ...(fits && { suggestion: meant }) }
    },
    fallback: 1,
    schema: {
      anyOf: [
        { type: 'integer', minimum: 1, maximum: 999_999_999 },
        { type: 'string', pattern: `^\\s*(${known.join('|')}|(?=[0-9]{1,9}\\s*$)0*[1-9][0-9]*)\\s*$` },
      ],
      examples: known,
    },
  })
}

const fields = {
  acks: maybe(located(copies()), "copies that a write waits for, the primary's included; 1 by default", {
    misspellings: ['w', 'write-concern', 'write-quorum', 'quorum', 'copies', 'write-consistency'],
  }),
  'fall-back': maybe(located(time), 'wait after which a silent replica is no longer awaited; by default never', {
    misspellings: ['timeout', 'max-lag', 'degrade-after'],
  }),
  'min-acks': maybe(located(copies()), 'the fall-back stops here, and below it writes are refused; 1 by default', {
    misspellings: ['min-isr', 'min-insync-replicas', 'min.insync.replicas', 'min-replicas', 'min'],
  }),
  awaits: maybe(
    located(choice(['any', 'first'])),
    'whether any replicas may acknowledge (the default), or only the first ones that are in sync',
    { misspellings: ['method', 'wait-for'] },
  ),
  lag: maybe(
    located(time),
    'time until a write is sent to a replica, beside the network; targets that depend on it stay open without it',
    {
      misspellings: ['delay', 'replication-lag', 'latency'],
    },
  ),
  every: maybe(
    located(positiveDuration),
    'writes leave together at this interval, as snapshots do, and arrive after `lag`',
    {
      misspellings: ['interval', 'period', 'snapshots'],
    },
  ),
  'read-from': maybe(
    located(copies(['primary', 'any', 'replicas'])),
    'the members that a read asks; by default the primary, or without one any member',
    { misspellings: ['r', 'reads', 'read-quorum', 'read-preference', 'read-concern', 'read-consistency'] },
  ),
  hints: maybe(
    located(duration),
    'without a primary: how long missed writes are kept for an absent member; not at all by default',
    { misspellings: ['hinted-handoff', 'hint-window', 'max-hint-window'] },
  ),
  writes: maybe(rate, 'rate of writes that no workload sends', { misspellings: ['rate', 'write-rate', 'arrivals'] }),
}

export type ReplicationKeys = FieldsOf<typeof fields>

const refusal =
  (help: string) =>
  (key: string): [string, KeyRefusal] => [
    key,
    { code: 'S101', why: words(`unknown key \`${key}\``), help: words(help) },
  ]

const refusals = Object.fromEntries([
  ...['mode', 'type', 'kind', 'sync', 'synchronous', 'async', 'asynchronous', 'semi-sync'].map(
    refusal('write `acks: 1` for asynchronous, `acks: 2` for synchronous, and add `fall-back` for semi-synchronous'),
  ),
  ...['replicas', 'factor', 'n'].map(
    refusal('every member has a copy; for fewer, give the service `shards` and `replicas`'),
  ),
  ...['stale', 'elect', 'resync', 'promotion'].map(refusal('this key belongs to `standby`')),
])

export const replication = object(fields, [], refusals)
