/** A service with a backup is down from the loss of its data until enough members are back, and then for its restore. */
import { sample } from '../../../base/random/index.js'
import { emptyHistogram, record } from '../../../base/statistics/index.js'
import { formatRounded, SECOND } from '../../../base/units/index.js'
import { type Backup, withItsReads, writeRateOf } from '../../../scenario/index.js'
import type { RestoreTally } from '../../tallies/index.js'
import { writesBetween } from '../data/write-rate.js'
import { markDirty } from '../services/dirty.js'
import { RESTORED } from '../world/events.js'
import type { SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'

interface OpenRestore {
  /** When the service went down. */
  readonly since: number
  /** Earlier than `since` if the damage went unnoticed. The restored copy is from before it. */
  damagedAt: number
  /** The number of copies that the restore tries, and when it ends; both 0 until it begins. */
  copies: number
  end: number
}

export interface RestoreState {
  readonly tally: RestoreTally
  /** Null while the service has its data. */
  open: OpenRestore | null
  /** The event at the end of the restore, or -1. */
  handle: number
}

export const firstRestores = (): RestoreState => ({
  tally: { windows: emptyHistogram(), lengths: emptyHistogram(), writes: 0 },
  open: null,
  handle: -1,
})

/** Takes the service of store `i` down. A restore under way has to begin again. */
export function awaitRestore(world: World, i: number, state: RestoreState, cause: SourceIndex): void {
  const { service: s } = world.plan.dataStores[i]
  if (state.handle >= 0) world.sim.cancel(state.handle)
  state.handle = -1
  state.open ??= { since: world.now, damagedAt: world.now, copies: 0, end: 0 }
  markRestoring(world, s, cause)
}

/** Fault `cause` has struck data that is lost. If it went unnoticed, the restore has to go back further. */
export function noteDamage(world: World, i: number, { open }: RestoreState, cause: SourceIndex): void {
  const { id, noticed } = world.plan.sources[cause]
  if (noticed === undefined) return
  const stream = world.streams.of('noticed', id, world.plan.scenario.services[world.plan.dataStores[i].service].id)
  open!.damagedAt = Math.min(open!.damagedAt, world.now - Math.round(sample(noticed, stream)))
}

/** Begins the restore, because enough members are back or the trial ends. */
export function beginRestore(world: World, i: number, state: RestoreState, now: number): void {
  const { plan } = world
  const { id, backup } = plan.scenario.services[plan.dataStores[i].service]
  const { restore, fails } = backup!
  const open = state.open!
  const stream = world.streams.of('backup', id)
  if (open.copies === 0) for (open.copies = 1; stream.unit() < fails;) open.copies++
  let end = now
  for (let attempt = 0; attempt < open.copies; attempt++) end += sample(restore, stream)
  open.end = Math.min(Number.MAX_SAFE_INTEGER, Math.round(end))
  if (now >= plan.to) return
  state.handle = world.scheduleWithin(open.end, RESTORED, i)
  if (world.trace.story) {
    world.trace.record(now, 'story', id, 'managed', {
      said: `restores a backup that is ${formatRounded(open.since - copiedAt(world, backup!, open))} older than the loss`,
    })
  }
}

/** The time of the copy that is restored: the last before the damage, or an older one for each that fails. */
const copiedAt = ({ plan }: World, { every }: Backup, { damagedAt, copies }: OpenRestore): number =>
  plan.from + (Math.floor((damagedAt - plan.from) / every) - (copies - 1)) * every

/** Adds the restore under way to the tally. Until it ends, a further fault can make it longer or go back further. */
export function countRestore(world: World, i: number, { open, tally }: RestoreState): void {
  if (open === null || open.copies === 0) return
  const { from, scenario, dataStores } = world.plan
  const backup = scenario.services[dataStores[i].service].backup!
  const window = open.since - copiedAt(world, backup, open)
  const lostAt = open.since - from
  record(tally.windows, window)
  record(tally.lengths, open.end - open.since)
  // As for replication, there is taken to be one write a second where the file has no rate.
  tally.writes += writeRateOf(backup) > 0 ? writesBetween(backup.load, lostAt - window, lostAt) : window / SECOND
}

export function endRestore(world: World, i: number, state: RestoreState): void {
  countRestore(world, i, state)
  state.open = null
  state.handle = -1
  markRestoring(world, world.plan.dataStores[i].service, null)
}

/** The reads of a service are down with it. */
function markRestoring(world: World, service: number, cause: SourceIndex | null): void {
  for (const s of withItsReads(world.plan.scenario, service)) {
    if (cause === null) delete world.state.services[s].restoring
    else world.state.services[s].restoring = cause
    markDirty(world, s)
  }
}
