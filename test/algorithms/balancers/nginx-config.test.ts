import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { nginxConfig } from '../../../src/algorithms/balancers/index.js'

// Made by test/real/configs-record.mjs.
describe("a configuration file of nginx's", () => {
  const file = new URL('../../real/recordings/nginx-configs.json', import.meta.url)
  const { version, recordings } = JSON.parse(readFileSync(file, 'utf8')) as {
    version: string
    recordings: { text: string; valid: boolean }[]
  }

  it.each(recordings)(`is read where ${version} takes it: $text`, ({ text, valid }) => {
    if (valid) expect(nginxConfig(text).servers.length).toBeGreaterThan(0)
    else expect(() => nginxConfig(text)).toThrow(/line \d|is not a (time|whole number)/)
  })

  // ngx_parse_time, ngx_parse.c.
  it('has times of several units', () => {
    const failTimeout = (time: string) =>
      nginxConfig(`upstream u { server a "fail_timeout=${time}"; }`).servers[0].failTimeout
    expect(['1m30s', '90', '1m 30', '2w1d', '1y2M'].map(failTimeout)).toEqual([90, 90, 90, 1_296_000, 36_720_000])
    const nextTimeout = (time: string) =>
      nginxConfig(`proxy_next_upstream_timeout ${time}; upstream u { server a; }`).nextTimeout
    expect(['1m30s', '1s500ms', '1w', '2'].map(nextTimeout)).toEqual([9e7, 1.5e6, 6.048e11, 2e6])
  })

  it('has quotes and comments where a word begins, and nowhere else', () => {
    const text = `# upstream no { }
      upstream "u" { hash '$arg_k;{}' consistent; server a#b weight=2; # server c;
        server "d e\\"" 'weight=3'; server f\\\\g; }`
    expect(nginxConfig(text, 'U').servers).toEqual([
      { name: 'a#b', weight: 2 },
      { name: 'd e"', weight: 3 },
      { name: 'f\\g', weight: 1 },
    ])
  })

  it('may hold another language', () => {
    const lua = 'access_by_lua_block { if a then b = { 1 } end -- ; "\n } upstream u { server a; }'
    expect(nginxConfig(lua).servers).toEqual([{ name: 'a', weight: 1 }])
  })
})

describe('what makes nginx try the next server', () => {
  const text = `http {
    proxy_next_upstream error http_502;
    proxy_next_upstream_tries 3;
    upstream a { server a1; }
    upstream b { server b1; }
    upstream c { server c1; }
    upstream d { server d1; }
    upstream e { server e1; }
    server {
      proxy_next_upstream_timeout 4s;
      location /a { proxy_pass http://A/x; proxy_next_upstream off; }
      location /b { if ($x) { proxy_pass http://b; } proxy_next_upstream_tries 5; }
      location /c { grpc_pass grpc://c; grpc_next_upstream timeout; }
    }
    server {
      location /d { proxy_pass http://d; }
      location ~ /d/\\d { proxy_pass http://d; proxy_next_upstream http_404; }
    }
  }
  stream { upstream s { server s1; } server { proxy_pass s; proxy_next_upstream off; } }`

  it('is what holds in the location that passes requests there', () => {
    expect(nginxConfig(text, 'a')).toMatchObject({ nextOn: [], nextTries: 3, nextTimeout: 4e6 })
    expect(nginxConfig(text, 'b')).toMatchObject({ nextOn: ['error', 502], nextTries: 5, nextTimeout: 4e6 })
    // Each protocol has directives of its own.
    const c = nginxConfig(text, 'c')
    expect(c.nextOn).toEqual(['timeout'])
    expect(c).not.toHaveProperty('nextTries')
    expect(nginxConfig(text, 'e')).toMatchObject({ nextOn: ['error', 502], nextTries: 3 })
    expect(nginxConfig(text, 's').nextOn).toEqual([])
  })

  it('has to be asked for by location where two differ', () => {
    expect(() => nginxConfig(text, 'd')).toThrow('in /d (line 16) and ~ /d/\\d (line 17): name the location')
    expect(nginxConfig(text, 'd', '/d').nextOn).toEqual(['error', 502])
    expect(nginxConfig(text, 'd', '~ /d/\\d').nextOn).toEqual([404])
    expect(() => nginxConfig(text, 'd', '/x')).toThrow('location /x does not pass to upstream d')
  })

  it.each([
    ['upstream u { least_time header; server a; }', 'line 1: least_time header is not supported'],
    ['upstream u {\nserver a slow_start=3s; }', 'line 2: slow_start=3s is not supported'],
    ['upstream u { server a; }', 'no upstream v'],
  ])('%j: it cannot be read', (config, problem) => {
    expect(() => nginxConfig(config, problem === 'no upstream v' ? 'v' : undefined)).toThrow(problem)
  })
})
