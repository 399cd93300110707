import { SECOND } from '../../../base/units/index.js'
import { entry, guess, type OutputEntry } from '../entry.js'
import type { System } from '../system.js'
import { count, oneOf, printTime, read, taken, takenIfSet, type WrittenSetting } from '../values.js'
import { type HaproxyStatement, type ImportedSection, last } from './sections.js'
import { duration, type ImportedHaproxyServer, type ImportedServerOptions, serversOf } from './servers.js'

/** A server's options, and the backend that checks it. */
interface Checked {
  readonly options: ImportedServerOptions
  readonly backend: ImportedSection
}

const INTER = 2 * SECOND

/** The check of a backend. A scenario has one for all servers, so that of the first checked server is used. */
export function checkOf(
  system: System,
  parts: readonly ImportedSection[],
  backend: ImportedSection,
  servers: readonly ImportedHaproxyServer[],
): { readonly check: OutputEntry; readonly standby?: OutputEntry } | null {
  const all = servers.map(({ options }) => tracked(system, parts, { options, backend }))
  const first = all.findIndex(({ options }) => options.has('check'))
  if (first === -1) return null
  const signature = (one: Checked): string =>
    [...timingsOf(one).map(({ key, value }) => `${key} ${value}`), ...(handshakeOf(one) ? ['TLS'] : [])].join(', ')
  for (const [i, one] of all.entries()) {
    const own = one.options.has('check') ? signature(one) : 'no check'
    if (own === signature(all[first])) continue
    system.omit(servers[i].place, `\`${servers[i].name}\` has ${own}; it gets the check of \`${servers[first].name}\``)
  }
  const connectOnly = connectOnlyOf(all[first])
  // A program on another port that answers a question usually speaks for the server, as Patroni does.
  for (const { options, host, port, place } of servers.filter(one => one.options.has('check'))) {
    const isElsewhere = (key: string, own: string): boolean => (options.get(key)?.text ?? own) !== own && own !== ''
    if (isElsewhere('addr', host) || (connectOnly.value === 'true' && isElsewhere('port', port)))
      system.omit(place, 'the check goes to another address or port, but here it sees the failures of the server')
  }
  const timeout = last(all[first].backend, 'timeout check')
  const spread = parts.flatMap(part => last(part, 'spread-checks') ?? []).at(-1)
  const settings = [
    ...timingsOf(all[first]),
    ...takenIfSet('spread', spread, { ...count, print: percent => `${percent}%` }, 0),
    ...takenIfSet('timeout', timeout, duration, INTER),
    ...takenIfSet('connect-timeout', timeout && last(all[first].backend, 'timeout connect'), duration, INTER),
  ].filter(({ key, value }) => !(key.endsWith('timeout') && value === '0s'))
  return {
    check: entry('health-check', [entry('haproxy', settings), connectOnly], all[first].options.get('check')?.place),
    standby: servers.length > 1 ? standbyOf(all[first]) : undefined,
  }
}

const timingsOf = ({ options }: Checked): OutputEntry[] => [
  taken('inter', options.get('inter'), duration, INTER),
  ...['fastinter', 'downinter'].flatMap(key => takenIfSet(key, options.get(key), duration, INTER)),
  taken('fall', options.get('fall'), count, 3),
  taken('rise', options.get('rise'), count, 2),
  ...observationOf(options),
]

const ON_ERROR = oneOf('fail-check', 'fastinter', 'sudden-death', 'mark-down')

function observationOf(options: ImportedServerOptions): OutputEntry[] {
  const observe = options.get('observe')
  if (observe === undefined || observe.text === 'none') return []
  return [
    taken('observe', observe, oneOf('layer7', 'layer4'), 'layer7'),
    taken('error-limit', options.get('error-limit'), count, 10),
    taken('on-error', options.get('on-error'), ON_ERROR, 'fail-check'),
  ]
}

/** The options with which a check speaks a protocol to the process, or runs a program. */
const ASKING = /^option (httpchk|smtpchk|ssl-hello-chk|(external|ldap|mysql|pgsql|redis|spop)-check)$/

/** A check inherits `ssl` from its server, unless it has a port or an address of its own. */
function handshakeOf({ options }: Checked): WrittenSetting | undefined {
  const inherits = !options.has('port') && !options.has('addr') && !options.has('no-check-ssl')
  return options.get('check-ssl') ?? (inherits ? options.get('ssl') : undefined)
}

/** The kernel accepts a connection for a hung process. Only a check that is known to wait for more finds one. */
function connectOnlyOf(checked: Checked): OutputEntry {
  const { backend } = checked
  // Of several kinds of check, the last one applies.
  const kind = backend.statements.findLast(({ key }) => ASKING.test(key) || key === 'option tcp-check')
  const waits = ({ key, text, rest }: HaproxyStatement): boolean =>
    key === 'tcp-check' && (text === 'expect' || (text === 'connect' && rest.includes('ssl')))
  const question = kind?.negated ? undefined : kind?.key === 'option tcp-check' ? backend.statements.find(waits) : kind
  const answer = question ?? handshakeOf(checked)
  return answer === undefined
    ? entry('connect-only', true, undefined, 'it asks nothing, so it does not find a hung process')
    : entry('connect-only', false, answer.place)
}

function tracked(system: System, parts: readonly ImportedSection[], own: Checked): Checked {
  const track = own.options.get('track')
  if (track === undefined) return own
  const [name, section = own.backend.name] = track.text.split('/').reverse()
  for (const backend of parts.filter(part => part.name === section)) {
    const options = serversOf(system, backend).find(server => server.name === name)?.options
    if (options?.has('check')) return { options, backend }
  }
  system.omit(track.place, '`track` names no server with a check')
  return own
}

/** Recognises checks that only a primary passes: those of Patroni, whose port is 8008, and of Redis. */
function standbyOf({ options, backend }: Checked): OutputEntry | undefined {
  const checks = backend.statements.filter(({ key }) => /^(option httpchk|http-check|tcp-check)$/.test(key))
  const asks = (pattern: RegExp) => checks.find(({ rest }) => rest.some(word => pattern.test(word)))
  const isPatroni = options.get('port')?.text === '8008' && asks(/\/[a-z]/) === undefined
  const role =
    asks(/^(OPTIONS|GET)?\/(primary|master|leader|read-write)$|role:master/) ??
    (isPatroni ? last(backend, 'option httpchk') : undefined)
  if (role === undefined) return undefined
  const inter = read(options.get('inter'), duration, INTER)
  const rising = Math.max(0, read(options.get('rise'), count, 2) - 1) * read(options.get('fastinter'), duration, inter)
  const longest = rising + read(options.get('downinter'), duration, inter)
  const settings = [
    guess('heartbeat', '10s', 'of the failover manager'),
    guess('detector', '{ timeout: 30s }', 'until it replaces a primary'),
    entry('promotion', `${printTime(rising)}..${printTime(longest)}`, undefined, 'until `rise` checks have passed'),
  ]
  const note = 'only a primary seems to pass this check; if all servers do, write `needs: any` instead'
  return guess('standby', settings, note, role.place)
}
