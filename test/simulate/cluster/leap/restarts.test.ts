import { expect, it } from 'vitest'
import { compile, runTrial } from '../../../../src/simulate/cluster/index.js'
import { scenarioOf } from '../../../support/durability.js'

const STORE = 'store: { on: db, protocol: { etcd: {} } }'
const SHOP = 'shop: { on: web, needs: all }'
const restartOf = service => `operations: { deploy: { at: 1h, every: 1d, service: ${service}, restart: { down: 2m } } }`

function trialOf(services, operations = '', horizon = '7d') {
  const text = `horizon: ${horizon}
nodes: { db: { count: 3 }, web: { count: 6 } }
services: { ${services.join(', ')} }
${operations}`
  return runTrial(compile(scenarioOf(text)), '0', 1)
}

it('a rolling restart of other nodes does not stop the skipping of a group', () => {
  const together = trialOf([SHOP, STORE], restartOf('shop'))
  const shop = trialOf([SHOP], restartOf('shop'))
  // The warm-up of etcd adds a few events to those of the restart.
  expect(together.events).toBeLessThan(shop.events + trialOf([STORE]).events + 10)
  expect(together.services[0].downtime).toBe(shop.services[0].downtime)
  expect(shop.services[0].downtime).toBeGreaterThan(7 * 6 * 120e6)
})

it('a rolling restart of its own nodes still moves its leader, also if another service orders it', () => {
  const { services } = trialOf([STORE, 'agent: { on: db }'], restartOf('agent'), '2h')
  expect(services[0].outages).toBeGreaterThan(0)
})
