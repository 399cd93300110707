/** Notes on what the model of a protocol assumes, for the scenarios in which that can matter. */
import type { Note } from '../../results/index.js'
import type { Scenario, Service } from '../scenario.js'
import { faultsStriking } from './faults-of-presets.js'
import type { PresetFault } from './preset-faults.js'

/** A note that several variants of a comparison share is listed once. */
export function notesOnProtocols(...variants: readonly Scenario[]): Note[] {
  const notes = variants.flatMap(scenario => scenario.services.flatMap(service => newIdentity(scenario, service)))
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

const RESTARTING: readonly PresetFault[] = ['crash', 'power', 'kill-process', 'stop-process', 'crash-loop']

function newIdentity(scenario: Scenario, service: Service): Note[] {
  if (service.redundancy.kind !== 'kubernetes-lease') return []
  if (!faultsStriking(scenario, service).some(({ kind }) => RESTARTING.includes(kind))) return []
  const message = `a restarted holder of ${service.id} is assumed to have a new identity, so it waits for the end of its own Lease`
  return [{ code: 'R541', severity: 'note', message }]
}
