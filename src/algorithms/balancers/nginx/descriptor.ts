import { choice, flag, whole } from '../../../base/options/index.js'
import { described } from '../description.js'
import { nginx } from './nginx.js'
import { nginxTraits } from './traits.js'

const upstream = (directive: string) => `nginx 1.22, ngx_http_upstream_module, ${directive}`
const proxy = (directive: string) => `nginx 1.22, ngx_http_proxy_module, ${directive}`
const reasons = ['error', 'timeout', 403, 404, 429, 500, 502, 503, 504]

export const describedNginx = described(nginx, {
  about: 'an upstream of nginx 1.22',
  source: 'nginx 1.22, src/http/ngx_http_upstream_round_robin.c and modules/ngx_http_upstream_*_module.c',
  traits: nginxTraits,
  options: {
    method: choice(
      ['round-robin', 'least-conn', 'random', 'random-two', 'ip-hash', 'hash', 'hash-consistent'],
      'round-robin',
      'the method that picks a server',
      upstream('upstream'),
    ),
    nextOn: {
      type: 'list',
      of: { type: 'choice', choices: reasons, default: 'error' },
      default: ['error', 'timeout'],
      about: 'failures after which a request is sent to the next server',
      source: proxy('proxy_next_upstream'),
    },
    nextTries: whole(
      '1',
      [0, null],
      0,
      'maximum number of servers that a request is sent to; 0: each server once',
      proxy('proxy_next_upstream_tries'),
    ),
    nextTimeout: {
      type: 'whole',
      unit: 'µs',
      least: 0,
      most: null,
      default: 0,
      about: 'a request older than this is not sent to a further server; 0s: no limit',
      source: proxy('proxy_next_upstream_timeout'),
    },
    idempotent: flag(true, 'whether a request that was sent may be sent again', proxy('proxy_next_upstream')),
    stream: flag(
      null,
      'whether it is in a `stream` block, where only a refused or timed-out connection counts against a server; not by default',
      'nginx 1.22, ngx_stream_proxy_module, proxy_next_upstream',
    ),
  },
  server: {
    maxFails: whole(
      '1',
      [0, null],
      1,
      'failures within `fail-timeout` that make it unavailable; 0: none do',
      upstream('max_fails'),
    ),
    failTimeout: whole(
      's',
      [0, null],
      10,
      'how long it stays unavailable, and the time in which failures are counted',
      upstream('fail_timeout'),
    ),
    maxConns: whole(
      'requests',
      [0, null],
      0,
      'maximum number of concurrent requests; 0: no limit',
      upstream('max_conns'),
    ),
    backup: flag(false, 'whether it is used only when no other server is available', upstream('backup')),
    down: flag(false, 'whether it is never used', upstream('down')),
  },
})
