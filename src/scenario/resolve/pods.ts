import { say } from '../../base/diagnostics/index.js'
import { constant, mean } from '../../base/distributions/index.js'
import { repairOf } from '../language/failures.js'
import type { KubernetesEntry, PodSetEntry } from '../language/kubernetes.js'
import type { Root } from '../language/root.js'
import type { ClusterNode, FailureMode } from '../scenario.js'
import type { PodSet, Probe } from '../services/kubernetes.js'
import type { Named } from '../shape/collection.js'
import { type Reading, report } from '../shape/reading.js'
import { membersOf, type NameIndex } from './context.js'
import { clients } from './nodes.js'
import { type Machines, placeFirstPods, schedulingOf } from './scheduling.js'

type SetEntry = Named<PodSetEntry> & Pick<PodSet, 'kind'>

export const mostSlots = 5_000

/** All sets of pods, in the order of `Kubernetes.sets`. */
export function setEntries({ kubernetes }: Root): SetEntry[] {
  const of = (kind: PodSet['kind'], entries: readonly Named<PodSetEntry>[] = []) =>
    entries.map((entry): SetEntry => ({ ...entry, kind }))
  return [
    ...of('deployment', kubernetes?.deployments),
    ...of('replica-set', kubernetes?.['replica-sets']),
    ...of('stateful-set', kubernetes?.['stateful-sets']),
  ]
}

interface WithPods {
  readonly nodes: readonly ClusterNode[]
  readonly names: NameIndex
  readonly sets: readonly PodSet[]
}

/** Adds the slots of all sets to the nodes, each set as a group. */
export function withPods(root: Root, { machines, domains }: Machines, known: NameIndex, reading: Reading): WithPods {
  const { kubernetes } = root
  if (kubernetes === null) return { nodes: machines, names: known, sets: [] }
  const nodes = [...machines]
  const ids = new Map(known.nodes)
  const groups = new Map(known.groups)
  const brokenGroups = new Set(known.brokenGroups)
  const machineIds = machines.map(({ id }) => id)
  const cluster = { machines, domains, loads: machines.map(() => 0), maxPods: kubernetes['max-pods'] }
  const sets = setEntries(root).map(entry => {
    const { name, namePlace, value } = entry
    const claim = (id: string): void => {
      if (groups.has(id) || ids.has(id) || id === clients)
        report(reading, 'S206', namePlace, say`the name ${id} is already in use`)
    }
    const hosts = membersOf(reading, known, value.on, machineIds) ?? []
    const slots: number[] = []
    const count = slotsFor(entry, root)
    const isTooMany = nodes.length - machines.length + count > mostSlots
    if (isTooMany) report(reading, 'S204', namePlace, say`this needs room for more than ${mostSlots} pods`)
    claim(name)
    groups.set(name, slots)
    const isBroken = isTooMany || hosts.length === 0 || reading.broken.has(value)
    const set = { ...setOf(entry, hosts, slots), ...(!isBroken && schedulingOf(value, hosts, cluster, reading)) }
    if (isBroken) {
      brokenGroups.add(name)
    } else {
      const homes = placeFirstPods(entry, set, cluster, reading)
      const common = commonOf(entry, kubernetes, reading)
      for (let i = 0; i < count; i++) {
        const id = `${name}-${i + 1}`
        const home = homes[i] ?? hosts[i % hosts.length]
        claim(id)
        ids.set(id, nodes.length)
        slots.push(nodes.length)
        const disk = { ...machines[home].disk, stallEvery: null }
        // After a leading spread, V8 would give each slot a hidden class of its own.
        nodes.push(Object.assign({}, machines[home], common, { id, disk, pod: { home, vacant: i >= value.replicas } }))
      }
    }
    return set
  })
  return { nodes, names: { ...known, nodes: ids, groups, brokenGroups }, sets }
}

/** A pod that terminates keeps its slot while its successor starts, except in a StatefulSet. */
function slotsFor({ name, value, kind }: SetEntry, { operations }: Root): number {
  const most = operations
    .flatMap(operation => operation.value.scale ?? [])
    .reduce((size, one) => (one.name === name ? Math.max(size, one.value) : size), value.replicas)
  return kind === 'stateful-set' ? most : 2 * Math.max(most, value.autoscaler?.value['max-replicas'] ?? 0)
}

function commonOf({ name, value }: SetEntry, kubernetes: KubernetesEntry, reading: Reading): Partial<ClusterNode> {
  const failures = value.failures.map(({ name, namePlace, value: mode }): FailureMode => {
    if (!(mean(mode.mtbf) >= 1))
      report(reading, 'S107', namePlace, say`the mean up time of ${name} must be at least a microsecond`)
    const repair = repairOf({ mttr: { value: mode.for, place: namePlace }, repair: null })
    return { name, lifetime: mode.mtbf, repair, effect: mode.effect, factor: 1, aging: 'while-up' }
  })
  const { start, shutdown, 'termination-grace-period': grace } = value
  return {
    group: name,
    domain: -1,
    failures,
    boot: constant(0),
    process: { start, shutdown, grace, supervisor: kubernetes['back-off'] },
  }
}

function setOf({ name, value, kind }: SetEntry, hosts: readonly number[], slots: readonly number[]): PodSet {
  const { 'max-surge': surge, 'max-unavailable': unavailable } = value
  const budget = value['disruption-budget']?.value
  const amount = budget?.['min-available'] ?? budget?.['max-unavailable']
  const scaler = value.autoscaler?.value
  const startup = probeOf(value['startup-probe'])
  return {
    id: name,
    kind,
    hosts,
    slots,
    replicas: value.replicas,
    antiAffinity: false,
    preStop: Math.min(value['pre-stop'], value['termination-grace-period']),
    toleration: value.toleration,
    minReady: value['min-ready'],
    readiness: probeOf(value['readiness-probe'], value['readiness-probe']?.['success-threshold']),
    liveness: probeOf(value['liveness-probe']),
    ...(startup && { startup }),
    rolling: value.strategy === 'rolling-update' && surge && unavailable ? { surge, unavailable } : null,
    ordered: value['pod-management'] === 'ordered-ready',
    budget: amount ? { of: budget?.['min-available'] ? 'available' : 'unavailable', amount } : null,
    autoscaler:
      scaler === undefined
        ? null
        : {
            min: scaler['min-replicas'],
            max: scaler['max-replicas'],
            target: scaler.target,
            tolerance: scaler.tolerance,
            period: scaler.period,
            window: scaler['scale-down-window'],
          },
  }
}

function probeOf(entry: PodSetEntry['liveness-probe'], successes = 1): Probe | null {
  if (entry === null) return null
  const { 'initial-delay': initialDelay, period, timeout, 'failure-threshold': failures } = entry
  return { initialDelay, period, timeout, failures, successes }
}
