import type { HaproxyServerConfig } from './config.js'
import { known } from './config-words.js'

/** The settings of a server that were read so far. */
export type ServerOptions = { -readonly [K in keyof HaproxyServerConfig]?: HaproxyServerConfig[K] }

const notModelled = ['track', 'agent-check', 'redir', 'cookie', 'hash-key']

/** Keywords of servers without a value, except those that begin with `no-` (`srv_kw_list`). */
export const alone = new Set([
  ...['backup', 'disabled', 'enabled', 'non-stick', 'stick', 'tfo', 'ssl', 'ssl-reuse', 'tls-tickets', 'allow-0rtt'],
  ...['check', 'check-ssl', 'check-send-proxy', 'check-via-socks4', 'check-reuse-pool'],
  ...['send-proxy', 'send-proxy-v2', 'send-proxy-v2-ssl', 'send-proxy-v2-ssl-cn'],
  ...['force-sslv3', 'force-tlsv10', 'force-tlsv11', 'force-tlsv12', 'force-tlsv13'],
])

/** The words after the address of a server, or after `default-server`. */
export function serverOptions(words: readonly string[]): ServerOptions {
  const options: ServerOptions = {}
  for (let i = 0; i < words.length; i++) {
    const word = known(words[i])
    if (notModelled.includes(word)) throw new Error(`${word} is not supported`)
    if (word === 'backup' || word === 'disabled') options[word] = true
    else if (word === 'no-backup') options.backup = false
    else if (word === 'enabled') options.disabled = false
    if (alone.has(word) || word.startsWith('no-')) continue
    const value = words[++i]
    if (word === 'weight') {
      options.weight = weightOf(value)
    } else if (word === 'id' || word === 'maxconn' || word === 'minconn' || word === 'maxqueue') {
      options[word] = numberOf(value)
    } else if (word === 'slowstart') {
      options.slowstart = microseconds(value)
    }
  }
  return options
}

function weightOf(text: string | undefined): number {
  const weight = numberOf(text)
  if (weight < 0 || weight > 256) throw new Error(`a weight must be from 0 to 256, not ${weight}`)
  return weight
}

/** As `atol` in C: the digits at the beginning of a word, or 0. */
export function numberOf(text: string | undefined): number {
  return Number(/^[+-]?\d+/.exec(known(text))?.[0] ?? 0)
}

const units: { readonly [unit: string]: number } = { us: 1, ms: 1e3, s: 1e6, m: 6e7, h: 3.6e9, d: 8.64e10, '': 1e3 }

/**
 * A time in HAProxy's notation. A number without a unit is in milliseconds. Microseconds are rounded up to whole
 * milliseconds.
 */
export function microseconds(text: string | undefined): number {
  const parts = /^(\d+)(us|ms|s|m|h|d|)$/.exec(known(text))
  if (parts === null) throw new Error(`${text ?? 'nothing'} is not a time`)
  return Math.ceil((Number(parts[1]) * units[parts[2]]) / 1000) * 1000
}
