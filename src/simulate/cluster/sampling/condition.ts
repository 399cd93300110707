/** Describes the state of the cluster. Whatever the words leave out varies among the simulations of one condition. */
import { byText } from '../../../base/numerics/index.js'
import { inPercent } from '../../../base/units/index.js'
import { ascending, type ClusterCondition } from '../../tallies/index.js'
import type { Source } from '../faults/source.js'
import { hasFault } from '../faults/state.js'
import { nodeOf } from '../fleet/placement.js'
import { failingShare } from '../services/partial-outages.js'
import { causesOfOutage } from '../traffic/failover-causes.js'
import { faultsAffecting } from '../traffic/member-faults.js'
import type { ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { planOf, stateOf } from './state.js'

/** With more services, the pairs of them that lack a member are too many to simulate each. */
const FEW_SERVICES = 4

interface Words {
  readonly grave: string[]
  readonly mild: string[]
  harm: number
}

export function describeCondition(world: World): ClusterCondition {
  const { services } = planOf(world)
  const { order } = stateOf(world)
  const words: Words = { grave: order === '' ? [] : [`after ${order}`], mild: [], harm: 0 }
  describeFaults(world, words)
  const crashedKinds = words.mild.length
  let touchesCache = false
  for (const s of services) {
    const before = words.grave.length + words.mild.length
    describeService(world, s, words)
    touchesCache ||=
      world.plan.scenario.services[s].cache !== undefined && words.grave.length + words.mild.length > before
  }
  const isMixed = services.length > FEW_SERVICES && crashedKinds > 1 && words.grave.length === 0
  // Mixed conditions count as one, which must hold for each of them.
  if (isMixed) touchesCache = services.some(s => world.plan.scenario.services[s].cache !== undefined)
  return {
    grave: words.grave,
    mild: isMixed ? [`crashes of ${crashedKinds} kinds`] : words.mild,
    isMixed,
    isOutage: services.some(s => !world.state.services[s].up),
    harm: words.harm,
    ...(touchesCache && { touchesCache }),
  }
}

/** Whether a fault can reach a request. What it does to a dependency shows in the services that need that. */
export const reachesRequests = (world: World, { services, link }: Source): boolean =>
  link !== null || services.some(s => planOf(world).isCalled[s])

/** The causes of an outage of a service with requests, or else all faults that requests may meet. */
export function findSuspects(world: World): readonly number[] {
  const { services } = planOf(world)
  const { sources } = world.plan
  const down = services.filter(s => !world.state.services[s].up)
  if (down.length > 0) return ascending(down.flatMap(s => causesOfOutage(world, s).flat()).map(({ cause }) => cause))
  const active = [...sources.keys()].filter(s => hasFault(world.state.sources[s]) && reachesRequests(world, sources[s]))
  const failing = services.flatMap(s => world.state.services[s].partial?.failing ?? [])
  return ascending([...active, ...failing.map(({ cause }) => cause)])
}

function describeFaults(world: World, words: Words): void {
  const { sources } = world.plan
  const active = new Map<string, { count: number; readonly isMild: boolean }>()
  for (let s = 0; s < sources.length; s++) {
    if (!hasFault(world.state.sources[s]) || !reachesRequests(world, sources[s])) continue
    const kind = planOf(world).kinds[s]
    if (!active.has(kind)) active.set(kind, { count: 0, isMild: isCrashOfNode(sources[s]) })
    active.get(kind)!.count++
  }
  for (const [kind, { count, isMild }] of [...active].sort(([a], [b]) => byText(a, b))) {
    words[isMild ? 'mild' : 'grave'].push(count === 1 ? kind : `${roughly(count)} × ${kind}`)
    if (!isMild) words.harm += 1 / (1 + world.plan.scenario.nodes.length)
  }
}

const isCrashOfNode = ({ node, effect }: Source): boolean => node >= 0 && effect.kind === 'crash'

function describeService(world: World, s: ServiceIndex, words: Words): void {
  const { id, members: nodes, pods, balancer } = world.plan.scenario.services[s]
  const { up, servingMembers, leader } = world.state.services[s]
  const failing = failingShare(world, s)
  if (failing > 0) words.grave.push(up ? `${id} fails ${inPercent(failing, 2)}%` : `${id} down`)
  if (up && leader >= 0 && leader < nodes.length && faultsAffecting(world, nodeOf(world, s, leader), -1).length > 0)
    words.grave.push(`a fault on the leader of ${id}`)

  const wanted = pods === undefined ? nodes.length : world.state.kube!.sets[pods.set].replicas
  if (pods !== undefined && wanted !== world.plan.scenario.kubernetes!.sets[pods.set].replicas)
    words.mild.push(`${id} scaled to ${wanted}`)
  let unnoticed = 0
  let drained = 0
  for (const [m, { eligible, drainedBy = -1, weightlessBy = -1 }] of world.state.pools[s].members.entries()) {
    const { serving } = world.state.nodes[nodes[m]]
    if (eligible && !serving && balancer !== null && leader < 0) unnoticed++
    if (serving && (!eligible || drainedBy >= 0 || weightlessBy >= 0)) drained++
  }
  const away = nodes.length === 0 ? 0 : Math.max(0, wanted - servingMembers) + drained
  if (away > 0) words.mild.push(`${roughly(away)} of ${id} away`)
  if (unnoticed > 0) words.grave.push(`${roughly(unnoticed)} of ${id} unnoticed`)
  words.harm += planOf(world).reach[s] * (failing + (away + unnoticed) / Math.max(1, 2 * wanted))
}

/** Rounds a count up to three binary digits, so that a large fleet has few conditions. Counts up to 8 stay as they are. */
function roughly(count: number): number {
  const step = 1 << Math.max(0, 29 - Math.clz32(count))
  return Math.ceil(count / step) * step
}
