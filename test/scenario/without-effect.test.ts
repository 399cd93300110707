import { describe, expect, it } from 'vitest'
import { messageOf } from '../../src/base/diagnostics/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { fileOf } from '../support/durability.js'
import { codesOf } from '../support/studies.js'

const system = (db: string, more = '') => `horizon: 20s
trials: 1
nodes: { web: { count: 2 }, db: { count: 3 } }
services: { shop: { on: web, depends-on: [store] }, store: { on: db, needs: majority${db} } }
${more}
`
const users = 'workload: { users: { to: store, arrivals: 5/s } }'
const pool = system('')
const withFault = (text: string, effect: string) => `${text}faults: { f: { at: 5s, ${effect} } }`
const warningsOf = (text: string) => codesOf(text).filter(code => /^S39[3-6]/.test(code))

describe('a fault that no target depends on', () => {
  const crash = (target: string, text = pool) => `${withFault(text, 'for: 5s, crash: web')}\nexpect: [${target}]`

  it('is named', () => {
    expect(warningsOf(crash('availability(store) >= 99%'))).toEqual(['S396'])
  })

  it('shares one warning with all others', () => {
    const faults = [1, 2, 3].map(i => `f${i}: { at: ${i}s, for: 1s, crash: web }`)
    const text = `${pool}faults: { ${faults.join(', ')} }\nexpect: [availability(store) >= 99%]`
    expect(loadScenario(fileOf(text), 'x.yaml').problems.map(messageOf)).toEqual([
      'fault `f1` changes no target, because none needs the nodes that it strikes',
    ])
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
