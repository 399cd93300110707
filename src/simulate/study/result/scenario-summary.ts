import type { ScenarioSummary } from '../../../results/index.js'
import { headingOf, type Scenario, scenarioDigest } from '../../../scenario/index.js'

/** The scenario's part of a result. The digest changes with anything that can change the result. */
export function summaryOf(
  scenario: Scenario,
  { seed, file, options }: Pick<ScenarioSummary, 'seed' | 'file' | 'options'>,
): ScenarioSummary {
  const { name, question, description, horizon, start, calendar, placeholders } = scenario
  return {
    name,
    ...(question && { question }),
    ...headingOf(scenario),
    description,
    file,
    digest: scenarioDigest(scenario),
    seed,
    horizon,
    start,
    calendar,
    ...(placeholders && { placeholders }),
    options,
  }
}
