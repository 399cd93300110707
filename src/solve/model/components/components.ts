import { type Distribution, mean } from '../../../base/distributions/index.js'
import { domainStruck, natureOf, type Scenario } from '../../../scenario/index.js'
import type { Layout } from '../structure/layout.js'
import { type NodeShares, SharesCache } from '../structure/shares-cache.js'
import { type BootsAfter, bootsOf } from './boots.js'
import type { Component, Tuning } from './component.js'
import { chained, suspended } from './cycles.js'
import { type Interruption, interruptionOf, type ModeGroup, undisturbed, withBoot } from './interruptions.js'
import { domainModes, faultModes, isStop, type Mode, nodeModes } from './modes.js'
import { componentsOfGroup, type UnassignedComponent } from './stages.js'

/** Every component of a scenario that can take a node off the network, in the order of the simulator's causes. */
export function componentsOf(
  scenario: Scenario,
  layout: Layout,
  tuning: Tuning,
  cache = new SharesCache(),
): Component[] {
  const faults = scenario.faults.map((_, f) => faultModes(scenario, layout, f, tuning).map(alone))
  const domains: DomainGroups[] = []
  const known: Known = { scenario, layout, tuning, domains, faults, cache }
  for (const d of scenario.domains.keys()) domains.push(domainGroups(known, d))
  const nodes = nodesGroups(known)
  const bootsAfter = (group: ModeGroup) => (n: number) => nodes[n].boots.get(group) as BootsAfter
  const sets = [
    ...domains.flatMap(({ groups, ageingShare }) =>
      groups.map((group, g) => componentsOfGroup(scenario, group, ageingShare[g], bootsAfter(group))),
    ),
    ...nodes.flatMap(({ sets }, n) => (scenario.nodes[n].pod?.vacant ? [] : sets)),
    ...faults.flat().map(group => componentsOfGroup(scenario, group, 1, bootsAfter(group))),
  ]
  return sets.flatMap((set, number) => {
    const probabilities = chained(set.map(component => component.unavailability))
    return set.map((component, i) => ({ ...component, set: number, probability: probabilities[i] }))
  })
}

/** A group with a single mode that only its own failures stop from ageing. */
const alone = (mode: Mode): ModeGroup => ({ modes: [mode], shares: suspended([mode.cycle], cycle => cycle.meanRepair) })

/** The data about the surroundings of a part. */
interface Known {
  readonly scenario: Scenario
  readonly layout: Layout
  readonly tuning: Tuning
  /** The outer domains before the inner ones. */
  readonly domains: readonly DomainGroups[]
  readonly faults: readonly (readonly ModeGroup[])[]
  readonly cache: SharesCache
}

interface DomainGroups {
  readonly groups: readonly ModeGroup[]
  /** For each, the share of time in which it may age. */
  readonly ageingShare: readonly number[]
}

/** A domain ages while it has no failure of any kind and all enclosing domains have power. */
function domainGroups({ scenario, layout, tuning, domains, faults }: Known, d: number): DomainGroups {
  const { agesWhileUp, always } = domainModes(scenario, layout, d, tuning)
  const free = always.map(alone)
  if (agesWhileUp.length === 0) return { groups: free, ageingShare: free.map(() => 1) }

  // It stops ageing during its other failures, during losses of power around it, and during faults that do either.
  const around = layout.domainsAround[d]
  const interruptions = [
    ...free.map(group => interruptionOf(group)),
    ...around.flatMap(o => domains[o].groups.map(group => interruptionOf(group, isStop))),
    ...scenario.faults.flatMap(({ effect }, f) => {
      const struck = domainStruck(effect)
      const power = natureOf(effect.kind) === 'stop' && around.includes(struck)
      return struck === d || power ? faults[f].map(group => interruptionOf(group)) : []
    }),
  ]

  const shares = suspended(
    agesWhileUp.map(mode => mode.cycle),
    cycle => undisturbed(cycle, interruptions),
  )
  return {
    groups: [{ modes: agesWhileUp, shares }, ...free],
    ageingShare: [allInactive(interruptions), ...free.map(() => 1)],
  }
}

const allInactive = (interruptions: readonly Interruption[]): number =>
  interruptions.reduce((product, { inactiveShare }) => product * inactiveShare, 1)

interface NodeGroups {
  readonly sets: readonly UnassignedComponent[][]
  /** Its boots after each group that stops it. */
  readonly boots: ReadonlyMap<ModeGroup, BootsAfter>
}

/** Nodes in the same place with the same failures are computed once. */
function nodesGroups(known: Known): NodeGroups[] {
  const { scenario, faults, tuning } = known
  const kinds = new Map<string, NodeGroups>()
  const numbers = new Map<object, number>()
  const numberOf = (of: object): number => {
    const number = numbers.get(of) ?? numbers.size
    numbers.set(of, number)
    return number
  }

  // The faults that stop each node.
  const struck: ModeGroup[][] = scenario.nodes.map(() => [])
  for (const group of faults.flat()) {
    const [mode] = group.modes
    if (mode.effect.kind === 'stop' && mode.effect.pause !== true)
      for (const n of new Set(mode.effect.nodes)) struck[n].push(group)
  }

  // Two nodes are alike if they have the same objects for their failures, boots and faults.
  return scenario.nodes.map((node, n) => {
    const kind = [node.group, node.domain, numberOf(node.failures), numberOf(node.boot), ...struck[n].map(numberOf)]
    const cycles = node.failures.flatMap(({ name }) => tuning.cycles?.get(`${node.id}/${name}`) ?? [])
    const key = [...kind, ...cycles.map(numberOf)].join()
    const alike = kinds.get(key)
    if (alike !== undefined) return sameFor(alike, scenario, n)
    const groups = groupsOfNode(known, n, struck[n])
    kinds.set(key, groups)
    return groups
  })
}

function groupsOfNode(
  { scenario, layout, tuning, domains, cache }: Known,
  n: number,
  struck: readonly ModeGroup[],
): NodeGroups {
  const node = scenario.nodes[n]
  const { crashes, pauses } = nodeModes(scenario, n, tuning)
  const free = crashes.always.map(alone)

  // Losses of power, faults and the node's own other crashes interrupt its ageing, and a boot follows each.
  const power = layout.domainsOfNode[n].flatMap(d => domains[d].groups.filter(({ modes }) => modes.some(isStop)))
  const interruptions = [...power, ...struck, ...free]
  const found = cache.get(sharesOf, node.boot, interruptions, crashes.agesWhileUp, pauses.agesWhileUp)
  const boots = new Map(interruptions.map((group, i) => [group, found.boots[i]]))

  // The modes of one set exclude each other.
  const plain = (group: ModeGroup, ageingShare: number): UnassignedComponent[] =>
    componentsOfGroup(scenario, group, ageingShare, null)
  return {
    boots,
    sets: [
      ...(crashes.agesWhileUp.length === 0
        ? []
        : [plain({ modes: crashes.agesWhileUp, shares: found.crashes, boot: mean(node.boot) }, found.unstruck)]),
      ...free.map(group => componentsOfGroup(scenario, group, 1, () => boots.get(group) as BootsAfter)),
      ...pauses.agesWhileUp.map((mode, i) => plain({ modes: [mode], shares: found.pauses[i] }, found.running)),
      ...pauses.always.map(mode => plain(alone(mode), 1)),
    ],
  }
}

/** The data of one node, renamed for another. */
function sameFor({ boots, sets }: NodeGroups, { nodes }: Scenario, n: number): NodeGroups {
  const { id } = nodes[n]
  const part = { kind: 'node', index: n } as const
  const own = (component: UnassignedComponent): UnassignedComponent => ({
    ...component,
    id: `${id}/${component.failure}`,
    label: `${id}: ${component.failure}`,
    part,
    effect: component.effect.kind === 'stop' ? { ...component.effect, nodes: [n] } : component.effect,
  })
  return { boots, sets: sets.map(set => set.map(own)) }
}

/** A node ages only while it runs, and not while it is down or boots. */
function sharesOf(
  boot: Distribution,
  groups: readonly ModeGroup[],
  crashes: readonly Mode[],
  pauses: readonly Mode[],
): NodeShares {
  // The boots that follow the interruptions.
  const { booted, own, after } = bootsOf(
    boot,
    groups.map(({ modes }) => ({ cycles: modes.map(mode => mode.cycle), stops: modes.map(isStop) })),
  )

  // Its own crashes age only between interruptions and boots.
  const interruptions = groups.map(group => interruptionOf(group, isStop))
  const down = suspended(
    crashes.map(mode => mode.cycle),
    cycle => booted * undisturbed(cycle, interruptions) + own,
  )

  // Its pauses age only while it is neither struck nor down by itself.
  const length = mean(boot)
  const struck = interruptions.map((interruption, i) => withBoot(interruption, length, after[i].share))
  const stops = [...struck, withBoot(interruptionOf({ modes: crashes, shares: down }), length, 0)]
  return {
    boots: after,
    crashes: down,
    pauses: pauses.map(mode => suspended([mode.cycle], cycle => undisturbed(cycle, stops))),
    unstruck: allInactive(struck),
    running: allInactive(stops),
  }
}
