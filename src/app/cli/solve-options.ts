import { operand, shellCommand } from '../../base/diagnostics/index.js'
import type { CutSetsAsked } from '../../solve/model/index.js'
import type { ColorChoice } from './appearance.js'

export interface SolveCommandOptions {
  readonly color: ColorChoice
  readonly variant?: string
  readonly strict?: boolean
  readonly cutSets?: number
  readonly maxOrder?: number
  readonly primeImplicants?: boolean
  readonly top?: string
  readonly trials?: number
  readonly seed?: string
  readonly missionTime?: number
  readonly independent?: boolean
  readonly saveAdvice?: string
  readonly format: 'text' | 'json' | 'markdown' | 'html'
  readonly light?: boolean
  readonly output?: string
  readonly details?: boolean
  readonly quiet?: boolean
}

export function cutSetsAsked({ cutSets, maxOrder }: SolveCommandOptions): CutSetsAsked | null {
  return cutSets === undefined ? null : { most: cutSets, maxOrder: maxOrder ?? null }
}

export function commandOf(
  files: readonly string[],
  options: SolveCommandOptions,
  modules: readonly string[] = [],
): string {
  const { variant, cutSets, maxOrder, primeImplicants, top, trials, seed, missionTime, independent } = options
  const flags = [
    ...(variant === undefined ? [] : ['--variant', variant]),
    ...(cutSets === undefined ? [] : ['--cut-sets', `${cutSets}`]),
    ...(cutSets === undefined || maxOrder === undefined ? [] : ['--max-order', `${maxOrder}`]),
    ...(primeImplicants === true ? ['--prime-implicants'] : []),
    ...(top === undefined ? [] : ['--top', top]),
    ...(trials === undefined ? [] : ['--trials', `${trials}`, '--seed', seed ?? '0']),
    ...(missionTime === undefined ? [] : ['--mission-time', `${missionTime}`]),
    ...(independent === true ? ['--independent'] : []),
  ]
  return shellCommand(['nines', 'solve', ...files.map(operand), ...modules, ...flags])
}
