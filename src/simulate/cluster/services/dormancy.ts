/** Warm and cold standby: the nodes of a member age more slowly while it is neither the primary nor being promoted. */
import { traitsFor } from '../../../algorithms/protocols/index.js'
import { nodesByMember, type Scenario } from '../../../scenario/index.js'
import { lifeLeft, setAgeingSpeed, speedOf } from '../faults/ageing.js'
import type { MemberIndex, NodeIndex, ServiceIndex, SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'

export interface DormancyPlan {
  /** For each service, the nodes to which its `dormancy` applies. */
  readonly nodes: readonly (readonly NodeIndex[])[]
  /** For each node, these services, with their members that it belongs to. */
  readonly roles: readonly (readonly { readonly s: ServiceIndex; readonly members: readonly MemberIndex[] }[])[]
}

export function dormancyOf({ services, nodes }: Scenario): DormancyPlan {
  const roles = nodes.map((): DormancyPlan['roles'][number][number][] => [])
  const ofServices = services.map(({ dormancy }, s) => {
    if (dormancy === undefined) return []
    const places = nodesByMember(services, s).flatMap((own, m) => own.map(n => ({ n, m })))
    const byNode = Map.groupBy(places, ({ n }) => n)
    for (const [n, own] of byNode) roles[n].push({ s, members: own.map(({ m }) => m) })
    return [...byNode.keys()]
  })
  return { nodes: ofServices, roles }
}

/** Sets the speeds of a standby's nodes by its present roles. In a standby inside another one, the lower speed holds. */
export function updateDormancy(world: World, standby: ServiceIndex): void {
  const { nodes, roles } = world.plan.dormancy!
  const { services } = world.plan.scenario
  for (const n of nodes[standby]) {
    let speed = 1
    for (const { s, members } of roles[n])
      if (!members.some(m => isActive(world, s, m))) speed = Math.min(speed, services[s].dormancy!)
    setAgeingSpeed(world, n, speed)
  }
}

function isActive({ plan, state }: World, s: ServiceIndex, m: MemberIndex): boolean {
  const { standby } = state.services[s]
  if (standby !== undefined) return standby.active === m
  const { status } = state.processes[plan.firstProcess[s] + m]
  return status !== null && traitsFor(plan.scenario.services[s].redundancy)!.roles.leading.includes(status.role)
}

/**
 * Adds the earliest times at which dormant nodes could fail, which is if they were promoted now. A standby between nodes
 * needs none for itself, because its roles do not change while it skips time.
 */
export function findWakeUps(
  world: World,
  group: { readonly kind: string; readonly index: number; readonly sources: readonly SourceIndex[] },
  at: number[],
): void {
  const { dormancy, sources } = world.plan
  if (dormancy === undefined) return
  const own = group.kind === 'service' ? group.index : -1
  for (const source of group.sources) {
    const { stage } = world.state.sources[source]
    if (speedOf(world, source) === 1 || (stage !== 'ageing' && stage !== 'suspended')) continue
    if (dormancy.roles[sources[source].node].some(({ s }) => s !== own))
      at.push(Math.round(world.now + lifeLeft(world, source)))
  }
}
