import type { Part } from '../../../results/index.js'
import type { CompareRequest } from '../../../simulate/compare/index.js'
import type { ColorChoice } from '../appearance.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import type { CompareFormat } from '../formats.js'

export interface CompareOptions extends CompareRequest {
  readonly color: ColorChoice
  readonly strict?: boolean
  readonly whatMatters?: boolean
  readonly factor?: number
  readonly baseline?: string
  readonly saveBaseline?: string
  /** In microseconds. */
  readonly time?: number
  readonly shard?: Part['shard']
  readonly resume?: string
  readonly workers?: number
  readonly format: CompareFormat
  readonly light?: boolean
  readonly output?: string
  readonly dryRun?: boolean
  readonly details?: boolean
  readonly quiet?: boolean
}

type Name = keyof CompareOptions

/** An option, those that it excludes, and the reason. */
const CONFLICTS: readonly (readonly [Name, readonly Name[], string])[] = [
  ['shard', ['time', 'maxTrials'], 'every shard must know its trials in advance; use --trials'],
  ['shard', ['baseline', 'saveBaseline', 'whatMatters', 'dryRun'], 'parts contain only the trials of variants'],
  ['balancers', ['whatMatters'], 'one ranks policies, the other inputs'],
  ['balancers', ['timeOnly'], 'balancers differ only in requests'],
  ['trials', ['maxTrials'], 'one fixes the number of trials, the other limits a selection'],
  [
    'whatMatters',
    ['target', 'reference', 'matters', 'expect', 'baseline', 'saveBaseline'],
    'it ranks inputs, not variants',
  ],
  ['whatMatters', ['time', 'maxTrials', 'dryRun'], '--points and --trials set its effort'],
]

const flagOf = (name: Name): string => `--${name.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)}`

/** Ends the command for options that would be ignored or cannot work. */
export function checkOptions(options: CompareOptions, files: number, environment: Environment): void {
  const has = (name: Name): boolean => options[name] !== undefined
  for (const [one, others, why] of CONFLICTS) {
    const other = others.find(has)
    if (has(one) && other !== undefined)
      throw usageError(environment, `${flagOf(one)} cannot be combined with ${flagOf(other)}`, why)
  }
  if (has('shard') && !has('trials')) {
    throw usageError(
      environment,
      '--shard needs --trials',
      'a selection chooses trials by the results so far, which one shard does not have',
    )
  }
  if (has('factor') && !has('whatMatters')) throw usageError(environment, '--factor needs --what-matters')
  if (has('whatMatters') && files > 1) throw usageError(environment, '--what-matters takes a single scenario')
  if (has('dryRun') && options.format !== 'text') throw usageError(environment, '--dry-run supports only --format text')
}
