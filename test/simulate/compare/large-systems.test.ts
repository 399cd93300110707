import { expect, it } from 'vitest'
import { layeredSystem } from '../../../bench/commands/layered-system.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { systemOfAll, usedByAny } from '../../../src/simulate/compare/changes.js'

const chainOf = (services, change = text => text) =>
  loadScenario(change(layeredSystem({ services, layers: services })), 'chain.yaml').scenario
const idsOf = ({ services }) => services.map(({ id }) => id)
const textOf = scenario => JSON.stringify(systemOfAll(scenario, idsOf(scenario)))

it('describes each service of a chain once', () => {
  expect(textOf(chainOf(40)).length / textOf(chainOf(10)).length).toBeLessThan(4.2)
})

it('tells variants apart by a dependency, and by errors of one service', () => {
  const withErrors = share => text =>
    `${text}faults: { bug: { mtbf: 1y, for: 1h, errors: { service: s3, share: ${share} } } }`
  const changes = [text => text, text => text.replace('[s3]', '[s4]'), withErrors('1%'), withErrors('2%')]
  expect(new Set(changes.map(change => textOf(chainOf(5, change)))).size).toBe(4)
})

it('finds the services that others use', () => {
  expect(usedByAny(chainOf(5), ['s2', 's3'])).toEqual(['s3', 's4'])
})
