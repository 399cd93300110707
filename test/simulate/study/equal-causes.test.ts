import { describe, expect, it } from 'vitest'
import { parseResult, writeResult } from '../../../src/results/json/index.js'
import { causeGroups, requestCauseGroups } from '../../../src/results/report/run/causes.js'
import { kept } from '../../released/kept.js'
import { runText } from './support/run-text.js'

const labelsOf = async (text: string, trials = 10, seed = 'a'): Promise<string[]> =>
  causeGroups((await runText(text, { trials, seed })).services.at(-1)!).map(
    ({ label, singlePoint }) => label + (singlePoint ? '!' : ''),
  )

const zone = '{ mtbf: 1y, mttr: 1h }'
const zones = `horizon: 1y\nzones: { a: ${zone}, b: ${zone}, c: ${zone} }`

describe('causes', () => {
  it('of equal zones are one under every seed', async () => {
    const text = `${zones}\nnodes: { web: { count: 6, spread: zones } }\nservices: { shop: { on: web, needs: 5 } }`
    for (const seed of 'abc') expect(await labelsOf(text, 30, seed)).toEqual(['a zone fails (a, b, c)!'])
  })

  it('of twelve shards are one, and keep all downtime and outages', async () => {
    const result = await runText(
      'horizon: 1y\nnodes: { shard: { count: 12, mtbf: 90d, mttr: 1h } }\nservices: { db: { on: shard, needs: all } }',
    )
    const [db] = result.services
    expect(db.causes).toHaveLength(12)
    expect(causeGroups(db)).toMatchObject([
      { label: 'a shard node crashes', downtime: db.downtime, outages: db.outages.count, singlePoint: true },
    ])
    expect(parseResult(writeResult(result))).toEqual({ ok: true, value: result })
  })

  it('name the zone that alone holds the cache', async () => {
    const text = `${zones}
nodes: { web: { count: 3, spread: zones, mtbf: 2d, mttr: 2h }, cache: { in: a, mtbf: 1y, mttr: 1m } }
services: { sessions: { on: cache }, shop: { on: web, needs: 2, depends-on: [sessions] } }`
    expect(await labelsOf(text, 20)).toEqual([
      'a web node crashes',
      'zone a fails!',
      'a zone fails (b, c)',
      'cache crashes!',
    ])
  })

  it.each([
    ['1y', 40],
    ['40y', 1],
  ])('name a primary that differs only by its share, in trials of %s', async (horizon, trials) => {
    const text = `horizon: ${horizon}\nnodes: { db: { count: 2, mtbf: 100d, mttr: 1m } }
services: { db: { on: db, standby: { failback: true } } }`
    const { equalCauses } = (await runText(text, { trials, seed: 'a' })).services[0]
    expect(equalCauses.map(({ ids }) => ids)).toContainEqual(['db-1/crash'])
  })

  it('keep failures with different distributions apart', async () => {
    const text = `horizon: 1y\nzones: { a: ${zone}, b: { mtbf: 1y, mttr: 50h } }
nodes: { web: { count: 2, spread: zones } }\nservices: { shop: { on: web, needs: all } }`
    expect(await labelsOf(text)).toEqual(['zone b fails!', 'zone a fails!'])
  })

  it.each([
    ['crash: lb-1', 'lb-1 crashes (f)!'],
    ['crash: lb', 'lb-1 and lb-2 crash (f)'],
    ['pause: [lb, other]', '3 nodes pause (f)'],
    ['network: a', 'zone a loses its network (f)!'],
    ['partition: [[lb-1]]', 'network partition (f)'],
  ])('read as a phrase: %s', async (effect, label) => {
    const text = `horizon: 1h\nzones: { a: {} }\nnodes: { lb: { count: 2, in: a }, other: { in: a } }
services: { edge: { on: lb, needs: all } }\nfaults: { f: { at: 1m, for: 1m, ${effect} } }`
    expect(await labelsOf(text, 1)).toEqual([label])
  })

  it('of failed requests are grouped too', async () => {
    const { workloads } = await runText(`horizon: 2m\nnodes: { lb: { count: 3, mtbf: 2m, mttr: 5s } }
services: { edge: { on: lb } }\nworkload: { users: { to: edge, arrivals: 5/s, service: 1ms, timeout: 1s } }`)
    expect(requestCauseGroups(workloads[0])).toMatchObject([
      { label: 'an lb node crashes', requests: workloads[0].failed, singlePoint: false },
    ])
  })

  it('of a result of an earlier version are listed one by one', () => {
    const [service] = JSON.parse(kept('results/web-shop.json')).services.slice(-1)
    expect(service.causes.length).toBeGreaterThan(1)
    expect(causeGroups(service).map(({ label }) => label)).toEqual(service.causes.map(({ label }: never) => label))
  })
})
