/** Where the chains of a question are estimates. */
import { withoutColon } from '../../../results/stored-text/index.js'
import { nodesByMember } from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import type { Model } from '../model.js'
import type { CompiledTopEvent } from '../structure/top-event.js'
import type { DependentGroup } from './group-data.js'
import { sensitiveTimes } from './insensitivity.js'
import { followedStandbys } from './parts.js'

export interface Approximations {
  /** The groups whose chains are estimates. */
  readonly groups: ReadonlySet<DependentGroup>
  /** The times that matter beyond their means. */
  readonly times: readonly string[]
  /** What else the chains lack, each as a clause. */
  readonly lacks: readonly string[]
  /** Whether the chains lack events or their times. False if only a diagram lacks their results, or a chain some states. */
  readonly lacksEvents: boolean
  /** For each node of a standby that is approximated, the lowest speed at which it ages. */
  readonly speeds: ReadonlyMap<number, number>
}

export const groupsIn = ({ components }: Model, topEvent: CompiledTopEvent): DependentGroup[] => [
  ...new Set(topEvent.components.flatMap(c => components[c].dependence?.group ?? [])),
]

/** Whether distributions or hours matter that the chains of a question do not know. */
export const isEstimate = (model: Model, topEvent: CompiledTopEvent): boolean =>
  approximationsOf(model, topEvent) !== null

/** Null if the figure is exact. */
export function approximationsOf(model: Model, topEvent: CompiledTopEvent): Approximations | null {
  if (!model.hasDependence) return null
  const { services } = model.scenario
  const asked = topEvent.components.map(c => model.components[c])

  // What the chains lack of the standbys with dormant members.
  const dormant = [...services.keys()].filter(s => {
    const nodes = services[s].dormancy === undefined ? [] : nodesByMember(services, s).flat()
    return asked.some(({ part }) => part.kind === 'node' && nodes.includes(part.index))
  })
  const ofStandbys = new Map(dormant.map(s => [services[s].id, lacksOfStandby(model, s)]))

  // What they lack of each group: events, size, or the shape of a distribution.
  const each = groupsIn(model, topEvent).map(group => {
    const events = [
      ...lacksOfGroup(model, group),
      ...group.group.standbys.flatMap(({ id }) => ofStandbys.get(id) ?? []),
    ]
    const lacks = [
      ...events,
      ...(group.solved.isRough ? ['the exact Markov chain is too large'] : []),
      ...(topEvent.ignoresGroups ? [topEvent.hasShards ? WITH_SHARDS : TOO_LARGE] : []),
    ]
    return { group, events, lacks, times: sensitiveTimes(group.group) }
  })
  const approximated = each.filter(({ lacks, times }) => lacks.length + times.length > 0)
  const lacks = [...new Set([...approximated.flatMap(one => one.lacks), ...[...ofStandbys.values()].flat()])]
  if (approximated.length + lacks.length === 0) return null

  // The nodes of an approximated standby may age as slowly as their dormancy says.
  const inGroups = new Set(approximated.flatMap(({ group }) => group.group.standbys.map(({ id }) => id)))
  const speeds = new Map<number, number>()
  for (const s of dormant) {
    const { id, dormancy } = services[s]
    if (!inGroups.has(id) && ofStandbys.get(id)!.length === 0) continue
    for (const n of nodesByMember(services, s).flat()) speeds.set(n, Math.min(dormancy!, speeds.get(n) ?? 1))
  }

  const times = [...new Set(approximated.flatMap(one => one.times))]
  const lacksEvents = [...each.map(({ events }) => events), ...ofStandbys.values()].some(({ length }) => length > 0)
  return { groups: new Set(approximated.map(({ group }) => group)), times, lacks, lacksEvents, speeds }
}

const WITH_SHARDS = 'shards are counted as if their nodes were down independently'
const TOO_LARGE = 'the diagram is too large to count which parts are down together'

/** The parts that fail at times of their own, and so not at random. */
export const timedParts = ({ periodic }: Model, { classes }: DependentGroup): string[] =>
  classes.flat().flatMap(({ modes }) => modes.flatMap(({ id, family }) => (periodic.has(id) ? [family] : [])))

function lacksOfGroup(model: Model, group: DependentGroup): string[] {
  const { otherJobs } = group
  const hasOthers = ({ classes, elect }: DependentGroup['group']['standbys'][number]): boolean =>
    classes.length > 2 && !['order', 'random'].includes(elect)
  return [
    ...otherJobs.map(({ id }) => `the queue lacks the work for ${id}`),
    ...group.group.crews.filter(({ onCall }) => onCall).map(({ id }) => `${id} responds by the hour`),
    ...timedParts(model, group).map(family => `${withoutColon(family)} does not fail at random times`),
    ...group.group.standbys.filter(hasOthers).map(({ id }) => `the members of ${id} are assumed to take over in order`),
    ...group.group.standbys.filter(one => one.isPartial).map(({ id }) => `a member of ${id} never fails by itself`),
  ]
}

/** The chain of a standby has only the members' own failures, and each member as one part. */
function lacksOfStandby({ scenario, components }: Model, s: number): string[] {
  const { services } = scenario
  const { id, of = [] } = services[s]
  if (!followedStandbys(scenario).includes(s)) return [`the members of ${id} are assumed to age at full speed`]
  const nodes = nodesByMember(services, s).flat()
  const strikesSome = ({ effect, dependence, shock }: Component): boolean => {
    if (dependence?.part.member?.standby === s || shock !== undefined) return false
    if (effect.kind === 'stop' && of.includes(effect.errors?.service ?? -1)) return true
    const struck = nodes.filter(n => (effect.kind === 'stop' ? effect.nodes.includes(n) : effect.separates(-1, n)))
    return struck.length > 0 && struck.length < nodes.length
  }
  if (nodes.some(n => scenario.nodes[n].failures.some(({ warning }) => warning !== undefined)))
    return [`warnings also wake the members of ${id}`]
  const hasOthers = components.some(strikesSome) || of.some(member => services[member].dependsOn.length > 0)
  return hasOthers ? [`other failures also wake the members of ${id}`] : []
}
