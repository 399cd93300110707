import { uniform } from '../../../base/distributions/index.js'
import { deferOwn, respond } from '../outbox.js'
import { awaitedIn, controllerOf, type PrimaryConfig, peersOf } from './config.js'
import { type Out, type Primary, type Server, save } from './state.js'

/** Heartbeats in one time-out. */
const HEARTBEATS = 3

export function beginServing(config: PrimaryConfig, out: Out): void {
  out.every('heartbeat', config.timeout / HEARTBEATS)
  if (config.fallsBack) out.every('fall-back', config.timeout)
}

export function stepDown(state: Server, out: Out): void {
  state.primary = null
  out.cancel('heartbeat')
  out.cancel('fall-back')
}

/** Like every message of a primary, it leaves when all is synced. So no replica is ahead of its primary's disk. */
export function sendLog(config: PrimaryConfig, { self, outbox, log }: Server, out: Out): void {
  for (const peer of peersOf(config, self)) respond(outbox, out, peer, { type: 'append', log })
}

export function sendSet(config: PrimaryConfig, { outbox, epoch }: Server, primary: Primary, out: Out): void {
  const set = primary.proposed ?? primary.set
  const names = set.map(m => config.names[m]).join(' ')
  respond(outbox, out, controllerOf(config), { type: 'in-sync', epoch, change: primary.change, set, names })
}

export function takeWrite(
  config: PrimaryConfig,
  state: Server,
  primary: Primary,
  out: Out,
  id: number,
  value: number,
): void {
  if (primary.set.length < config.minAcks) return out.reply(id, { kind: 'busy' })
  state.log = { epoch: state.epoch, values: [...state.log.values, value] }
  primary.waiting.push(id)
  save(state, out)
  deferOwn(state.outbox, 'synced', state.epoch, state.log.values.length)
  sendLog(config, state, out)
}

/** Member `m` has so much of the log on its disk. If it has caught up, it rejoins the in-sync set. */
export function countCopy(
  config: PrimaryConfig,
  state: Server,
  primary: Primary,
  out: Out,
  m: number,
  length: number,
): void {
  const { synced, set } = primary
  synced[m] = Math.max(synced[m], length)
  primary.heard[m] = true
  acknowledge(config, state, primary, out)
  if (!set.includes(m) && set.length < config.mostInSync && synced[m] >= primary.commit) {
    propose(
      config,
      state,
      primary,
      out,
      [...set, m].sort((a, b) => a - b),
    )
  }
}

/** While a change of the set is under way, the controller may hold either set. So a write waits for both. */
export function acknowledge(config: PrimaryConfig, { self }: Server, primary: Primary, out: Out): void {
  const lengthIn = (set: readonly number[]): number => {
    if (set.length < config.minAcks) return 0
    const replicas = set.filter(m => m !== self).map(m => primary.synced[m])
    if (!config.awaitsFirst) replicas.sort((a, b) => b - a)
    return Math.min(primary.synced[self], ...replicas.slice(0, awaitedIn(config, set) - 1))
  }
  const length = Math.min(lengthIn(primary.set), lengthIn(primary.proposed ?? primary.set))
  while (primary.commit < length)
    out.reply(primary.waiting.shift()!, { kind: 'done', index: ++primary.commit, result: null })
}

/**
 * Silent replicas leave the in-sync set. They may take copies with them that an election counts on. Then the replicas
 * that lack those writes leave too.
 */
export function fallBack(config: PrimaryConfig, state: Server, primary: Primary, out: Out): void {
  // Each has a time-out of its own, so they may leave in any order.
  const stays = (): boolean => primary.set.length > 2 && out.draw('fall-back', uniform(0, 1)) < 0.5
  const left = primary.set.filter(m => m === state.self || primary.heard[m] || stays())
  primary.heard.fill(false)
  if (left.length === primary.set.length) return
  const complete = left.filter(m => primary.synced[m] >= primary.commit)
  propose(config, state, primary, out, complete.length < awaitedIn(config, left) ? complete : left)
}

function propose(config: PrimaryConfig, state: Server, primary: Primary, out: Out, set: readonly number[]): void {
  if (primary.proposed !== null) return
  primary.proposed = set
  primary.change += 1
  // With an empty disk, the first primary would come back from a crash as the primary of the whole set.
  if (state.outbox.written === 0) save(state, out)
  sendSet(config, state, primary, out)
}
