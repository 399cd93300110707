import { expect, it } from 'vitest'
import { solveScenario } from '../../src/solve/result/index.js'
import { scenarioOf } from '../support/durability.js'

const solvedFor = target =>
  solveScenario(
    scenarioOf(`horizon: 5y
racks: { bay: { mtbf: 50y, mttr: never } }
nodes:
  sensor: { count: 3, mtbf: 10y, mttr: never }
  tape: { mtbf: 1y, mttr: 1h, spares: { count: 1, restock: never } }
  inside: { in: bay }
  web: { mtbf: 999h, mttr: 1h }
services:
  station: { on: sensor, needs: 2 }
  archive: { on: tape }
  site: { on: web, depends-on: [{ station: soft }] }
  either: { of: [site, station] }
expect: ['${target}']`),
    { file: 'x', cutSets: null, reproduce: '' },
  ).expectations[0]

// Over its five years the station is up 86% of the time, and in the long run never.
it.each([
  'availability(station) >= 80%',
  'availability(station) <= 80%',
  'downtime(station) <= 100d',
  'outages(station) <= 0.01',
  'availability(archive) >= 10%',
  'availability(sensor-1) >= 50%',
  'availability(inside) >= 50%',
  'availability(bay) >= 50%',
  'degraded(site) <= 50%',
  'availability(either) >= 99.95%',
])('solve leaves %s open, because a part is never repaired', target => {
  expect(solvedFor(target)).toMatchObject({ verdict: 'unknown', observed: null })
})

it.each([
  ['availability(site) >= 99.95%', 'fail'],
  ['availability(either) >= 99.8%', 'pass'],
  ['downtime(either) <= 1d', 'pass'],
  ['first-outage(station) >= 8y', 'pass'],
  ['reliability(station) >= 99%', 'fail'],
])('solve decides %s all the same', (target, verdict) => {
  expect(solvedFor(target).verdict).toBe(verdict)
})
