/**
 * The model of data knows who the primary is and which members copy from it. It does not see how a protocol confirms a
 * read, and without a block `replication` it only guesses what a write waits for. Targets that depend on either stay open.
 */

import { isAbout, isAboutData } from '../../../results/index.js'
import {
  dataSubjectOf,
  followsReplication,
  keepsLog,
  linesToWrite,
  type Measure,
  natureOf,
  nodesInside,
  nodesStruck,
  replicationOf,
  type Scenario,
  type Service,
  whyFailoversKeepWrites,
} from '../../../scenario/index.js'
import { whyWritersAreCutOff } from './cut-off-writers.js'
import { lineForLag } from './unstated-lag.js'

/** Why the protocol may give another figure than the model of data, and on which side. */
export interface UnseenByData {
  readonly why: string
  readonly product: 'worse' | 'better'
}

export function unseenByData(scenario: Scenario, measure: Pick<Measure, 'metric' | 'subject'>): UnseenByData[] {
  const s = isAboutData(measure) ? dataSubjectOf(scenario, measure)?.service : undefined
  const service = scenario.services[s ?? -1]
  if (service?.replication === undefined || isAbout(measure.metric, 'conflicts')) return []
  const ofReads = isAbout(measure.metric, 'stale-reads') ? whyReadsAreUnseen(scenario, s!) : null
  const ofWrites = followsReplication(service) ? null : whyWritesAreUnseen(scenario, service)
  const found: UnseenByData[] = ofReads === null ? [] : [{ why: ofReads, product: 'worse' }]
  if (ofWrites !== null) found.push({ why: ofWrites, product: 'worse' }, { why: ofWrites, product: 'better' })
  const ofCuts = isAbout(measure.metric, 'lost-data') ? whyWritersAreCutOff(scenario, s!) : null
  if (ofCuts !== null) found.push({ why: ofCuts, product: 'worse' })
  return found
}

function whyReadsAreUnseen(scenario: Scenario, s: number): string | null {
  const service = scenario.services[s]
  const { id, redundancy } = service
  if (!keepsLog(service) || !('config' in redundancy)) return null
  const reads = 'reads' in redundancy.config ? redundancy.config.reads : undefined
  if (reads === 'lease' && !keepsLeases(scenario, s))
    return `a replaced leader of ${id} may still answer reads under its lease, and only \`nines check\` looks for that`
  const isLocal = (redundancy.kind === 'zab' || redundancy.kind === 'zookeeper') && reads !== 'sync'
  if (!isLocal || followsReplication(service)) return null
  const line = { path: ['services', id, 'replication'], value: '{ acks: majority, read-from: any, lag: 100ms }' }
  return `any member of ${id} answers reads from its own copy; ${linesToWrite(scenario, line)}, with your own lag`
}

/** Whether nothing can make a leader outlive its lease: its members only ever stop, and their clocks and timers are exact. */
function keepsLeases(scenario: Scenario, s: number): boolean {
  const { services, nodes, domains, faults, operations = [], network } = scenario
  const { members } = services[s]
  const inside = nodesInside(scenario)
  const reachesMembers = (struck: readonly number[]): boolean => struck.some(n => members.includes(n))
  const kinds = [
    ...faults.filter(({ effect }) => reachesMembers(nodesStruck(scenario, effect, inside))).map(one => one.effect.kind),
    ...domains.flatMap(({ failures }, d) => (reachesMembers(inside[d]) ? failures.map(({ effect }) => effect) : [])),
    ...members.flatMap(n => nodes[n].failures.map(({ effect }) => effect)),
  ]
  const isExact = (n: number): boolean =>
    nodes[n].clock.drift === 0 && nodes[n].timerSlack === undefined && nodes[n].disk.stallEvery === null
  return (
    kinds.every(kind => natureOf(kind) === 'stop') &&
    members.every(n => nodes[n].pod === undefined && isExact(n)) &&
    network.classes.every(({ loss }) => loss === 0) &&
    operations.every(({ service }) => service !== s)
  )
}

function whyWritesAreUnseen(scenario: Scenario, service: Service): string | null {
  const { id, redundancy } = service
  const { acks } = replicationOf(service)
  if (redundancy.kind === 'patroni')
    return `Patroni promotes no replica that is far behind; ${lineForLag(scenario, id)}`
  if (acks === 1 || whyFailoversKeepWrites(service) !== null) return null
  const line = { path: ['services', id, 'replication', 'acks'], value: `${acks}` }
  return `the quorums of ${id} are not plain majorities; ${linesToWrite(scenario, line)}, with the copies that a write waits for`
}
