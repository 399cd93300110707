import type { RunResult } from '../../../results/index.js'
import type { EmbeddedScenario } from '../../../results/report/html/index.js'
import { causeGroups, requestCauseGroups } from '../../../results/report/index.js'
import { failingOverIn, isProviderCause } from '../../../results/stored-text/index.js'
import { leadService, type Scenario, servicesNeeded } from '../../../scenario/index.js'
import { type FileSetting, type Original, settingsOf } from '../../../scenario/variants/index.js'
import { read } from './reading.js'

export interface NamedSetting extends FileSetting {
  /** The name of a setting that is likely to matter; null for the others. */
  readonly label: string | null
}

export interface SettingsRequest {
  readonly carried: EmbeddedScenario
  /** The service or workload in question; the main service if absent. */
  readonly subject?: string
  /** A run of the scenario, which has the causes. */
  readonly result?: Pick<RunResult, 'services' | 'workloads'> | null
}

const MOST_OF_PART = 3
const MOST_NAMED = 10

/** The keys that decide how long or how often a part fails, the most important first. */
const KEYS = [
  /^manual$/,
  /timeout|ttl|lease|down-after|grace-period|toleration|sync-limit/,
  /^(promotion|count|availability|for|retries)$/,
  /^(mttr|repair|probability|needs|concurrency)$/,
  /^(mtbf|mttf|share|arrivals)$/,
]

/** The settings of a scenario. Those behind the largest causes come first, and then those that the subject needs. */
export function namedSettingsOf({ carried, subject, result = null }: SettingsRequest): NamedSetting[] {
  const { scenario, original, tree } = read(carried)
  const stated = settingsOf(original, tree!)
  const all = [...stated, ...unstatedCounts(stated, original), ...everyZoneIn(stated, scenario)]
  const hasEveryZone = all.some(({ path }) => path.startsWith('zones.*.'))
  const parts = [
    'values',
    ...causesIn(result, subject).flatMap(id => partsOfCause(id, scenario)),
    ...partsNeededBy(subject, scenario),
  ]
  const named = [...new Set(parts.map(part => (hasEveryZone ? part.replace(/^zones\..*/, 'zones.*') : part)))]
    .flatMap(part => leadingSettings(all, part))
    .slice(0, MOST_NAMED)
  const others = all.filter(({ path }) => !named.some(one => one.path === path))
  return [...named, ...others.map(one => ({ ...one, label: null }))]
}

/** The ids of the causes, the largest first. */
function causesIn(result: SettingsRequest['result'], subject: string | undefined): string[] {
  const workload = result?.workloads.find(({ id }) => id === subject)
  const service = result?.services.find(({ id }) => id === (workload?.service ?? subject ?? id))
  const ofRequests = workload === undefined ? [] : requestCauseGroups(workload)
  return [...ofRequests, ...(service === undefined ? [] : causeGroups(service))].flatMap(({ ids }) => ids)
}

/** The paths of the entries of the file that a cause comes from, such as `nodes.db`. */
function partsOfCause(id: string, { nodes, domains, services, faults }: Scenario): string[] {
  const [name] = id.split('/')
  const failingOver = failingOverIn(id)
  if (failingOver !== null) return [`services.${failingOver}`, 'kubernetes']
  return [
    ...nodes.filter(node => node.id === name).map(({ group }) => `nodes.${group}`),
    ...domains.filter(({ kind, id }) => `${kind} ${id}` === name).map(({ kind, id }) => `${kind}s.${id}`),
    ...services.filter(({ id }) => isProviderCause(name, id)).map(({ id }) => `services.${id}`),
    ...faults.filter(fault => fault.id === id).map(() => `faults.${id}`),
  ]
}

function partsNeededBy(subject: string | undefined, scenario: Scenario): string[] {
  const { services, workloads, nodes } = scenario
  const workload = workloads.find(({ id }) => id === subject)
  const start =
    workload?.service ??
    (subject === undefined ? leadService(scenario) : services.findIndex(({ id }) => id === subject))
  const reached = new Set(start < 0 ? [] : [services[start]])
  for (const one of reached) for (const needed of servicesNeeded(one)) reached.add(services[needed])
  return [
    ...(workload === undefined ? [] : [`workload.${workload.id}`]),
    ...[...reached].map(({ id }) => `services.${id}`),
    'kubernetes',
    ...[...reached].flatMap(({ members }) => members.map(n => `nodes.${nodes[n].group}`)),
  ]
}

/** The settings of one part that matter most, by the keys of the file. What it states comes before the defaults. */
function leadingSettings(all: readonly FileSetting[], part: string): NamedSetting[] {
  const own = all.filter(({ path }) => path.startsWith(`${part}.`))
  if (part === 'values') return own.map(one => ({ ...one, label: one.path.slice(part.length + 1) }))
  const keyOf = ({ path }: FileSetting): string => path.slice(path.lastIndexOf('.') + 1)
  const rankOf = (one: FileSetting): number => KEYS.findIndex(keys => keys.test(keyOf(one)))
  const owner = part === 'zones.*' ? 'every zone' : part.replace(/^(zone|region|rack)s\./, '$1 ').replace(/^\w+\./, '')
  const chosen = own
    .filter(one => rankOf(one) >= 0 && (!one.isDefault || keyOf(one) === 'count' || one.path.includes('.protocol.')))
    .sort(
      (a, b) =>
        Number(a.isDefault && keyOf(a) !== 'count') - Number(b.isDefault && keyOf(b) !== 'count') ||
        rankOf(a) - rankOf(b),
    )
    .slice(0, MOST_OF_PART)
  return chosen.map(one => {
    const isAmbiguous = own.some(other => other !== one && !other.isDefault && keyOf(other) === keyOf(one))
    const key = isAmbiguous ? one.path.slice(part.length + 1) : keyOf(one)
    return { ...one, label: `${key} of ${owner}${one.isDefault ? ' (default)' : ''}` }
  })
}

/** A group without `count` has one node. */
function unstatedCounts(stated: readonly FileSetting[], { tree }: Original): FileSetting[] {
  const nodes = tree.entries.find(({ key }) => key === 'nodes')?.value
  const paths = nodes?.kind === 'map' ? nodes.entries.map(({ key }) => `nodes.${key}.count`) : []
  return paths
    .filter(path => !stated.some(one => one.path === path))
    .map(path => ({ path, value: '1', isDefault: true }))
}

/** Zones with the same MTTR have one setting together, because their shares of downtime may differ only by chance. */
function everyZoneIn(stated: readonly FileSetting[], { domains }: Scenario): FileSetting[] {
  const values = domains
    .filter(({ kind }) => kind === 'zone')
    .map(({ id }) => stated.find(({ path }) => path === `zones.${id}.mttr`)?.value)
  const [value] = values
  const areEqual = value !== undefined && values.length > 1 && values.every(one => one === value)
  return areEqual ? [{ path: 'zones.*.mttr', value, isDefault: false }] : []
}
