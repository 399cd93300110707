import { expect } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { Model } from '../../../src/solve/model/index.js'
import { solveScenario } from '../../../src/solve/result/index.js'
import { carriedOut } from './carried-out.js'

export type Loaded = ReturnType<typeof loadScenario>

export const load = (text: string): Loaded => loadScenario(text, 'advice.yaml')

/** Whether the file says what cannot be is told with the text of the problems. */
function scenarioOf({ scenario, problems }: Loaded): NonNullable<Loaded['scenario']> {
  if (scenario === null) throw new Error(problems.map(({ message }) => JSON.stringify(message)).join('\n'))
  return scenario
}

export const down = (loaded: Loaded, s = 0): number => new Model(scenarioOf(loaded)).total(s)

export const servicesOf = (loaded: Loaded) =>
  solveScenario(scenarioOf(loaded), { file: '', draft: loaded.draft, cutSets: null, reproduce: '' }).services

/** Takes each piece of advice, and the way to the next nine, in the text of the file, and solves again; returns how many. */
export function takeAdvice(loaded: Loaded, read = load): number {
  let taken = 0
  servicesOf(loaded).forEach(({ id, changes, nextNine }, s) => {
    const take = (before: Loaded, { what, unavailability }: (typeof changes)[number]): Loaded => {
      const after = read(carriedOut(before, what))
      expect(Math.abs(down(after, s) - unavailability), `${id}: ${what}`).toBeLessThanOrEqual(1e-8 * unavailability)
      taken++
      return after
    }
    for (const change of changes) take(loaded, change)
    nextNine.steps.reduce(take, loaded)
  })
  return taken
}
