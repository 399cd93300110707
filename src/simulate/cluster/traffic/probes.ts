import type { LoadReport } from '../../../algorithms/balancers/index.js'
import { isPaused } from '../fleet/nodes.js'
import { nodeOf } from '../fleet/placement.js'
import { isCut } from '../network/cuts.js'
import { transmit } from '../network/sending.js'
import { PROBE_ANSWER } from '../world/events.js'
import type { MemberIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { notifyBalancer } from './attempts.js'
import { reportOf } from './load-meter.js'

/**
 * Load probes of balancing policies. Each probe is a message to a member and a reply, on its own connection. The member
 * replies at once with its current load, and the probe takes no slot. Lost probes are not repeated. Paused members do
 * not reply, because the sender waits only a few milliseconds (Wydrowski et al., NSDI 2024, section 5).
 */

/** Handles a probe that arrives at its member. */
export function onProbed(world: World, s: ServiceIndex, m: MemberIndex, instance: number): void {
  const node = nodeOf(world, s, m)
  if (!world.state.nodes[node].running || isPaused(world, node) || isCut(world, -1, node)) return
  transmit(world, world.plan.probeChannels[s], node, -1, PROBE_ANSWER, s, m, instance, reportOf(world, s, m))
}

/** Handles the reply to a probe at the balancer. */
export function onProbeAnswer(
  world: World,
  s: ServiceIndex,
  m: MemberIndex,
  instance: number,
  report: LoadReport,
): void {
  if (isCut(world, nodeOf(world, s, m), -1)) return
  notifyBalancer(world, s, { kind: 'load', server: m, report, now: world.now, instance })
}
