import { atLine } from '../at-line.js'
import { type HaproxyBalance, type HaproxyConfig, type HaproxyHashing, type HaproxyRetryOn, hashes } from './config.js'
import { type HaproxySection, inherited, sectionsOf } from './config-sections.js'
import { microseconds, numberOf, type ServerOptions, serverOptions } from './config-servers.js'
import { type HaproxyVariables, known, linesOf } from './config-words.js'

/** The settings of a backend that were read so far. */
interface Draft {
  config: Partial<HaproxyConfig>
  balance: HaproxyBalance
  hashing: Partial<HaproxyHashing>
  balanceFactor: number | undefined
  usual: ServerOptions
  readonly servers: HaproxyConfig['servers'][number][]
}

/** Keywords that affect the choice of servers and are not supported. */
const notModelled = ['cookie', 'stick', 'use-server', 'dispatch']

/**
 * Reads a `backend` or `listen` section of a configuration file of HAProxy, with its `defaults` and `default-server`.
 * It is the section of the given name, or the first one with servers. Settings without influence on the choice of
 * servers are ignored. Settings with such an influence that are not supported are an error. `environment` holds the
 * variables that the file uses.
 */
export function haproxyConfig(text: string, backend?: string, environment?: HaproxyVariables): HaproxyConfig {
  const sections = sectionsOf(linesOf(text, environment))
  const section = sectionNamed(sections, backend)
  const draft: Draft = {
    config: {},
    balance: { by: 'roundrobin' },
    hashing: {},
    balanceFactor: undefined,
    usual: {},
    servers: [],
  }
  for (const { number, words } of inherited(sections, section)) atLine(number, () => read(draft, words))
  return { ...draft.config, servers: draft.servers, balance: finished(draft) }
}

function sectionNamed(sections: readonly HaproxySection[], backend: string | undefined): HaproxySection {
  const proxies = sections.filter(({ kind }) => kind === 'backend' || kind === 'listen')
  const found =
    backend === undefined
      ? (proxies.find(({ lines }) =>
          lines.some(({ words: [word] }) => word === 'server' || word === 'server-template'),
        ) ?? proxies[0])
      : proxies.find(({ name }) => name === backend)
  if (found !== undefined) return found
  throw new Error(
    backend === undefined ? 'the file has no backend and no listen section' : `the file has no backend ${backend}`,
  )
}

function read(draft: Draft, [word, ...rest]: readonly string[]): void {
  if (notModelled.includes(word)) throw new Error(`${word} is not supported`)
  const { servers, usual } = draft
  if (word === 'balance') {
    draft.balance = balanceOf(rest.map(known))
  }
  // It replaces all earlier ones.
  else if (word === 'hash-type') {
    draft.hashing = hashTypeOf(rest.map(known))
  } else if (word === 'hash-balance-factor') {
    draft.balanceFactor = numberOf(rest[0])
  } else if (word === 'default-server') {
    draft.usual = { ...usual, ...serverOptions(rest) }
  } else if (word === 'server') {
    servers.push({ weight: 1, ...usual, ...serverOptions(rest.slice(2)), name: known(rest[0]) })
  } else if (word === 'server-template') {
    servers.push(...templates(rest, usual))
  } else if (word === 'no' || word === 'default') {
    Object.assign(draft.config, withdrawn[rest[1]])
  } else {
    Object.assign(draft.config, general(word, rest))
  }
}

function finished({ balance, hashing, balanceFactor }: Draft): HaproxyBalance {
  const factor = balanceFactor === undefined ? {} : { balanceFactor }
  if (balance.by === 'random') return { ...balance, ...factor }
  return hashes(balance) ? { ...balance, ...hashing, ...factor } : balance
}

/** `no option …` and `default option …`. */
const withdrawn: { readonly [option: string]: Partial<HaproxyConfig> } = {
  redispatch: { redispatch: 0 },
  allbackups: { allBackups: false },
}

function general(word: string, rest: readonly string[]): Partial<HaproxyConfig> {
  switch (`${word} ${word === 'option' || word === 'timeout' ? rest[0] : ''}`.trim()) {
    case 'fullconn':
      return { fullconn: numberOf(rest[0]) }
    case 'retries':
      return { retries: numberOf(rest[0]) }
    case 'retry-on':
      return { retryOn: rest.flatMap(one => retriesOf(known(one))) }
    case 'option redispatch':
      return { redispatch: rest[1] === undefined ? -1 : numberOf(rest[1]) }
    case 'option allbackups':
      return { allBackups: true }
    case 'option persist':
      throw new Error('option persist is not supported')
    case 'timeout connect':
      return { connectTimeout: microseconds(rest[1]) }
    default:
      return {}
  }
}

const statuses = [401, 403, 404, 408, 425, 500, 501, 502, 503, 504] as const

/** `junk-response` and `0rtt-rejected` have no effect here, because recordings have no events for such answers. */
export function retriesOf(word: string): HaproxyRetryOn[] {
  if (word === 'none' || word === 'junk-response' || word === '0rtt-rejected') return []
  if (word === 'all-retryable-errors') {
    return ['conn-failure', 'empty-response', 'response-timeout', 500, 502, 503, 504]
  }
  if (word === 'conn-failure' || word === 'empty-response' || word === 'response-timeout') return [word]
  const status = statuses.find(one => String(one) === word)
  if (status === undefined) throw new Error(`retry-on ${word} is not supported`)
  return [status]
}

export function balanceOf([word = 'roundrobin', ...rest]: readonly string[]): HaproxyBalance {
  const after = (name: string) => positive(rest[rest.indexOf(name) + 1])
  const inside = /\((.*)\)/.exec(word)?.[1]
  const by = word.replace(/\(.*\)/, '')
  switch (by) {
    case 'roundrobin':
    case 'static-rr':
    case 'leastconn':
    case 'first':
    case 'source':
      return { by }
    case 'random':
      return inside === undefined ? { by } : { by, draws: positive(inside) }
    case 'uri':
      return {
        by,
        ...(rest.includes('len') ? { len: after('len') } : {}),
        ...(rest.includes('depth') ? { depth: after('depth') } : {}),
        ...(rest.includes('whole') ? { whole: true } : {}),
        ...(rest.includes('path-only') ? { pathOnly: true } : {}),
      }
    case 'hdr':
      return rest.includes('use_domain_only') ? { by: 'key', domainOnly: true } : { by: 'key' }
    case 'hash':
      return { by }
    case 'url_param':
      if (rest.includes('check_post')) throw new Error('check_post is not supported')
      return { by, param: rest[0] }
    default:
      throw new Error(`balance ${word} is not supported`)
  }
}

const functions = ['sdbm', 'djb2', 'wt6', 'crc32', 'none'] as const

export function hashTypeOf([type, hash, modifier]: readonly string[]): Partial<HaproxyHashing> {
  if (type !== 'map-based' && type !== 'consistent') throw new Error(`hash-type ${type} is not supported`)
  const named = functions.find(one => one === hash)
  if (named === undefined && hash !== undefined) throw new Error(`hash-type ${type} ${hash} is not supported`)
  return { type, ...(named && { function: named }), ...(modifier === 'avalanche' && { avalanche: true }) }
}

function positive(text: string | undefined): number {
  const number = numberOf(text)
  if (number < 1) throw new Error(`${text || 'nothing'} is not a whole number above zero`)
  return number
}

/** `server-template web 3 host:80` declares web1 to web3, and `web 2-4 …` declares web2 to web4. */
function templates([prefix, range, , ...words]: readonly string[], usual: ServerOptions): HaproxyConfig['servers'] {
  const [from, to] = known(range).includes('-') ? range.split('-').map(positive) : [1, positive(range)]
  if (to < from) throw new Error(`${range} is not a range of servers`)
  const options = serverOptions(words)
  return Array.from({ length: to - from + 1 }, (_, i) => ({
    weight: 1,
    ...usual,
    ...options,
    name: `${known(prefix)}${from + i}`,
  }))
}
