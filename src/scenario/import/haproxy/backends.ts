import { balanceOf, hashTypeOf, retriesOf } from '../../../algorithms/balancers/config-files/index.js'
import type { SourceText } from '../../../base/diagnostics/index.js'
import { SECOND } from '../../../base/units/index.js'
import { atMost, entry, guess, type OutputEntry, quoted } from '../entry.js'
import { type System, vocabulary } from '../system.js'
import { attempt, count, read, taken, takenIfSet, type ValueForm } from '../values.js'
import { checkOf } from './checks.js'
import { whyNotHarmless } from './conditions.js'
import { readPersistence } from './persistence.js'
import { fullconnOf, leadsTo, queueTimeoutOf, readTotalMaxconn } from './queues.js'
import { type HaproxyStatement, type ImportedSection, isBackend, isHttp, last, partsOf } from './sections.js'
import { duration, inService, serversOf } from './servers.js'

const MOST_RETRIES = 100

const used =
  /^(balance|hash-(type|balance-factor)|(default-)?server|server-template|fullconn|maxconn|cookie|appsession|stick(-table)?|dynamic-cookie-key|retries|retry-on|spread-checks|(dis|en)abled|option (redispatch|allbackups)|timeout (connect|server|check|queue))$/

const known = vocabulary(
  `use-server dispatch rate-limit *persist backlog ulimit-n option+prefer-last-server option+abortonclose max*rate nbproc filter
  *+deny *+tarpit *+reject *+silent-drop *+set-timeout req*deny req*tarpit rsp*deny`,
  `bind mode log* stats acl default_backend use_backend description id error* capture compression redirect req* rsp*
  monitor* unique-id-* source daemon user group uid gid chroot pidfile nbthread cpu-map ssl-* *-base *env
  tune.ssl.* tune.bufsize tune.maxrewrite tune.http.* tune.comp.* tune.zlib.* tune.pattern.* tune.vars.* tune.*size
  tune.rcvbuf.* tune.sndbuf.* tune.idletimer *+disable-l7-retry
  master-worker lua-* node debug quiet *server-state* external-check email-alert hard-stop-after
  default-path zero-warning http-check tcp-check http-reuse http-error http-send-name-header
  *+set-header *+add-header *+del-header *+replace-* *+set-path *+set-query *+set-uri *+set-var* *+unset-var* *+capture
  *+redirect *+set-log-level *+auth *+allow *+accept *+inspect-delay *+track-sc* *+cache-* *+use-service
  option+*log* option+forward* option+originalto option+*close option+http-*alive option+http-buffer-request
  option+http-ignore-probes option+http-use-* option+http-no-delay option+*tcpka option+tcp-smart-* option+splice-*
  option+*stats option+*chk option+*-check option+accept-* option+independent-streams option+h1-case-*
  timeout+client* timeout+server-fin timeout+http-* timeout+tunnel timeout+tarpit`,
)

/** A rule is known by its action, such as `http-request deny`. */
function keywordOf({ key, rest }: HaproxyStatement): string {
  if (!/^(http|tcp)-(request|response|after-response)$/.test(key)) return key
  const action = key.startsWith('tcp') && rest[0] !== 'inspect-delay' ? rest[1] : rest[0]
  return `${key} ${/^[a-z\d-]*/.exec(action ?? '')![0]}`
}

const signed: ValueForm<number> = { ...count, parse: text => (/^(-?\d+)?$/.test(text) ? Number(text || -1) : null) }

/** Adds a pool for each `backend` and `listen` section with servers. */
export function readHaproxy(system: System, sources: readonly SourceText[]): void {
  const parts = partsOf(system, sources)
  const backends = parts.filter(({ kind }) => isBackend(kind))
  for (const part of parts) {
    if (!/^(global|defaults|frontend|backend|listen)$/.test(part.kind)) {
      system.ignored.add(part.kind)
      continue
    }
    system.concerning(concernedBy(part, backends), () => {
      for (const statement of part.statements.filter(({ key, negated }) => !used.test(key) && !negated)) {
        const why = whyNotHarmless(statement, part)
        if (why === null) system.skip(statement.place, keywordOf(statement), known)
        else system.omit(statement.place, why)
      }
    })
    if (isBackend(part.kind)) system.concerning([part], () => readBackend(system, parts, part))
  }
}

/** The backends that the lines of a section act on. A name with `%` is computed from the request. */
function concernedBy(part: ImportedSection, backends: readonly ImportedSection[]): readonly ImportedSection[] {
  const reachesAll = part.statements.some(({ key, text }) => key === 'use_backend' && text.includes('%'))
  if (part.kind === 'global' || reachesAll) return backends
  // The sections that inherit from `defaults` have its lines among their own.
  return backends.filter(backend => backend === part || leadsTo(part, backend))
}

function readBackend(system: System, parts: readonly ImportedSection[], backend: ImportedSection): void {
  const { kind, name, place, statements } = backend
  if (statements.findLast(({ key }) => key === 'disabled' || key === 'enabled')?.key === 'disabled') {
    return system.note(place, `${kind} \`${name}\` is disabled`)
  }
  const servers = inService(system, serversOf(system, backend))
  if (servers.length === 0) return system.note(place, `${kind} \`${name}\` has no servers`)
  // A time-out of 0 means none.
  const limit = (key: string, line: HaproxyStatement | undefined): OutputEntry[] =>
    takenIfSet(key, line, duration, 5 * SECOND).filter(({ value }) => value !== '0s')
  const connect = limit('connect-timeout', last(backend, 'timeout connect'))
  const allBackups = last(backend, 'option allbackups')
  const policy = [
    algorithmOf(system, backend),
    ...(allBackups === undefined ? [] : [entry('all-backups', true, allBackups.place)]),
    ...fullconnOf(parts, backend, servers),
    ...queueTimeoutOf(backend, servers),
    ...readTotalMaxconn(system, parts, backend),
    ...retrying(system, parts, backend),
    ...takenIfSet('redispatch', last(backend, 'option redispatch'), signed, -1),
    ...connect,
  ]
  const checked = checkOf(system, parts, backend, servers)
  // The sessions of a server that is no longer the primary could not go on anyway.
  for (const line of servers.flatMap(({ options }) => options.get('on-marked-down') ?? []))
    system.omit(line.place, '`on-marked-down` is not modelled', checked?.standby === undefined ? [place] : [])
  const balancer = [
    ...readPersistence(system, backend, servers),
    ...connect,
    ...(checked === null ? [] : [checked.check]),
  ]
  const [timeout = guess('timeout', '30s', 'the file sets no limit')] = limit('timeout', timeoutLineOf(parts, backend))
  system.pools.push({ product: 'haproxy', name, place, servers, policy, balancer, timeout, standby: checked?.standby })
}

/** In `mode tcp` a slow answer also leaves the client's side idle, and `timeout tunnel` replaces the limits of both sides. */
function timeoutLineOf(parts: readonly ImportedSection[], backend: ImportedSection): HaproxyStatement | undefined {
  const ofServer = last(backend, 'timeout server')
  if (isHttp(backend)) return ofServer
  const ofClients = parts.filter(part => leadsTo(part, backend)).map(frontend => last(frontend, 'timeout client'))
  const lengthOf = (line: HaproxyStatement | undefined): number => read(line, duration, 0) || Number.MAX_VALUE
  const tunnel = last(backend, 'timeout tunnel')
  return lengthOf(tunnel) < Number.MAX_VALUE
    ? tunnel
    : [ofServer, ...ofClients].sort((a, b) => lengthOf(a) - lengthOf(b))[0]
}

/** Outside `mode http`, and after `disable-l7-retry`, `retry-on` only decides whether a failed connection is tried again. */
function retrying(system: System, parts: readonly ImportedSection[], backend: ImportedSection): OutputEntry[] {
  const retries = atMost(MOST_RETRIES, taken('retries', last(backend, 'retries'), count, 3))
  const line = last(backend, 'retry-on')
  if (line === undefined) return [retries]
  const reasons = line.rest.map(word => attempt(() => retriesOf(word)))
  const rules = parts.filter(part => part === backend || leadsTo(part, backend)).flatMap(({ statements }) => statements)
  const ban = rules.find(rule => keywordOf(rule) === 'http-request disable-l7-retry')
  const retriesAnswers = isHttp(backend) && ban === undefined
  if (retriesAnswers && reasons.includes(null)) system.omit(line.place, 'a reason of `retry-on` is not modelled')
  if (isHttp(backend) && ban?.rest.some(word => word === 'if' || word === 'unless'))
    system.note(ban.place, '`disable-l7-retry` is taken to hold for all requests')
  const modelled = new Set(reasons.flatMap(some => some ?? []).filter(one => retriesAnswers || one === 'conn-failure'))
  if (modelled.size === 0) return [entry('retries', 0, line.place)]
  return [retries, entry('retry-on', `[${[...modelled].join(', ')}]`, line.place)]
}

function algorithmOf(system: System, backend: ImportedSection): OutputEntry {
  const line = last(backend, 'balance')
  if (line === undefined) return entry('balance', 'roundrobin', undefined, 'the default before 3.3; then `random`')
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
