import { type Stream, sample } from '../../../base/random/index.js'
import { slowness } from '../faults/slowness.js'
import type { NodeIndex } from '../world/indices.js'
import type { World } from '../world/world.js'

/**
 * Returns when a write that begins now is synced. A disk syncs one batch at a time. Writes during a sync wait for its
 * end, and the next sync includes all of them (group commit). etcd likewise writes all entries of one `Ready` with one
 * fsync, and ZooKeeper's `SyncRequestProcessor` flushes all requests that queued during the last flush.
 */
export function whenSynced(world: World, node: NodeIndex, stream: Stream): number {
  const disk = world.state.nodes[node]
  if (disk.nextSync > 0 && disk.thisSync <= world.now) {
    disk.thisSync = disk.nextSync
    disk.nextSync = 0
  }
  if (disk.thisSync <= world.now) {
    disk.thisSync = world.now + syncTime(world, node, stream)
    return Math.round(disk.thisSync)
  }
  if (disk.nextSync === 0) disk.nextSync = disk.thisSync + syncTime(world, node, stream)
  return Math.round(disk.nextSync)
}

function syncTime(world: World, node: NodeIndex, stream: Stream): number {
  return sample(world.plan.scenario.nodes[node].disk.sync, stream) * slowness(world, node)
}
