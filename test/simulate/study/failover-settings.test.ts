import { describe, expect, it } from 'vitest'
import { builtIn } from '../../../src/algorithms/protocols/index.js'
import { MINUTE, SECOND } from '../../../src/base/units/index.js'
import type { ServiceResult } from '../../../src/results/index.js'
import { dataRisks, lengthsText, ownerOfWait } from '../../../src/results/report/run/failover-facts.js'
import { isDefault, loadScenario, ownersOf } from '../../../src/scenario/index.js'
import { runText } from './support/run-text.js'

const lostNode = (pod: string): string => `horizon: 1h
nodes: { worker: { count: 2 } }
kubernetes: { deployments: { api: { on: worker, start: 20s, ${pod} } } }
services: { api: { on: api } }
faults: { lost: { at: 10m, for: 40m, crash: worker-1 } }`

describe('the owner of the wait', () => {
  it.each([
    ['', 'toleration 5m (default)'],
    ['toleration: 2m', 'toleration 2m'],
    ['toleration: 5s', 'node-monitor-grace-period 50s (default)'],
  ])('is the setting of the longest step: %s', async (pod, text) => {
    expect(ownerOfWait((await runText(lostNode(pod), { trials: 3 })).services[0])?.text).toBe(text)
  })

  it('is a default in every protocol whose file sets nothing', () => {
    const others = Object.keys(builtIn).flatMap(kind => {
      const required = kind === 'redis-cluster' ? 'other-masters: m' : ''
      const protocol = kind === 'standby' ? 'standby: {}' : `protocol: { ${kind}: { ${required} } }`
      const text = `version: 1\nname: x\nhorizon: 1h\nnodes: { n: { count: 3 }, m: { count: 2 } }\nservices: { s: { on: n, ${protocol} } }`
      const { scenario } = loadScenario(text, 'x.yaml')
      const service = scenario?.services[0]
      if (service === undefined) return [`${kind} needs settings`]
      const owners = Object.values(ownersOf(service)).filter(
        ({ setting, value }) => setting !== 'detector' && value > 0,
      )
      return owners.filter(owner => !isDefault(scenario, service, owner)).map(({ setting }) => `${kind} ${setting}`)
    })
    expect(others).toEqual([])
  })

  it('has labelled percentiles', () => {
    expect(lengthsText({ mean: 0, p5: 5.06e6, p50: 5.27e6, p95: 5.65e6 })).toBe('5.27s (p5–p95 5.06s–5.65s)')
  })
})

describe('risks to data', () => {
  const risks = (data: object, failovers: number, dual = 0): string[] =>
    dataRisks({ failoverData: data, failover: { count: failovers }, dual } as ServiceResult, { expectations: [] })

  it('are one sentence each', () => {
    expect(risks({ stalePromotions: 40, lost: 40 * 88 * SECOND, staleWrites: 3 }, 40, 2 * MINUTE)).toEqual([
      '40 of 40 failovers lost writes, at least 1m 28s of them on average',
      '3 stale writes of a former lock holder got through, summed over all trials',
      'split brain: two leaders served at once for 2m, summed over all trials',
    ])
    expect(risks({ stalePromotions: 1, lost: SECOND }, 0)).toEqual(['1 failover lost writes, at least 1s of them'])
    expect(risks({ fencedWrites: 9 }, 9)).toEqual([])
  })

  it('include split brain without a target on it', async () => {
    const { services } = await runText(
      `horizon: 10m\nnodes: { db: { count: 2 } }\nservices: { db: { on: db, standby: {} } }
faults: { cut: { at: 1m, for: 2m, partition: [[db-1], [db-2]] } }`,
      { trials: 1 },
    )
    expect(dataRisks(services[0], { expectations: [] })).toEqual([expect.stringMatching(/^split brain/)])
  })
})
