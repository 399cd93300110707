/** What happens to one pod: its start, its probes, its eviction and its termination. */
import type { Probe } from '../../../scenario/index.js'
import { isLive, isMachineUp, isPaused } from '../fleet/nodes.js'
import { blockingFaults } from '../services/component-service.js'
import { kill, stop, traceNode } from '../supervisors/life.js'
import { lifeOf, settingsOf } from '../supervisors/state.js'
import type { World } from '../world/world.js'
import { deletePod, removePod, schedulePod } from './pods.js'
import { isDue, requeue, tickFrom } from './requeue.js'
import { hostOf, isLost, type KubeNode, type Pod, type Prober, specOf } from './state.js'

/** A container gets this long after SIGTERM, even if its preStop hook used up the grace period. */
const leastGrace = 2_000_000

export function syncPod(world: World, pod: Pod): void {
  const host = hostOf(world, pod)
  if (host === undefined) return pod.deletedAt < 0 ? schedulePod(world, pod) : removePod(world, pod)
  noteCause(world, pod)
  if (isDue(world, host.collectAt)) {
    deletePod(world, pod, host.cause)
    return removePod(world, pod)
  }
  const { toleration, kind } = specOf(world, pod.set)
  if (host.taintedAt >= 0 && isDue(world, host.taintedAt + toleration))
    deletePod(world, pod, host.cause, kind === 'stateful-set' ? 'is evicted, and stays Terminating' : 'is evicted')
  if (pod.deletedAt < 0 && !isLost(world, host) && !isMachineUp(world, pod.node)) {
    // Its address exists from now on, and its supervisor launches the container.
    world.state.nodes[pod.node].haltedBy = pod.cause
    world.hooks.machineChanged?.(world, pod.node)
  }
  if (isLive(world, host.node)) probePod(world, pod)
  reportReadiness(world, pod, host)
  if (pod.deletedAt >= 0) terminate(world, pod, host)
}

export function noteCause(world: World, pod: Pod): void {
  const { serving, running } = world.state.nodes[pod.node]
  if (!serving || !running) pod.cause = blockingFaults(world, pod.node)[0] ?? pod.cause
}

/** A new container is not ready, and is taken to be alive. */
export function resetProbes(pod: Pod): void {
  Object.assign(pod.readiness, { passes: false, against: 0, due: -1, waits: false })
  Object.assign(pod.liveness, { passes: true, against: 0, due: -1, waits: false })
  pod.killAt = -1
}

function probePod(world: World, pod: Pod): void {
  if (lifeOf(world, pod.node).launched < 0) return
  const { readiness, liveness } = specOf(world, pod.set)
  if (readiness === null) pod.readiness.passes = true
  else probe(world, pod, pod.readiness, readiness)
  if (liveness === null || pod.deletedAt >= 0) return
  if (pod.liveness.passes) probe(world, pod, pod.liveness, liveness)
  if (!pod.liveness.passes && pod.killAt < 0) {
    traceNode(world, pod.node, 'has failed its liveness probe')
    pod.killAt = world.now + settingsOf(world, pod.node).grace
  }
  // A process that hangs ignores SIGTERM.
  if (pod.killAt >= 0 && (!isPaused(world, pod.node) || isDue(world, pod.killAt))) kill(world, pod.node, pod.cause)
}

/** Runs only the probes that can change the verdict, so a healthy pod costs no events. */
function probe(world: World, { node: n, createdAt }: Pod, prober: Prober, settings: Probe): void {
  const { initialDelay, period, timeout, failures, successes } = settings
  const { running, closingBy, incarnation } = world.state.nodes[n]
  const answers = isLive(world, n) && closingBy < 0
  if (prober.due < 0) {
    if (answers === prober.passes && prober.against === 0) return
    // The first containers have been running for long.
    const earliest = createdAt < 0 && incarnation === 0 ? 0 : lifeOf(world, n).launched + initialDelay
    prober.due = tickFrom(Math.max(world.now + 1, earliest), Math.floor(prober.phase * period), period)
  }
  if (!isDue(world, prober.due)) return
  requeue(world)
  prober.waits = running && isPaused(world, n) && !prober.waits
  prober.due = prober.waits ? world.now + timeout : -1
  if (prober.waits) return
  prober.against = answers === prober.passes ? 0 : prober.against + 1
  if (prober.against < (answers ? successes : failures)) return
  prober.passes = answers
  prober.against = 0
}

/** A silent node reports nothing, so its pods stay ready until the node controller notices. */
function reportReadiness(world: World, pod: Pod, host: KubeNode): void {
  const was = pod.readyAt >= 0
  const is = isLost(world, host) ? was && host.ready : pod.readiness.passes
  if (is === was) return
  pod.readyAt = is ? world.now : -1
  if (pod.deletedAt < 0) traceNode(world, pod.node, is ? 'is ready' : 'is not ready')
}

function terminate(world: World, pod: Pod, host: KubeNode): void {
  const { kind, preStop } = specOf(world, pod.set)
  if (isLost(world, host)) {
    // Only the node can confirm the end of the pod. A StatefulSet needs its name, but other sets go on without it.
    if (kind === 'stateful-set') return
    host.terminating.push({ set: pod.set, revision: pod.revision })
    removePod(world, pod)
  } else if (!world.state.nodes[pod.node].running) removePod(world, pod)
  else if (!pod.signalled && isDue(world, pod.deletedAt + preStop)) {
    pod.signalled = true
    stop(world, pod.node, pod.deletedBy, Math.max(leastGrace, settingsOf(world, pod.node).grace - preStop))
  }
}
