import { isAutoscaled, type Kubernetes, type PodSet } from '../../../scenario/index.js'
import type { OrderTally, ScalingTally } from '../../tallies/index.js'
import { startUp } from '../services/charges.js'
import type { Alarm } from '../world/alarm.js'
import { RECONCILE } from '../world/events.js'
import type { NodeIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import type { World } from '../world/world.js'
import { type MinTree, minTreeOf } from './min-tree.js'

declare module '../world/state.js' {
  interface WorldState {
    /** Null in a scenario without Kubernetes. */
    readonly kube: KubeState | null
  }
}

/** Times are -1 while they are not set. */
interface KubeState {
  readonly alarm: Alarm
  /** When the cluster is reconciled next: the nodes, the orders, and every set that waits for anything. */
  reconcileAt: number
  /** When each set is reconciled next. Only a set that is in its desired state waits for nothing. */
  readonly setsDueAt: MinTree
  /** The set that is being reconciled, or -1. */
  focus: number
  /** A time at which the node controller checks. */
  phase: number
  /** Since when the control plane is down. */
  downSince: number
  readonly hosts: { [node: number]: KubeNode }
  /** One for each slot, in the order of the nodes. */
  readonly pods: Pod[]
  readonly sets: SetState[]
  readonly orders: OrderState[]
  /** The rollouts and drains that have begun, and not ended. */
  readonly underWay: number[]
  /** No order has anything to do before its time here. */
  readonly ordersDueAt: MinTree
  /** By zone, the time between two taints, which is -1 while evictions are stopped, and the earliest next taint. */
  readonly evictions: { [zone: number]: { interval: number; nextAt: number } }
}

export interface KubeNode {
  readonly node: NodeIndex
  readonly zone: number
  /** A time at which it renews its lease. */
  phase: number
  /** Set while it is silent: when the node controller notices that. */
  noticedAt: number
  cause: number
  ready: boolean
  taintedAt: number
  deleteAt: number
  /** Set while it is deleted: when its pods are removed. */
  collectAt: number
  cordons: number
  /** The pods that are bound to it, ascending. */
  readonly pods: NodeIndex[]
  /** Deleted pods that stay Terminating until it returns or is collected. Their slots are free again. */
  terminating: { readonly set: number; readonly revision: number }[]
}

export interface Pod {
  readonly node: NodeIndex
  readonly set: number
  exists: boolean
  revision: number
  createdAt: number
  deletedAt: number
  /** The cause of its deletion, and whether it was sent SIGTERM since. */
  deletedBy: number
  signalled: boolean
  /** What last kept it from serving. */
  cause: number
  /** The bad release that it belongs to, or -1. */
  brokenBy: number
  /** Whether it would serve again, or be out of the endpoints, if the control plane were up. */
  awaitsControlPlane: boolean
  /** Since when the control plane takes it to be ready. */
  readyAt: number
  /** When its container is killed for a failed probe. */
  killAt: number
  readonly startup: Prober
  readonly readiness: Prober
  readonly liveness: Prober
  /** Changes of the endpoints that the balancers have not learnt yet, in order. */
  readonly news: { readonly at: number; readonly listed: boolean }[]
}

export interface Prober {
  passes: boolean
  /** Results in a row that contradict `passes`. */
  against: number
  /** Its place in the period, as a share. */
  phase: number
  /** The next probe, or the time-out of the current one. Not set while probes cannot change anything. */
  due: number
  waits: boolean
}

export interface SetState {
  readonly index: number
  replicas: number
  /** The revision that its pods should have, and the highest so far. */
  revision: number
  latestRevision: number
  /** The faults with `bad-release` that are under way. */
  readonly badReleases: number[]
  /** Set while one is rolled out: the last good revision, and the number of its pods that are kept. */
  stall: { cause: number; readonly revision: number; kept: number } | null
  /** What last removed a pod or asked for one, and what last began a rollout or changed the replicas. */
  cause: number
  orderedBy: number
  /** The place of each volume that exists, by its claim. */
  readonly volumes: { [claim: number]: number | undefined }
  /** The last change of its endpoints, and when the balancers learn it. */
  readonly news: { sentAt: number; at: number }
  /** Of the autoscaler: its next decision, the busy time of each slot at the last, and its recommendations. */
  decideAt: number
  busy: number[]
  advice: { readonly at: number; readonly replicas: number }[]
  /** With sampled traffic: its last decision, while it leaves out those that would be the same. */
  restsSince?: number
  /** Its steps so far; absent without an autoscaler. */
  scaling?: ScalingTally
}

interface OrderState {
  /** Index of its next time. */
  next: number
  readonly waiting: NodeIndex[]
  drains: Drain[]
  /** When it last began. */
  since: number
  readonly tally: OrderTally
}

export interface Drain {
  readonly node: NodeIndex
  readonly since: number
  /** Set once the node is empty: when it is back in service. */
  backAt: number
}

export function firstKube(plan: Plan): KubeState | null {
  const { kubernetes, domains } = plan.scenario
  if (kubernetes === undefined) return null
  const cause = startUp(plan)
  const hosts: KubeState['hosts'] = {}
  for (const node of new Set(kubernetes.sets.flatMap(set => set.hosts))) {
    const zone = plan.domainsOfNode[node].find(d => domains[d].kind === 'zone') ?? -1
    hosts[node] = { node, zone, phase: 0, cause, cordons: 0, pods: [], terminating: [], ...healthy }
  }
  return {
    alarm: { kind: RECONCILE, handle: -1, at: 0 },
    reconcileAt: 0,
    setsDueAt: minTreeOf(kubernetes.sets.map(() => 0)),
    focus: -1,
    phase: 0,
    downSince: -1,
    hosts,
    pods: kubernetes.sets.flatMap(({ slots, replicas }, set) =>
      slots.map((node, i) => firstPod(node, set, i < replicas, cause)),
    ),
    sets: kubernetes.sets.map(({ replicas, slots }, index) => ({
      index,
      replicas,
      revision: 0,
      latestRevision: 0,
      badReleases: [],
      stall: null,
      cause,
      orderedBy: cause,
      volumes: {},
      news: { sentAt: -1, at: -1 },
      decideAt: isAutoscaled(plan.scenario, index) ? plan.from : -1,
      busy: slots.map(() => 0),
      advice: [{ at: plan.from, replicas }],
      ...(isAutoscaled(plan.scenario, index) && { scaling: { up: 0, down: 0, fewest: replicas, most: replicas } }),
    })),
    orders: kubernetes.orders.map(() => ({
      next: 0,
      waiting: [],
      drains: [],
      since: 0,
      tally: { begun: 0, ended: 0, time: 0, longest: 0 },
    })),
    underWay: [],
    ordersDueAt: minTreeOf(kubernetes.orders.map(() => 0)),
    evictions: Object.fromEntries(
      Object.values(hosts).map(({ zone }) => [zone, { interval: kubernetes.evictionInterval, nextAt: 0 }]),
    ),
  }
}

export const healthy = { noticedAt: -1, ready: true, taintedAt: -1, deleteAt: -1, collectAt: -1 } as const

function firstPod(node: NodeIndex, set: number, exists: boolean, cause: number): Pod {
  const prober = (): Prober => ({ passes: true, against: 0, phase: 0, due: -1, waits: false })
  const times = { createdAt: -1, deletedAt: -1, readyAt: exists ? 0 : -1, killAt: -1 }
  return {
    node,
    set,
    exists,
    revision: 0,
    deletedBy: -1,
    signalled: false,
    brokenBy: -1,
    awaitsControlPlane: false,
    cause,
    startup: prober(),
    readiness: prober(),
    liveness: prober(),
    news: [],
    ...times,
  }
}

export const kubeOf = (world: World): KubeState => world.state.kube!
export const clusterOf = (world: World): Kubernetes => world.plan.scenario.kubernetes!
export const specOf = (world: World, set: number): PodSet => clusterOf(world).sets[set]

export const isControlPlaneDown = (world: World): boolean => kubeOf(world).downSince >= 0

export function podAt({ state: { kube, nodes } }: World, n: NodeIndex): Pod | undefined {
  return kube?.pods[n - (nodes.length - kube.pods.length)]
}

export const slotsOf = (world: World, set: number): Pod[] => specOf(world, set).slots.map(n => podAt(world, n)!)
export const hostOf = (world: World, pod: Pod): KubeNode | undefined =>
  kubeOf(world).hosts[world.state.nodes[pod.node].host]
export const podsOn = (world: World, host: NodeIndex): Pod[] =>
  kubeOf(world).hosts[host].pods.map(n => podAt(world, n)!)

/** The lost nodes that have a pod of an earlier revision of a set. */
export const hostsWithOldPods = (world: World, { index, revision }: SetState): KubeNode[] =>
  Object.values(kubeOf(world).hosts).filter(({ terminating }) =>
    terminating.some(pod => pod.set === index && pod.revision !== revision),
  )

/** Whether a pod counts as a replica. One that terminates does not. */
export const isActive = (pod: Pod): boolean => pod.exists && pod.deletedAt < 0
export const isReady = (pod: Pod): boolean => isActive(pod) && pod.readyAt >= 0

/** Whether a node is out of touch with the control plane, which stands where the clients do. */
export const isLost = (world: World, host: KubeNode | undefined): boolean =>
  host !== undefined && !world.state.nodes[host.node].serving

export const isHost = (world: World, n: NodeIndex): boolean => world.state.kube?.hosts[n] !== undefined
export const isOfControlPlane = (world: World, n: NodeIndex): boolean =>
  world.plan.scenario.kubernetes?.controlPlane?.nodes.includes(n) === true
export const isManaged = (world: World, n: NodeIndex): boolean =>
  isHost(world, n) || podAt(world, n) !== undefined || isOfControlPlane(world, n)
