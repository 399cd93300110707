import { expect, it } from 'vitest'
import { isOfBalancer, serviceOfFailovers, withoutBootStage } from '../../src/results/stored-text/index.js'

it('does not take a member named `balancer` for a balancer', () => {
  expect(['is marked as down by the balancer', 'suspects balancer'].map(isOfBalancer)).toEqual([true, false])
})

it('does not take a failure mode named `boot-2` for slow boots', () => {
  expect(['zone a/power/boot-2', 'db-1/boot-2'].map(withoutBootStage)).toEqual(['zone a/power', 'db-1/boot-2'])
})

it('does not take a failure mode named `failover` for the failovers of a service', () => {
  expect(['failovers of db', 'db: failover'].map(label => serviceOfFailovers('db/failover', label))).toEqual([
    'db',
    null,
  ])
})
