import { type Plain, type Reply, traitsFor } from '../../../algorithms/protocols/index.js'
import { membersOf } from '../../../algorithms/quorum/index.js'
import type { BalancerOrder, Operation } from '../../../scenario/index.js'
import { isLive } from '../fleet/nodes.js'
import { nodeOf } from '../fleet/placement.js'
import { leaderOf } from '../processes/leader.js'
import { nodeOfProcess } from '../processes/plan.js'
import { stepProcess } from '../processes/step.js'
import { noteDisturbance } from '../services/charges.js'
import { carryOutOrder } from '../traffic/balancer-orders.js'
import { describeReply } from '../traffic/log-orders.js'
import { OPERATE } from '../world/events.js'
import type { MemberIndex, OperationIndex, ProcessIndex, ServiceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import type { World } from '../world/world.js'

/**
 * Interval and maximum duration, in microseconds, of an operator's retries when there is no leader or the order is
 * rejected.
 */
const retryInterval = 100_000
const retryLimit = 60_000_000

/** Request numbers of operators' orders start here, above all numbers of clients' requests. */
const firstOrder = 2 ** 50

/** Schedules all operations when measuring begins. Their times count from then. */
export function scheduleOperations(world: World): void {
  for (const [o, { times }] of operationsOf(world).entries()) {
    for (const time of times) world.scheduleWithin(world.plan.from + time, OPERATE, o)
  }
}

/** Returns the cause number of an operation, for outages that it begins. */
const causeOfOrder = (plan: Plan, operation: OperationIndex): number => plan.firstCause.operators + operation

const operationsOf = (world: World): readonly Operation[] => world.plan.scenario.operations ?? []

/** Gives an order when its operation is due or retried. */
export function onOperate(world: World, o: OperationIndex): void {
  const operation = operationsOf(world)[o]
  const state = world.state.operations[o]
  const { order: requested } = operation
  if (isForBalancer(requested)) {
    markDisturbed(world, o)
    return traceOperation(world, o, carryOutOrder(world, operation.service, causeOfOrder(world.plan, o), requested))
  }
  if (state.since < 0) state.since = world.now
  if (state.asked >= 0) return
  const p =
    requested.kind === 'propose'
      ? proposerOf(world, operation.service, requested.by)
      : leaderOf(world, operation.service, node => isLive(world, node))
  if (p < 0) return retryLater(world, o, requested.kind === 'propose' ? 'the member is down' : 'no leader')
  const order = orderFor(world, operation.service, requested)
  if (order === null) return close(world, o, 'nothing to change')
  traceOperation(world, o, `to ${world.endpointName(nodeOfProcess(world, p))}`)
  state.asked = p
  markDisturbed(world, o)
  const id = firstOrder + o
  if (requested.kind === 'propose') stepProcess(world, p, { kind: 'request', id, command: requested.value })
  else stepProcess(world, p, { kind: 'operate', id, operation: order })
}

function isForBalancer(order: Operation['order']): order is BalancerOrder {
  return ['drain', 'maintenance', 'ready', 'weight'].includes(order.kind)
}

/** Handles the reply of a process to an order. */
export function answerOperator(world: World, id: number, answer: Plain): void {
  const o = id - firstOrder
  const reply = answer as unknown as Reply
  const state = world.state.operations[o]
  if (state === undefined || state.asked < 0) return
  state.asked = -1
  markDisturbed(world, o)
  const { service } = operationsOf(world)[o]
  const chosen = reply.kind === 'done' && operationsOf(world)[o].order.kind === 'propose'
  const text = chosen
    ? `chosen value: ${JSON.stringify(reply.result)}`
    : describeReply(reply, member => world.endpointName(nodeOf(world, service, member)))
  if (reply.kind === 'done' || reply.kind === 'refused') close(world, o, text)
  else retryLater(world, o, text)
}

/** Retries orders whose process stopped before it replied. It is unknown whether such an order was carried out. */
export function forgetOrders(world: World, p: ProcessIndex): void {
  for (const [o, state] of world.state.operations.entries()) {
    if (state.asked !== p) continue
    state.asked = -1
    retryLater(world, o, 'no answer')
  }
}

/**
 * Records the operation as the last disturbance of its service, so that a leaderless time that begins now or soon is
 * charged to it.
 */
function markDisturbed(world: World, o: OperationIndex): void {
  noteDisturbance(world, operationsOf(world)[o].service, causeOfOrder(world.plan, o))
}

/** Adds the cause numbers of a service's orders that are in progress, or were answered at this moment. */
export function findOrdersInProgress(world: World, service: ServiceIndex, causes: number[]): void {
  const { lastDisturbance, disturbedAt } = world.state.services[service]
  for (const [o, { service: s }] of operationsOf(world).entries()) {
    if (s !== service) continue
    const cause = causeOfOrder(world.plan, o)
    const answered = lastDisturbance === cause && disturbedAt === world.now
    if (world.state.operations[o].asked >= 0 || answered) causes.push(cause)
  }
}

function retryLater(world: World, o: OperationIndex, why: string): void {
  if (world.now - world.state.operations[o].since >= retryLimit) return close(world, o, `abandoned: ${why}`)
  world.scheduleWithin(world.now + retryInterval, OPERATE, o)
}

function close(world: World, o: OperationIndex, text: string): void {
  world.state.operations[o].since = -1
  traceOperation(world, o, text)
}

function traceOperation(world: World, o: OperationIndex, text: string): void {
  if (!world.trace.story) return
  const { id, service } = operationsOf(world)[o]
  world.trace.record(world.now, 'story', id, 'operation', {
    service: world.plan.scenario.services[service].id,
    said: text,
  })
}

/** Returns the process of the member that must propose, or -1 while it is down. */
function proposerOf(world: World, service: ServiceIndex, member: MemberIndex): number {
  const p = world.plan.firstProcess[service] + member
  return isLive(world, nodeOfProcess(world, p)) && world.state.processes[p].state !== null ? p : -1
}

/** Returns the order in the protocol's own terms, or null when there is nothing to change. */
function orderFor(world: World, s: ServiceIndex, order: Exclude<Operation['order'], BalancerOrder>): Plain {
  const { redundancy, members } = world.plan.scenario.services[s]
  const orders = traitsFor(redundancy)?.orders
  if (order.kind === 'propose') return order.value
  if (order.kind === 'snapshot') return orders?.snapshot ?? null
  if (order.kind === 'transfer') return (orders?.transfer ?? orders?.switchOver)?.(order.to) ?? null
  const { quorum } = world.state.services[s]
  return orders?.change?.(order.members, quorum === null ? members.map((_, m) => m) : membersOf(quorum)) ?? null
}

/** Returns the time of the next order to a service, or the current time while an order is in progress. */
export function nextOperation(world: World, service: ServiceIndex): number {
  let next = Number.POSITIVE_INFINITY
  for (const [o, operation] of operationsOf(world).entries()) {
    if (operation.service !== service) continue
    if (world.state.operations[o].since >= 0) return world.now
    next = Math.min(next, world.plan.from + firstAfter(operation.times, world.now - world.plan.from))
  }
  return next
}

/** The first of ascending times that is after `now`, by bisection; infinite if there is none. */
function firstAfter(times: readonly number[], now: number): number {
  let low = 0
  let high = times.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (times[middle] <= now) low = middle + 1
    else high = middle
  }
  return times[low] ?? Number.POSITIVE_INFINITY
}
