import type { Plain, Status, Write } from '../../../algorithms/protocols/index.js'
import { describeMessage } from '../../../algorithms/protocols/index.js'
import { nodeOf } from '../fleet/placement.js'
import { isCut } from '../network/cuts.js'
import { protocolOf } from '../services/protocols.js'
import type { MemberIndex, NodeIndex, ProcessIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { nodeOfProcess } from './plan.js'

/**
 * Records of processes in a trace of level `detail`, in addition to the protocol's own notes. These functions do not
 * change the world, so a traced trial equals the untraced one. Callers test `world.trace.detail` first, so that a
 * disabled trace costs one comparison.
 */

/** Records a sent message. `arrives` is its arrival time, or -1 when it is lost. */
export function traceSend(
  world: World,
  p: ProcessIndex,
  receiver: ProcessIndex,
  message: Plain,
  arrives: number,
): void {
  const from = nodeOfProcess(world, p)
  const to = nodeOfProcess(world, receiver)
  const sent = { service: serviceId(world, p), to: world.endpointName(to), message: describe(world, p, message) }
  world.trace.record(world.now, 'detail', nodeName(world, p), 'send', { ...sent, ...fateOf(world, from, to, arrives) })
}

const fateOf = (
  world: World,
  from: NodeIndex,
  to: NodeIndex,
  arrives: number,
): { arrives: number } | { lost: 'cut' | 'lost' } =>
  arrives >= 0 ? { arrives } : { lost: isCut(world, from, to) ? 'cut' : 'lost' }

/**
 * Records the arrival of a message: received by its process (`receive`), waiting for a paused one (`held`), or dropped
 * because the process is `down` or the link is `cut`.
 */
export function traceArrival(
  world: World,
  p: ProcessIndex,
  sender: NodeIndex,
  message: Plain,
  fate: 'receive' | 'held' | 'down' | 'cut',
): void {
  const fields = {
    service: serviceId(world, p),
    from: world.endpointName(sender),
    message: describe(world, p, message),
  }
  if (fate === 'receive' || fate === 'held') world.trace.record(world.now, 'detail', nodeName(world, p), fate, fields)
  else world.trace.record(world.now, 'detail', nodeName(world, p), 'dropped', { ...fields, why: fate })
}

export function traceTimer(world: World, p: ProcessIndex, name: string, period: number): void {
  const fields = { service: serviceId(world, p), name, cadence: period > 0 }
  world.trace.record(world.now, 'detail', nodeName(world, p), 'timer', fields)
}

/** Records that the writes up to and including `token` are on the disk. */
export function traceSynced(world: World, p: ProcessIndex, token: number): void {
  const written: string[] = []
  for (const { token: done, writes } of world.state.processes[p].unsynced) {
    written.push(...writes.map(nameOf))
    if (done === token) break
  }
  const fields = { service: serviceId(world, p), writes: [...new Set(written)].join(', ') }
  world.trace.record(world.now, 'detail', nodeName(world, p), 'synced', fields)
}

/** Describes a write. Log indices count from 0, and entry numbers from 1. */
function nameOf(write: Write): string {
  if (write.kind === 'put') return write.key
  if (write.kind === 'drop') return `log without ${write.before}`
  const { from, entries } = write
  if (entries.length === 0) return `log cut to ${from}`
  return entries.length === 1 ? `log ${from + 1}` : `log ${from + 1}-${from + entries.length}`
}

/** Records how the status of a process changed in a step. */
export function traceStatus(world: World, p: ProcessIndex, before: Status | null, after: Status): void {
  const { role, term, leader, serving, commitIndex } = after
  const { trace, now } = world
  const source = nodeName(world, p)
  const service = serviceId(world, p)
  if (before?.role !== role || before.term !== term || before.serving !== serving) {
    trace.record(now, 'detail', source, 'status', {
      service,
      role,
      term,
      serving,
      leader: leaderName(world, p, leader),
    })
  } else if (before.leader !== leader && leader >= 0) {
    trace.record(now, 'detail', source, 'follows', { service, leader: leaderName(world, p, leader) })
  }
  if (commitIndex > (before?.commitIndex ?? 0))
    trace.record(now, 'detail', source, 'commit', { service, index: commitIndex })
}

function leaderName(world: World, p: ProcessIndex, leader: MemberIndex): string {
  if (leader < 0) return ''
  return world.endpointName(nodeOf(world, world.plan.processes[p].service, leader))
}

function describe(world: World, p: ProcessIndex, message: Plain): string {
  return describeMessage(protocolOf(world.plan.scenario.services[world.plan.processes[p].service]), message)
}

const nodeName = (world: World, p: ProcessIndex): string => world.endpointName(nodeOfProcess(world, p))

const serviceId = ({ plan }: World, p: ProcessIndex): string => plan.scenario.services[plan.processes[p].service].id

/** Records a message that a client sends to a member, or a member to a client. `arrives` is -1 when it is lost. */
export function traceClientSend(
  world: World,
  s: ServiceIndex,
  from: NodeIndex,
  to: NodeIndex,
  message: string,
  arrives: number,
): void {
  const service = world.plan.scenario.services[s].id
  const fields = { service, to: world.endpointName(to), ...fateOf(world, from, to, arrives), message }
  world.trace.record(world.now, 'detail', world.endpointName(from), 'send', fields)
}

/** Records the arrival of such a message. It is dropped if the receiver is `down` or the link is `cut`. */
export function traceClientArrival(
  world: World,
  s: ServiceIndex,
  from: NodeIndex,
  to: NodeIndex,
  message: string,
  fate: 'receive' | 'down' | 'cut',
): void {
  const sender = { service: world.plan.scenario.services[s].id, from: world.endpointName(from) }
  const receiver = world.endpointName(to)
  if (fate === 'receive') world.trace.record(world.now, 'detail', receiver, 'receive', { ...sender, message })
  else world.trace.record(world.now, 'detail', receiver, 'dropped', { ...sender, why: fate, message })
}
