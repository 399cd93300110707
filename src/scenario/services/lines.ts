/** Lines that end several kinds of doubts. Their figures are starting values, which users replace by their own. */
import { printDuration, YEAR } from '../../base/units/index.js'
import type { ScenarioEdit } from '../../results/index.js'
import type { Scenario, Service } from '../scenario.js'
import { printText } from '../text/print-tree.js'
import type { Path } from '../text/tree.js'
import { hasUncountedFailures } from '../traffic/time-only.js'
import { servicesReached } from '../traffic/uncounted-calls.js'
import type { PodSet } from './kubernetes.js'

/** A target on each workload that reaches service `s` without one. If none reaches it, there is a new workload too. */
export function linesForRequests(scenario: Scenario, s: number): ScenarioEdit[] {
  const { services, workloads, expectations } = scenario
  const { id } = services[s]
  const ofTime = expectations.find(({ metric }) => metric === 'availability')?.text
  const share = /[\d.]+%/.exec(ofTime ?? '')?.[0] ?? '99.9%'
  const targetOn = (name: string): ScenarioEdit => ({
    path: ['expect', '-'],
    value: printText(`request-availability(${name}) >= ${share}`),
  })
  const reaches = (first: number): boolean =>
    first === s || workloads.some(one => one.service === s && servicesReached(scenario, first).has(one.caller ?? -1))
  const clients = workloads.filter(one => one.caller === undefined && reaches(one.service))
  if (clients.length > 0) return clients.filter(hasUncountedFailures(scenario)).map(one => targetOn(one.id))
  const name = `${id}-users`
  return [{ path: ['workload', name], value: `{ to: ${printText(id)}, arrivals: 1/s, service: 20ms }` }, targetOn(name)]
}

/** How members that hold data work together: by a quorum, or by a failover. */
export function linesForMembers({ id, sharding }: Service, isQuorum: boolean): ScenarioEdit[] {
  const at = (key: string, value: string | null): ScenarioEdit => ({ path: ['services', id, key], value })
  if (sharding !== undefined) return [at('needs', null), at('replication', `{ acks: ${sharding.needs} }`)]
  return [at('needs', null), isQuorum ? at('protocol', 'raft') : at('standby', '{ promotion: 60s..120s }')]
}

/** The horizon and the warm-up together may have 285 years. */
const LONGEST_HORIZON = 280 * YEAR

export const linesForHorizon = (horizon: number): ScenarioEdit[] => [
  { path: ['horizon'], value: printDuration(Math.ceil(Math.min(LONGEST_HORIZON, horizon))) },
]

export const pathOfPods = ({ kind, id }: PodSet): Path => ['kubernetes', `${kind}s`, id]
