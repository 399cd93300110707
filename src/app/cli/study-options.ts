import { Option } from 'commander'
import { shardOf, workerCount } from './options.js'

/** Options that several commands have. */

export const listed = (value: string, before: readonly string[] = []): string[] => [...before, value]

export const TIME_ONLY =
  'simulate no requests or health checks; availability stays the same, and lost writes and stale reads follow from rates'

export function fidelity(): Option {
  return new Option(
    '--fidelity <mode>',
    'skip intervals with nothing but heartbeats, or simulate every message and force no failure (default: as in the scenario)',
  ).choices(['leap', 'full'])
}

export function traffic(): Option {
  return new Option(
    '--traffic <mode>',
    'simulate every request, or only those in a sample of the time (default: as in the scenario)',
  ).choices(['full', 'sampled'])
}

export const format = (formats: readonly string[]): Option =>
  new Option('--format <format>', 'output format').choices(formats).default('text')

export const output = (): Option =>
  new Option('-o, --output <file>', 'write to a file; without --format, its extension chooses the format')

export function workers(): Option {
  const about = 'number of threads (default: one for each processor); the result does not depend on it'
  return new Option('--workers <n>', about).argParser(workerCount)
}

export const shard = (): Option =>
  new Option('--shard <i/n>', 'run one share of the trials, and write a part for `nines merge`').argParser(shardOf)

export const resume = (): Option =>
  new Option('--resume <file>', 'save finished trials in this file, and continue from those that it has')

export const saveAdvice = (): Option =>
  new Option('--save-advice <file>', 'write the advice as the variants of a scenario, for `nines compare`')

export const light = (): Option => new Option('--light', 'leave the simulator and the editor out of the web page')

export const details = (): Option => new Option('--details', 'print all results, instead of a summary of one screen')

export const variant = (): Option =>
  new Option('--variant <name>', 'use one of the variants of the file (default: the file without their changes)')

export const strict = (): Option => new Option('--strict', 'treat a warning about the scenario as an error')
