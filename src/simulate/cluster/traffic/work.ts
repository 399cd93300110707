import { sample } from '../../../base/random/index.js'
import { isCacheAside } from '../../../scenario/index.js'
import { countLookUp } from '../../tallies/index.js'
import { slowness } from '../faults/slowness.js'
import { nodeOf } from '../fleet/placement.js'
import { transmit } from '../network/sending.js'
import { RESPONSE, SERVED } from '../world/events.js'
import type { MemberIndex, RequestIndex, ServiceIndex } from '../world/indices.js'
import { wholeTime } from '../world/whole-time.js'
import type { World } from '../world/world.js'
import { EXPIRED, isOfKernel } from './answers.js'
import { noteLostAnswer } from './charging.js'
import { noteEnd, noteStart, reportOf } from './load-meter.js'
import { emptyCache, isHeldByAny, lookUp, touch } from './member-cache.js'
import { callerAt, memberAt, workloadAt } from './place.js'
import { noteWait } from './probe-waits.js'
import { type RouteTarget, targetAt } from './routes.js'
import { append } from './spare-jobs.js'
import type { Job, MemberState, RequestTask } from './state.js'
import { removeJob } from './working-jobs.js'

/** The work of a member on requests. It works on as many at a time as it has slots. The others wait. */

/** Starts a job, or adds it to the queue when all slots are busy. */
export function accept(world: World, target: RouteTarget, job: Job): void {
  const { backend } = target
  if (backend.working.length < target.slots) {
    if (backend.probesLateSince !== undefined) delete backend.probesLateSince
    return work(world, target, job)
  }
  job.queuedAt = world.now
  if (backend.waiting.length === 0) backend.backlogSince = world.now
  append(backend.waiting, job)
  noteWait(world, target)
}

/** Starts a job, unless its deadline has passed. */
function work(world: World, target: RouteTarget, job: Job): void {
  if (job.task !== null && !takeTask(world, target, job, job.task)) return
  if (job.order !== null) noteKey(world, target.route.s, target.backend, job)
  scheduleEnd(world, target, job)
  job.began = world.now
  const request = world.state.requests[job.request]
  if (request.serial === job.serial && job.called === undefined) request.beganAt = world.now
  append(target.backend.working, job)
  noteStart(world, target.backend)
}

/** Prepares the work on a task. Returns false, and answers, when its deadline has passed. */
function takeTask(world: World, { route, backend }: RouteTarget, job: Job, { deadline }: RequestTask): boolean {
  const isLate = deadline >= 0 && world.now >= deadline
  if (isLate) answer(world, job.where, job.request, job.serial, EXPIRED)
  else noteKey(world, route.s, backend, job)
  return !isLate
}

/** Looks up the key of a job in the member's cache. A missing key is stored at once, unless a call must fetch it. */
function noteKey(world: World, s: ServiceIndex, backend: MemberState, job: Job): void {
  const service = world.plan.scenario.services[s]
  const { cache } = service
  if (cache === undefined || job.called === true) return
  const isAside = isCacheAside(world.plan.scenario.workloads[workloadAt(job.where)], service)
  const request = world.state.requests[job.request]
  const awaitsKey = isAside && (job.order === null ? request.serial : request.ask) === job.serial
  // A message to a log carries no key.
  const key = awaitsKey ? request.key : job.task?.key
  if (key === undefined) return
  const find = isAside || service.calls !== undefined ? touch : lookUp
  job.held = find((backend.cache ??= emptyCache()), key, cache.entries)
  if (awaitsKey) request.miss = job.held ? null : { service: s, member: memberAt(job.where), key }
  const { attempts, members } = world.state.pools[s]
  if (attempts === null || world.now < world.plan.from) return
  const isMoved =
    !job.held &&
    isHeldByAny(
      members.filter(other => other !== backend),
      key,
    )
  countLookUp(attempts, memberAt(job.where), job.held, isMoved)
}

/** Schedules the end of a job whose work begins now. */
export function scheduleEnd(world: World, target: RouteTarget, job: Job): void {
  const isAsDrawn = target.nominal && job.task === null && job.demand >= 0 && target.machine.slows.length === 0
  const length = isAsDrawn ? job.demand : lengthOf(world, target, job)
  const { sim } = world
  job.handle = sim.schedule(wholeTime(sim.now + length), SERVED, job.request, job.where, job.serial)
}

/** Returns the time that a job takes at this member, with slowness and warm-up. */
function lengthOf(world: World, { route, member, node, backend }: RouteTarget, job: Job): number {
  const { warmUp } = route.service
  const { speed } = world.plan.scenario.nodes[node]
  const length = (demandOf(world, route.s, member, job) * slowness(world, node)) / speed
  if (warmUp === undefined) return length
  const age = backend.upSince < 0 ? warmUp.window : world.now - backend.upSince
  return age >= warmUp.window ? length : length * (warmUp.factor - ((warmUp.factor - 1) * age) / warmUp.window)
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
  const distribution = ofMembers?.[member] ?? classes?.[task?.class ?? -1]?.serviceTime ?? serviceTime
  return missed + sample(distribution, world.tools.draws.service(w, node))
}

/** Frees the slot of a job and starts the next one. */
export function free(world: World, target: RouteTarget, place: number): void {
  const { backend } = target
  const { working, waiting } = backend
  const job = working[place]
  removeJob(working, place)
  noteEnd(world, backend, job)
  if (waiting.length > 0) noteWait(world, target)
  // The next job may belong to another workload. `work` uses only the service and the member of its target.
  while (waiting.length > 0 && working.length < target.slots) work(world, target, waiting.shift()!)
}

/** Sends the answer of a member. It includes a load report if the balancer uses one. */
export function answer(world: World, where: number, r: RequestIndex, serial: number, what: number): void {
  const { route, member, node } = targetAt(world, where)
  const report = route.host?.reports === true && !isOfKernel(what) ? reportOf(world, route.s, member) : null
  const at = transmit(world, route.s, node, callerAt(world, where), RESPONSE, r, what, serial, report)
  if (at < 0) noteLostAnswer(world, r, serial)
}
