import { placeOf, withoutComments } from './products/settings.js'
import type { ImportedCall } from './system.js'
import { isVariable, type WrittenSetting } from './values.js'

/** Host and port of an address, without scheme, user, password and path. A socket is a port of `localhost`. */
export function hostAndPort(address: string): { readonly host: string; readonly port: string } {
  const rest = address.replace(/^[\w+:$]+:\/\//, '')
  const socket = /^(?:unix[:@]|abns@|(?=\/))([^:]*)/.exec(rest)
  if (socket !== null) return { host: 'localhost', port: socket[1].slice(socket[1].lastIndexOf('/') + 1) }
  const [authority] = rest.slice(rest.lastIndexOf('@') + 1).split(/[/?]/)
  const [, host = authority, port = ''] = /^(.*):([^:\]]*)$/.exec(authority) ?? []
  return { host: host.toLowerCase() || 'localhost', port }
}

export const isLocal = (host: string): boolean => /^(localhost|127\.0\.0\.1|0\.0\.0\.0|\[?::1\]?)$/.test(host)

/** The words of a name, as in `db_host` for `DB_HOST`, `dbHost` and `db.host`. */
const wordsOf = (key: string): string =>
  key
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .replace(/[^a-z\d]+/gi, '_')
    .toLowerCase()

const namesHost =
  /(host|hostname|addr|address|addresses|server|endpoint|broker|url|uri|dsn|connect|connection_?string|upstream)s?$|(^|_)(seeds|nodes|peers|voters|retry_join)$|(^|_)(host|addr)s?_(primary|secondary|replica|master|read|write|r[ow]|\d+)$/
const hasHostWord = /(^|_)(host|hostname|addr|address|server|endpoint|broker|url|uri|upstream|backend|service)s?(_|$)/
/** Names whose value may be secret. It is searched for hosts like any other, but no part of it is printed. */
const maybeSecret = /pass(?!port)|pwd|secret|token|(?<!val)key(?!cloak|db)|credential|salt|webhook/
/** The hosts of a URL with at most one `@`, or at the start of a connection string. */
const clearStart =
  /^(?:[\w+:.-]+:\/\/(?:[^\s@/?#,;=]*@)?|(?:host|server|data source)=)((?:[\w.-]+(?::\d+)?,)*[\w.-]+(?::\d+)?)(?:[/?; ][^@]*)?$/i
const publicHost = /^(?:[a-z\d-]+\.){2,}(?:com|net|org|io|cloud|internal)$/
/** Names whose value is not a host, even if it equals the name of one. */
const namesOther =
  /(pass(word|wd|phrase)?|pwd|secret|token|credential|(^|_|api|access|secret)key|salt|auth|user(_?name)?)s?$/
/** Names of a unit's own address, or of those that call it. */
const notCalled =
  /(^|_)(advertised?|listen|listeners|bind|allowed|origins?|cors|no_proxy|public|virtual|redirect|callback)(_|$)|external_(url|uri|host|addr)/

const HOST = String.raw`[a-z\d][\w.-]{0,252}`
const PORT = String.raw`:\d{2,5}(?![\w.-])`
/** What is an address by its form: after a scheme or a user, before a port, or as a setting such as `host=`. */
const address = new RegExp(
  String.raw`(?:dns:///|://|@|(?:host|hostname|server|addr|address|data source)s?["']? ?[=:] ?["']?(?:tcp:)?)(${HOST})|(?<![\w.-])(${HOST})(?=${PORT})|(?<![\w.-])(${HOST}\.svc)\b`,
  'gi',
)
const addressList = new RegExp(`^(?:${HOST}${PORT}[,; ]*)+$`, 'i')

const isRemote = (host: string): boolean =>
  /^([\w-]*[a-z][\w.-]*|\d+(\.\d+){3}|\[[\da-f:]+\])$/.test(host) &&
  !isLocal(host) &&
  !/^(true|false|y|n|yes|no|on|off|none|auto|file|\[::\])$/.test(host)

/** A longer value is a file rather than an address. */
const LONGEST_ADDRESS = 2000
const MOST_LINES = 5000

/** The hosts in the value of an environment variable or of an option. */
function callsIn({ key, text, place }: WrittenSetting): ImportedCall[] {
  const name = wordsOf(key)
  // In `IMAGE: postgres:16` the number is not a port.
  if (/(^|_)image$/.test(name) && /^[\w./-]+:\d\d$/.test(text)) return []
  const isShort = text.length <= LONGEST_ADDRESS
  const isNamed = namesHost.test(name) || /^[\w+:.-]+:\/\//.test(text)
  const mayBeHost = isShort && !namesOther.test(name)
  const stated = isShort
    ? statedIn(text, isNamed || (mayBeHost && (addressList.test(text) || publicHost.test(text))))
    : []
  const plain = mayBeHost && /^[\w.,; -]+$/.test(text) ? text.toLowerCase().split(/[,; ]+/) : []
  const isClear = (host: string): boolean => !maybeSecret.test(name) && isSurelyHost(host, text, name)
  const calls = (hosts: readonly string[], strength: ImportedCall['strength']): ImportedCall[] =>
    hosts.filter(isRemote).map(host => ({
      host,
      place,
      confidential: !isClear(host),
      strength: notCalled.test(name) ? 'mention' : strength,
    }))
  const isListed =
    (stated.length === 0 && /:\/\/|host["']? ?[=:]/i.test(text)) || (namesHost.test(name) && !/[@=]/.test(text))
  const found = [
    ...calls(stated, 'address'),
    ...calls(addressesIn(text), isListed ? 'address' : 'if-known'),
    ...plain.flatMap(word => calls([word], hasHostWord.test(name) || word.includes('.') ? 'if-known' : 'mention')),
  ]
  const lacksHost = found.length === 0 && isShort && isVariable(afterUser(text).split(/[:/]/)[0])
  return lacksHost ? unreadCalls({ key, place }, 'a variable without a value') : found
}

const afterUser = (text: string): string => text.replace(/^[\w+:.-]+:\/\/(.*@)?/, '')

/** Whether no part of a password can have been mistaken for the host. `admin:1234` has the form of an address too. */
function isSurelyHost(host: string, text: string, name: string): boolean {
  const [, first] = clearStart.exec(text) ?? []
  if (first !== undefined) {
    return first
      .toLowerCase()
      .split(',')
      .some(one => one.split(':')[0] === host)
  }
  if (/[@=]|:\/\//.test(text) || /dsn|connection/.test(name)) return false
  return namesHost.test(name) || publicHost.test(host)
}

/** The same for an environment variable, whose name may be printed. */
export const callsInVariable = (variable: WrittenSetting): ImportedCall[] => named(variable.key, callsIn(variable))

const named = (variable: string, calls: readonly ImportedCall[]): ImportedCall[] =>
  calls.map(call => (/^[A-Z][A-Z\d_]{0,40}$/.test(variable) ? { ...call, variable } : call))

/** The hosts of a connection string, or of a value that is known to be an address. */
function statedIn(text: string, isAddress: boolean): string[] {
  const named = /(?:^|[; ])(?:host|server|data source)=(?:tcp:)?([\w.-]+)/i.exec(text)
  if (named !== null) return [named[1].toLowerCase()]
  if (!isAddress) return []
  // A password may contain separators, so it is cut off before the list is split.
  const [list] = text.slice(text.lastIndexOf('@') + 1).split(/[?;=]/)
  return list
    .split(',')
    .filter((one, i) => i === 0 || one.includes(':') || !text.includes('='))
    .map(one => hostAndPort(one.trim().replace(/^(tcp\(|dns:\/\/\/|'|\d+:)/, '')).host)
}

/** Whatever has the form of an address in any text, outside of users and passwords. */
function addressesIn(text: string): string[] {
  const cleaned = text
    .replace(/(?<=^|:\/\/|[\s,="'])[\w.%-]{0,200}:(?!\/\/)[^\s@/]{0,200}@|(?<=:\/\/)[\w.%-]{1,200}@/g, '@')
    .replace(/(password|passwd|pwd|secret|token) ?=[^\s;&,]*/gi, '')
  return [...cleaned.matchAll(address)].map(([, ...hosts]) => hosts.find(host => host !== undefined)!.toLowerCase())
}

/** The hosts in a file that a unit reads. Such a file also names clients and optional peers. */
export function mentionsIn({ key, text, place }: WrittenSetting): ImportedCall[] {
  const isScript = /\.(sh|py|lua|js|sql)$/.test(key) || text.startsWith('#!')
  // The name of an upstream of nginx stands for its servers, which have lines of their own.
  const upstreams = [...text.matchAll(/^[ \t]*upstream[ \t]+([\w.-]+)\s*\{/gm)].map(([, name]) => name.toLowerCase())
  return withoutComments(text)
    .split('\n', MOST_LINES)
    .flatMap(line => {
      const [, name = '', value = ''] =
        /^[\s-]*["']?([\w.-]+)["']?(?: *[=:] *| +)["']?(.*?)["';, ]*$/.exec(line.slice(0, LONGEST_ADDRESS)) ?? []
      const stated =
        isScript || !/:\/\/|:\d|\w\.\w/.test(value)
          ? []
          : callsIn({ key: name, text: value, place }).filter(({ strength }) => strength === 'address')
      const hosts = new Set([...stated.map(({ host }) => host), ...addressesIn(line).filter(isRemote)])
      if (/_pass\s/.test(line)) for (const upstream of upstreams) hosts.delete(upstream)
      const own = hosts.size === 0 ? place : placeOf(line.trim(), place)
      return [...hosts].map((host): ImportedCall => {
        const call = stated.find(one => one.host === host)
        const inFile = call !== undefined || (!isScript && /^\s*server\s/.test(line))
        return { host, place: own, strength: 'mention', inFile, confidential: call?.confidential ?? true }
      })
    })
}

/** A call to an unknown host, if the name of a variable without a readable value stands for an address. */
export function unreadCalls({ key, place }: Pick<WrittenSetting, 'key' | 'place'>, source: string): ImportedCall[] {
  const name = wordsOf(key)
  return namesHost.test(name) && !notCalled.test(name) ? named(key, [{ host: '', place, unread: source }]) : []
}

/** The hosts in a command: in `--name=value`, `--name value` and `NAME=value`, and addresses among its other words. */
export function callsInCommand(parts: readonly WrittenSetting[]): ImportedCall[] {
  const all = parts.flatMap(({ text, place }) =>
    text.split(/\s+/).map(word => ({ word: word.replace(/^["']|["';]$/g, ''), place })),
  )
  return all.flatMap(({ word, place }, i): ImportedCall[] => {
    const setting = /^-{0,2}([\w.-]+)=(.*)$/.exec(word)
    if (setting !== null) return callsIn({ key: setting[1], text: setting[2], place })
    const option = /^--?([\w.-]+)$/.exec(all[i - 1]?.word ?? '')
    // A bare word of a command is not a host, even if a workload has that name.
    return option === null && !word.includes(':') ? [] : callsIn({ key: option?.[1] ?? '', text: word, place })
  })
}
