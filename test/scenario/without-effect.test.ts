import { describe, expect, it } from 'vitest'
import { messageOf } from '../../src/base/diagnostics/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { fileOf } from '../support/durability.js'
import { codesOf, studyOf } from '../support/studies.js'

const system = (db: string, more = '') => `horizon: 20s
trials: 1
nodes: { web: { count: 2 }, db: { count: 3 } }
services: { shop: { on: web, depends-on: [store] }, store: { on: db, needs: majority${db} } }
${more}
`
const users = 'workload: { users: { to: store, arrivals: 5/s } }'
const pool = system('')
const asked = system('', users)
const raft = pool.replace('needs: majority', 'protocol: raft')
const withFault = (text: string, effect: string) => `${text}faults: { f: { at: 5s, ${effect} } }`
const warningsOf = (text: string) => codesOf(text).filter(code => /^S39[3-6]/.test(code))

describe('a fault that nothing notices', () => {
  it.each([
    ['for: 5s, disk-stall: db', asked, raft],
    ['clock-step: { node: db-1, by: 5s }', asked, raft],
    ['for: 5s, slow: db, factor: 100', pool, asked],
    ['for: 5s, delay: { from: clients, to: db, by: 2s }', pool, asked],
    ['for: 5s, loss: { between: [clients, db], probability: 90% }', pool, asked],
    ['for: 5s, partition: [db-1, db-2, db-3]', asked, raft],
    ['for: 5s, partition: [web, db]', asked, asked.replace('[store] }', '[store], calls: [{ to: store }] }')],
    ['for: 5s, one-way: { from: db-1, to: [db-2, db-3] }', asked, raft],
  ])('is named, and changes no figure: %s', async (effect, deaf, noticing) => {
    expect(warningsOf(withFault(deaf, effect))).toEqual(['S393'])
    expect(warningsOf(withFault(noticing, effect))).toEqual([])
    const figuresOf = async (text: string) => {
      const { services, workloads } = await studyOf(text)
      return [services.map(({ downtime }) => downtime), workloads.map(({ failed, latency }) => [failed, latency])]
    }
    expect(await figuresOf(withFault(deaf, effect))).toEqual(await figuresOf(deaf))
  })

  it('is not one that cuts off the clients, even if they send nothing', () => {
    expect(warningsOf(withFault(pool, 'for: 5s, partition: [db-1]'))).toEqual([])
    expect(warningsOf(withFault(pool, 'for: 5s, loss: { from: clients, to: db, probability: 100% }'))).toEqual([])
  })

  it('shares one warning with all others', () => {
    const faults = [1, 2, 3, 4, 5, 6].map(i => `f${i}: { at: ${i}s, for: 1s, disk-stall: db }`)
    const { problems } = loadScenario(fileOf(`${pool}faults: { ${faults.join(', ')} }`), 'x.yaml')
    expect(problems.map(messageOf)).toEqual([
      'fault `f1` has no effect, because only protocols and `replication` wait for a disk',
    ])
  })
})

describe('a fault that no target depends on', () => {
  const crash = (target: string, text = pool) => `${withFault(text, 'for: 5s, crash: web')}\nexpect: [${target}]`

  it('is named', () => {
    expect(warningsOf(crash('availability(store) >= 99%'))).toEqual(['S396'])
  })

  it('is not one on a target, on a node with a target, or on a caller that brings load', () => {
    const calling = system('', users.replace('store', 'shop')).replace('[store] }', '[store], calls: [{ to: store }] }')
    expect(warningsOf(crash('availability(shop) >= 99%'))).toEqual([])
    expect(warningsOf(crash('availability(web-1) >= 99%'))).toEqual([])
    expect(warningsOf(crash('availability(store) >= 99%', calling))).toEqual([])
  })
})

it('names a health check without requests', () => {
  const checked = ', balancer: { health-check: haproxy }'
  expect(warningsOf(system(checked))).toEqual(['S394'])
  expect(warningsOf(system(checked, users))).toEqual([])
})
