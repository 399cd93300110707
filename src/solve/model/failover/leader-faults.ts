import { isQuorum } from '../../../algorithms/quorum/index.js'
import { mean } from '../../../base/distributions/index.js'
import { firstQuorums, leaderStruck, natureOf, type Scenario, type Service, thinned } from '../../../scenario/index.js'
import type { Component, Effect } from '../components/component.js'
import { componentsNear } from '../components/components-by-node.js'
import { cycleOf, type ModeCycle } from '../components/cycles.js'

/** What one component does to a service with a leader. */
export interface LeaderFault {
  readonly label: string
  /**
   * `stop`: members stop. `isolate`: they lose the clients and all other members. `clients`: they lose only the clients,
   * so no member suspects them. `partial`: any other cut between members. `alarm`: a false alarm.
   */
  readonly kind: 'stop' | 'isolate' | 'clients' | 'partial' | 'alarm'
  /** The members that it strikes, by their places; null for the one that leads. */
  readonly members: ReadonlySet<number> | null
  /** Whether the others cannot serve, so that the structure function counts its whole length. */
  readonly isFatal: boolean
  /** Strikes per microsecond in which it is inactive. */
  readonly rate: number
  /** Share of time in which it is active. */
  readonly share: number
  readonly meanDown: number
  /** E[min(length, t)]. */
  readonly within: (t: number) => number
  readonly component?: Component
  /** The shares of strikes that are announced and that need no failover, and the mean lead and downtime of a warning. */
  readonly warning?: {
    readonly share: number
    readonly prevented: number
    readonly lead: number
    readonly length: number
  }
}

/** The components that stop members of a service or cut their links. Pauses are left out. */
export function faultsOnMembers(
  service: Service,
  candidates: readonly number[],
  all: readonly Component[],
): LeaderFault[] {
  const quorums = firstQuorums(service)
  return componentsNear(all, service.members)
    .map(c => all[c])
    .flatMap((component): LeaderFault[] => {
      const { label, effect, rate, unavailability: share, meanDown, cycle, shock } = component
      const found = rate === 0 || shock !== undefined ? null : reachOf(service.members, effect)
      if (found === null) return []
      const isSpared = (m: number): boolean => !found.members.has(m)
      const hasQuorum = found.kind === 'clients' || quorums === null || isQuorum(quorums.elect, isSpared)
      const isFatal = !(hasQuorum && candidates.some(isSpared))
      const within = withBoot(cycle, meanDown)
      // A member is not dormant while it leads.
      const activeRate = rate * (component.dependence?.slowedBy ?? 1)
      return [{ label, ...found, isFatal, rate: activeRate / (1 - share), share, meanDown, within, component }]
    })
}

/** The faults in the file that stop the current leader of service `s`. */
export function faultsOnLeader({ faults }: Scenario, s: number): LeaderFault[] {
  return faults.flatMap(({ id: label, when, effect, duration, probability }): LeaderFault[] => {
    if (when.kind !== 'law' || natureOf(effect.kind) !== 'stop' || leaderStruck(effect) !== s) return []
    const life = thinned(when.law, probability)
    const rate = 1 / (mean(life) + mean(duration))
    const meanDown = mean(duration)
    const within = cycleOf(life, [duration], { up: 1, down: 1 }).repairWithin
    return rate === 0 ? [] : [{ label, kind: 'stop', members: null, isFatal: false, rate, share: 0, meanDown, within }]
  })
}

/** E[min(length, t)] of a repair with the boot after it. */
export function withBoot(cycle: ModeCycle | undefined, meanDown: number): LeaderFault['within'] {
  if (cycle === undefined || meanDown === Infinity) return t => Math.min(t, meanDown)
  const boot = meanDown - cycle.meanRepair
  return t => Math.min(t, boot) + cycle.repairWithin(Math.max(0, t - boot))
}

function reachOf(nodes: readonly number[], effect: Effect): { kind: LeaderFault['kind']; members: Set<number> } | null {
  const places = nodes.map((_, m) => m)
  if (effect.kind === 'stop') {
    const stopped = places.filter(m => effect.nodes.includes(nodes[m]))
    const isPause = effect.pause === true && effect.ends !== true
    return stopped.length === 0 || isPause ? null : { kind: 'stop', members: new Set(stopped) }
  }
  const members = new Set(places.filter(m => effect.separates(-1, nodes[m])))
  const pairs = places.flatMap(a =>
    places.slice(a + 1).map(b => ({ a, b, isCut: effect.separates(nodes[a], nodes[b]) })),
  )
  if (!pairs.some(({ isCut }) => isCut)) return members.size === 0 ? null : { kind: 'clients', members }
  // Links among the members that are cut off make no difference.
  const isClean = pairs.every(({ a, b, isCut }) =>
    members.has(a) === members.has(b) ? members.has(a) || !isCut : isCut,
  )
  return { kind: isClean && effect.oneWay !== true ? 'isolate' : 'partial', members }
}
