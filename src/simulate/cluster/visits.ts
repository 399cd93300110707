/** Inputs that an experiment gives to processes between two events, without clients or a network. */
import type { Input, Plain } from '../../algorithms/protocols/index.js'
import { nextBoundary } from './leap/boundary.js'
import { stepProcess } from './processes/step.js'
import { statusesOf } from './services/protocol-service.js'
import { hasBit, viewOf } from './services/views.js'
import type { MemberIndex, ServiceIndex } from './world/indices.js'
import type { World } from './world/world.js'

/** Returns the time of the next fault, repair step, boot or order that may affect a service with a protocol. */
export function nextChange(world: World, s: ServiceIndex): number {
  return nextBoundary(world, world.plan.groups[world.plan.groupOfService[s]])
}

/** Runs until `time`, so that no leap is under way then. Returns false if that takes more than `events` events. */
export function runToVisit(world: World, time: number, events: number): boolean {
  world.tools.nextVisit = time
  return world.run(time, events) !== 'events'
}

/** Returns the members that claim to serve and that clients can reach. */
export function servingMembers(world: World, s: ServiceIndex): MemberIndex[] {
  const { reachable } = viewOf(world, s)
  const statuses = statusesOf(world, s, world.plan.scenario.services[s])
  return [...statuses.keys()].filter(m => statuses[m]?.serving === true && hasBit(reachable, m))
}

/** Steps a running member, after `runToVisit`. */
export function visit(world: World, s: ServiceIndex, m: MemberIndex, input: Input<Plain>): void {
  stepProcess(world, world.plan.firstProcess[s] + m, input)
  if (world.unsettled) world.settle()
}
