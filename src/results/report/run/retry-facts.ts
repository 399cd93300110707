import type { RunResult, WorkloadResult } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { percent } from '../format/percent-text.js'
import { countPeriodOf } from './request-counts.js'

/**
 * The retries of a workload; null if they are not known. A result without their count still has it if the workload is
 * alone at its balancer: each failed attempt is repeated by the balancer, retried, or the end of its request.
 */
function retriesOf(workload: WorkloadResult, { services, workloads, calls = [], sampled }: RunResult): number | null {
  if (workload.retries !== undefined) return workload.retries.made
  const traffic = services.find(({ id }) => id === workload.service)?.traffic
  const isAlone = [...workloads, ...calls].filter(({ service }) => service === workload.service).length === 1
  if (traffic === undefined || sampled !== undefined || !isAlone) return null
  const failedAttempts = traffic.members.reduce((all, { failed }) => all + failed, traffic.refused)
  const retries = failedAttempts - traffic.repeated - workload.failed
  return retries >= NOTABLE * workload.requests ? retries : null
}

/** Fewer retries than this share of requests vanish in the two decimals. */
const NOTABLE = 0.005

/** `1.31`; null if it is not known. */
export function attemptsPerRequest(workload: WorkloadResult, result: RunResult): string | null {
  const retries = retriesOf(workload, result)
  return retries === null || workload.requests === 0 ? null : (1 + retries / workload.requests).toFixed(2)
}

/** `1.10 attempts per request; the budget denied 9,000 retries`, or nothing. */
export function retryLines(workload: WorkloadResult, result: RunResult): string[] {
  const attempts = attemptsPerRequest(workload, result)
  const denied = workload.retries?.denied ?? 0
  if (attempts === null) return []
  return [`${attempts} attempts per request${denied > 0 ? `; the budget denied ${retriesText(denied, result)}` : ''}`]
}

/** Members that are this busy on average have no room for half as many attempts again. */
const BUSY = 2 / 3

/** Whether retries without a budget add much to an overload. */
export function isRetryStorm(workload: WorkloadResult, result: RunResult): boolean {
  const { requests, charges = [], retries, errors } = workload
  // An overload that a fault has begun is charged to that fault.
  const members = result.services.find(({ id }) => id === workload.service)?.traffic?.members ?? []
  const isBusy = members.length > 0 && members.every(({ utilization }) => utilization > BUSY)
  const isOverloaded = charges[0]?.id === 'load' || isBusy || errors.some(({ kind }) => kind === 'queue-full')
  return isOverloaded && retries?.denied === undefined && (retriesOf(workload, result) ?? 0) > requests / 2
}

function retriesText(sum: number, result: RunResult): string {
  const period = countPeriodOf(result)
  const mean = period.mean(sum)
  return `${mean} ${mean === '1' ? 'retry' : 'retries'} in ${period.text}`
}

export function retryFacts(workload: WorkloadResult, result: RunResult): Fact[] {
  const attempts = attemptsPerRequest(workload, result)
  if (attempts === null) return []
  const { retries, failed } = workload
  const made = retries === undefined ? '' : ` · ${retriesText(retries.made, result)}`
  const facts = [{ label: 'attempts', value: `${attempts} per request${made}` }]
  if (retries?.denied === undefined) return facts
  const ofFailed = retries.denied > 0 ? ` · ${percent(retries.denied, failed)} of the failed requests` : ''
  return [...facts, { label: 'retry budget', value: `denied ${retriesText(retries.denied, result)}${ofFailed}` }]
}
