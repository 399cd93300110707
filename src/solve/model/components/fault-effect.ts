import {
  type FaultEffect,
  leaderStruck,
  messagesHit,
  natureOf,
  nodesStruck,
  type Scenario,
  strikesProcess,
} from '../../../scenario/index.js'
import type { Layout } from '../structure/layout.js'
import type { Effect } from './component.js'

/**
 * How a fault in the file changes which nodes can serve. Null if it only slows nodes, delays or loses messages, or
 * strikes the current leader, because a structure function cannot express these.
 */
export function faultEffect(scenario: Scenario, effect: FaultEffect, { nodesOfDomain }: Layout): Effect | null {
  if (effect.kind === 'errors')
    return effect.share > 0 ? { kind: 'stop', nodes: [], pause: true, errors: effect } : null
  const nature = natureOf(effect.kind)
  if (nature === 'stop' || nature === 'pause') {
    if (leaderStruck(effect) >= 0) return null
    return stopOf(effect.kind, nodesStruck(scenario, effect, nodesOfDomain))
  }
  const hits = nature === 'cut' || losesAll(effect) ? messagesHit(effect, nodesOfDomain) : null
  const oneWay = 'from' in effect && !('both' in effect && effect.both === true)
  // Two nodes can work together only if messages pass both ways.
  return hits === null ? null : { kind: 'cut', separates: (a, b) => hits(a, b) || hits(b, a), oneWay }
}

/** Whether a kind of fault keeps a node from serving while its machine stays up. */
export const sparesMachine = (kind: FaultEffect['kind']): boolean => natureOf(kind) === 'pause' || strikesProcess(kind)

export function stopOf(kind: FaultEffect['kind'], nodes: readonly number[]): Effect {
  const pause = sparesMachine(kind)
  return { kind: 'stop', nodes, pause, ...(pause && natureOf(kind) === 'stop' && { ends: true }) }
}

export const losesAll = (effect: FaultEffect): boolean => effect.kind === 'loss' && effect.loss === 1
