import { say, words } from '../../base/diagnostics/index.js'
import { mean } from '../../base/distributions/index.js'
import type { KubernetesEntry } from '../language/kubernetes.js'
import { leastOf } from '../language/needs.js'
import type { OperationEntry } from '../language/operations.js'
import type { Root } from '../language/root.js'
import type { ClusterNode } from '../scenario.js'
import type { Kubernetes, KubernetesOrder, OnPods, PodSet } from '../services/kubernetes.js'
import { type Reading, report } from '../shape/reading.js'
import type { Reference } from '../shape/reference.js'
import type { TimedOperation } from './calendar.js'
import { membersOf, type NameIndex, reportUnknownName } from './context.js'
import { checkNeeds } from './needs.js'

interface Known {
  readonly operations: readonly TimedOperation[]
  readonly sets: readonly PodSet[]
  readonly names: NameIndex
  readonly nodeIds: readonly string[]
}

export function resolveKubernetes({ kubernetes }: Root, known: Known, reading: Reading): Kubernetes | null {
  const orders = known.operations.flatMap(({ name, value, timetable }): KubernetesOrder[] => {
    const order = orderOf(value, known, reading)
    return order === null ? [] : [{ id: name, ...timetable, order }]
  })
  if (kubernetes === null) return null
  const controlPlane = kubernetes['control-plane']
  return {
    leaseRenewal: kubernetes['node-lease-renewal'],
    monitorPeriod: kubernetes['node-monitor-period'],
    gracePeriod: kubernetes['node-monitor-grace-period'].value,
    evictionInterval: kubernetes['node-eviction-interval'],
    endpointLag: kubernetes['endpoint-lag'],
    deleteLostNode: kubernetes['delete-lost-node'],
    podGc: kubernetes['pod-gc'],
    maxPods: kubernetes['max-pods'],
    ...(controlPlane && { controlPlane: controlPlaneOf(controlPlane, known, reading) }),
    sets: known.sets,
    orders,
  }
}

function controlPlaneOf(
  { on, needs }: NonNullable<KubernetesEntry['control-plane']>,
  { names, nodeIds }: Known,
  reading: Reading,
): Kubernetes['controlPlane'] {
  const nodes = membersOf(reading, names, on, nodeIds)
  if (nodes !== null) checkNeeds(needs.value, nodes.length, 'control-plane', needs.place, reading)
  return { nodes: nodes ?? [], needs: leastOf(needs.value, nodes?.length ?? 0) }
}

function orderOf(entry: OperationEntry, known: Known, reading: Reading): KubernetesOrder['order'] | null {
  const { rollout, scale, 'drain-nodes': drain, 'delete-node': deleted } = entry
  if (rollout !== null) return { kind: 'rollout', set: rolledSet(rollout, known.sets, reading) }
  if (scale !== null) {
    const sizes = scale.map(({ name, namePlace, value }) => ({
      set: setNamed({ value: name, place: namePlace }, known.sets, reading),
      replicas: value,
    }))
    return { kind: 'scale', sizes }
  }
  if (deleted !== null) return { kind: 'delete-node', nodes: hostsNamed(deleted, known, reading) }
  if (drain === null) return null
  return {
    kind: 'drain-nodes',
    nodes: hostsNamed(drain.nodes, known, reading),
    atOnce: drain['at-once'],
    down: drain.down,
  }
}

/** The index of the set that a rollout names. */
export function rolledSet(ref: Reference, sets: readonly PodSet[], reading: Reading): number {
  const set = setNamed(ref, sets, reading)
  if (sets[set]?.kind === 'replica-set') {
    const help = [words('move it to `deployments`')]
    report(reading, 'S252', ref.place, say`${ref.value} is a ReplicaSet, which has no rollouts`, { help })
  }
  return set
}

function setNamed(ref: Reference, sets: readonly PodSet[], reading: Reading): number {
  const ids = sets.map(({ id }) => id)
  if (!ids.includes(ref.value)) reportUnknownName(reading, 'set of pods', ref, ids)
  return ids.indexOf(ref.value)
}

function hostsNamed(refs: readonly Reference[], { sets, names, nodeIds }: Known, reading: Reading): readonly number[] {
  const nodes = membersOf(reading, names, refs, nodeIds) ?? []
  const hosts = new Set(sets.flatMap(set => set.hosts))
  const other = nodes.find(n => !hosts.has(n))
  if (other !== undefined && names.brokenGroups.size === 0) {
    const help = [words('name nodes that a set under `kubernetes` has in `on`')]
    report(reading, 'S252', refs[0].place, say`${nodeIds[other]} is not a node of Kubernetes`, { help })
  }
  return nodes
}

/** The set whose pods are among these members; null if there is none. */
export function podsAmong(
  members: readonly number[],
  nodes: readonly ClusterNode[],
  kubernetes: Kubernetes | null,
): OnPods | null {
  const slot = members.find(n => nodes[n].pod !== undefined)
  if (kubernetes === null || slot === undefined) return null
  const { sets, gracePeriod, deleteLostNode, endpointLag, podGc } = kubernetes
  const set = sets.findIndex(({ slots }) => slots.includes(slot))
  const { kind, replicas, toleration, apart } = sets[set]
  const deletion = deleteLostNode === null ? 0 : mean(deleteLostNode)
  const isDeleted =
    kind === 'stateful-set' ||
    (deleteLostNode !== null && (apart?.required !== undefined || deletion + mean(podGc) < toleration))
  const waits = {
    detect: { setting: 'node-monitor-grace-period', value: gracePeriod },
    agree: isDeleted ? { setting: 'delete-lost-node', value: deletion } : { setting: 'toleration', value: toleration },
    promote: { setting: 'start', value: mean(nodes[slot].process!.start) },
    learn: { setting: 'endpoint-lag', value: mean(endpointLag) },
  }
  return { set, replicas, waits }
}
