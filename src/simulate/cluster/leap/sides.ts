import { nodesOf } from '../fleet/placement.js'
import { isCut } from '../network/cuts.js'
import { hasBit, type View } from '../services/views.js'
import type { ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'

/** Whether the members in the mask can all exchange messages, and have no link to other live members in either direction. */
export function isIsolated(world: World, s: ServiceIndex, view: View, mask: number): boolean {
  if (world.state.networkFaults.length === 0) return mask === view.live
  const members = nodesOf(world, s)
  for (const [a, from] of members.entries()) {
    if (hasBit(mask, a) && (view.peers[a] & mask) !== mask) return false
    if (hasBit(mask, a) || !hasBit(view.live, a)) continue
    for (const [b, to] of members.entries()) {
      if (hasBit(mask, b) && !(isCut(world, from, to) && isCut(world, to, from))) return false
    }
  }
  return true
}
