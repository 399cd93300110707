import { atLine } from '../at-line.js'
import type { NginxConfig, NginxServerConfig } from './config.js'
import { type Directive, directivesOf } from './config-blocks.js'
import { nextOf } from './config-next.js'
import { seconds, wholeNumber } from './config-values.js'

/** Directives of an `upstream` block without influence on the choice of servers. */
const passedOver = ['zone', 'ntlm', 'resolver', 'resolver_timeout']

/**
 * Reads an `upstream` block of a configuration file of nginx, the first one unless a name is given, with
 * `proxy_next_upstream` and related directives as they apply where requests are passed to it. If several locations
 * differ in these, `location` selects one, as it is written in the file: `/api`. Names of servers are not changed,
 * because `hash … consistent` hashes them as they are written.
 */
export function nginxConfig(text: string, upstream?: string, location?: string): NginxConfig {
  const top = directivesOf(text)
  const block = upstreamIn(top, upstream?.toLowerCase())
  if (block === null)
    throw new Error(upstream === undefined ? 'the file has no upstream' : `the file has no upstream ${upstream}`)
  let method: NginxConfig['method'] = 'round-robin'
  const servers: NginxServerConfig[] = []
  for (const { words, line } of block.block ?? []) {
    atLine(line, () => {
      if (words[0] === 'server') servers.push(serverOf(words.slice(1), method))
      else method = methodOf(words) ?? method
    })
  }
  const isStream = top.some(({ words, block: inner }) => words[0] === 'stream' && inner?.includes(block))
  return { servers, method, ...nextOf(top, block, location), ...(isStream && { stream: true }) }
}

function upstreamIn(directives: readonly Directive[], wanted: string | undefined): Directive | null {
  for (const directive of directives) {
    const { words, block } = directive
    if (block === null) continue
    if (words[0] === 'upstream' && (wanted === undefined || words[1]?.toLowerCase() === wanted)) return directive
    const inside = upstreamIn(block, wanted)
    if (inside !== null) return inside
  }
  return null
}

export function methodOf(words: readonly string[]): NginxConfig['method'] | null {
  const [word, ...rest] = words
  if (passedOver.includes(word) || /^keepalive(_\w+)?$/.test(word)) return null
  switch (words.join(' ')) {
    case 'ip_hash':
      return 'ip-hash'
    case 'least_conn':
      return 'least-conn'
    case 'random':
      return 'random'
    case 'random two':
    case 'random two least_conn':
      return 'random-two'
  }
  if (word === 'hash' && rest.length === 1) return 'hash'
  if (word === 'hash' && rest[1] === 'consistent') return 'hash-consistent'
  throw new Error(`${words.join(' ')} is not supported`)
}

function serverOf([name, ...words]: readonly string[], method: NginxConfig['method']): NginxServerConfig {
  const server: { -readonly [K in keyof NginxServerConfig]: NginxServerConfig[K] } = { name, weight: 1 }
  for (const word of words) {
    const [, key, value] = /^(\w+)=(.*)$/.exec(word) ?? [word, word, '']
    if (key === 'weight') server.weight = wholeNumber(value)
    else if (key === 'max_fails') server.maxFails = wholeNumber(value)
    else if (key === 'max_conns') server.maxConns = wholeNumber(value)
    else if (key === 'fail_timeout') server.failTimeout = seconds(value)
    else if (word === 'down') server.down = true
    else if (word === 'backup' && (method === 'round-robin' || method === 'least-conn')) server.backup = true
    else throw new Error(word === 'backup' ? `${method} supports no backup servers` : `${word} is not supported`)
  }
  if (server.weight === 0) throw new Error('a weight must be at least 1')
  return server
}
