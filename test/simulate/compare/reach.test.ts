import { expect, it } from 'vitest'
import { affordableTrials, staysOpen } from '../../../src/simulate/compare/reach.js'
import { folder } from '../../support/comparing.js'

const far = [-5, 5].map(effect => ({ perTrial: 1e-6, effect }))

it.each([
  ['a tie', far, 9, true, true],
  ['a difference below the rare outages', far, 4, false, true],
  ['a difference that may outweigh them', far, 6, false, false],
  ['a tie with another outage within reach', [...far, { perTrial: 0.002, effect: 1 }], 0, true, false],
  ['a tie with a doubt that shrinks', [...far, { perTrial: 1 / 1000, effect: 1 }], 0, true, false],
])('whether a test stays open after 1,000 of 5,000 trials: %s', (_, kinds, error, isTie, expected) => {
  const estimate = { low: -5, high: 5 + error }
  expect(staysOpen({ difference: { kinds, trials: 1000 }, estimate, unseen: far[0], isTie }, 5000)).toBe(expected)
})

it('events of Kubernetes allow fewer trials, unless most events are requests', () => {
  const kubernetes = { sets: [{ hosts: [0, 1], replicas: 2 }] }
  const trials = [{ workloads: [] }, { kubernetes, workloads: [] }, { kubernetes, workloads: [{}] }].map(simulated =>
    affordableTrials({ rules: { enough: 100 }, runs: [{ simulated }] }, 1000),
  )
  expect(trials).toEqual([8000, 600, 8000])
})

const { json } = folder({
  'split.yaml': `version: 1
name: split
horizon: 2m
trials: 10
nodes: { redis: { count: 3 }, watcher: { count: 3 } }
services:
  cache:
    on: redis
    protocol: { redis-sentinel: { sentinels: watcher, quorum: 2, down-after: 5s } }
    replication: { lag: 5ms, writes: 100/s }
faults: { cut: { at: 10s, for: 30s, partition: [[redis-1, watcher-1], [redis-2, redis-3, watcher-2, watcher-3]] } }`,
})

it('a tie that no practical number of trials could rank ends at the first look, and names --by', async () => {
  const result = await json(
    'compare split.yaml --vary services.cache.protocol.redis-sentinel.min-replicas-to-write=0,1',
  )
  expect([result.code, result.best, result.variants[0].trials]).toEqual([3, null, 20])
  expect(result.notes.find(({ code }) => code === 'R432').message).toMatch(/any practical number of trials; --by/)
})
