import type { CallResult, RunResult, WorkloadResult } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { countPeriodOf } from './request-counts.js'

const MOST_BREAKERS = 2

function activityOf({ opened, rejected }: NonNullable<CallResult['breaker']>, result: RunResult): string {
  if (opened + rejected === 0) return 'never opened'
  const period = countPeriodOf(result)
  return `opened ${period.counted(opened, 'time')} in ${period.text}, and rejected ${period.counted(rejected, 'attempt')}`
}

export const breakerFacts = ({ breaker }: CallResult, result: RunResult): Fact[] =>
  breaker === undefined ? [] : [{ label: 'breaker', value: activityOf(breaker, result) }]

/** The breakers on the path of a workload that opened most often. One that never opened matters only beside failures. */
export function breakerLines(workload: WorkloadResult, result: RunResult): string[] {
  const { calls = [] } = result
  const reached = new Set([workload.service])
  for (const s of reached) for (const { caller, service } of calls) if (caller === s) reached.add(service)
  return calls
    .filter(({ id, caller }) => id === workload.id || reached.has(caller))
    .flatMap(({ id, breaker, failed }) => (breaker && breaker.opened + failed > 0 ? [{ id, breaker }] : []))
    .sort((a, b) => b.breaker.opened - a.breaker.opened)
    .slice(0, MOST_BREAKERS)
    .map(({ id, breaker }) => `the circuit breaker of ${id} ${activityOf(breaker, result)}`)
}
