import { choice, type Fields, flag, oneOf, time, whole } from '../../../base/options/index.js'
import { described } from '../description.js'
import type { HaproxyHashing } from './config.js'
import { haproxy } from './haproxy.js'
import { haproxyTraits } from './traits.js'

const manual = (keyword: string) => `HAProxy 2.6, configuration.txt, ${keyword}`

const hashing: Fields<HaproxyHashing> = {
  type: choice(['map-based', 'consistent'], 'map-based', 'how hashes find servers', manual('hash-type')),
  function: choice(
    ['sdbm', 'djb2', 'wt6', 'crc32', 'none'],
    null,
    'the hash function; `sdbm` by default, with `avalanche` if `type` is `consistent`',
    manual('hash-type'),
  ),
  avalanche: flag(
    null,
    'whether the hash is mixed once more; by default as described for `function`',
    manual('hash-type'),
  ),
  balanceFactor: whole(
    '%',
    [0, 65_535],
    0,
    'maximum load of a server, relative to the mean of all; 0%: no limit',
    manual('hash-balance-factor'),
  ),
}
const balance = manual('balance')
const retryReasons = [
  'conn-failure',
  'empty-response',
  'response-timeout',
  401,
  403,
  404,
  408,
  425,
  500,
  501,
  502,
  503,
  504,
]

export const describedHaproxy = described(haproxy, {
  about: 'a backend of HAProxy 2.6',
  source: 'HAProxy 2.6, src/backend.c, lb_*.c, queue.c, server.c',
  traits: haproxyTraits,
  options: {
    balance: oneOf(
      'by',
      {
        roundrobin: { about: 'in turn by weight', options: {} },
        'static-rr': { about: 'in turn by weight, weights fixed', options: {} },
        leastconn: { about: 'fewest connections for the weight', options: {} },
        first: { about: 'the lowest id with a free slot', options: {} },
        random: {
          about: 'the least loaded of some random servers',
          options: {
            draws: whole('servers', [1, 1000], 2, 'how many are drawn', balance),
            balanceFactor: hashing.balanceFactor,
          },
        },
        source: { about: 'hash of the client’s address', options: hashing },
        uri: {
          about: 'hash of the URI',
          options: {
            whole: flag(false, 'whether the query is hashed too', balance),
            pathOnly: flag(false, 'whether the path alone is hashed, without a scheme and host before it', balance),
            len: whole('bytes', [0, 65_535], 0, 'how many bytes of the URI are hashed; 0: all', balance),
            depth: whole('1', [0, 255], 0, 'how many directories of the path are hashed; 0: all', balance),
            ...hashing,
          },
        },
        key: {
          about: 'hash of a header; without it, round robin',
          options: {
            domainOnly: flag(
              false,
              'whether one label of a host name is hashed: `shop` of `www.shop.example`',
              balance,
            ),
            ...hashing,
          },
        },
        hash: { about: 'hash of an expression, which may be empty', options: hashing },
        url_param: {
          about: 'hash of a parameter of the query',
          options: {
            param: { type: 'text', default: 'key', about: 'the name of the parameter', source: balance },
            ...hashing,
          },
        },
      },
      'roundrobin',
      'the algorithm that picks a server',
      balance,
    ),
    allBackups: flag(
      false,
      'whether all backup servers are used when no other server is up, instead of the first one only',
      manual('option allbackups'),
    ),
    fullconn: whole(
      'requests',
      [1, null],
      1,
      'requests in the whole backend from which each server may have its `maxconn`; below, its limit shrinks towards `minconn`',
      manual('fullconn'),
    ),
    retries: whole('1', [0, 100], 3, 'maximum number of retries of a request', manual('retries')),
    retryOn: {
      type: 'list',
      of: { type: 'choice', choices: retryReasons, default: 'conn-failure' },
      default: ['conn-failure'],
      about: 'failures after which a request is retried',
      source: manual('retry-on'),
    },
    redispatch: whole(
      '1',
      [-100, 100],
      0,
      'which retries may go to another server: 1 every retry, 3 every third, -1 the last (a plain `option redispatch`), 0 none',
      manual('option redispatch'),
    ),
    connectTimeout: time(
      1_000_000,
      'the pause before a retry at the same server; above 1s it counts as 1s',
      manual('retries'),
    ),
    queueTimeout: time(
      null,
      'the longest wait for a server below its `maxconn`; by default the wait is part of the `timeout` of the workload',
      manual('timeout queue'),
    ),
    totalMaxconn: whole(
      'requests',
      [0, null],
      null,
      'the `maxconn` of the process or its frontend: further requests wait, whichever server they would go to; no limit by default, or with 0',
      manual('maxconn'),
    ),
  },
  server: {
    id: whole(
      '1',
      [1, null],
      null,
      'the number that consistent hashing and `first` use; by default its place in the backend, from 1',
      manual('id'),
    ),
    backup: flag(false, 'whether it is used only when no other server is up', manual('backup')),
    disabled: flag(false, 'whether it is out of service at the start', manual('disabled')),
    maxconn: whole('requests', [0, null], 0, 'maximum number of concurrent requests; 0: no limit', manual('maxconn')),
    minconn: whole(
      'requests',
      [0, null],
      null,
      'maximum number of concurrent requests while the backend has few; by default `maxconn`',
      manual('minconn'),
    ),
    maxqueue: whole(
      'requests',
      [0, null],
      0,
      'maximum number of requests that wait for this server; 0: no limit',
      manual('maxqueue'),
    ),
    slowstart: time(
      null,
      'time in which its weight grows after it comes up; by default it has its full weight at once',
      manual('slowstart'),
    ),
  },
})
