import type { Distribution } from '../../base/distributions/index.js'
import type { Timetable } from '../faults/calendar.js'

/** The control plane and what it runs. Durations are in microseconds. */
export interface Kubernetes {
  readonly leaseRenewal: number
  readonly monitorPeriod: number
  readonly gracePeriod: number
  /** Minimum time between two nodes of a zone that are tainted for eviction. */
  readonly evictionInterval: number
  readonly endpointLag: Distribution
  /** Time from NotReady until the node is deleted; null for never. Its pods are removed `podGc` later. */
  readonly deleteLostNode: Distribution | null
  readonly podGc: Distribution
  readonly maxPods: number
  /** The control plane works while so many of these nodes serve. Absent if it never fails. */
  readonly controlPlane?: { readonly nodes: readonly number[]; readonly needs: number }
  readonly sets: readonly PodSet[]
  readonly orders: readonly KubernetesOrder[]
}

/** A Deployment, ReplicaSet or StatefulSet. */
export interface PodSet {
  readonly id: string
  readonly kind: 'deployment' | 'replica-set' | 'stateful-set'
  /** The nodes that may run its pods. */
  readonly hosts: readonly number[]
  /** Entries of `Scenario.nodes`, each of which holds one pod at a time. The first `replicas` begin with one. */
  readonly slots: readonly number[]
  readonly replicas: number
  /** Whether a node may run only one of its pods. */
  readonly antiAffinity: boolean
  /** Anti-affinity that is required among domains, or preferred. */
  readonly apart?: { readonly required?: Topology; readonly preferred?: Topology }
  /** Absent for the default constraints. */
  readonly spread?: readonly SpreadConstraint[]
  /** A pod runs only in the place of its volume. Absent if it has none, or one that follows it everywhere. */
  readonly volume?: Topology
  /** Present if its pods share a volume that attaches to one node, and stays there until they are gone. */
  readonly attaches?: true
  readonly preStop: number
  readonly toleration: number
  readonly minReady: number
  readonly readiness: Probe | null
  readonly liveness: Probe | null
  readonly startup?: Probe
  /** Null if a rollout ends all old pods first, and for sets that are not Deployments. */
  readonly rolling: { readonly surge: Amount; readonly unavailable: Amount } | null
  /** Whether a pod is created only when all before it are available. */
  readonly ordered: boolean
  readonly budget: { readonly of: 'available' | 'unavailable'; readonly amount: Amount } | null
  readonly autoscaler: Autoscaler | null
}

/** The hosts of a set, divided into places. */
export interface Topology {
  /** `node`, or a kind of domains. */
  readonly over: string
  /** For each of `PodSet.hosts`, the index of its node or domain. */
  readonly places: readonly number[]
}

export interface SpreadConstraint extends Topology {
  readonly maxSkew: number
  /** Whether a pod stays pending if it would exceed the skew. */
  readonly required: boolean
  readonly minDomains: number
  /** Whether nodes that are not ready or cordoned are left out. */
  readonly honorsTaints: boolean
  /** Whether only pods with the revision of the new one count. */
  readonly byRevision: boolean
}

/** A number of pods, or a percentage of the replicas. */
export interface Amount {
  readonly value: number
  readonly isPercent: boolean
}

export interface Probe {
  readonly initialDelay: number
  readonly period: number
  readonly timeout: number
  readonly failures: number
  readonly successes: number
}

export interface Autoscaler {
  readonly min: number
  readonly max: number
  readonly target: number
  readonly tolerance: number
  readonly period: number
  readonly window: number
}

export interface KubernetesOrder extends Timetable {
  readonly id: string
  readonly order:
    | { readonly kind: 'rollout'; readonly set: number }
    | { readonly kind: 'scale'; readonly sizes: readonly { readonly set: number; readonly replicas: number }[] }
    | { readonly kind: 'delete-node'; readonly nodes: readonly number[] }
    | {
        readonly kind: 'drain-nodes'
        readonly nodes: readonly number[]
        readonly atOnce: number
        readonly down: Distribution
      }
}

/** What a service on pods knows of them. `waits` has the setting behind each step of a failover, and its mean. */
export interface OnPods {
  readonly set: number
  readonly replicas: number
  readonly waits: Readonly<
    Record<'detect' | 'agree' | 'promote' | 'learn', { readonly setting: string; readonly value: number }>
  >
}

export const kubernetesPreset = {
  name: 'kubernetes',
  product: 'Kubernetes',
  version: '1.32.3',
  source: 'kubernetes.io/docs, and pkg/controller of kubernetes/kubernetes',
  recorded: {},
} as const

/** The volume of the pod in the i-th slot of a set. Only a StatefulSet gives each pod its own. */
export const claimOf = ({ kind }: Pick<PodSet, 'kind'>, i: number): number => (kind === 'stateful-set' ? i : 0)

/** The topologies that can keep a pod of a set pending although another node has room. */
export const constraintsOf = ({ volume, attaches, hosts, apart, spread = [] }: PodSet): Topology[] =>
  [
    attaches && { over: 'node', places: hosts },
    volume,
    apart?.required,
    ...spread.filter(({ required }) => required),
  ].filter(one => one !== undefined)

const podsOf = ({ value, isPercent }: Amount, replicas: number): number =>
  isPercent ? (value * replicas) / 100 : value

/** The pods that a rolling update may add and lack. If both round to zero, one pod may be unavailable. */
export function rollingLimits(
  rolling: NonNullable<PodSet['rolling']>,
  replicas: number,
): { readonly surge: number; readonly unavailable: number } {
  const surge = Math.ceil(podsOf(rolling.surge, replicas))
  return { surge, unavailable: Math.max(surge === 0 ? 1 : 0, Math.floor(podsOf(rolling.unavailable, replicas))) }
}

/** The most pods that a bad release takes out of service. Only a probe can stall its rollout. */
export function podsLostToBadRelease({ kind, rolling, replicas, readiness, startup }: PodSet): number {
  if (readiness === null && startup === undefined) return replicas
  // A StatefulSet replaces every pod that it loses meanwhile with a bad one, even after a mere drain.
  if (kind === 'stateful-set') return replicas
  return rolling === null ? replicas : Math.min(replicas, rollingLimits(rolling, replicas).unavailable)
}

/** The time after which a probe can kill a container that has not started yet; Infinity if none does. */
export function timeToStart({ startup, liveness }: PodSet): number {
  const probe = startup ?? liveness
  return probe === null ? Infinity : probe.initialDelay + (probe.failures - 1) * probe.period
}

/** The number of ready pods that an eviction must leave. Both kinds of percentages are rounded up. */
export function protectedPods({ budget }: PodSet, replicas: number): number {
  if (budget === null) return 0
  const pods = Math.ceil(podsOf(budget.amount, replicas))
  return budget.of === 'available' ? pods : replicas - pods
}
