import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { loadScenario } from '../../src/scenario/index.js'
import { SYSTEMS, scenarioOf } from '../real/clients/systems.js'
import { trialsOf } from '../support/trials.js'

const RECORDED = JSON.parse(readFileSync(new URL('../real/recordings/clients.json', import.meta.url), 'utf8'))
const RATE = 20
const REQUESTS = 60 * RATE

/** The forecasts that miss, with their present figures, so that they cannot grow. docs/validation.md has the reasons. */
const MISSES = { 'caddy rolling': 25.6, 'guarded kill': 455, 'redispatch drain': 28.2 }

const meanOf = (values: number[]): number => values.reduce((sum, value) => sum + value) / values.length

/** Two requests, 5%, and the largest of the spread of the recordings, the phase of the checks, and chance. */
function toleranceOf(name: string, event: string, counts: number[]): number {
  const { checks = 0, servers = 1, events } = SYSTEMS[name]
  const mean = meanOf(counts)
  const spread = (Math.max(...counts) - Math.min(...counts)) / 2
  const strikes =
    event === 'slow'
      ? []
      : events[event].filter(step => /^(kill|stop|hang)/.test(step)).flatMap(step => step.match(/s\d/g) ?? [])
  const phase = mean < 1 ? 0 : (checks / 2) * (RATE / servers) * Math.sqrt(strikes.length)
  return 2 + 0.05 * mean + Math.max(spread, phase, 2 * Math.sqrt(mean / counts.length))
}

it.each(Object.entries(RECORDED))('forecasts the failed requests of %s', (cell, counts) => {
  const [name, event] = cell.split(' ')
  const trials = trialsOf(loadScenario(scenarioOf(name, event), 'cell.json').scenario)
  const forecast = meanOf(trials.map(({ workloads: [{ failed, requests }] }) => (REQUESTS * failed) / requests))
  const agrees = Math.abs(forecast - meanOf(counts)) <= toleranceOf(name, event, counts)
  expect(agrees, `${forecast} for ${counts}`).toBe(!(cell in MISSES))
  if (!agrees) expect(forecast / MISSES[cell]).toBeCloseTo(1, 1)
})
