import { operand, shellCommand } from '../../base/diagnostics/index.js'
import { type CheckResult, variantOption } from '../../results/index.js'
import { policyOptions } from '../../scenario/index.js'
import type { CheckOptions } from './check.js'
import type { Target } from './prepare.js'

const option = (name: string, value: string | number | undefined): string[] =>
  value === undefined ? [] : [`--${name}`, String(value)]

/** The command that plays a timeline. `modules` are the files of users' protocols. */
function replayCommand(
  file: string,
  { scenario, mutant }: Pick<Target, 'scenario' | 'mutant'>,
  modules: readonly string[],
): string {
  return shellCommand([
    'nines',
    'check',
    operand(file),
    ...option('mutant', mutant),
    ...modules.filter(module => module !== file).flatMap(module => option('protocol', module)),
    ...policyOptions([scenario]),
  ])
}

/** The commands for the counterexample of a result, which was saved as `file`. */
export function counterexampleCommands(
  { counterexample }: CheckResult,
  file: string,
  of: Pick<Target, 'scenario' | 'mutant'>,
  modules: readonly string[],
): Pick<CheckResult, 'replay' | 'shorten'> {
  const replay = replayCommand(file, of, modules)
  return counterexample?.unfinished === undefined ? { replay } : { replay, shorten: `${replay} --shorten` }
}

/** The command that searches for a counterexample to one property. */
export function propertyCommand(file: string, { scenario, service }: Target, property: string): string {
  const { services } = scenario
  const which = option('service', services.length > 1 ? services[service].id : undefined)
  return `${replayCommand(file, { scenario }, [])} ${shellCommand([...variantOption(scenario), ...which, '--properties', property])}`
}

/** The command that repeats a search. It has the number of runs or states in place of a time limit. */
export function searchCommand(
  of: Target,
  options: CheckOptions,
  { runs, scope, states }: Pick<CheckResult['explored'], 'runs' | 'scope' | 'states'>,
  modules: readonly string[],
  endedEarly = false,
): string {
  const { services, seed } = of.scenario
  const bounds = Object.entries({
    ...options.scope,
    ...(endedEarly && scope && states <= scope.states && { states: Math.max(1, states - 1) }),
  })
  const words = [
    ...variantOption(of.scenario),
    ...option('service', services.length > 1 ? services[of.service].id : undefined),
    ...option('strategy', options.strategy),
    ...option('depth', options.depth),
    ...(options.strategy !== 'exhaustive'
      ? [...option('seed', options.seed ?? seed), ...option('runs', Math.max(1, runs))]
      : []),
    ...option('scope', bounds.map(bound => bound.join('=')).join() || undefined),
    ...(options.symmetry === false ? ['--no-symmetry'] : []),
    ...option('faults', of.faults?.join()),
    ...option('properties', of.properties?.join()),
  ]
  return `${replayCommand(options.file, of, modules)} ${shellCommand(words)}`
}
