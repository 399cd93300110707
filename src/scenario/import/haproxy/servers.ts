import { microseconds, serverFlags } from '../../../algorithms/balancers/config-files/index.js'
import { say } from '../../../base/diagnostics/index.js'
import { hostAndPort } from '../addresses.js'
import { entry } from '../entry.js'
import { Rejection } from '../place.js'
import { type ImportedServer, type System, vocabulary } from '../system.js'
import { count, isVariable, read, taken, takenIfSet, time, type ValueForm, type WrittenSetting } from '../values.js'
import { hasPortRange } from './conditions.js'
import type { HaproxyStatement, ImportedSection } from './sections.js'

export type ImportedServerOptions = ReadonlyMap<string, WrittenSetting>

export interface ImportedHaproxyServer extends ImportedServer {
  readonly options: ImportedServerOptions
}

export const duration = time(microseconds)

const used =
  /^(weight|id|cookie|non-stick|backup|disabled|m(ax|in)conn|maxqueue|slowstart|check|(fast|down)?inter|fall|rise|track|observe|on-error|error-limit|on-marked-down)$/
const known = vocabulary(
  'agent-* on-marked-* redir hash-key init-state socks4 resolvers tfo tcp-ut',
  `port addr ssl* verify* ca-file crt crl-file sni alpn npn proto cipher* check-* send-proxy* proxy-v2-options force-*
  resolve-* init-addr source usesrc pool-* max-reuse tls* allow-0rtt stick ws guid`,
)

const range: ValueForm<number> = {
  ...count,
  expected: 'followed by a prefix and a number or range',
  example: 'web 1-3',
  parse(text) {
    const [, from = '1', to] = /^(?:(\d+)-)?(\d{1,5})$/.exec(text) ?? []
    return Number(to) >= Number(from) ? Number(to) - Number(from) + 1 : null
  },
}

/** The servers of a backend. A `default-server` line applies to the servers after it. */
export function serversOf(system: System, { statements }: ImportedSection): ImportedHaproxyServer[] {
  let usual: ImportedServerOptions = new Map()
  return statements.flatMap(statement => {
    const { key, rest, place } = statement
    if (key === 'default-server') usual = optionsOf(system, statement, 0, usual)
    if (key !== 'server' && key !== 'server-template') return []
    const address = key === 'server' ? 1 : 2
    if (rest.length <= address) {
      throw new Rejection('S271', place, say`${key} needs a name and an address`, 'write `server web1 10.0.0.1:80`')
    }
    const options = optionsOf(system, statement, address + 1, usual)
    const settings = [
      taken('weight', options.get('weight'), count, 1),
      ...takenIfSet('id', options.get('id'), count, 1),
      ...['maxconn', 'minconn', 'maxqueue'].flatMap(name => takenIfSet(name, options.get(name), count, 0)),
      ...takenIfSet('slowstart', options.get('slowstart'), duration, 1e6).filter(({ value }) => value !== '0s'),
      ...(options.has('backup') ? [entry('backup', true, options.get('backup')?.place)] : []),
    ]
    const slots = key === 'server' ? undefined : read({ key, text: rest[1], place }, range, 2)
    return [{ name: rest[0], ...hostAndPort(rest[address]), place, settings, slots, options }]
  })
}

function optionsOf(
  system: System,
  { rest, place }: HaproxyStatement,
  from: number,
  usual: ImportedServerOptions,
): ImportedServerOptions {
  const options = new Map(usual)
  for (let i = from; i < rest.length; i++) {
    const key = rest[i]
    if (key === 'enabled') {
      options.delete('disabled')
    } else if (key === 'stick') {
      options.delete('non-stick')
    } else if (key.startsWith('no-')) {
      options.delete(key.slice(3))
      // It also ends what a check inherits from `ssl`.
      if (key === 'no-check-ssl') options.set(key, { key, text: '', place })
    } else if (isVariable(key)) {
      system.omit(place, 'options of a server in a variable are not known')
    } else {
      const isKnown = used.test(key) || known.harmless.test(key) || known.unmodelled.test(key)
      // An unknown keyword must not take a known one as its value.
      const isFlag = serverFlags.has(key) || key === 'agent-check' || (!isKnown && used.test(rest[i + 1] ?? ''))
      options.set(key, { key, text: isFlag ? '' : (rest[++i] ?? ''), place })
      if (key === 'source' && hasPortRange(rest[i] ?? ''))
        system.omit(place, 'this range of source ports is not modelled')
      else if (!used.test(key)) system.skip(place, key, known)
    }
  }
  return options
}

/** Availability in time counts every member, so servers that get no requests are left out. */
export function inService(system: System, servers: readonly ImportedHaproxyServer[]): readonly ImportedHaproxyServer[] {
  const weighted = servers.filter(({ options }) => read(options.get('weight'), count, 1) > 0)
  const enabled = weighted.filter(({ options }) => !options.has('disabled'))
  const kept = enabled.length > 0 ? enabled : weighted
  for (const server of servers) {
    const { name, place } = server
    if (!kept.includes(server)) system.note(place, `server \`${name}\` is disabled or has weight 0`)
    else if (enabled.length === 0) system.omit(place, '`disabled` on all servers: they are assumed to be enabled later')
  }
  return kept
}
