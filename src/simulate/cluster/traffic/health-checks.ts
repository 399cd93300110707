import { type Ending, type HealthCheck, healthCheckNamed } from '../../../algorithms/balancers/index.js'
import type { Plain } from '../../../algorithms/protocols/index.js'
import type { Distribution } from '../../../base/distributions/index.js'
import { sample } from '../../../base/random/index.js'
import { type CheckUse, concurrencyOf, type Service } from '../../../scenario/index.js'
import { observeHealth } from '../../tallies/index.js'
import { slowness } from '../faults/slowness.js'
import { defer, isPaused } from '../fleet/nodes.js'
import { memberOn, nodeOf, servicesOn } from '../fleet/placement.js'
import { isCut } from '../network/cuts.js'
import { transmit } from '../network/sending.js'
import { traceClientSend } from '../processes/tracing.js'
import { ARRIVALS_FIRST, CHECK_ANSWER, CHECK_DUE, CHECK_TIMEOUT, CHECK_WORKED, CHECKED } from '../world/events.js'
import type { MemberIndex, NodeIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { setEligible } from './balancer-events.js'
import type { CheckState } from './check-state.js'
import { isClosed } from './closed-ports.js'
import { noteCheckFaults } from './member-faults.js'

/**
 * Health checks of balancers, with the rules of the modelled products. Each check is a message to the member and a
 * reply. A node that is down or cut off does not reply. The kernel refuses connections to a dead process at once.
 */

interface HostedCheck {
  readonly check: HealthCheck<object, object>
  readonly config: object
  readonly work: Distribution | undefined
  readonly connectOnly: boolean
  /** Whether it judges members by their requests too. */
  readonly observes: boolean
}

const known = new WeakMap<CheckUse, HostedCheck>()

/** Returns the health check of a service, or null when its balancer has none. */
function checksOf({ balancer }: Service): HostedCheck | null {
  const use = balancer?.check
  if (use === undefined) return null
  let hosted = known.get(use)
  if (hosted === undefined) {
    const described = healthCheckNamed(use.name)
    if (described === null) throw new Error(`there is no health check ${use.name}`)
    const { check } = described
    const { config, work } = use
    hosted = { check, config, work, connectOnly: use.connectOnly === true, observes: check.observes?.(config) ?? false }
    known.set(use, hosted)
  }
  return hosted
}

/** Returns the initial state of a member's health check, or null when its balancer has none. */
export function firstOfChecks(service: Service): object | null {
  const hosted = checksOf(service)
  return hosted === null ? null : hosted.check.init(hosted.config)
}

const hostedOf = (world: World, s: ServiceIndex): HostedCheck =>
  checksOf(world.plan.scenario.services[s]) as HostedCheck
const checkOf = (world: World, s: ServiceIndex, m: MemberIndex): CheckState | undefined =>
  world.state.pools[s].health?.members[m]

/** Starts the health checks. Their phase is random, because balancers have been running for some time. */
export function startChecks(world: World): void {
  for (const [s, service] of world.plan.scenario.services.entries()) {
    const hosted = checksOf(service)
    if (hosted === null) continue
    const { check, config } = hosted
    const begun = Math.floor(world.streams.of('check', service.id, 'start').unit() * check.period(config))
    for (const m of service.members.keys()) {
      const first = check.first(config, m, service.members.length, world.tools.draws.checks(s, m))
      scheduleCheck(world, s, m, begun + first)
    }
    updatePolicy(world, s)
  }
}

export function resumeChecks(world: World, s: ServiceIndex): void {
  for (const m of world.state.pools[s].health?.members.keys() ?? []) resumeCheck(world, s, m)
}

/** Continues the checks of a member in their old phase, if they have stopped for lack of requests. */
export function resumeCheck(world: World, s: ServiceIndex, m: MemberIndex): void {
  const state = checkOf(world, s, m)
  if (state?.idleSince === undefined || state.idleSince < 0) return
  const { check, config } = hostedOf(world, s)
  const period = check.period(config)
  scheduleCheck(world, s, m, Math.ceil(period - ((world.now - state.idleSince) % period)))
  state.idleSince = -1
}

/** Begins the next check of a member. */
export function onCheckDue(world: World, s: ServiceIndex, m: MemberIndex): void {
  const { check, config } = hostedOf(world, s)
  const state = checkOf(world, s, m) as CheckState
  if (world.tools.sampler?.needsCheck(s, m) === false) {
    state.handle = -1
    state.idleSince = world.now
    return
  }
  if (state.paused) return scheduleCheck(world, s, m, check.period(config))
  state.serial++
  state.began = world.now
  state.connected = false
  const silent = silenceOf(world, s, m)
  if (silent !== null) state.silentUntil = world.now + silent
  awaitUntil(world, s, m, state, Math.min(world.now + check.patience(config).connect, endOfSilence(world, s, state)))
  const node = nodeOf(world, s, m)
  const arrives = transmit(world, world.plan.checkChannels[s], -1, node, CHECKED, s, m, state.serial)
  if (world.trace.detail) traceClientSend(world, s, -1, node, 'health check', arrives)
}

/**
 * Returns how long a check that begins now waits for an answer, when this depends on the checks of other members;
 * otherwise null.
 */
function silenceOf(world: World, s: ServiceIndex, m: MemberIndex): number | null {
  const { check, config } = hostedOf(world, s)
  const members = world.state.pools[s].health?.members ?? []
  const others = members.flatMap(({ due }, i) => (i === m || due === undefined ? [] : [due]))
  return check.silence?.(config, world.now, others) ?? null
}

/** Returns when the current check times out after the member has accepted the connection. */
function endOfSilence(world: World, s: ServiceIndex, { began, silentUntil }: CheckState): number {
  const { check, config } = hostedOf(world, s)
  return silentUntil ?? began + check.patience(config).answer
}

function awaitUntil(world: World, s: ServiceIndex, m: MemberIndex, state: CheckState, at: number): void {
  state.handle = world.sim.schedule(at, CHECK_TIMEOUT, s, m, state.serial, null, ARRIVALS_FIRST)
}

/**
 * Handles a check that arrives at its member. It does not wait in the queue, but a full queue may refuse the
 * connection.
 */
export function onChecked(world: World, s: ServiceIndex, m: MemberIndex, serial: number): void {
  const service = world.plan.scenario.services[s]
  const node = nodeOf(world, s, m)
  const { running, incarnation } = world.state.nodes[node]
  const isClosedNow = isClosed(world, s, node)
  if (!running || isClosedNow || isPaused(world, node) || isCut(world, -1, node)) noteCheckFaults(world, s, m)
  if (isCut(world, -1, node)) return
  if (isClosedNow) return answer(world, s, m, refusal(serial))
  if (!running) return
  const { working, waiting } = world.state.pools[s].members[m]
  const full = working.length >= concurrencyOf(service, m) && waiting.length >= service.queue
  const isRefused = full && service.whenFull === 'refuse'
  const state = checkOf(world, s, m) as CheckState
  // The connection is established when its acceptance has returned. The kernel accepts connections while processes are
  // paused.
  if (!isRefused && state.serial === serial) state.connected = !isCut(world, node, -1)
  const { work, connectOnly } = hostedOf(world, s)
  if (connectOnly && !isRefused) return answer(world, s, m, serial)
  if (isPaused(world, node)) return defer(world, node, { kind: CHECKED, target: s, a: m, b: serial, payload: null })
  if (isRefused) return answer(world, s, m, refusal(serial))
  if (work === undefined) return answer(world, s, m, serial)
  const demand = sample(work, world.tools.draws.checkWork(s, m))
  const length = (demand * slowness(world, node)) / world.plan.scenario.nodes[node].speed
  world.sim.schedule(Math.round(world.now + length), CHECK_WORKED, s, m, serial, incarnation)
}

/** Answers a check after the member has done the work for it. */
export function onCheckWorked(world: World, s: ServiceIndex, m: MemberIndex, serial: number, incarnation: Plain): void {
  const node = nodeOf(world, s, m)
  if (world.state.nodes[node].incarnation !== incarnation) return
  if (isPaused(world, node)) {
    return defer(world, node, { kind: CHECK_WORKED, target: s, a: m, b: serial, payload: incarnation })
  }
  answer(world, s, m, serial)
}

/** Returns the number that stands for a refused check in its answer. */
const refusal = (serial: number): number => -serial

function answer(world: World, s: ServiceIndex, m: MemberIndex, signedSerial: number): void {
  const node = nodeOf(world, s, m)
  transmit(world, world.plan.checkChannels[s], node, -1, CHECK_ANSWER, s, m, signedSerial)
}

/** Handles an answer that reaches the balancer. Late answers are dropped. */
export function onCheckAnswer(world: World, s: ServiceIndex, m: MemberIndex, signedSerial: number): void {
  const state = checkOf(world, s, m) as CheckState
  if (state.began < 0 || state.serial !== Math.abs(signedSerial)) return
  if (isCut(world, nodeOf(world, s, m), -1)) return
  world.sim.cancel(state.handle)
  endCheck(world, s, m, state, signedSerial > 0)
}

/** Handles the timeout of a check, for its connection or for its answer. */
export function onCheckTimeout(world: World, s: ServiceIndex, m: MemberIndex, serial: number): void {
  const state = checkOf(world, s, m) as CheckState
  if (state.began < 0 || state.serial !== serial) return
  const { check, config } = hostedOf(world, s)
  const until = state.connected ? endOfSilence(world, s, state) : state.began + check.patience(config).connect
  if (until > world.now) return awaitUntil(world, s, m, state, until)
  endCheck(world, s, m, state, false)
}

function endCheck(world: World, s: ServiceIndex, m: MemberIndex, state: CheckState, ok: boolean): void {
  const { check, config } = hostedOf(world, s)
  const took = world.now - state.began
  state.began = -1
  state.handle = -1
  // A member that an operator has taken out of service is not judged.
  if (state.paused) return scheduleCheck(world, s, m, check.period(config))
  if (ok && isMarkedUp(world, s, m)) world.state.pools[s].members[m].failedChecksBy &&= []
  const result = { outcome: ok ? 'ok' : 'failed', took } as const
  const { change, wait } = check.hear(config, state.machine, result, world.tools.draws.checks(s, m))
  scheduleCheck(world, s, m, wait)
  if (change !== null) announce(world, s, m, change)
}

/** Lets the end of an attempt count for or against its member, where the health check observes requests. */
export function observeAttempt(world: World, s: ServiceIndex, m: MemberIndex, ending: Ending): void {
  const state = checkOf(world, s, m)
  if (state === undefined || state.paused) return
  const { check, config, observes } = hostedOf(world, s)
  const verdict = observes ? check.observe!(config, state.machine, ending) : null
  if (verdict === null) return
  const isBetweenChecks = state.began < 0 && (state.idleSince ?? -1) < 0
  if (isBetweenChecks && world.now + verdict.wait < state.due!) {
    // A check after the end of the trial has no event.
    if (state.handle >= 0) world.sim.cancel(state.handle)
    scheduleCheck(world, s, m, verdict.wait)
  }
  if (verdict.change !== null) announce(world, s, m, verdict.change)
}

function announce(world: World, s: ServiceIndex, m: MemberIndex, change: 'up' | 'down'): void {
  if (world.trace.story) {
    const { id } = world.plan.scenario.services[s]
    const of = world.endpointName(nodeOf(world, s, m))
    world.trace.record(world.now, 'story', id, change === 'up' ? 'trust' : 'suspect', { of })
  }
  noteHealth(world, s, m)
  updatePolicy(world, s)
}

function scheduleCheck(world: World, s: ServiceIndex, m: MemberIndex, wait: number): void {
  const at = world.now + wait
  const state = checkOf(world, s, m) as CheckState
  if (hostedOf(world, s).observes || silenceOf(world, s, m) !== null) state.due = at
  state.handle = at <= world.plan.to ? world.sim.schedule(at, CHECK_DUE, s, m) : -1
}

/** Reschedules checks after a node started. Some products at once check a starting member that is marked as down. */
export function rescheduleChecks(world: World, n: NodeIndex): void {
  for (const s of servicesOn(world, n)) {
    if (world.state.pools[s].health === undefined) continue
    const m = memberOn(world, s, n)
    const state = checkOf(world, s, m)
    if (state === undefined || state.handle < 0) continue
    const { check, config } = hostedOf(world, s)
    if (check.started === undefined || isMarkedUp(world, s, m)) continue
    world.sim.cancel(state.handle)
    state.began = -1
    scheduleCheck(world, s, m, check.started(config))
  }
}

/** Notifies the policy which members are up according to the health checks. */
function updatePolicy(world: World, s: ServiceIndex): void {
  const { check } = hostedOf(world, s)
  const { members } = world.plan.scenario.services[s]
  const open = check.failsOpen === true && !members.some((_, m) => isMarkedUp(world, s, m))
  for (const m of members.keys()) setEligible(world, s, m, open || isMarkedUp(world, s, m))
}

function isMarkedUp(world: World, s: ServiceIndex, m: MemberIndex): boolean {
  const { check, config } = hostedOf(world, s)
  return check.held(config, (checkOf(world, s, m) as CheckState).machine)
}

/**
 * Pauses or resumes the checks of a member on an operator's order. Products that do not check meanwhile begin from the
 * initial state.
 */
export function pauseChecks(world: World, s: ServiceIndex, m: MemberIndex, paused: boolean): void {
  const state = checkOf(world, s, m)
  if (state === undefined || state.paused === paused) return
  const { check, config } = hostedOf(world, s)
  if (check.resume === undefined) return
  state.paused = paused
  if (paused) return
  check.resume(config, state.machine)
  noteHealth(world, s, m)
  updatePolicy(world, s)
}

/** Records in the tally of a member whether it serves and whether its checks mark it as up. */
export function noteHealth(world: World, s: ServiceIndex, m: MemberIndex): void {
  const { health } = world.state.pools[s]
  if (health === undefined || world.state.stage !== 'measuring') return
  const { serving } = world.state.nodes[nodeOf(world, s, m)]
  observeHealth(health.tally, health.members[m].watch, world.now, { serving, held: isMarkedUp(world, s, m) })
}
