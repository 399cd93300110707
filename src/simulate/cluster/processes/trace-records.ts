import type { Plain, Status, Write } from '../../../algorithms/protocols/index.js'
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
export function tellSend(world: World, p: ProcessIndex, receiver: ProcessIndex, message: Plain, arrives: number): void {
  const to = nodeOfProcess(world, receiver)
  const sent = { to: world.endpointName(to), message: describe(world, p, message) }
  if (arrives >= 0) tell(world, p, 'send', { ...sent, arrives })
  else tell(world, p, 'send', { ...sent, lost: isCut(world, nodeOfProcess(world, p), to) ? 'cut' : 'lost' })
}

/**
 * Records the arrival of a message: received by its process (`receive`), waiting for a paused one (`held`), or dropped
 * because the process is down or the link is cut (`dropped`).
 */
export function tellArrival(
  world: World,
  p: ProcessIndex,
  sender: NodeIndex,
  message: Plain,
  what: 'receive' | 'held' | 'dropped',
  why?: 'down' | 'cut',
): void {
  const fields = { from: world.endpointName(sender), message: describe(world, p, message) }
  tell(world, p, what, why === undefined ? fields : { ...fields, why })
}

export function tellTimer(world: World, p: ProcessIndex, name: string, period: number): void {
  tell(world, p, 'timer', { name, cadence: period > 0 })
}

/** Records that the writes up to and including `token` are on the disk. */
export function tellSynced(world: World, p: ProcessIndex, token: number): void {
  const written: string[] = []
  for (const { token: done, writes } of world.state.processes[p].unsynced) {
    written.push(...writes.map(nameOf))
    if (done === token) break
  }
  tell(world, p, 'synced', { writes: [...new Set(written)].join(', ') })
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
export function tellStatus(world: World, p: ProcessIndex, before: Status | null, after: Status): void {
  const { role, term, leader, serving, commitIndex } = after
  const changed = before?.role !== role || before.term !== term || before.serving !== serving
  if (changed) tell(world, p, 'status', { role, term, serving, leader: leaderName(world, p, leader) })
  else if (before.leader !== leader && leader >= 0) tell(world, p, 'follows', { leader: leaderName(world, p, leader) })
  if (commitIndex > (before?.commitIndex ?? 0)) tell(world, p, 'commit', { index: commitIndex })
}

function leaderName(world: World, p: ProcessIndex, leader: MemberIndex): string {
  if (leader < 0) return ''
  return world.endpointName(nodeOf(world, world.plan.processes[p].service, leader))
}

function describe(world: World, p: ProcessIndex, message: Plain): string {
  return protocolOf(world.plan.scenario.services[world.plan.processes[p].service]).describe(message)
}

function tell(
  world: World,
  p: ProcessIndex,
  what: string,
  fields: { [field: string]: string | number | boolean },
): void {
  const { service } = world.plan.processes[p]
  const { id } = world.plan.scenario.services[service]
  world.trace.record(world.now, 'detail', world.endpointName(nodeOfProcess(world, p)), what, { service: id, ...fields })
}

/** Records a message between a client and a member. The name of a client is empty. */
export function tellClient(
  world: World,
  s: ServiceIndex,
  what: 'send' | 'receive' | 'dropped',
  from: NodeIndex,
  to: NodeIndex,
  message: string,
  at: number,
  why?: 'down' | 'cut',
): void {
  const { id } = world.plan.scenario.services[s]
  const [sender, receiver] = [world.endpointName(from), world.endpointName(to)]
  const record = (endpoint: string, fields: { [field: string]: string | number }): void =>
    world.trace.record(world.now, 'detail', endpoint, what, { service: id, ...fields, message })
  if (what === 'receive') record(receiver, { from: sender })
  else if (what === 'dropped') record(receiver, { from: sender, why: why ?? 'down' })
  else if (at >= 0) record(sender, { to: receiver, arrives: at })
  else record(sender, { to: receiver, lost: isCut(world, from, to) ? 'cut' : 'lost' })
}
