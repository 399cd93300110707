import type { EmbeddedScenario } from '../../../results/report/html/index.js'
import { readLabel } from '../../../results/stored-text/index.js'
import { leadService, type Scenario, servicesNeeded } from '../../../scenario/index.js'
import { type Original, type PathSetting, settingsOf } from '../../../scenario/variants/index.js'
import { read } from './reading.js'

export interface NamedSetting extends PathSetting {
  /** The name of a setting that is likely to matter; null for the others. */
  readonly label: string | null
}

export interface SettingsRequest {
  readonly carried: EmbeddedScenario
  /** The service in question; the main one if absent. */
  readonly service?: string
  /** The labels of the causes of its downtime, the largest first. */
  readonly causes?: readonly string[]
}

const MOST_WAITS = 3
const MOST_NAMED = 8

/** Keys that decide how long a failover takes. */
const WAIT = /timeout|ttl|lease|promotion|down-after|grace-period|toleration|sync-limit/

const EVERY_ZONE = 'zones.*.mttr'

type Labelled = readonly [path: string, label: string]

/** The settings of a scenario. The few that are likely to matter to the service come first. */
export function namedSettingsOf({ carried, service, causes = [] }: SettingsRequest): NamedSetting[] {
  const { scenario, original, tree } = read(carried)
  const stated = settingsOf(original, tree!)
  const everyZone = everyZoneIn(stated, scenario)
  const all = [...withCounts(stated, original), ...everyZone]
  const start = service === undefined ? leadService(scenario) : scenario.services.findIndex(({ id }) => id === service)
  const reached = new Set(start < 0 ? [] : [scenario.services[start]])
  for (const one of reached) for (const needed of servicesNeeded(one)) reached.add(scenario.services[needed])
  const ids = [...reached].map(({ id }) => id)
  const members = [...reached].flatMap(one => one.members)
  const wanted: Labelled[] = [
    ...all.flatMap(({ path }): Labelled[] =>
      /^values\.[^.]+$/.test(path) ? [[path, path.replace('values.', '')]] : [],
    ),
    ...waitsOf(all, ids).slice(0, MOST_WAITS),
    ...partsOf(scenario, members, causes, everyZone.length > 0),
    ...[...reached].map(
      ({ id, of }): Labelled => [`services.${id}.needs`, `the ${of ? 'services' : 'nodes'} that ${id} needs`],
    ),
  ]
  const named = [...new Map(wanted)]
    .flatMap(([path, label]) => all.filter(one => one.path === path).map(one => ({ ...one, label })))
    .slice(0, MOST_NAMED)
  const others = all.filter(({ path }) => !named.some(one => one.path === path))
  return [...named, ...others.map(one => ({ ...one, label: null }))]
}

/** A group without `count` has one node. */
function withCounts(stated: readonly PathSetting[], { tree }: Original): PathSetting[] {
  const nodes = tree.entries.find(({ key }) => key === 'nodes')?.value
  const paths = nodes?.kind === 'map' ? nodes.entries.map(({ key }) => `nodes.${key}.count`) : []
  const missing = paths.filter(path => !stated.some(one => one.path === path))
  return [...stated, ...missing.map(path => ({ path, value: '1' }))]
}

/** Zones with the same MTTR have one setting together, because their shares of downtime may differ only by chance. */
function everyZoneIn(stated: readonly PathSetting[], { domains }: Scenario): PathSetting[] {
  const values = domains
    .filter(({ kind }) => kind === 'zone')
    .map(({ id }) => stated.find(({ path }) => path === `zones.${id}.mttr`)?.value)
  const [value] = values
  return value !== undefined && values.length > 1 && values.every(one => one === value)
    ? [{ path: EVERY_ZONE, value }]
    : []
}

function waitsOf(all: readonly PathSetting[], services: readonly string[]): Labelled[] {
  const under = (prefix: string, owner: string): Labelled[] =>
    all.flatMap(({ path }): Labelled[] => {
      const key = path.slice(path.lastIndexOf('.') + 1)
      return path.startsWith(prefix) && WAIT.test(key) ? [[path, `${key} of ${owner}`]] : []
    })
  return [...services.flatMap(id => under(`services.${id}.`, id)), ...under('kubernetes.', 'Kubernetes')]
}

/** Numbers and repair times of the groups and zones of these nodes, by their rank among the causes, and then by size. */
function partsOf(
  { nodes, domains }: Scenario,
  members: readonly number[],
  causes: readonly string[],
  hasWildcard: boolean,
): Labelled[] {
  const rankOf = (names: readonly string[]): number => {
    const rank = causes.findIndex(label => names.includes(readLabel(label)?.part ?? ''))
    return rank < 0 ? causes.length + names.length : rank
  }
  const groups = [...new Set(members.map(n => nodes[n].group))].map(group => ({
    rank: rankOf(nodes.filter(node => node.group === group).map(({ id }) => id)),
    settings: [
      [`nodes.${group}.count`, `the number of ${group} nodes`],
      [`nodes.${group}.mttr`, `the MTTR of ${group}`],
    ] satisfies Labelled[],
  }))
  const isCause = ({ rank }: { readonly rank: number }): boolean => rank < causes.length
  const zones = domains.map(({ id, kind }) => ({
    rank: rankOf([`${kind} ${id}`]),
    settings: [
      hasWildcard && kind === 'zone'
        ? [EVERY_ZONE, 'the MTTR of every zone']
        : [`${kind}s.${id}.mttr`, `the MTTR of ${kind} ${id}`],
    ] satisfies Labelled[],
  }))
  return [...groups, ...zones.filter(isCause)]
    .sort((a, b) => a.rank - b.rank)
    .flatMap(({ settings }): Labelled[] => settings)
}
