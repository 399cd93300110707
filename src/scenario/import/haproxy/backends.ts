import { balanceOf, hashTypeOf, retriesOf } from '../../../algorithms/balancers/config-files/index.js'
import type { SourceText } from '../../../base/diagnostics/index.js'
import { SECOND } from '../../../base/units/index.js'
import { atMost, entry, guess, type OutputEntry, quoted } from '../entry.js'
import { type System, vocabulary } from '../system.js'
import { attempt, count, taken, takenIfSet, type ValueForm } from '../values.js'
import { checkOf } from './checks.js'
import { readPersistence } from './persistence.js'
import { fullconnOf, queueTimeoutOf, readTotalMaxconn } from './queues.js'
import { type ImportedSection, isBackend, last, partsOf } from './sections.js'
import { duration, inService, serversOf } from './servers.js'

const MOST_RETRIES = 100

const used =
  /^(balance|hash-(type|balance-factor)|(default-)?server|server-template|fullconn|maxconn|cookie|appsession|stick(-table)?|dynamic-cookie-key|retries|retry-on|spread-checks|(dis|en)abled|option (redispatch|allbackups)|timeout (connect|server|check|queue))$/

const known = vocabulary(
  `use-server use_backend dispatch rate-limit *persist
  option+prefer-last-server option+abortonclose max*rate`,
  `bind mode log* stats acl default_backend description id http-* tcp-* option+* timeout+* error* capture compression
  redirect req* rsp* monitor* unique-id-* filter source daemon user group uid gid chroot pidfile nb* cpu-map tune.* ssl-*
  *-base *env master-worker lua-* ulimit-n node debug quiet *server-state* external-check email-alert backlog
  hard-stop-after default-path zero-warning`,
)

const signed: ValueForm<number> = { ...count, parse: text => (/^(-?\d+)?$/.test(text) ? Number(text || -1) : null) }

/** Adds a pool for each `backend` and `listen` section with servers. */
export function readHaproxy(system: System, sources: readonly SourceText[]): void {
  const parts = partsOf(system, sources)
  for (const part of parts) {
    if (!/^(global|defaults|frontend|backend|listen)$/.test(part.kind)) system.ignored.add(part.kind)
    else for (const { key, place } of part.statements) if (!used.test(key)) system.skip(place, key, known)
    if (isBackend(part.kind)) readBackend(system, parts, part)
  }
}

function readBackend(system: System, parts: readonly ImportedSection[], backend: ImportedSection): void {
  const { kind, name, place, statements } = backend
  if (statements.findLast(({ key }) => key === 'disabled' || key === 'enabled')?.key === 'disabled') {
    return system.omit(place, `${kind} \`${name}\` is disabled`)
  }
  const servers = inService(system, serversOf(system, backend))
  if (servers.length === 0) return system.omit(place, `${kind} \`${name}\` has no servers`)
  // A time-out of 0 means none.
  const limit = (key: string, keyword: string): OutputEntry[] =>
    takenIfSet(key, last(backend, keyword), duration, 5 * SECOND).filter(({ value }) => value !== '0s')
  const connect = limit('connect-timeout', 'timeout connect')
  const allBackups = last(backend, 'option allbackups')
  const policy = [
    algorithmOf(system, backend),
    ...(allBackups === undefined ? [] : [entry('all-backups', true, allBackups.place)]),
    ...fullconnOf(parts, backend, servers),
    ...queueTimeoutOf(backend, servers),
    ...readTotalMaxconn(system, parts, backend),
    ...retrying(system, backend),
    ...takenIfSet('redispatch', last(backend, 'option redispatch'), signed, -1),
    ...connect,
  ]
  const checked = checkOf(system, parts, backend, servers)
  const balancer = [
    ...readPersistence(system, backend, servers),
    ...connect,
    ...(checked === null ? [] : [checked.check]),
  ]
  const [timeout = guess('timeout', '30s', 'the file sets no limit')] = limit('timeout', 'timeout server')
  system.pools.push({ product: 'haproxy', name, place, servers, policy, balancer, timeout, standby: checked?.standby })
}

function retrying(system: System, backend: ImportedSection): OutputEntry[] {
  const retries = atMost(MOST_RETRIES, taken('retries', last(backend, 'retries'), count, 3))
  const line = last(backend, 'retry-on')
  if (line === undefined) return [retries]
  const reasons = line.rest.map(word => attempt(() => retriesOf(word)))
  if (reasons.includes(null)) system.omit(line.place, 'a reason of `retry-on` is not modelled')
  const modelled = new Set(reasons.flatMap(some => some ?? []))
  if (modelled.size === 0) return [entry('retries', 0, line.place)]
  return [retries, entry('retry-on', `[${[...modelled].join(', ')}]`, line.place)]
}

function algorithmOf(system: System, backend: ImportedSection): OutputEntry {
  const line = last(backend, 'balance')
  if (line === undefined) return entry('balance', 'roundrobin', undefined, 'default')
  if (line.rest.includes('check_post')) system.omit(line.place, '`check_post` is not modelled')
  const balance = attempt(() => balanceOf(line.rest.filter(word => word !== 'check_post')))
  if (balance === null) {
    system.omit(line.place, 'this algorithm of `balance` is not understood')
    return guess('balance', 'roundrobin', 'a substitute', line.place)
  }
  const { by, ...own } = balance
  const options = entriesOf(own)
  const hashes = /^(source|uri|key|hash|url_param)$/.test(by)
  const type = last(backend, 'hash-type')
  if (hashes && type !== undefined) {
    const hashing = attempt(() => hashTypeOf(type.rest))
    if (hashing === null) system.omit(type.place, 'this `hash-type` is not understood')
    else options.push(...entriesOf(hashing).map(one => ({ ...one, place: type.place })))
  }
  if (hashes || by === 'random') {
    const percent: ValueForm<number> = { ...count, print: value => `${value}%` }
    options.push(...takenIfSet('balance-factor', last(backend, 'hash-balance-factor'), percent, 0))
  }
  return entry('balance', options.length === 0 ? by : [entry(by, options)], line.place)
}

const entriesOf = (config: object): OutputEntry[] =>
  Object.entries(config).map(([key, value]) =>
    entry(key.replace(/[A-Z]/g, '-$&').toLowerCase(), typeof value === 'string' ? quoted(value) : value),
  )
