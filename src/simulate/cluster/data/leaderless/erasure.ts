/** Acknowledged writes that only erased members had. */
import { mean } from '../../../../base/distributions/index.js'
import { sum } from '../../../../base/numerics/index.js'
import { SECOND } from '../../../../base/units/index.js'
import { writeRateOf } from '../../../../scenario/index.js'
import { isErased } from '../../faults/erasure.js'
import { bitCount, hasBit, maskOfAll } from '../../services/views.js'
import type { NodeIndex } from '../../world/indices.js'
import { maskOf } from '../replica-set.js'
import { countLost } from '../state.js'
import { advanceCopyset, ratesOf, type Store } from './copyset.js'
import type { CopysetState } from './state.js'

/** That all replicas are erased is a matter of `durability`. */
export function loseErasedWrites(store: Store, cause: number, nodes: readonly NodeIndex[]): void {
  const { world, service, state, tally } = store
  let writes = 0
  let window = 0
  for (const copyset of state.copysets ?? []) {
    const { members, weight } = copyset
    const erased = maskOf(members.length, i => isErased(world, service.members[members[i]]))
    if (erased === 0) continue
    advanceCopyset(store, copyset, world.now)
    const struck = maskOf(members.length, i => nodes.includes(service.members[members[i]]))
    const lost = takeWritesOn(store, copyset, erased, struck)
    writes += weight * lost.writes
    window = Math.max(window, lost.window)
  }
  if (writes === 0 || world.state.stage !== 'measuring') return
  countLost(tally, cause, writes)
  tally.losses.push({ at: world.now - world.plan.from, window, writes, cause })
}

/**
 * Removes the writes that no other replica has, and adds those that had not left their coordinator.
 *
 * @param struck the replicas that this erasure strikes
 */
function takeWritesOn(
  store: Store,
  copyset: CopysetState,
  erased: number,
  struck: number,
): { writes: number; window: number } {
  const { replication, steady } = store
  const rate = writeRateOf(replication) / SECOND
  const others = maskOfAll(copyset.members.length) & ~erased
  const unseen = copyset.apart.filter(({ seenBy }) => (seenBy & others) === 0)
  const behind = copyset.behind.filter(({ lacking }) => (others & ~lacking) === 0)
  copyset.apart = copyset.apart.filter(one => !unseen.includes(one))
  copyset.behind = copyset.behind.filter(one => !behind.includes(one))
  // Of a key that a replica still lacks after its return, only the last write counts.
  const keys = sum(behind.flatMap(({ shares }) => shares.map((share, k) => share * steady.classes[k].count)))
  const { writers } = ratesOf(store, copyset)
  const stopping = writers.filter(({ own }) => own >= 0 && hasBit(erased & copyset.live, own))
  // A replica that is down already has kept what it had not sent.
  const ofStopped = bitCount(struck & ~copyset.live) / store.service.members.length
  const coordinated = sum(stopping.map(({ share }) => share)) + ofStopped
  const lag = replication.acks === 1 && coordinated > 0 ? Math.min(mean(replication.lag), store.world.now) : 0
  const unsent = rate * lag * copyset.share * coordinated
  return {
    writes: unsent + Math.max(keys, rate * sum(unseen.map(({ exposure }) => exposure))),
    window: Math.max(lag + sum(unseen.map(({ window }) => window)), keys > 0 ? keys / rate : 0),
  }
}
