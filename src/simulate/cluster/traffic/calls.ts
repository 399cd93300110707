import type { Plain } from '../../../algorithms/protocols/index.js'
import type { Call } from '../../../scenario/index.js'
import { defer, isPaused } from '../fleet/nodes.js'
import { nodeOf } from '../fleet/placement.js'
import { transmit } from '../network/sending.js'
import { JOINED, RESPONSE } from '../world/events.js'
import type { MemberIndex, NodeIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { CALL_FAILED, CALL_LATE, EXPIRED, OK } from './answers.js'
import { drop } from './attempt-end.js'
import { storeKey } from './cache-keys.js'
import { resetBreakers } from './call-breakers.js'
import { causesOfMiss, noteLostAnswer } from './charging.js'
import { seedOfCall } from './errors.js'
import { eachMember } from './fan-out.js'
import { callingsOf, failCall } from './joins.js'
import { drawKey } from './keys.js'
import { callerAt } from './place.js'
import { beginRound } from './replicated/rounds.js'
import { beginCall } from './request-start.js'
import { targetAt } from './routes.js'
import { recycle } from './spare-jobs.js'
import type { CallFailure, Calling, CallOf, Job, Join } from './state.js'
import { explainOverload, noteShiftedLoad } from './symptoms.js'
import { accept, answer, free, scheduleEnd } from './work.js'
import { indexOfJob } from './working-jobs.js'

/**
 * Starts the calls of a job to other services after its own work. The calls of a stage run at the same time, and stages
 * run in order. A call ends when enough of its requests were answered, or when so many failed that this is impossible.
 * The end of a call schedules an event for its job, so that no request begins or is cancelled while another one is
 * ending.
 */
export function startCalls(world: World, s: ServiceIndex, member: MemberIndex, job: Job): void {
  const callings = callingsOf(world)
  const c = callings.free.pop() ?? callings.all.length
  callings.all[c] = {
    serial: ++callings.last,
    service: s,
    member,
    job,
    stage: -1,
    joins: [],
    woken: false,
    failure: null,
  }
  const request = world.state.requests[job.request]
  if (request.serial === job.serial) request.calling = c
  beginNextStage(world, c, callings.all[c])
}

/** Begins the next stage that makes a call. After the last stage, the calls are complete. */
function beginNextStage(world: World, c: number, calling: Calling): void {
  const { calls } = world.plan.scenario.services[calling.service]
  const stages = calls?.stages ?? []
  const deadline = calling.job.task?.context?.deadline ?? -1
  while (++calling.stage < stages.length) {
    if (deadline >= 0 && world.now >= deadline) return end(world, c, calling, EXPIRED)
    const stage = stages[calling.stage]
    const made = stage.every(isAlwaysMade) ? stage : stage.filter(call => !call.isFallback && isMade(world, call))
    if (made.length === 0) continue
    calling.serial = ++callingsOf(world).last
    calling.joins = made.map(joinOf)
    for (let j = 0; j < made.length; j++) makeCall(world, c, made[j], j)
    return
  }
  end(world, c, calling, OK)
}

const isAlwaysMade = ({ isFallback, share }: Call): boolean => !isFallback && share >= 1

const isMade = (world: World, { share, workload }: Call): boolean =>
  share >= 1 || world.tools.draws.shares(workload).unit() < share

const joinOf = ({ workload, needs, requests, optional }: Call): Join => {
  return { workload, needed: needs, open: requests, optional, over: false, requests: [] }
}

function makeCall(world: World, c: number, call: Call, j: number): void {
  const { job, joins, serial, service, member } = callingsOf(world).all[c]
  const of: CallOf = { calling: c, serial, join: j, node: nodeOf(world, service, member), pinned: -1 }
  const join = joins[j]
  const key = job.task?.context?.key ?? 0
  const deadline = job.task?.context?.deadline ?? -1
  if (job.held === false) noteShiftedLoad(world, call.workload, causesOfMiss(world, service, of.node))
  if (join.chain !== undefined) noteShiftedLoad(world, call.workload, join.chain.sets)
  const members = call.each ? eachMember(world, call) : null
  if (members !== null) {
    join.open = members.length
    if (call.needs === call.requests) join.needed = members.length
  }
  const count = join.open
  const caller = world.state.requests[job.request]
  const from = caller.serial === job.serial ? caller.seed : undefined
  for (let i = 0; i < count; i++) {
    const own = call.ownKeys ? drawKey(world, call.workload) : (join.chain?.key ?? key)
    const seed = from === undefined ? undefined : seedOfCall(world, from, call.workload, i)
    join.requests.push(
      beginCall(world, call.workload, own, deadline, members === null ? of : { ...of, pinned: members[i] }, seed),
    )
  }
}

/** Handles calls that have ended. The stage ends when all its calls have, and their open requests are cancelled. */
export function onJoined(world: World, c: number, serial: number): void {
  const calling = callingsOf(world).all[c]
  if (calling.serial !== serial) return
  const node = nodeOf(world, calling.service, calling.member)
  if (isPaused(world, node)) return defer(world, node, { kind: JOINED, target: c, a: 0, b: serial, payload: null })
  calling.woken = false
  for (let j = 0; j < calling.joins.length; j++) fallBack(world, c, calling, j)
  const { failure } = calling
  for (const join of calling.joins) if (join.over || failure !== null) cancelRequests(world, calling, join)
  if (failure !== null) end(world, c, calling, failure.late ? CALL_LATE : CALL_FAILED)
  else if (calling.joins.every(({ over }) => over)) beginNextStage(world, c, calling)
}

/** Makes the fallback of a call that has failed or missed. It does not wait for the other calls of the stage. */
function fallBack(world: World, c: number, calling: Calling, j: number): void {
  // A fallback that is rejected ends at once, and the next one is then due.
  for (let join = calling.joins[j]; join.chain?.isDue && calling.failure === null; join = calling.joins[j]) {
    const chain = (join.chain = { ...join.chain, isDue: false })
    const deadline = calling.job.task?.context?.deadline ?? -1
    if (deadline >= 0 && world.now >= deadline)
      return failCall(calling, join, true, chain.sets.length > 0 ? chain.sets : explainOverload(world, calling.service))
    const stage = world.plan.scenario.services[calling.service].calls!.stages[calling.stage]
    const fallback = stage.find(({ workload }) => workload === join.workload + 1)!
    calling.joins[j] = { ...joinOf(fallback), chain }
    makeCall(world, c, fallback, j)
  }
}

/** Cancels the open requests of a call. Members that support cancellation stop their work. Other members continue. */
function cancelRequests(world: World, { serial }: Calling, { workload, requests }: Join): void {
  if (world.plan.scenario.workloads[workload].cancel === true) {
    for (const r of requests) {
      const request = world.state.requests[r]
      // The entry may belong to a later request of the same stage by now, such as a fallback.
      if (request.serial > 0 && request.workload === workload && request.call?.serial === serial)
        drop(world, r, request, true)
    }
  }
  // Setting the length is a slow call in V8.
  while (requests.length > 0) requests.pop()
}

/** Completes the calls of a job. It continues with its remaining work, or is answered. */
function end(world: World, c: number, calling: Calling, what: number): void {
  const { service: s, job, failure } = calling
  const { calls } = world.plan.scenario.services[s]
  const target = targetAt(world, job.where)
  const { backend } = target
  close(world, c, calling)
  if (what === OK && job.held === false && !calling.isIncomplete)
    storeKey(world, { service: s, member: calling.member, key: job.task!.key! }, target.node)
  const held = calls?.blocking === true ? indexOfJob(backend.working, job.serial, true) : -1
  if (what === OK && calls?.after !== undefined) {
    const called = { ...job, called: true } as const
    if (held < 0) {
      accept(world, target, { ...called, handle: -1, began: -1 })
    } else {
      backend.working[held] = called
      scheduleEnd(world, target, called)
    }
    return
  }
  if (held >= 0) {
    const holder = backend.working[held]
    free(world, target, held)
    recycle(world, holder)
  }
  if (what === OK && target.route.isReplicated) beginRound(world, job.request, job.serial, job.where)
  else if (failure === null) answer(world, job.where, job.request, job.serial, what)
  else answerFailed(world, s, calling, what, failure)
}

function close(world: World, c: number, calling: Calling): void {
  calling.serial = 0
  callingsOf(world).free.push(c)
}

function answerFailed(
  world: World,
  s: ServiceIndex,
  { member, job }: Calling,
  what: number,
  failure: CallFailure,
): void {
  const node = nodeOf(world, s, member)
  const caller = callerAt(world, job.where)
  const at = transmit(world, s, node, caller, RESPONSE, job.request, what, job.serial, failure as unknown as Plain)
  if (at < 0) noteLostAnswer(world, job.request, job.serial)
}

/** Cancels the calls of an abandoned job whose member was notified. */
export function cancelCalls(world: World, s: ServiceIndex, member: MemberIndex, serial: number): void {
  const { all } = callingsOf(world)
  const c = all.findIndex(
    one => one.serial > 0 && one.job.serial === serial && one.service === s && one.member === member,
  )
  if (c < 0) return
  for (const join of all[c].joins) cancelRequests(world, all[c], join)
  close(world, c, all[c])
}

/** Drops the calls of a crashed node. Members that work on them are not notified. */
export function loseCalls(world: World, node: NodeIndex): void {
  for (const [c, calling] of callingsOf(world).all.entries()) {
    if (calling.serial > 0 && nodeOf(world, calling.service, calling.member) === node) close(world, c, calling)
  }
  // Waiting requests are dropped first, so that none of them is sent when another one ends.
  const { requests } = world.state
  for (const queued of [true, false]) {
    for (const [r, request] of requests.entries())
      if (request.serial > 0 && request.call?.node === node && request.queued === queued) drop(world, r, request, false)
  }
  resetBreakers(world, node)
}
