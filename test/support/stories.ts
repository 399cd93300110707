import { messageOf } from '../../src/base/diagnostics/index.js'
import { loadScenario, type Scenario } from '../../src/scenario/index.js'
import { summarise } from '../../src/simulate/cluster/index.js'
import { tracedWorld } from './worlds.js'

export const loaded = (text: string, horizon = '2h') =>
  loadScenario(`version: 1\nname: story\nhorizon: ${horizon}\n${text}`, 'story.yaml')

/** A scenario without its first lines. */
export function written(text: string, horizon?: string): Scenario {
  const { scenario, problems } = loaded(text, horizon)
  if (scenario === null) throw new Error(problems.map(problem => messageOf(problem)).join('\n'))
  return scenario
}

/** Runs one trial. Times are in seconds from the start of measuring. */
export function story(scenario: Scenario, trial = 1) {
  const { world, plan, records } = tracedWorld(scenario, trial)
  world.run()
  world.check()
  const summary = summarise(world)
  const lines = records
    .filter(({ time }) => time >= plan.from)
    .map(({ time, source, what, fields }) => ({
      at: (time - plan.from) / 1e6,
      text: `${source} ${fields['said'] ?? what}`,
    }))
  const times = (pattern: RegExp): number[] => lines.filter(({ text }) => pattern.test(text)).map(({ at }) => at)
  return { world, summary, lines, times, downtime: summary.services[0].downtime / 1e6 }
}

export const stories = (scenario: Scenario, trials: number) =>
  Array.from({ length: trials }, (_, i) => story(scenario, i + 1))

export const average = (values: readonly number[]): number => values.reduce((sum, x) => sum + x, 0) / values.length
