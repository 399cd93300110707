import { expect } from 'vitest'
import { forecast } from '../../../../src/simulate/study/index.js'
import { loadPinned, reportOf } from '../../../support/pinned.js'

/** Expects the forecast of a shipped scenario to be within a factor of its committed report. */
export function holdAgainstReport(name: string, { width = true } = {}): void {
  const factor = 1.5
  const { scenario } = loadPinned(name)
  if (scenario === null) throw new Error(`scenario ${name} does not load`)
  const { trials, events, services } = reportOf(name)
  const told = forecast(scenario, {})
  expect(told.events).toBe(told.eventsPerTrial * scenario.trials)
  const ratios = [told.eventsPerTrial / (events / trials.done)]
  const lead = services.find(({ id }) => id === scenario.expectations[0].subject)
  if (width && lead !== undefined && lead.outages.count > 0) {
    const { low, value, high } = lead.unavailability
    ratios.push(told.relativeHalfWidth! / ((high - low) / 2 / value))
  }
  for (const ratio of ratios) {
    expect(ratio).toBeGreaterThan(1 / factor)
    expect(ratio).toBeLessThan(factor)
  }
}
