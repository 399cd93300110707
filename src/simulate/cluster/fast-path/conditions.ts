import { type ChargeSets, kOfN, observe } from '../../tallies/index.js'
import { conditionOf, isDegraded, withDependencies } from '../services/conditions.js'
import { quorumOfServices } from '../services/nested-service.js'
import { mayFailPartly, partialOutageOf, withTotalErrors } from '../services/partial-outages.js'
import type { ServiceWorld } from '../services/service-world.js'
import { changeMember, nodeStandbyCondition, startStandby } from '../services/standby/condition.js'
import type { Plan } from '../world/plan.js'
import type { Streams } from '../world/streams.js'
import type { Component, FastService, FastSource, Model } from './model.js'
import type { Timers } from './timers.js'

/** Updates services as `settleServices` does, and at the same times. */
export class FastConditions implements ServiceWorld {
  readonly plan: Plan
  readonly streams: Streams
  readonly state: Model & { readonly stage: 'measuring' }
  now = 0.5
  /** The number of active faults that fail requests. */
  errorFaults = 0
  private readonly timers: Timers
  /** The number of services that are dirty, and the first of them in `serviceOrder`. */
  marked = 0
  private first = 0

  constructor(plan: Plan, model: Model, streams: Streams, timers: Timers) {
    this.plan = plan
    this.streams = streams
    this.state = { ...model, stage: 'measuring' }
    this.timers = timers
  }

  /** Begins a trial, at the end of its warm-up. */
  start(): void {
    this.errorFaults = 0
    for (const service of this.state.services) {
      service.reset(this.plan)
      if (service.timer < 0) continue
      service.nodeStandby = startStandby(this, service.index)
      this.mark(service)
    }
    this.settle(this.plan.from)
  }

  /** Tells the standbys on a node that it starts, or that `source` stops it. */
  changeMembers({ standbys, faults }: Component, source: FastSource, now: number): void {
    this.now = now
    for (const { service, member } of standbys) changeMember(this, service, member, faults === 0, source.index)
  }

  /** Nothing changes for a service that is wholly up and has enough nodes, unless another service changes. */
  markChanged(services: readonly FastService[]): void {
    for (let i = 0; i < services.length; i++) {
      const service = services[i]
      if (!service.up || service.missing > service.tolerated || service.partial !== undefined) this.mark(service)
    }
  }

  /** Whether these services are wholly up, and stay so without a further node. */
  tolerateOneMore(services: readonly FastService[]): boolean {
    for (let i = 0; i < services.length; i++) {
      const service = services[i]
      if (!service.up || service.missing >= service.tolerated || service.partial !== undefined) return false
    }
    return true
  }

  settle(now: number): void {
    this.now = now
    for (let place = this.first; this.marked > 0; place++) {
      const service = this.state.services[this.plan.serviceOrder[place]]
      if (!service.dirty) continue
      service.dirty = false
      this.marked--
      this.refresh(service)
    }
  }

  mark(service: FastService): void {
    if (service.dirty) return
    service.dirty = true
    const place = this.plan.placeInOrder[service.index]
    if (this.marked++ === 0 || place < this.first) this.first = place
  }

  private refresh(service: FastService): void {
    const { services } = this.state
    const { definition, index: s } = service
    const hasErrors = this.errorFaults > 0
    const own = this.ownCauses(service)
    const sets = withDependencies(services, definition, hasErrors ? withTotalErrors(this, s, own) : own)
    const up = sets.length === 0
    const partial = up && mayFailPartly(this.plan, s, this.errorFaults) ? partialOutageOf(this, s) : undefined
    const degraded = partial === undefined ? up && isDegraded(services, definition) : partial.degradedShare !== 0
    if (up && service.up && degraded === service.degraded && partial === service.partial) return
    service.up = up
    service.degraded = degraded
    service.charges = sets
    service.partial = partial
    observe(service.ledger, this.now, conditionOf(service))
    for (const dependent of this.plan.dependents[s]) this.mark(services[dependent])
  }

  private ownCauses(service: FastService): ChargeSets {
    const { services, nodes } = this.state
    const { definition, missing, tolerated, nodeStandby } = service
    if (definition.of !== undefined) return quorumOfServices(services, definition)
    if (nodeStandby === undefined) return chargeNodes(nodes, service, missing - tolerated)
    const before = nodeStandby.dueAt
    const faults = chargeNodes(nodes, service, missing - (definition.members.length - 1))
    const sets = nodeStandbyCondition(this, service.index, faults, null)
    // The half puts it after the faults of that microsecond, as their priority does in the kernel.
    if (nodeStandby.dueAt < 0) this.timers.cancel(service.timer)
    else if (nodeStandby.dueAt !== before) this.timers.set(service.timer, nodeStandby.dueAt + 0.5)
    return sets
  }
}

const NONE: ChargeSets = []

/** @param lacking the number of nodes that must return */
function chargeNodes(nodes: readonly Component[], { missing, definition }: FastService, lacking: number): ChargeSets {
  if (lacking <= 0) return NONE
  const found = new Array<ChargeSets>(missing)
  let count = 0
  for (const n of definition.members) {
    const { faults, blockers } = nodes[n]
    if (faults === 1) found[count++] = chargeOf(blockers[0])
    else if (faults > 1) found[count++] = together(blockers.slice(0, faults))
  }
  return kOfN(lacking, found)
}

const together = (sources: FastSource[]): ChargeSets => [
  sources.sort((a, b) => a.index - b.index).map(source => chargeOf(source)[0][0]),
]

const chargeOf = ({ stage, step, charges }: FastSource): ChargeSets =>
  charges[stage === 'repairing' ? step : charges.length - 1]
