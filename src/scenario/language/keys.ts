import { say } from '../../base/diagnostics/index.js'
import type { Keys } from '../scenario.js'
import { byForm, isMapTree, refine } from '../shape/collection.js'
import { object, preset, required } from '../shape/object.js'
import { inWhere, report } from '../shape/reading.js'
import { count, numberBetween, positiveNumber, share } from '../shape/scalar.js'
import { named } from '../shape/shape.js'
import { tagged } from '../shape/tagged.js'

const most = 1_000_000

const zipf = object({
  keys: required(count(1, most), 'number of keys', { misspellings: ['count', 'size'] }),
  exponent: preset(numberBetween(0, 10), 1, 'the frequency of a key is its rank to the power of minus this'),
})

const hot = object({
  keys: required(count(2, 4_294_967_295), 'number of keys', { misspellings: ['count', 'size'] }),
  hot: required(count(1, 4_294_967_294), 'number of hot keys'),
  share: required(share, 'share of requests with a hot key'),
})

const sessions = object({
  active: required(count(1, most), 'number of visitors at a time, each with a key of their own'),
  requests: preset(
    positiveNumber(),
    10,
    'mean number of requests of a visitor, with a geometric distribution; then another visitor comes',
  ),
})

const uniform = refine(count(1, 4_294_967_295), (many): Keys => ({ kind: 'uniform', count: many }))

const choices = tagged<Keys>('choice of keys', {
  uniform: { shape: uniform, about: 'keys with equal probability; `keys: 1000` is short for it' },
  zipf: {
    shape: refine(zipf, ({ keys: many, exponent }): Keys => ({ kind: 'zipf', count: many, exponent })),
    about: 'few frequent keys, and many rare ones',
  },
  hot: {
    shape: refine(
      hot,
      (body): Keys => ({ kind: 'hot', count: body.keys, hot: body.hot, share: body.share }),
      (body, tree, reading) => {
        if (body.hot >= body.keys) {
          report(
            reading,
            'S107',
            tree.place,
            say`the number of hot keys must be below that of all keys, ${body.keys}, not ${body.hot}${inWhere(reading)}`,
          )
        }
      },
    ),
    about: 'a set of hot keys, and the others',
  },
  sessions: {
    shape: refine(
      sessions,
      ({ active, requests }): Keys => ({ kind: 'sessions', active, requests: Math.max(1, requests) }),
    ),
    about: 'visitors who come, make some requests, and go',
  },
})

/** The keys of requests. Hashes use them, also as client addresses. */
export const keys = named('keys', () =>
  byForm<Keys>([
    { when: isMapTree, shape: choices },
    { when: tree => tree.kind === 'scalar' && /^\d/.test(tree.text), shape: uniform },
  ]),
)
