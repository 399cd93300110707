/** Notes on what the model of a protocol assumes, for the scenarios in which that can matter. */
import { membersOf } from '../../algorithms/quorum/index.js'
import type { Note } from '../../results/index.js'
import type { Scenario, Service } from '../scenario.js'
import { faultsStriking } from './faults-of-presets.js'
import type { PresetFault } from './preset-faults.js'
import { firstQuorums } from './service-quorums.js'

/** A note that several variants of a comparison share is listed once. */
export function notesOnProtocols(...variants: readonly Scenario[]): Note[] {
  const notes = variants.flatMap(scenario =>
    scenario.services.flatMap((service, s) => [...joiningMember(scenario, s), ...newIdentity(scenario, service)]),
  )
  return [...new Map(notes.map(note => [note.message, note])).values(), ...lockBesideLog(variants)]
}

const LOG_PROTOCOLS: readonly string[] = ['raft', 'zab', 'vsr']

function lockBesideLog(variants: readonly Scenario[]): Note[] {
  const services = variants.flatMap(({ services }) => services)
  const withLog = new Set(
    services.filter(({ redundancy }) => LOG_PROTOCOLS.includes(redundancy.kind)).map(({ id }) => id),
  )
  if (!services.some(({ id, redundancy }) => redundancy.kind === 'paxos' && withLog.has(id))) return []
  const message = '`paxos` elects the holder of a lock; to compare replicated logs, write `multi-paxos`'
  return [{ code: 'R554', severity: 'warning', message }]
}

function joiningMember(scenario: Scenario, s: number): Note[] {
  const service = scenario.services[s]
  const replaces = service.replacement !== undefined && faultsStriking(scenario, service).length > 0
  if (!replaces && !addsMember(scenario, s)) return []
  const message = `a new member of ${service.id} catches up at almost no cost here; a real one must first copy all data, and a quorum that needs it waits for that`
  return [{ code: 'R540', severity: 'note', message }]
}

/** Whether an operation names a member that does not vote at that time. */
function addsMember({ services, operations = [] }: Scenario, s: number): boolean {
  const changes = operations.flatMap(({ service, order, times }) =>
    service === s && order.kind === 'members' ? times.map(time => ({ time, voters: order.members })) : [],
  )
  if (changes.length === 0) return false
  changes.sort((a, b) => a.time - b.time)
  const first = membersOf(firstQuorums(services[s])!.commit)
  return changes.some(({ voters }, i) => voters.some(m => !(changes[i - 1]?.voters ?? first).includes(m)))
}

const RESTARTING: readonly PresetFault[] = ['crash', 'power', 'kill-process', 'stop-process', 'crash-loop']

function newIdentity(scenario: Scenario, service: Service): Note[] {
  if (service.redundancy.kind !== 'kubernetes-lease') return []
  if (!faultsStriking(scenario, service).some(({ kind }) => RESTARTING.includes(kind))) return []
  const message = `a restarted holder of ${service.id} is assumed to have a new identity, so it waits for the end of its own Lease`
  return [{ code: 'R541', severity: 'note', message }]
}
