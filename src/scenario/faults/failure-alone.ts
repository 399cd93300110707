/** What one failure does to a service while everything else works. */
import { isQuorum } from '../../algorithms/quorum/index.js'
import type { FaultEffect, Scenario } from '../scenario.js'
import { alwaysNeeded, needsAll, partialDependencies } from '../services/nesting.js'
import { firstQuorums } from '../services/service-quorums.js'
import { isProtocol } from '../services/service-shape.js'
import { leaderStruck, natureOf, nodesStruck } from './fault-kinds.js'
import { nodesInside } from './nodes-inside.js'

export interface FailureAlone {
  /** The share of requests that fail for as long as it lasts. */
  readonly share: number
  /** The nodes and the services that are down. */
  readonly nodes: readonly number[]
  readonly services: readonly number[]
  /** False if it may do more, as the loss of a leader does. */
  readonly isExact: boolean
}

type Share = Pick<FailureAlone, 'share' | 'isExact'>

/** Returns the cases of an effect. A shock and a fault of a leader have one for each node that they may strike. */
export function failuresAlone(
  scenario: Scenario,
  s: number,
): (effect: FaultEffect, isShock: boolean) => FailureAlone[] {
  const inside = nodesInside(scenario)
  const members = scenario.services.map(service => new Set(service.members))
  const caseOf = (effect: FaultEffect, nodes: readonly number[], isKnown: boolean): FailureAlone => {
    const known = new Map<number, Share>()
    const ofService = (index: number): Share => {
      if (known.has(index)) return known.get(index)!
      const service = scenario.services[index]
      const { redundancy, of, pods, sharding, standby } = service
      const others = (of ?? []).map(ofService)
      const size = of?.length ?? service.members.length
      const down = of
        ? others.filter(({ share }) => share === 1).length
        : nodes.filter(n => members[index].has(n)).length
      const counts = !isProtocol(redundancy) && sharding === undefined
      const quorum = down > 0 ? firstQuorums(service)?.commit : undefined
      const hasQuorum = quorum === undefined || isQuorum(quorum, m => !nodes.includes(service.members[m]))
      const isDown = !hasQuorum || size - down < (counts ? redundancy.needs : 1)
      const isSpread = !needsAll(service) && others.some(({ share }) => share > 0 && share < 1)
      const shares = others.map(({ share }) => share)
      const hard = alwaysNeeded(service).map(ofService)
      const partial = partialDependencies(service).map(({ service, share }) => {
        const below = ofService(service)
        return { ...below, share: share * below.share }
      })
      const ofAll = Math.max(
        Number(isDown),
        effect.kind === 'errors' && effect.service === index ? effect.share : 0,
        others.length === 0 ? 0 : needsAll(service) ? Math.max(...shares) : Math.min(...shares),
        ...hard.map(one => one.share),
      )
      const share = Math.max(ofAll, ...partial.map(one => one.share))
      // Several shares add up to more than the largest.
      const isSum = [ofAll, ...partial.map(one => one.share)].filter(part => part > 0).length > 1
      const isPlain =
        !isSum && (down === 0 || (counts && standby === undefined)) && !isSpread && (!pods || nodes.length === 0)
      known.set(index, {
        share,
        isExact: share === 1 || (isPlain && [...others, ...hard, ...partial].every(one => one.isExact)),
      })
      return known.get(index)!
    }
    const { share, isExact } = ofService(s)
    const services = [...known].flatMap(([index, one]) => (one.share === 1 ? [index] : []))
    return { share, nodes, services, isExact: isExact && isKnown }
  }
  return (effect, isShock) => {
    const nature = natureOf(effect.kind)
    const stops = ['stop', 'pause'].includes(nature) ? effect.kind !== 'crash-loop' : effect.kind === 'network'
    if (!stops) return [caseOf(effect, [], nature === 'errors')]
    const struck = nodesStruck(scenario, effect, inside)
    const isOne = isShock || leaderStruck(effect) >= 0
    return isOne ? struck.map(n => caseOf(effect, [n], false)) : [caseOf(effect, struck, true)]
  }
}
