import type { Input, Plain, Status } from '../../../algorithms/protocols/index.js'
import { noteChange } from '../network/beats-ahead.js'
import { markDirty } from '../services/dirty.js'
import { sameQuorum } from '../services/service-quorum.js'
import type { ProcessIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { traceStatus } from './tracing.js'

declare module '../world/part.js' {
  interface Hooks {
    /** Process `p`, which decides itself when it exits, has made a step. */
    mayExit(world: World, p: ProcessIndex): void
    /** A process of service `s` has nothing pending any more, as at the end of a resync. */
    workEnded(world: World, s: ServiceIndex): void
  }
}

/** Steps a process with one input, and marks its service when its status changed. */
export function stepProcess(world: World, p: ProcessIndex, input: Input<Plain>): void {
  const host = world.tools.hosts[p]
  const { protocol, config, state: process } = host
  protocol.step(config, process.state as Plain, input, host)
  const status = protocol.status(config, process.state as Plain)
  if (world.trace.detail) traceStatus(world, p, process.status, status)
  const isNew = hasChanged(process.status, status)
  if (isNew) markDirty(world, host.process.service)
  if (host.ahead !== null) {
    const isWork = process.status?.pending !== status.pending || (host.onlyBeats && !isRoutine(world, input))
    if (isNew || isWork) noteChange(host.ahead, world.now)
  }
  const hadWork = process.status !== null && process.status.pending > 0
  process.status = status
  if (hadWork && status.pending === 0) world.hooks.workEnded?.(world, host.process.service)
  if (protocol.stopped !== undefined) world.hooks.mayExit?.(world, p)
}

/** Whether an input also occurs in quiet time. */
const isRoutine = (world: World, { kind }: Input<Plain>): boolean =>
  kind === 'message' || kind === 'stored' || world.tools.beating

function hasChanged(before: Status | null, after: Status): boolean {
  return (
    before === null ||
    before.term !== after.term ||
    before.serving !== after.serving ||
    before.role !== after.role ||
    before.step !== after.step ||
    before.leader !== after.leader ||
    before.recovering !== after.recovering ||
    before.awaitsAll !== after.awaitsAll ||
    before.leftLeader !== after.leftLeader ||
    (before.quorum !== after.quorum && !sameQuorum(before.quorum, after.quorum)) ||
    (before.elects !== after.elects && !sameQuorum(before.elects, after.elects))
  )
}
