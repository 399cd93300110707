import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { loadScenario } from '../../src/scenario/index.js'
import { SETUPS, scenarioOf } from '../real/proxies/setups.mjs'
import { trialsOf } from '../support/trials.js'

const RECORDED = JSON.parse(readFileSync(new URL('../real/recordings/proxies.json', import.meta.url), 'utf8'))
const REQUESTS = 450

/** The forecasts that miss, with their present figures, so that they cannot grow. docs/validation.md has the reasons. */
const MISSES = { 'tcp-one-pool kill': 12.1, 'tcp-one-pool hang': 34.2, 'tcp-one-pool drained': 0 }

const meanOf = (values: number[]): number => values.reduce((sum, value) => sum + value) / values.length

/** In requests. test/real/proxies/README.md explains each term. */
function toleranceOf(cell: string, counts: number[]): number {
  const [name, event] = cell.split(' ')
  const { checks = 0, isRandom } = SETUPS[name]
  const mean = meanOf(counts)
  const spread = (Math.max(...counts) - Math.min(...counts)) / 2
  const strikes = { kill: 1, stop: 1, hang: 1, undrained: 3 }[event] ?? 0
  const phase = mean < 1 ? 0 : (checks / 2) * (10 / 3) * Math.sqrt(strikes)
  const chance = isRandom ? 2 * Math.sqrt((mean * 2) / 3 / counts.length) : 0
  return 2 + 0.05 * mean + Math.max(spread, phase, chance)
}

it.each(Object.entries(RECORDED))('forecasts the failed requests of %s', (cell, counts) => {
  const trials = trialsOf(loadScenario(scenarioOf(cell), 'cell.yaml').scenario)
  const forecast = meanOf(trials.map(({ workloads: [{ failed, requests }] }) => (REQUESTS * failed) / requests))
  const agrees = Math.abs(forecast - meanOf(counts)) <= toleranceOf(cell, counts)
  expect(agrees, `the forecast is ${forecast}`).toBe(!(cell in MISSES))
  if (cell in MISSES) expect(forecast).toBeCloseTo(MISSES[cell], 0)
})
