/**
 * Makes a trial from the recordings of its subsystems. It takes from them when each service is down by itself and when
 * errors strike, and applies the simulator's own rules for dependencies, shares and causes.
 *
 * So an independent subsystem is simulated once (docs/method/simulation.md#independent-subsystems). It is cut out as a
 * scenario of its own, and the text of that scenario is its key, so equal keys mean equal histories. Stored trials are
 * always simulated whole, because only those have a fingerprint. Work is counted as if the run had recorded its first
 * trials, so `merge` gives the same advice.
 */
import { lowerBound } from '../../../base/numerics/index.js'
import { type Service, servicesUsed } from '../../../scenario/index.js'
import {
  type ChargeSets,
  closeLedger,
  observe,
  openLedger,
  type ServiceSummary,
  summariseLedger,
  summariseUnplanned,
  type TrialSummary,
} from '../../tallies/index.js'
import { firstSource, type SourceState } from '../faults/state.js'
import { conditionOf, conditionWithOthers, isSameCondition, setCondition } from '../services/conditions.js'
import { observeMaintenance } from '../services/maintenance.js'
import { quorumOfServices } from '../services/nested-service.js'
import { firstStandby } from '../services/standby-state.js'
import { firstService, type ServiceState } from '../services/state.js'
import type { ServiceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import type { OwnFigures, Recording } from './recording.js'
import type { Division } from './subsystems.js'

/** For each subsystem of a division, a recording that has it. */
type Recordings = readonly Recording[]

interface ReplayedWorld {
  readonly plan: Plan
  now: number
  readonly state: { errorFaults: number; readonly sources: SourceState[]; readonly services: ReplayedService[] }
}

/** Only a wanted service has ledgers. */
type ReplayedService = Pick<ServiceState, 'up' | 'degraded' | 'charges' | 'partial' | 'standby' | 'maintenance'> &
  Partial<Pick<ServiceState, 'ledger'>>

const unmeasured = (service: Service): ReplayedService => ({
  up: true,
  degraded: false,
  charges: [],
  standby: service.standby && firstStandby(service),
})

interface Change {
  readonly at: number
  /** The services that it concerns. */
  readonly services: readonly ServiceIndex[]
  readonly apply: () => void
}

export class Replay {
  readonly #plan: Plan
  readonly #division: Division
  readonly #causeNumbers: ReadonlyMap<string, number>
  /** For each kind of item, the subsystem of each. */
  readonly #homes: Record<'nodes' | 'services' | 'faults' | 'crews' | 'spares' | 'clusters', number[]>
  readonly #wanted: ReadonlySet<ServiceIndex>
  /** The wanted services with all that they use. */
  readonly #needed: ReadonlySet<ServiceIndex>
  /** The summary of every service that is not wanted. */
  readonly #unmeasured: ServiceSummary

  /** @param wanted the services whose figures are asked for. The others look as if nothing had happened to them. */
  constructor(plan: Plan, division: Division, wanted: Iterable<ServiceIndex> = plan.scenario.services.keys()) {
    this.#plan = plan
    this.#division = division
    this.#causeNumbers = new Map(plan.causes.map(({ id }, cause) => [id, cause]))
    this.#homes = { nodes: [], services: [], faults: [], crews: [], spares: [], clusters: [] }
    for (const [home, { key: _, ...contents }] of division.subsystems.entries()) {
      for (const [kind, indices] of Object.entries(contents))
        for (const index of indices) this.#homes[kind as keyof typeof contents][index] = home
    }
    this.#wanted = new Set(wanted)
    const needed = new Set(this.#wanted)
    for (const s of needed) for (const used of servicesUsed(plan.scenario.services[s])) needed.add(used)
    this.#needed = needed
    const ledger = openLedger(plan.from)
    closeLedger(ledger, plan.to)
    this.#unmeasured = { ...summariseLedger(ledger), failovers: [], decisions: [], dual: 0 }
  }

  /** The summary has no fingerprint, and its `events` are the changes that were replayed. */
  trial(trial: number, recordings: Recordings): TrialSummary {
    const { scenario, groups } = this.#plan
    const homes = this.#homes
    const { states, changes } = this.#play(recordings)
    const recorded = scenario.services.map(({ id }, s) => recordings[homes.services[s]].services.get(id)!)
    const queuesOf = (kind: 'crews' | 'spares') =>
      scenario[kind]?.map(({ id }, i) => recordings[homes[kind][i]][kind].get(id)!) ?? []
    const orders = recordings[homes.clusters[0]]?.orders
    return {
      format: 'nines.trial/1',
      trial,
      measured: scenario.horizon,
      events: changes,
      fingerprint: '',
      services: states.map((state, s) => this.#summaryOf(state, recorded[s].figures, recordings[homes.services[s]])),
      nodes: scenario.nodes.map(({ id }, n) => recordings[homes.nodes[n]].nodes.get(id)!),
      domains: recordings[0].domains,
      detectors: [],
      workloads: [],
      groups: groups.map(({ index }) => recorded[index].group!),
      ...((scenario.crews ?? scenario.spares) && { crews: queuesOf('crews'), spares: queuesOf('spares') }),
      ...(orders && { orders }),
    }
  }

  #play(recordings: Recordings): { readonly states: readonly ReplayedService[]; readonly changes: number } {
    const plan = this.#plan
    const { services } = plan.scenario
    const states = services.map((service, s) =>
      this.#wanted.has(s) ? firstService(plan, service) : unmeasured(service),
    )
    const world: ReplayedWorld = { plan, now: plan.from, state: { errorFaults: 0, sources: [], services: states } }
    const own: ChargeSets[] = services.map(() => [])
    const changes = [...this.#ownChanges(world, own, recordings), ...this.#errorChanges(world, recordings)]
    changes.sort((a, b) => a.at - b.at)
    // The places in `serviceOrder` of the services that may have changed, ascending.
    const dirty: number[] = []
    const mark = (s: ServiceIndex): void => {
      const place = plan.placeInOrder[s]
      const at = lowerBound(dirty, place)
      if (dirty[at] !== place && this.#needed.has(s)) dirty.splice(at, 0, place)
    }
    for (let i = 0; i < changes.length; i++) {
      changes[i].apply()
      changes[i].services.forEach(mark)
      world.now = Math.max(plan.from, changes[i].at)
      if (i + 1 < changes.length && changes[i + 1].at <= world.now) continue
      while (dirty.length > 0) {
        const s = plan.serviceOrder[dirty.shift()!]
        const isQuorum = services[s].of !== undefined && !this.#division.watched.has(s)
        const causes = isQuorum ? quorumOfServices(states, services[s]) : own[s]
        if (this.#refresh(world, s, causes)) plan.dependents[s].forEach(mark)
      }
    }
    return { states, changes: changes.length }
  }

  /** Returns whether the services that depend on it must follow. */
  #refresh(world: ReplayedWorld, s: ServiceIndex, own: ChargeSets): boolean {
    const state = world.state.services[s]
    const condition = conditionWithOthers(world, s, own)
    if (isSameCondition(state, condition)) return false
    setCondition(state, condition)
    if (state.ledger === undefined) return true
    observeMaintenance(world, s)
    observe(state.ledger, world.now, conditionOf(state))
    return true
  }

  #ownChanges({ state }: ReplayedWorld, own: ChargeSets[], recordings: Recordings): Change[] {
    return [...this.#needed].flatMap(s => {
      const recording = recordings[this.#homes.services[s]]
      const services = [s]
      return recording.services.get(this.#plan.scenario.services[s].id)!.changes.map(({ at, sets, active }) => ({
        at,
        services,
        apply: () => {
          own[s] = sets.map(set => set.map(charge => this.#renumbered(charge, recording)))
          if (active !== undefined) state.services[s].standby!.active = active
        },
      }))
    })
  }

  #errorChanges({ plan, state }: ReplayedWorld, recordings: Recordings): Change[] {
    return plan.scenario.faults.flatMap(({ id, effect }, f) => {
      if (effect.kind !== 'errors') return []
      const source = this.#causeNumbers.get(id)!
      const fault = (state.sources[source] = firstSource(plan.sources[source]))
      return (recordings[this.#homes.faults[f]].errors.get(id) ?? []).map(({ at, step }) => ({
        at,
        services: plan.sources[source].services,
        apply: () => {
          state.errorFaults += Number(step !== null) - Number(fault.stage === 'repairing')
          fault.stage = step === null ? 'idle' : 'repairing'
          fault.step = step ?? -1
        },
      }))
    })
  }

  #renumbered<T extends { readonly cause: number }>(one: T, { causes }: Recording): T {
    return { ...one, cause: this.#causeNumbers.get(causes[one.cause].id)! }
  }

  #summaryOf({ ledger, maintenance }: ReplayedService, figures: OwnFigures, recording: Recording): ServiceSummary {
    if (ledger === undefined) return this.#unmeasured
    for (const one of [ledger, ...Object.values(maintenance ?? {})]) closeLedger(one, this.#plan.to)
    const { replication } = figures
    return Object.assign(
      summariseLedger(ledger),
      figures,
      replication && {
        replication: {
          ...replication,
          lostBy: replication.lostBy.map(one => this.#renumbered(one, recording)),
          losses: replication.losses.map(one => this.#renumbered(one, recording)),
        },
      },
      maintenance && { unplanned: summariseUnplanned(maintenance.unplanned, maintenance.planned) },
    )
  }
}
