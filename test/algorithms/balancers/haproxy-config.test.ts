import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { type HaproxyServerConfig, haproxy, haproxyConfig, playPicks } from '../../../src/algorithms/balancers/index.js'

interface Read {
  readonly text: string
  readonly algorithm: string
  /** As `show stat` tells them: empty for no limit. */
  readonly servers: readonly Readonly<Record<'name' | 'weight' | 'backup' | 'limit' | 'queue' | 'status', string>>[]
}

const limitOf = (limit = 0) => (limit === 0 ? '' : String(limit))
const told = ({ name, weight, backup, maxconn, maxqueue, disabled }: HaproxyServerConfig) => ({
  ...{ name, weight: String(weight), backup: backup ? '1' : '0', limit: limitOf(maxconn), queue: limitOf(maxqueue) },
  status: disabled ? 'MAINT' : 'no check',
})

// Made by test/real/configs-record.mjs.
describe("a configuration file of HAProxy's", () => {
  const file = new URL('../../real/recordings/haproxy-configs.json', import.meta.url)
  const { version, environment, recordings } = JSON.parse(readFileSync(file, 'utf8')) as {
    version: string
    environment: Record<string, string>
    recordings: Read[]
  }

  it.each(recordings)(`is read as ${version} reads it: $text`, ({ text, algorithm, servers }) => {
    const config = haproxyConfig(text, 'b', environment)
    expect(config.servers.map(told)).toEqual(servers)
    expect(config.balance).toEqual({ by: algorithm })
  })
})

describe('what HAProxy makes of', () => {
  const read = (text: string) => haproxyConfig(`${text}\nserver a :1`)

  // cfgparse-listen.c: "hash-type" clears type, function and modifier before it sets them; the factor is another setting.
  it('a second `hash-type`: only that one holds', () => {
    const defaults =
      'defaults\nbalance source\nhash-type consistent djb2 avalanche\nhash-balance-factor 150\nbackend b\n'
    expect(read(`${defaults}hash-type map-based`).balance).toEqual({
      by: 'source',
      type: 'map-based',
      balanceFactor: 150,
    })
    expect(read(defaults).balance).toMatchObject({ type: 'consistent', function: 'djb2', avalanche: true })
  })

  // get_server_rnd, backend.c, draws from the ring by chash_get_server_hash, which goes past servers that hold their share.
  it('`hash-balance-factor` beside `balance random`: nobody gets more than that share', () => {
    const text = 'backend b\nbalance random(1)\nhash-balance-factor 101\nserver b :2\nserver c :3\nserver d :4'
    const config = read(text)
    expect(config.balance).toEqual({ by: 'random', draws: 1, balanceFactor: 101 })
    const requests = Array.from({ length: 40 }, (_, id) => ({ kind: 'request', at: 1e6, id }) as const)
    const counts = [0, 0, 0, 0]
    for (const { server } of playPicks(haproxy, config, requests)) counts[server]++
    expect(Math.max(...counts)).toBeLessThanOrEqual(11)
    const unbound = playPicks(haproxy, { ...config, balance: { by: 'random', draws: 1 } }, requests)
    expect(Math.max(...[0, 1, 2, 3].map(i => unbound.filter(({ server }) => server === i).length))).toBeGreaterThan(11)
  })

  it('`retry-on`, times and options that are taken back', () => {
    expect(read('backend b\nretry-on all-retryable-errors').retryOn).toEqual([
      ...['conn-failure', 'empty-response', 'response-timeout', 500, 502, 503, 504],
    ])
    expect(read('backend b\nretry-on none').retryOn).toEqual([])
    const times = ['1500us', '7', '2s', '1m', '1h', '1d'].map(
      time => read(`backend b\ntimeout connect ${time}`).connectTimeout,
    )
    expect(times).toEqual([2e3, 7e3, 2e6, 6e7, 3.6e9, 8.64e10])
    expect(read('defaults\noption redispatch\nbackend b\ndefault option redispatch').redispatch).toBe(0)
  })

  it.each([
    ['backend b\nserver "a :1', 'line 2: " is not closed'],
    ['backend b\nserver a :1 weight "$W"', 'line 2: the value of $W is not known'],
    ['backend b\nserver a :1 "$' + '{O[*]}"', 'line 2: the value of $O is not known'],
    ['backend b\nserver a :1 weight 257', 'line 2: a weight must be from 0 to 256, not 257'],
    ['backend b\nserver-template a x :1', 'line 2: x is not a whole number above zero'],
    ['backend b\nserver-template a 3-1 :1', 'line 2: 3-1 is not a range of servers'],
    ['backend b\nbalance random(x)\nserver a :1', 'line 2: x is not a whole number above zero'],
    ['backend b\n\ntimeout connect 1x', 'line 3: 1x is not a time'],
    ['backend b\ncookie S insert', 'line 2: cookie is not supported'],
    ['backend b\n.if defined(X)\nserver a :1\n.endif', 'line 2: .if is not supported'],
    ['backend b from base\nserver a :1', 'line 1: there are no defaults base before it'],
    ['global\nring r\nserver a :1', 'no backend and no listen section'],
  ])('%j: it cannot be read', (text, problem) => {
    expect(() => haproxyConfig(text)).toThrow(problem)
  })

  it('a section without a name: the first that has servers', () => {
    const text = 'backend a\nserver-state-file-name a.state\nbackend b\nserver-template s 2-3 :1'
    expect(haproxyConfig(text).servers.map(({ name }) => name)).toEqual(['s2', 's3'])
  })

  it('a variable that does not matter: nothing', () => {
    expect(haproxyConfig('global\nlog "$LOG" local0\nbackend b\nserver a "$IP:80" check port "$P"').servers).toEqual([
      { name: 'a', weight: 1 },
    ])
  })
})
