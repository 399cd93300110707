import type { Distribution } from '../../../base/distributions/index.js'
import { sample } from '../../../base/random/index.js'
import { EventHistory } from '../../kernel/index.js'
import {
  closeComponent,
  closeLedger,
  observeComponent,
  summariseComponent,
  summariseLedger,
  type TrialSummary,
} from '../../tallies/index.js'
import { drawSteady, startsBySource } from '../faults/equilibrium/steady-start.js'
import { UNKNOWN_END } from '../faults/waits.js'
import { BOOT, END, MEASURE, STEP, STRIKE, SWITCH } from '../world/events.js'
import type { Plan } from '../world/plan.js'
import { type StreamName, Streams, streamOf, treeOf } from '../world/streams.js'
import { wholeTime } from '../world/whole-time.js'
import { FastConditions } from './conditions.js'
import { type Component, type FastService, type FastSource, type Model, modelOf } from './model.js'
import { Timers } from './timers.js'

/**
 * Runs the trials of a plan that `fitsFastPath`, one after the other. It makes the draws and the events of the general
 * world, in the same order, so both give the same summary. The methods have the names of their counterparts in `faults`
 * and `fleet`. It has no trace and no snapshots.
 */
export class FastPath {
  private readonly plan: Plan
  private readonly model: Model
  /** One for each source, then one for the boot of each node, for each calendar, and for each standby. */
  private readonly timers: Timers
  private readonly firstBoot: number
  private readonly firstCalendar: number
  private readonly firstStandby: number
  /** The sources without a lifetime, and the standbys. */
  private readonly calendars: readonly FastSource[]
  private readonly standbys: readonly FastService[]
  private readonly conditions: FastConditions
  private history = new EventHistory()
  private readonly streams = new Streams(treeOf(''), 0)
  private trial = 0
  private now = 0.5
  private events = 0

  constructor(plan: Plan) {
    this.plan = plan
    this.model = modelOf(plan, this.streams)
    const { sources, nodes, services } = this.model
    this.calendars = sources.filter(({ lifetime }) => lifetime === null)
    this.standbys = services.filter(({ index }) => plan.standbys?.[index])
    this.firstBoot = sources.length
    this.firstCalendar = this.firstBoot + (nodes.some(({ boot }) => boot !== null) ? nodes.length : 0)
    this.firstStandby = this.firstCalendar + this.calendars.length
    for (const [i, source] of this.calendars.entries()) source.timer = this.firstCalendar + i
    for (const [i, service] of this.standbys.entries()) service.timer = this.firstStandby + i
    this.timers = new Timers(this.firstStandby + this.standbys.length)
    this.conditions = new FastConditions(plan, this.model, this.streams, this.timers)
  }

  /** Begins a trial, at the end of its warm-up. */
  start(seed: string, trial: number): void {
    const { plan, model } = this
    for (const node of model.nodes) node.reset(plan.from)
    for (const domain of model.domains) domain.reset(plan.from)
    for (const source of model.sources) source.stage = 'idle'
    this.timers.reset()
    this.history = new EventHistory()
    this.streams.restart(treeOf(seed), trial)
    this.trial = trial
    this.events = 0
    this.now = plan.from
    this.conditions.start()
    this.count(MEASURE, 0)
    if (plan.ageingGroups.length > 0) this.startSteady()
    else for (const source of model.sources) this.startNew(source)
  }

  /** Runs events until the trial has `until` of them. Returns whether only its last one, `END`, is left. */
  run(until: number): boolean {
    const { timers, firstBoot, conditions } = this
    const { sources, nodes } = this.model
    const { to } = this.plan
    while (this.events < until) {
      if (timers.firstTime - to >= 1) return true
      this.now = timers.firstTime
      const timer = timers.first
      if (timer < firstBoot) {
        const source = sources[timer]
        const isStrike = source.stage === 'ageing'
        this.count(isStrike ? STRIKE : STEP, timer)
        if (!isStrike) {
          this.beginStep(source, source.step + 1)
        } else if (source.onlyStep < 0) {
          this.activate(source)
          this.beginStep(source, 0)
        } else if (this.crashAlone(source, until)) {
          continue
        }
        this.markServices(source)
      } else if (timer < this.firstCalendar) {
        this.onBoot(nodes[timer - firstBoot])
      } else if (timer < this.firstStandby) {
        this.onCalendar(this.calendars[timer - this.firstCalendar])
      } else {
        this.onSwitch(this.standbys[timer - this.firstStandby])
      }
      if (conditions.marked > 0) conditions.settle(this.now)
    }
    return false
  }

  /** Ends the trial. */
  summarise(): TrialSummary {
    const { to, scenario } = this.plan
    const { services, nodes, domains } = this.model
    this.now = to
    this.count(END, 0)
    for (const { ledger } of services) closeLedger(ledger, to)
    for (const { ledger } of nodes) closeComponent(ledger, to)
    for (const { ledger } of domains) closeComponent(ledger, to)
    return {
      format: 'nines.trial/1',
      trial: this.trial,
      measured: scenario.horizon,
      events: this.events,
      fingerprint: this.history.digest(),
      services: services.map(({ ledger, failovers, failoverSteps, failoversCutShort }) =>
        Object.assign(
          summariseLedger(ledger),
          failovers.length === 0 ? { failovers } : { failovers, failoverSteps },
          failoversCutShort && { failoversCutShort },
          { decisions: [], dual: 0 },
        ),
      ),
      nodes: nodes.map(({ ledger }) => summariseComponent(ledger)),
      domains: domains.map(({ ledger }) => summariseComponent(ledger)),
      detectors: [],
      workloads: [],
      groups: this.standbys.map(() => ({ leapt: to, leaps: 0 })),
    }
  }

  private startSteady(): void {
    const { sources, nodes } = this.model
    const starts = drawSteady({ plan: this.plan, streams: this.streams })
    const places = startsBySource(starts)
    for (const source of sources) {
      const found = places[source.index]
      if (found === undefined) {
        this.startNew(source)
      } else if (found.initial.active !== found.m) {
        this.startLifetime(source, found.initial.left[found.m])
      } else {
        this.activate(source)
        source.due = Math.min(UNKNOWN_END, this.now + found.initial.rest)
        if (!this.awaitStep(source, found.initial.step)) this.beginStep(source, found.initial.step + 1)
        this.markServices(source)
        this.conditions.settle(this.now)
      }
    }
    for (const { group, initial } of starts) {
      if (initial.boot === 0) continue
      const node = nodes[group.node]
      this.stopNode(node, sources[initial.after])
      this.bootWithin(node, sources[initial.after], initial.boot)
      if (node.faults === 1) this.conditions.markChanged(node.services)
      this.conditions.settle(this.now)
    }
  }

  private count(kind: number, target: number): void {
    this.events++
    this.history.add(this.now, kind, target)
  }

  private markServices({ services, failsRequests }: FastSource): void {
    if (failsRequests) for (const service of services) this.conditions.mark(service)
    else this.conditions.markChanged(services)
  }

  private onSwitch(service: FastService): void {
    this.now = service.nodeStandby!.dueAt
    this.count(SWITCH, service.index)
    this.conditions.mark(service)
  }

  private onCalendar(source: FastSource): void {
    this.count(STRIKE, source.index)
    this.scheduleNextTime(source)
    if (source.probability !== null && streamOf(source.chanceStream).unit() >= source.probability) return
    if (source.stage === 'repairing') return this.extendStep(source)
    source.due = this.now
    this.activate(source)
    this.beginStep(source, 0)
    this.markServices(source)
  }

  private scheduleNextTime(source: FastSource): void {
    const { timer, times } = source
    if (source.next < times.length) this.timers.set(timer, wholeTime(this.plan.from + times[source.next++]))
    else this.timers.cancel(timer)
  }

  private extendStep(source: FastSource): void {
    draw(source.steps[source.step]!, source.repairStream)
    if (this.now + drawn[0] <= source.due) return
    source.due = this.now + drawn[0]
    this.timers.set(source.index, wholeTime(source.due))
  }

  private startNew(source: FastSource): void {
    source.next = 0
    if (source.lifetime === null) return this.scheduleNextTime(source)
    draw(source.lifetime, source.lifeStream)
    this.startLifetime(source, drawn[0])
  }

  private startLifetime(source: FastSource, length: number): void {
    source.stage = 'suspended'
    source.left = length
    this.resumeAgeing(source)
  }

  private resumeAgeing(source: FastSource): void {
    if (source.stage !== 'suspended' || (source.owner !== null && source.owner.stops > 0)) return
    source.stage = 'ageing'
    source.due = this.now + source.left
    this.timers.set(source.index, source.left > 0 ? wholeTime(source.due) : this.now)
  }

  private resumeAll({ sources }: Component): void {
    for (let i = 0; i < sources.length; i++) this.resumeAgeing(sources[i])
  }

  private suspendAll({ sources }: Component): void {
    for (let i = 0; i < sources.length; i++) {
      const source = sources[i]
      if (source.stage !== 'ageing' || source.owner === null) continue
      source.stage = 'suspended'
      source.left = Math.max(0, source.due - this.now)
      this.timers.cancel(source.index)
    }
  }

  private beginStep(source: FastSource, step: number): void {
    const { steps, nextSteps } = source
    for (let at = nextSteps[step]; at < steps.length; at = nextSteps[at + 1]) {
      draw(steps[at]!, source.repairStream)
      source.due += drawn[0]
      if (this.awaitStep(source, at)) return
    }
    this.endFault(source)
  }

  /** Returns whether the step takes time. */
  private awaitStep(source: FastSource, step: number): boolean {
    const end = wholeTime(source.due)
    if (end <= this.now) return false
    source.step = step
    this.timers.set(source.index, end)
    return true
  }

  /**
   * Begins the fault of a source with `onlyStep`. Most such faults end before the next event and disturb no service, so
   * only the ledger of the node has to know of them. Returns whether this one did.
   */
  private crashAlone(source: FastSource, until: number): boolean {
    draw(source.steps[source.onlyStep]!, source.repairStream)
    source.due += drawn[0]
    const end = wholeTime(source.due)
    const { faults, ledger } = source.nodes[0]
    const isNext = end > this.now && end <= this.plan.to && this.timers.isQuietUntil(end) && this.events < until
    if (!isNext || faults > 0 || !this.conditions.tolerateOneMore(source.services)) {
      this.activate(source)
      if (!this.awaitStep(source, source.onlyStep)) this.endFault(source)
      return false
    }
    observeComponent(ledger, this.now, false)
    this.now = end
    this.count(STEP, source.index)
    observeComponent(ledger, end, true)
    this.renew(source)
    this.resumeAgeing(source)
    return true
  }

  private activate(source: FastSource): void {
    const { nodes, isStopping } = source
    source.stage = 'repairing'
    if (source.failsRequests) this.conditions.errorFaults++
    for (let i = 0; i < nodes.length; i++) {
      if (isStopping) this.stopNode(nodes[i], source)
      else this.block(nodes[i], source)
    }
    if (source.domain !== null) this.changeDomains(source, 1)
  }

  private endFault(source: FastSource): void {
    const { nodes, isStopping } = source
    if (source.lifetime === null) source.stage = 'idle'
    else this.renew(source)
    if (source.failsRequests) this.conditions.errorFaults--
    if (source.domain !== null) this.changeDomains(source, -1)
    for (let i = 0; i < nodes.length; i++) {
      const node = nodes[i]
      if (isStopping && node.stops === 1 && node.boot !== null) {
        draw(node.boot.law, node.boot.stream)
        this.bootWithin(node, source, drawn[0])
      } else if (isStopping) {
        this.releaseNode(node, source)
      } else {
        this.unblock(node, source)
      }
    }
    this.resumeAgeing(source)
    if (source.stage !== 'ageing') this.timers.cancel(source.index)
  }

  /** The error of rounding the end of the repair is carried into the lifetime. */
  private renew(source: FastSource): void {
    draw(source.lifetime!, source.lifeStream)
    source.left = Math.max(0, drawn[0] + (source.due - this.now))
    source.stage = 'suspended'
  }

  /** A fault of the network stops the ageing of its own domain, and not of those inside it. */
  private changeDomains(source: FastSource, change: 1 | -1): void {
    for (const domain of source.domains) {
      domain.faults += change
      if (source.isStopping || domain === source.domain) domain.stops += change
      if (change < 0) this.resumeAll(domain)
      else if (domain.stops > 0) this.suspendAll(domain)
      observeComponent(domain.ledger, this.now, domain.faults === 0)
    }
  }

  private stopNode(node: Component, source: FastSource): void {
    this.block(node, source)
    if (node.stops++ === 0) this.suspendAll(node)
    else if (node.bootingAfter !== null) this.endBoot(node)
  }

  private releaseNode(node: Component, source: FastSource): void {
    this.unblock(node, source)
    if (--node.stops === 0) this.resumeAll(node)
  }

  /** The source keeps the node down until the boot ends. */
  private bootWithin(node: Component, source: FastSource, length: number): void {
    node.bootingAfter = source
    this.timers.set(this.firstBoot + node.index, wholeTime(this.now + length))
  }

  private endBoot(node: Component): void {
    this.timers.cancel(this.firstBoot + node.index)
    this.releaseNode(node, node.bootingAfter!)
    node.bootingAfter = null
  }

  private onBoot(node: Component): void {
    this.count(BOOT, node.index)
    this.endBoot(node)
    this.conditions.markChanged(node.services)
  }

  private block(node: Component, source: FastSource): void {
    node.blockers[node.faults] = source
    if (node.faults++ === 0) this.changeServing(node, source, 1)
  }

  private unblock(node: Component, source: FastSource): void {
    const { blockers } = node
    const last = --node.faults
    if (last === 0) this.changeServing(node, source, -1)
    else blockers[blockers.indexOf(source)] = blockers[last]
  }

  private changeServing(node: Component, source: FastSource, missing: 1 | -1): void {
    const { services, ledger } = node
    if (node.standbys.length > 0) this.conditions.changeMembers(node, source, this.now)
    for (let i = 0; i < services.length; i++) services[i].missing += missing
    observeComponent(ledger, this.now, missing < 0)
  }
}

/** The result of `draw`. V8 would box a returned number. */
const drawn = new Float64Array(1)

function draw(distribution: Distribution, name: StreamName): void {
  const stream = streamOf(name)
  if (distribution.kind === 'exponential') drawn[0] = distribution.mean * stream.exponential()
  else drawn[0] = sample(distribution, stream)
}
