import type { Effects, HeldOutput, Plain, Write } from '../../../algorithms/protocols/index.js'
import type { Distribution } from '../../../base/distributions/index.js'
import { type Stream, sample } from '../../../base/random/index.js'
import { monotonic, trueTime, wallClock } from '../fleet/clocks.js'
import { nodesOf } from '../fleet/placement.js'
import type { NodeState } from '../fleet/state.js'
import { changesOf, isPlainBeat, sendBeat } from '../network/beats.js'
import { type BeatsAhead, noteChange } from '../network/beats-ahead.js'
import { linkIndex, linkOf } from '../network/links.js'
import { transmit, transmitOn } from '../network/sending.js'
import type { LinkState } from '../network/state.js'
import { noteDecision, noteHandOver } from '../services/decisions.js'
import { noteData } from '../services/failover-steps.js'
import { takesOver } from '../services/manual-failover.js'
import { configOf, type HostedProtocol, protocolOf } from '../services/protocols.js'
import { askData } from '../services/replicated.js'
import { CLOCK, MESSAGE, SYNCED } from '../world/events.js'
import type { GroupIndex, MemberIndex, NodeIndex, ProcessIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { whenSynced } from './disk.js'
import { nodeOfProcess, type ProcessPlan } from './plan.js'
import type { ProcessState, TimerState } from './state.js'
import { setTimer } from './timers.js'
import { traceSend } from './tracing.js'

declare module '../world/state.js' {
  interface Tools {
    /** The host of each process. */
    readonly hosts: readonly HostEffects[]
    /** Whether the current step was triggered by a cadence, so that its messages are heartbeats. */
    beating: boolean
  }
}

declare module '../world/part.js' {
  interface Hooks {
    /** Process `p` replies to the request with number `id`. */
    replied(world: World, p: ProcessIndex, id: number, reply: Plain): void
  }
}

type StreamKind = 'timer' | 'phase' | 'draw'
const CACHED_STREAMS = 16

/**
 * Carries out the effects of a process on the disk, clock and network of its node. It also holds what every step of the
 * process would otherwise look up.
 */
export class HostEffects implements Effects<Plain> {
  readonly p: ProcessIndex
  readonly process: ProcessPlan
  readonly state: ProcessState
  readonly node: NodeIndex
  readonly machine: NodeState
  readonly protocol: HostedProtocol
  readonly config: Plain
  /** Null unless the group skips the time between its changes. */
  readonly ahead: BeatsAhead | null
  /** Whether all but heartbeats is a change. Otherwise the members poll, and only notes and new statuses are. */
  readonly onlyBeats: boolean
  /** The time between the heartbeats or polls of its group. */
  readonly period: number
  private readonly world: World
  private readonly group: GroupIndex
  private readonly members: readonly NodeIndex[]
  /** The link to each other member, from its first use on. */
  private readonly links: (LinkState | null)[] = []
  private readonly streams: { readonly kind: StreamKind; readonly name: string; readonly stream: Stream }[] = []
  private disk: Stream | null = null

  constructor(world: World, p: ProcessIndex) {
    this.world = world
    this.p = p
    this.process = world.plan.processes[p]
    this.state = world.state.processes[p]
    this.node = nodeOfProcess(world, p)
    this.machine = world.state.nodes[this.node]
    this.members = nodesOf(world, this.process.service)
    const service = world.plan.scenario.services[this.process.service]
    this.group = world.plan.groupOfService[this.process.service]
    const changes = changesOf(world, this.group)
    this.onlyBeats = changes.onlyBeats
    this.ahead = changes.ahead
    this.period = changes.period
    this.protocol = protocolOf(service)
    this.config = configOf(service)
    for (const _ of this.members) this.links.push(null)
  }

  send(to: MemberIndex, message: Plain): void {
    if (this.state.unsynced.length === 0 || !this.hold({ to, message })) this.sendNow(to, message)
  }

  /** Returns whether a write makes the output wait. */
  private hold(output: HeldOutput): boolean {
    const held = this.state.unsynced.findLast(write => write.held !== undefined)?.held
    held?.push(output)
    return held !== undefined
  }

  /** Sends what waited for the writes that are synced. */
  release(): void {
    for (const output of this.state.released!.splice(0)) {
      if ('to' in output) this.sendNow(output.to, output.message)
      else this.world.hooks.replied?.(this.world, this.p, output.id, output.reply)
    }
  }

  private sendNow(to: MemberIndex, message: Plain): void {
    const { world, members } = this
    const { member } = this.process
    const receiver = this.p - member + to
    const way = to * members.length + member
    const link = this.links[to] ?? null
    const arrives =
      link !== null && (!world.tools.beating || isPlainBeat(world, this.group, way, link.to))
        ? transmitOn(world, link, MESSAGE, receiver, member, 0, message)
        : this.sendByNodes(to, way, receiver, message)
    if (world.trace.detail) traceSend(world, this.p, receiver, message, arrives)
    if (!this.onlyBeats) return
    const ahead = this.ahead!
    if (arrives > ahead.lastArrival && world.state.nodes[members[to]].running) ahead.lastArrival = arrives
    if (!world.tools.beating) noteChange(ahead, world.now)
  }

  /** Sends any message, and keeps its link for later ones. Returns the time of its arrival, or -1. */
  private sendByNodes(to: MemberIndex, way: number, receiver: ProcessIndex, message: Plain): number {
    const { world, node } = this
    const { service, member } = this.process
    const there = this.members[to]
    if (there !== node) this.links[to] ??= linkOf(world, linkIndex(world, service, node, there), service, node, there)
    return world.tools.beating
      ? sendBeat(world, this.group, way, node, there, MESSAGE, receiver, member, 0, message)
      : transmit(world, service, node, there, MESSAGE, receiver, member, 0, message)
  }

  after(name: string, distribution: Distribution): void {
    const timer = this.timer(name)
    timer.value = sample(distribution, this.stream('timer', name))
    timer.period = 0
    this.arm(timer)
  }

  again(name: string): void {
    const timer = this.state.timers.find(t => t.name === name)
    if (timer !== undefined && timer.period === 0) this.arm(timer)
  }

  /**
   * Starts a cadence. During the warm-up its phase is random, so that it is not aligned with the times of the scenario.
   * Later it begins with its cause, such as a restart.
   */
  every(name: string, period: number): void {
    const timer = this.timer(name)
    const passed = this.world.state.stage === 'warm-up' ? this.stream('phase', name).unit() * period : 0
    timer.period = period
    timer.base = monotonic(this.world, this.node, this.world.now) - passed
    timer.count = 1
    setTimer(this.world, this.p, timer, trueTime(this.world, this.node, timer.base + period))
  }

  cancel(name: string): void {
    const timer = this.state.timers.find(t => t.name === name)
    if (timer !== undefined) timer.due = -1
  }

  persist(token: number, writes: readonly Write[], options?: { readonly hold?: boolean }): void {
    const world = this.world
    const node = this.node
    this.disk ??= world.streams.of('node', this.name(), 'disk')
    this.state.unsynced.push(options?.hold ? { token, writes, held: [] } : { token, writes })
    world.sim.schedule(whenSynced(world, node, this.disk), SYNCED, this.p, token, world.state.nodes[node].incarnation)
  }

  /** Traces an applied command. The host simulates no state machine, so every result is null. */
  apply(index: number, command: Plain): Plain {
    if (this.world.trace.detail) {
      const fields = { service: this.service(), index, command: JSON.stringify(command) }
      this.world.trace.record(this.world.now, 'detail', this.name(), 'apply', fields)
    }
    return null
  }

  read(): Plain {
    return null
  }

  capture(): Plain {
    return null
  }

  restore(index: number): void {
    if (this.world.trace.detail) {
      const fields = { service: this.service(), index }
      this.world.trace.record(this.world.now, 'detail', this.name(), 'restore', fields)
    }
  }

  reply(request: number, result: Plain): void {
    if (!this.hold({ id: request, reply: result })) this.world.hooks.replied?.(this.world, this.p, request, result)
  }

  note(what: string, value: Plain): void {
    if (this.world.trace.story) {
      const fields = { service: this.service(), value: JSON.stringify(value) }
      this.world.trace.record(this.world.now, 'story', this.name(), what, fields)
    }
    if (this.ahead !== null) noteChange(this.ahead, this.world.now)
    noteDecision(this.world, this.process.service, what, value)
    noteData(this.world, this.process.service, what, value)
    noteHandOver(this.world, this.process.service, what)
  }

  draw(purpose: string, distribution: Distribution): number {
    return sample(distribution, this.stream('draw', purpose))
  }

  readClock(): void {
    const node = this.node
    // The reply goes through the event queue, so that steps are never nested.
    const world = this.world
    world.sim.schedule(world.now, CLOCK, this.p, wallClock(world, node), world.state.nodes[node].incarnation)
  }

  clock(): number {
    return monotonic(this.world, this.node, this.world.now)
  }

  wallClock(): number {
    return wallClock(this.world, this.node)
  }

  takesOver(isChosen: boolean): boolean {
    return takesOver(this.world, this.process.service, this.process.member, isChosen)
  }

  candidates(): number | null {
    return askData(this.world, 'findCandidates', this.process.service, this.process.member)
  }

  position(): number | null {
    return askData(this.world, 'findPosition', this.process.service, this.process.member)
  }

  copyTime(): number | null {
    return askData(this.world, 'findCopyTime', this.process.service, this.process.member)
  }

  private arm(timer: TimerState): void {
    const { world, node } = this
    setTimer(world, this.p, timer, trueTime(world, node, monotonic(world, node, world.now) + timer.value))
  }

  private timer(name: string): TimerState {
    const { timers } = this.state
    const known = timers.find(t => t.name === name)
    if (known !== undefined) return known
    const timer = { name, handle: -1, armedAt: 0, due: -1, value: 0, period: 0, base: 0, count: 0 }
    timers.push(timer)
    return timer
  }

  private name(): string {
    return this.world.endpointName(this.node)
  }

  private service(): string {
    return this.world.plan.scenario.services[this.process.service].id
  }

  /** Caches the first streams of the process, because a search among few is faster than a look-up of the full name. */
  private stream(kind: StreamKind, name: string): Stream {
    const { streams } = this
    for (let i = 0; i < streams.length; i++) {
      if (streams[i].name === name && streams[i].kind === kind) return streams[i].stream
    }
    return this.findStream(kind, name)
  }

  private findStream(kind: StreamKind, name: string): Stream {
    const stream = this.world.streams.of('process', this.service(), this.name(), `${kind}:${name}`)
    if (this.streams.length < CACHED_STREAMS) this.streams.push({ kind, name, stream })
    return stream
  }
}
