/**
 * A trial keeps its random placement. Faults that strike often may take a shard down only in a few trials, and then
 * many times. So it is the number of those trials that says whether a run has seen them. The general rule cannot do
 * that, because it counts faults.
 *
 * If a share q of the placements is vulnerable to some faults, n trials have n q occasions to see the outage. Until
 * those are ten, its mean downtime over all placements counts: by formula for random faults, and as q times their time
 * for scheduled ones. For example, one shard lives on one of the 1,770 pairs of 60 nodes, and a scheduled fault takes
 * two nodes down for half of a trial. Then q = 1 / 1,770, and the bound of 0.5 q = 0.028% counts until 17,700 trials.
 */
import { mean } from '../../../base/distributions/index.js'
import { sum, sweep } from '../../../base/numerics/index.js'
import { natureOf } from '../../../scenario/index.js'
import { IndependentMembers } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { repairWithResponse } from './fault-timings.js'
import { boundUnseenCause, type MissedCause, outageKindsOf } from './missed.js'

/** The share of placements in which a shard is down without some nodes. */
type VulnerableShare = (nodes: Iterable<number>) => number

/** From this share of placements on, every run has some. */
const NEARLY_ALL = 0.99

function vulnerableSharesOf({ scenario }: Plan, services: readonly number[]): VulnerableShare[] {
  return services.flatMap(s => {
    const service = scenario.services[s]
    if (service.sharding === undefined || service.sharding.copysets !== undefined) return []
    const shards = new IndependentMembers(service, 'any')
    const places = new Map(service.members.map((n, m) => [n, m]))
    return nodes => shards.without(new Set([...nodes].flatMap(n => places.get(n) ?? [])))
  })
}

/** The causes of the outages of these services, as often as their placements let trials show them. */
export function withPlacements(plan: Plan, services: readonly number[], causes: MissedCause[]): MissedCause[] {
  const all = vulnerableSharesOf(plan, services)
  if (all.length === 0) return causes
  const kinds = outageKindsOf(plan)
  const partOf = plan.sources.map(({ id }) => kinds.partKind(id) ?? -1)
  const limited = causes.map(cause => {
    const struck = plan.sources.flatMap(({ nodes }, f) => (cause.parts.includes(partOf[f]) ? [nodes] : []))
    // Of several sharded services, the one that is vulnerable least often needs the most trials.
    const rare = all
      .map(vulnerableShare => shareFor(struck, vulnerableShare))
      .filter(share => share > 0 && share < NEARLY_ALL)
    return { ...cause, perTrial: Math.min(cause.perTrial, ...rare) }
  })
  const losses = scheduledLosses(plan)
  return [...limited, ...all.flatMap(vulnerableShare => ofSchedule(plan, losses, vulnerableShare))]
}

/** Only this many of the faults that strike several nodes are evaluated, and their mean stands for the others. */
const SAMPLE = 10

/**
 * The share of placements in which some faults can take a shard down. It is summed over the faults of several nodes,
 * each taken together with all faults of single nodes. If that gives no positive share, all faults are taken at once.
 *
 * A share that is too high would trust too few trials. So equal sets of nodes count once, sets that overlap are
 * discounted, and the share for all nodes at once caps the sum.
 */
function shareFor(struck: readonly (readonly number[])[], vulnerableShare: VulnerableShare): number {
  const single = struck.filter(nodes => nodes.length === 1).flat()
  const shared = [...new Map(struck.filter(nodes => nodes.length > 1).map(nodes => [keyOfSet(nodes), nodes])).values()]
  const sample = shared.slice(0, SAMPLE).map(nodes => vulnerableShare([...single, ...nodes]))
  const ofAll = Math.max(...sample, (sum(sample) * shared.length) / sample.length / mostSetsPerNode(shared))
  return Math.min(ofAll || 1, vulnerableShare(struck.flat()))
}

/**
 * The most sets that contain one node. At most so many contain all replicas of a shard, so a sum over the sets counts its
 * placement no more often. For a shard that a part of its replicas takes down, this is a heuristic.
 */
function mostSetsPerNode(sets: readonly (readonly number[])[]): number {
  const ofNodes = Map.groupBy(
    sets.flatMap(nodes => [...new Set(nodes)]),
    node => node,
  )
  return [...ofNodes.values()].reduce((most, { length }) => Math.max(most, length), 1)
}

const keyOfSet = (nodes: readonly number[]): string => [...new Set(nodes)].sort((a, b) => a - b).join()

/** Nodes that are down together by the schedule, how often in a trial, and for how long in all. */
interface ScheduledLoss {
  readonly nodes: readonly number[]
  count: number
  time: number
  longest: number
}

function ofSchedule(
  { scenario: { horizon } }: Plan,
  losses: readonly ScheduledLoss[],
  vulnerableShare: VulnerableShare,
): MissedCause[] {
  const rare = losses
    .map(loss => ({ ...loss, share: vulnerableShare(loss.nodes) }))
    .filter(({ share }) => share > 0 && share < NEARLY_ALL)
  if (rare.length === 0) return []
  const inTrial = (of: 'count' | 'time'): number => sum(rare.map(loss => loss.share * loss[of])) / horizon
  const trials = { rate: inTrial('count'), share: Math.min(1, inTrial('time')) }
  // A trial counts as one occasion if it is down for as long as the longest loss, and as a fraction if for less.
  const mostTime = rare.reduce((most, { time }) => Math.max(most, time), 0)
  const ofEach = rare.map(({ share, time }) => (share * time) / mostTime)
  const ofAll = sum(ofEach) / mostSetsPerNode(rare.map(({ nodes }) => nodes))
  const occasions = ofEach.reduce((most, one) => Math.max(most, one), ofAll)
  const longest = rare.reduce((most, loss) => Math.max(most, loss.longest), 0)
  const figures = { trials, longRun: trials, begun: Math.min(1, occasions), ended: 0, longest, assumed: 0 }
  return boundUnseenCause({
    label: 'scheduled faults on the replicas of one shard',
    events: 1,
    exact: false,
    parts: [],
    ...figures,
  })
}

function scheduledLosses({ sources, scenario }: Plan): ScheduledLoss[] {
  const { horizon, restarts = [], services } = scenario
  const losses = new Map<string, ScheduledLoss>()
  const add = (nodes: readonly number[], count: number, time: number): void => {
    // Losses of the same nodes find the same placements vulnerable, whichever faults cause them.
    const key = keyOfSet(nodes)
    if (!losses.has(key)) losses.set(key, { nodes, count: 0, time: 0, longest: 0 })
    if (count > 0) losses.get(key)!.longest = Math.max(losses.get(key)!.longest, time / count)
    losses.get(key)!.count += count
    losses.get(key)!.time += time
  }
  const due = sources.flatMap(({ times, effect, link }, f) => {
    if (!['stop', 'pause'].includes(natureOf(effect.kind)) && link?.loss !== 1) return []
    const length = sum(repairWithResponse(scenario, sources[f]).map(mean))
    return times.flatMap(at => (at < horizon ? [{ of: f, from: at, to: Math.min(horizon, at + length) }] : []))
  })
  for (const { active, length } of sweep(due)) {
    add(
      active.flatMap(f => sources[f].nodes),
      1,
      length,
    )
  }
  for (const { service, members, atOnce, down, times } of restarts) {
    for (let first = 0; first < members.length; first += atOnce) {
      const nodes = members.slice(first, first + atOnce).map(m => services[service].members[m])
      add(nodes, times.length, times.length * mean(down))
    }
  }
  return [...losses.values()].filter(({ time }) => time > 0)
}
