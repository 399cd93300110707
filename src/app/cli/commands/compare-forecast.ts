import { FIRST_LOOK } from '../../../base/statistics/decisions/index.js'
import { formatDuration, SECOND } from '../../../base/units/index.js'
import { counted } from '../../../results/report/index.js'
import type { Scenario } from '../../../scenario/index.js'
import { affordableTrials, type ComparisonDesign, unsolved } from '../../../simulate/compare/index.js'
import type { Environment } from '../environment.js'
import { secondsFor } from '../probe.js'

/** The work that a measured time leaves out, by the code of the note that announces it. */
const LEFT_OUT: Readonly<Record<string, string>> = {
  R465: 'sampled traffic: the time leaves out the sample of requests, which may take much longer\n',
  R510: 'rare outages: importance sampling may add some seconds for each variant\n',
}

/** Measures a scenario on this machine: the events of a trial, and a function for the time of so many trials. */
export async function paceOf(
  scenario: Scenario,
  workers: number,
  environment: Environment,
): Promise<{ readonly events: number; readonly leftOut: string; timeOf(trials: number): string }> {
  const experiments = await environment.experiments()
  const options = { workers, file: '', precision: 0, trials: 1000 }
  const forecast = await experiments.forecast(scenario, options)
  const each = ((await secondsFor(scenario, forecast, options, experiments, environment.now)) ?? 0) / options.trials
  const timeOf = (trials: number): string =>
    `about ${formatDuration(SECOND * Math.ceil(Number((each * trials).toPrecision(2))) || SECOND)}`
  const leftOut = forecast.notes.map(({ code }) => LEFT_OUT[code] ?? '').join('')
  return { events: forecast.eventsPerTrial, leftOut, timeOf }
}

/** Both ends, five halvings down to 5%, and two confirmations. */
const POINTS_OF_SEARCH = 9

/** The text of `--dry-run`. The middle one of the simulated variants stands for all, as it does in a range. */
export async function forecastOf(design: ComparisonDesign, workers: number, environment: Environment): Promise<string> {
  const { runs, trials, input } = design
  const open = unsolved(design)
  const head = `${counted(runs.length, 'variant')}: ${runs.length - open.length} by formula, ${open.length} to simulate\n`
  if (open.length === 0) return head
  const { events, leftOut, timeOf } = await paceOf(
    runs[open[Math.floor((open.length - 1) / 2)]].simulated,
    workers,
    environment,
  )
  const line = (each: number): string => `${counted(each, 'trial')} each, ${timeOf(each * open.length)}\n`
  if (design.range?.beginsAtEnds) {
    const each = design.range.firstTrials
    return `a search for the limit: ${counted(each, 'trial')} or more at each point, ${timeOf(each * POINTS_OF_SEARCH)} or more\n${leftOut}`
  }
  if (trials !== null) return head + line(trials) + leftOut
  const most = input.request.maxTrials ?? affordableTrials(design, events)
  return `${head}if they differ clearly: ${line(Math.min(most, FIRST_LOOK))}if all stay close: ${line(most)}${leftOut}`
}
