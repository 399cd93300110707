import type { CheckOptions } from '../../../check/protocols/index.js'
import type { ColorChoice } from '../appearance.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'

export interface CheckCommandOptions extends Omit<CheckOptions, 'file'> {
  readonly variant?: string
  readonly service?: string
  /** Microseconds. */
  readonly time?: number
  readonly faults?: readonly string[]
  readonly properties?: readonly string[]
  readonly story?: string
  readonly cost: boolean
  readonly refit?: boolean
  readonly mutants?: boolean
  readonly mutant?: string
  readonly model?: string
  readonly initial?: string
  readonly workers?: number
  readonly format: 'text' | 'json' | 'markdown' | 'junit' | 'html'
  readonly output?: string
  readonly quiet?: boolean
  readonly color: ColorChoice
  /** The files of `--protocol`. */
  readonly modules: readonly string[]
}

const ofSearch = ['service', 'strategy', 'runs', 'seed', 'faults', 'depth', 'scope', 'story', 'mutants'] as const

const unused = {
  histories: [...ofSearch, 'properties', 'refit', 'shorten', 'mutant', 'variant'],
  // It would replace the user's file by the text of one variant.
  '--refit': ['variant'],
  'a file with a schedule': ['service', 'strategy', 'depth', 'scope', 'mutants', 'initial'],
  'a schedule without `breaks`': ['runs', 'seed', 'faults', 'story', 'shorten'],
  'a file without a schedule': ['refit', 'shorten', 'initial'],
  '--mutants': ['mutant', 'story'],
  'exhaustive search': ['runs', 'depth', 'faults', 'mutants'],
  'pct search': ['scope'],
  'guided search': ['scope', 'depth'],
  'random search': ['scope', 'depth'],
} as const

/** Ends the command for an option that would be ignored. */
export function refuseUnused(environment: Environment, options: CheckCommandOptions, use: keyof typeof unused): void {
  const given = unused[use].find(name => options[name] !== undefined)
  if (given !== undefined) {
    throw usageError(
      environment,
      `--${given} does not apply to ${use}`,
      'leave it out; `nines check --help` says what each option is for',
    )
  }
}
