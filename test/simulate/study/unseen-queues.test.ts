// A short run has seen no fault, so only its bound knows how long the queues take to empty. One scripted fault shows the truth.
import { describe, expect, it } from 'vitest'
import { runText } from './support/run-text.js'

const LONG_QUEUE = 'concurrency: 3, queue: 1000'
const designs = [
  ['retries keep a queue long', `shop: { on: back, ${LONG_QUEUE} }`, '42ms', 2],
  [
    'calls block the slots of their caller',
    `shop: { on: front, ${LONG_QUEUE}, calls: [{ to: api, service: 50ms, timeout: 2s }] }, api: { on: back, concurrency: 50, queue: 0 }`,
    '70ms',
    0,
  ],
  [
    'the caller of a caller is blocked',
    `shop: { on: front, ${LONG_QUEUE}, calls: [{ to: relay, service: 0s, timeout: 2s }] },
     relay: { on: front, concurrency: 50, queue: 0, calling: asynchronous, calls: [{ to: api, service: 10ms, timeout: 2s }] },
     api: { on: back, concurrency: 50, queue: 0 }`,
    '31ms',
    2,
  ],
]

describe('a short run', () => {
  it.each(designs)('passes no target that one fault in 2,000 s misses, if %s', async (_, services, work, retries) => {
    const judge = async (horizon: string, start: string, allowed: number) => {
      const text = `horizon: ${horizon}
nodes: { front: {}, back: {} }
services: { ${services} }
workload: { users: { to: shop, arrivals: { regular: 20/s }, service: ${work}, timeout: 1s, retries: ${retries} } }
faults: { trouble: { ${start}, for: { constant: 30s }, slow: back, factor: 1000 } }
expect: ['request-availability(users) >= ${(100 - 100 * allowed).toFixed(3)}%']`
      return (await runText(text, { trials: 2 })).expectations[0]
    }
    const share = (600 * (await judge('600s', 'at: 10s', 0.5)).observed.value) / 2030
    expect((await judge('10s', 'mtbf: 2000s', 0.95 * share)).verdict).toBe('unknown')
    expect((await judge('10s', 'mtbf: 200000s', 0.95 * share)).verdict).toBe('pass')
  })

  // With three attempts, 45 ms of work need 90% of the slots. Above that, the queue counts as one that never empties.
  it.each([30, 44.5, 45.5])('bounds what one fault costs near a retry storm, with %d ms of work', async work => {
    const observe = async (horizon: string, start: string) => {
      const text = `horizon: ${horizon}
nodes: { back: {} }
services: { shop: { on: back, ${LONG_QUEUE} } }
workload: { users: { to: shop, arrivals: 20/s, service: { exponential: ${work}ms }, timeout: 1s, retries: 2 } }
faults: { trouble: { ${start}, for: { constant: 30s }, slow: back, factor: 1000 } }
expect: ['request-availability(users) >= 99.999%']`
      return (await runText(text, { trials: 2 })).expectations[0].observed
    }
    const share = (600 * (await observe('600s', 'at: 10s')).value) / 2e6
    expect((await observe('2000s', 'mtbf: 2000000s')).high).toBeGreaterThan(share)
  })
})
