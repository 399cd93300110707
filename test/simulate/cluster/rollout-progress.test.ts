import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../src/base/units/index.js'
import { operationFacts } from '../../../src/results/report/run/reaction-facts.js'
import { studyOf } from '../../support/studies.js'

const clusterOf = (keys, rest) => `horizon: 2h
trials: 3
nodes: { worker: { count: 3 } }
kubernetes:
  deployments:
    web: { on: worker, start: 100s, readiness-probe: { period: 1s }, ${keys} }
services: { shop: { on: web } }
${rest}`

describe('a report of operations', () => {
  it('has the length of a rollout, and the fewest ready pods', async () => {
    const rollouts = 'operations: { update: { at: 10m, every: 1h, rollout: web } }'
    const { operations } = await studyOf(clusterOf('replicas: 17, max-surge: 0, max-unavailable: 4', rollouts))
    expect(operations).toMatchObject([{ begun: 6, ended: 6, fewestReady: { of: 'web', ready: 13, replicas: 17 } }])
    // Five rounds of a start and of at most one period of the probe.
    expect(operations[0].length.mean / SECOND).toBeGreaterThanOrEqual(500)
    expect(operations[0].length.longest / SECOND).toBeLessThanOrEqual(506)
  })

  it('says that a drain did not end, if a budget blocks it', async () => {
    const drain = 'operations: { upgrade: { at: 10m, drain-nodes: { nodes: worker, down: 5m } } }'
    const [blocked] = operationFacts(
      await studyOf(clusterOf('replicas: 3, disruption-budget: { min-available: 3 }', drain)),
    )
    expect(blocked).toEqual({ label: 'drain', value: 'upgrade did not end; web never had fewer than 3 ready pods' })
    const [free] = (await studyOf(clusterOf('replicas: 3, disruption-budget: { min-available: 2 }', drain))).operations
    expect([free.ended, free.fewestReady.ready, free.length.mean >= 900 * SECOND]).toEqual([3, 2, true])
  })
})

describe('a scenario in which nothing can fail', () => {
  const TARGET = 'expect: [availability(shop) >= 99.99%]'
  const onNodes = (keys, more = '') =>
    `horizon: 1h\ntrials: 2\nnodes: { n: { count: 3 } }\nservices: { shop: { on: n, ${keys} } }\n${more}\n${TARGET}`

  it.each([clusterOf('replicas: 2', TARGET), onNodes('standby: {}'), onNodes('protocol: raft')])(
    'passes, in case %#',
    async text => {
      expect((await studyOf(text)).verdict).toBe('pass')
    },
  )

  it('is not one that loses messages, or whose pods are killed before they start', async () => {
    expect((await studyOf(onNodes('protocol: raft', 'network: { default: { loss: 1% } }'))).verdict).not.toBe('pass')
    const impatient = 'replicas: 2, liveness-probe: { period: 1s }'
    expect((await studyOf(clusterOf(impatient, TARGET))).verdict).not.toBe('pass')
  })
})
