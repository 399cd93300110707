/** The figures of a service that follow from its load and its links, kept for all trials of a plan. */
import type { Distribution } from '../../../base/distributions/index.js'
import { type RoundTrip, readSharesOf, SteadyRates, writeSharesOf } from '../../../scenario/consistency/index.js'
import { replicationOf } from '../../../scenario/index.js'
import { delayingFaults, linkFault } from '../network/cuts.js'
import { classBetween } from '../network/links.js'
import type { NodeIndex, ServiceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import type { World } from '../world/world.js'

export interface LoadRates {
  readonly steady: SteadyRates
  /** By class of keys, its share of the writes, and of the reads of each load. */
  readonly ofWrites: readonly number[]
  readonly ofReads: readonly (readonly number[])[]
  /** By member. Those of one kind have the same links and disks. */
  readonly kinds: readonly number[]
  readonly mayErase: boolean
}

const known = new WeakMap<Plan, LoadRates[]>()

export function loadRatesOf({ plan }: World, s: ServiceIndex): LoadRates {
  if (!known.has(plan)) known.set(plan, [])
  return (known.get(plan)![s] ??= newRates(plan, s))
}

function newRates({ scenario, sources }: Plan, s: ServiceIndex): LoadRates {
  const steady = new SteadyRates(scenario, s)
  const ofReads = replicationOf(scenario.services[s]).load.map((_, l) => readSharesOf(steady.classes, l))
  const nodes = scenario.services[s].members.map(n => scenario.nodes[n])
  const names = nodes.map(({ domain, disk }) => `${domain} ${steady.wayOf([disk.sync])}`)
  const numbers = new Map([...new Set(names)].map((name, kind) => [name, kind]))
  const kinds = names.map(name => numbers.get(name)!)
  const mayErase = sources.some(({ erases, services }) => erases && services.includes(s))
  return { steady, ofWrites: writeSharesOf(steady.classes), ofReads, kinds, mayErase }
}

/** The delays from one node to another and back, as they are now. A replica confirms a write when it is on its disk. */
export function tripBetween(world: World, steady: SteadyRates, from: NodeIndex, to: NodeIndex): RoundTrip {
  const { network, nodes } = world.plan.scenario
  const { latency } = network.classes[classBetween(world.plan, from, to)]
  const added = (a: NodeIndex, b: NodeIndex): Distribution[] =>
    delayingFaults(world, a, b).map(f => linkFault(world, f).delay!)
  return [steady.wayOf([latency, ...added(from, to)]), steady.wayOf([nodes[to].disk.sync, latency, ...added(to, from)])]
}
