import { operand, shellCommand } from '../../../base/diagnostics/index.js'
import { printDuration, SECOND } from '../../../base/units/index.js'
import type { OutageRef, ScenarioSummary } from '../../index.js'

/** The command that prints the timeline of a service's worst outage in a trial. `service` is null for the only or first service. */
export function traceCommand(
  scenario: Pick<ScenarioSummary, 'file' | 'seed' | 'options'>,
  outage: Pick<OutageRef, 'trial'>,
  service: string | null,
): string {
  const words = ['nines', 'trace', operand(scenario.file), '--trial', String(outage.trial)]
  return shellCommand([
    ...words,
    ...(service === null ? [] : ['--service', service]),
    '--seed',
    scenario.seed,
    ...scenario.options,
  ])
}

/** The command that prints the messages of a service in the seconds around a moment of a trial. */
export function momentCommand(
  { file, seed, options, horizon }: ScenarioSummary,
  { trial, start }: Pick<OutageRef, 'trial' | 'start'>,
  service: string,
): string {
  const second = Math.floor(start / SECOND) * SECOND
  const from = Math.max(0, second - SECOND)
  const to = Math.min(horizon, second + 2 * SECOND)
  const words = ['nines', 'trace', operand(file), '--trial', String(trial), '--service', service, '--seed', seed]
  return shellCommand([...words, '--from', printDuration(from), '--to', printDuration(to), ...options])
}

/** The command that traces a service in one trial, with further words. */
export const trialCommand = (
  { file, seed, options }: ScenarioSummary,
  trial: number,
  service: string,
  words: readonly string[],
): string =>
  shellCommand([
    'nines',
    'trace',
    operand(file),
    '--trial',
    String(trial),
    '--service',
    service,
    '--seed',
    seed,
    ...words,
    ...options,
  ])
