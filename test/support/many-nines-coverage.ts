import type { Estimate, Verdict } from '../../src/results/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { runStudy } from '../../src/simulate/study/index.js'
import { type ExactCase, isMeanTime, scenarioText } from './many-nines.js'

/** The truth misses the target of each run by a tenth, so that any pass is false. */
const SLACK = 1 / 1.1

export interface Outcome {
  /** The estimate and the ends of its interval, each divided by the truth. */
  readonly value: number
  readonly low: number
  readonly high: number
  readonly verdict: Verdict
}

/** The figure of a case in the unit of its truth. */
function inUnitOf(one: ExactCase, { value, low, high }: Estimate): number[] {
  if (isMeanTime(one)) return [value, low, high].map(time => time / 3.6e9)
  return one.metric.startsWith('reliability') ? [1 - value, 1 - high, 1 - low] : [value, low, high]
}

/** Runs a case as `nines run` does. */
export async function outcomeOf(one: ExactCase, seed: string, trials?: number): Promise<Outcome> {
  const { scenario } = loadScenario(scenarioText(one, SLACK), 'case.yaml')
  const { expectations } = await runStudy(scenario!, {
    seed,
    workers: 1,
    file: 'case.yaml',
    trialsOnly: true,
    trials: trials ?? scenario!.trials,
  })
  const [{ observed, verdict }] = expectations
  const [value, low, high] = observed === null ? [0, 0, Infinity] : inUnitOf(one, observed).map(x => x / one.truth)
  return { value, low, high, verdict }
}

export const covers = ({ low, high }: Outcome): boolean => low <= 1 && 1 <= high
export const halfWidthOf = ({ low, high }: Outcome): number => (high - low) / 2
