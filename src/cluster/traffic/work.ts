import { lookedUp } from '../../measures/index.js'
import { sample } from '../../random/index.js'
import type { Service } from '../../scenario/index.js'
import { slowness } from '../faults/slowness.js'
import { nodeOf } from '../fleet/placement.js'
import { transmit, transmitOn } from '../network/sending.js'
import { RESPONSE, SERVED } from '../world/events.js'
import type { MemberIndex, RequestIndex, ServiceIndex } from '../world/indices.js'
import { wholeTime } from '../world/whole-time.js'
import type { World } from '../world/world.js'
import { CLOSED, EXPIRED } from './answers.js'
import { noteLostAnswer } from './charging.js'
import { noteEnd, noteStart, reportOf } from './load-meter.js'
import { emptyCache, lookUp } from './member-cache.js'
import { callerAt, memberAt, workloadAt } from './place.js'
import { type Target, targetAt } from './routes.js'
import type { Job, MemberState } from './state.js'

/** The work of a member on requests. It works on as many at a time as it has slots. The others wait. */

/** Starts a job, or adds it to the queue when all slots are busy. */
export function accept(world: World, target: Target, job: Job): void {
  const { backend } = target
  if (backend.working.length < target.route.service.concurrency) work(world, target, job)
  else backend.waiting.push(job)
}

/** Starts a job, unless its deadline has passed. */
function work(world: World, target: Target, job: Job): void {
  const { now } = world
  const { backend } = target
  if (job.task !== null) {
    if (job.task.deadline >= 0 && now >= job.task.deadline)
      return answer(world, job.where, job.request, job.serial, EXPIRED)
    noteKey(world, target.route.s, backend, job)
  }
  scheduleEnd(world, target, job)
  job.began = now
  backend.working.push(job)
  noteStart(world, backend)
}

/** Looks up the key of a job in the member's cache, which then contains it. */
function noteKey(world: World, s: ServiceIndex, backend: MemberState, job: Job): void {
  const { cache } = world.plan.scenario.services[s]
  const key = job.task?.key
  if (cache === undefined || key === undefined || job.called === true) return
  job.held = lookUp((backend.cache ??= emptyCache()), key, cache.entries)
  const { attempts } = world.state.pools[s]
  if (attempts !== null && world.now >= world.plan.from) lookedUp(attempts, memberAt(job.where), job.held)
}

/** Schedules the end of a job whose work begins now. */
export function scheduleEnd(world: World, target: Target, job: Job): void {
  const { s, service } = target.route
  const isDrawn = job.task === null && job.demand >= 0 && service.work === undefined
  let length = isDrawn ? job.demand : demandOf(world, s, target.member, job)
  if (target.machine.slows.length > 0) length *= slowness(world, target.node)
  length /= target.speed
  if (service.warmUp !== undefined) length *= coldness(world, target.backend, service.warmUp)
  const { sim } = world
  job.handle = sim.schedule(wholeTime(sim.now + length), SERVED, job.request, job.where, job.serial)
}

/** Returns the factor by which a member is slower during its warm-up. */
function coldness(world: World, { upSince }: MemberState, { window, factor }: NonNullable<Service['warmUp']>): number {
  const age = upSince < 0 ? window : world.now - upSince
  return age >= window ? 1 : factor - ((factor - 1) * age) / window
}

/** Returns the time that a job takes at a node of speed 1. */
function demandOf(world: World, s: ServiceIndex, member: MemberIndex, job: Job): number {
  const { where, task, called, held, demand } = job
  const { work: ofMembers, calls, cache } = world.plan.scenario.services[s]
  const node = nodeOf(world, s, member)
  const w = workloadAt(where)
  if (called === true && calls?.after !== undefined) return sample(calls.after, world.tools.draws.after(w, node))
  const missed = cache === undefined || held !== false ? 0 : sample(cache.miss, world.tools.draws.miss(w, node))
  if (task !== null && task.work >= 0) return missed + task.work
  if (demand >= 0 && !ofMembers?.[member]) return missed + demand
  const { serviceTime, classes } = world.plan.scenario.workloads[w]
  const law = ofMembers?.[member] ?? classes?.[task?.class ?? -1]?.serviceTime ?? serviceTime
  return missed + sample(law, world.tools.draws.service(w, node))
}

/** Frees the slot of a job and starts the next one. */
export function free(world: World, target: Target, place: number): void {
  const { backend } = target
  const { working, waiting } = backend
  const job = working[place]
  for (let i = place + 1; i < working.length; i++) working[i - 1] = working[i]
  working.pop()
  noteEnd(world, backend, job)
  // The next job may belong to another workload. `work` uses only the service and the member of its target.
  while (waiting.length > 0 && working.length < target.route.service.concurrency) work(world, target, waiting.shift()!)
}

/** Sends the answer of a member. It includes a load report if the balancer uses one. */
export function answer(world: World, where: number, r: RequestIndex, serial: number, what: number): void {
  answerFrom(world, targetAt(world, where), where, r, serial, what)
}

/** Like `answer`, for a caller that knows the target. */
export function answerFrom(
  world: World,
  target: Target,
  where: number,
  r: RequestIndex,
  serial: number,
  what: number,
): void {
  const { s, host } = target.route
  const report = host?.reports === true && what < CLOSED ? reportOf(world, s, target.member) : null
  const at =
    where === target.where
      ? transmitOn(world, target.outbound, RESPONSE, r, what, serial, report)
      : transmit(world, s, target.node, callerAt(where), RESPONSE, r, what, serial, report)
  if (at < 0) noteLostAnswer(world, r, serial)
}
