import { type Scenario, withReads, withReadsAsWritten } from '../../scenario/index.js'
import type { AnalysisLimits } from '../fault-tree/index.js'
import { periodicCauses, withRenewals } from './calendar/calendar-faults.js'
import { CalendarTopEvent, calendarCauses } from './calendar/calendar-top-event.js'
import { type BoundedShare, mergeSimultaneous, withPeriodic } from './calendar/periodic.js'
import { type Component, noTuning, type Tuning } from './components/component.js'
import { componentsOf } from './components/components.js'
import { dependentComponents, hasDependence } from './dependent/dependence.js'
import { type FailoverEstimate, failoverOf } from './failover/failover.js'
import { withManual } from './failover/manual-failover.js'
import { type MemberFailovers, memberFailoversOf } from './failover/member-failovers.js'
import { activeOf, nestedFailoverOf } from './failover/nested-failover.js'
import { type UnelectableTime, unelectableTimeOf } from './failover/unelectable.js'
import { markConstant } from './remembering.js'
import { withStalls } from './replication/stalls.js'
import { shockComponents } from './shocks/components.js'
import { type Layout, layoutOf } from './structure/layout.js'
import { inSeries, neededBy } from './structure/needed.js'
import { SharesCache } from './structure/shares-cache.js'
import { Structure } from './structure/structure.js'
import { CompiledTopEvent } from './structure/top-event.js'

const MOST_REMEMBERED = 3

/** A scenario as structure functions over its components. It is immutable. */
export class Model {
  readonly scenario: Scenario
  /** The scenario before faults on the calendar became renewal processes. */
  readonly written: Scenario
  readonly layout: Layout
  readonly components: readonly Component[]
  /** The components before those that always strike together became one. */
  readonly unmerged: readonly Component[]
  /** The ids of the components that keep their phases to each other. */
  readonly periodic: ReadonlySet<string>
  /** Those of them that follow the calendar. */
  readonly calendar: ReadonlySet<string>
  /** Whether it has crews, spares or dormancy. */
  readonly hasDependence: boolean
  readonly structure: Structure
  readonly tuning: Tuning
  readonly cache: SharesCache
  protected readonly limits: AnalysisLimits
  readonly #ranges = new WeakMap<CompiledTopEvent, BoundedShare>()
  readonly #failovers: (FailoverEstimate | null)[] = []
  readonly #memberFailovers: MemberFailovers[] = []
  /** Of the components. Callers change only copies. */
  readonly probabilities: Float64Array
  readonly #needed: (readonly number[])[] = []
  readonly #inSeries: (readonly number[])[] = []
  readonly #unelectable: (UnelectableTime | null)[] = []
  /** The last top events. The figures of a service ask for the same ones several times. */
  readonly #asked = new Map<number, CompiledTopEvent>()

  constructor(written: Scenario, tuning: Tuning = noTuning, limits: AnalysisLimits = {}, cache = new SharesCache()) {
    const scenario = withReadsAsWritten(withRenewals(written))
    this.cache = cache
    this.limits = limits
    this.scenario = scenario
    this.written = written
    this.tuning = tuning
    this.layout = layoutOf(scenario)
    this.calendar = new Set(calendarCauses(scenario))
    this.periodic = new Set([...periodicCauses(scenario), ...this.calendar])
    this.hasDependence = hasDependence(scenario)
    const own = (this.hasDependence ? dependentComponents : componentsOf)(scenario, this.layout, tuning, cache)
    this.unmerged = [...own, ...shockComponents(scenario, own, tuning)]
    this.components = mergeSimultaneous(this.unmerged, new Set([...this.periodic].filter(id => !this.calendar.has(id))))
    this.probabilities = markConstant(new Float64Array(this.components.map(component => component.probability)))
    this.structure = new Structure(scenario, this.components, undefined, s => activeOf(this, s)[0]?.[0] ?? 1)
  }

  /** The model of a similar scenario. Nodes whose failures are the same are not computed again. */
  changed(scenario: Scenario, tuning: Tuning = noTuning): Model {
    return new Model(this.withItsReads(scenario), tuning, this.limits, this.cache)
  }

  /** A draft has neither targets nor workloads, and so lacks the reads of services. */
  withItsReads(scenario: Scenario): Scenario {
    const subjects = this.scenario.services.flatMap(({ id, readsOf }) => (readsOf === undefined ? [] : [id]))
    return subjects.length === 0 ? scenario : withReads(scenario, subjects)
  }

  /** @throws {AnalysisLimitError} if its diagram grows too large */
  ask(top: number, { structure, components }: Pick<Model, 'structure' | 'components'> = this): CompiledTopEvent {
    if (structure !== this.structure || components !== this.components) return this.#compile(top, structure, components)
    const topEvent = this.#asked.get(top) ?? this.#compile(top, structure, components)
    this.#asked.delete(top)
    this.#asked.set(top, topEvent)
    if (this.#asked.size > MOST_REMEMBERED) this.#asked.delete(this.#asked.keys().next().value!)
    return topEvent
  }

  #compile(top: number, structure: Structure, components: readonly Component[]): CompiledTopEvent {
    if (this.calendar.size === 0) return new CompiledTopEvent(structure, components, top, this.limits)
    const { scenario, periodic, cache } = this
    return new CalendarTopEvent({ scenario, components, periodic, cache }, structure, top, this.limits)
  }

  failover(s: number): FailoverEstimate | null {
    if (this.#failovers[s] !== undefined) return this.#failovers[s]
    const { standby } = this.scenario.services[s]
    this.#failovers[s] = withStalls(
      this,
      s,
      withManual(this, s, delaysOf =>
        standby === undefined
          ? failoverOf(this.scenario, this.layout, this.components, s, this.tuning, delaysOf)
          : nestedFailoverOf(this, s, standby, delaysOf),
      ),
    )
    return this.#failovers[s]
  }

  memberFailovers(s: number): MemberFailovers {
    this.#memberFailovers[s] ??= memberFailoversOf(this, s)
    return this.#memberFailovers[s]
  }

  /** The probability of a question. It has a range if periodic components meet more or less often than by chance. */
  structural(topEvent: CompiledTopEvent): BoundedShare {
    if (!this.#ranges.has(topEvent)) this.#ranges.set(topEvent, withPeriodic(this, topEvent))
    return this.#ranges.get(topEvent) as BoundedShare
  }

  /** Share of time that `total` removes from both the downtime and the period. */
  excluded(_s: number): BoundedShare {
    return { value: 0, low: 0, high: 0, reason: null }
  }

  /** Share of time in which a service is down, with the estimated failovers. */
  total(s: number, topEvent: CompiledTopEvent = this.ask(this.structure.serviceDown(s))): number {
    return Math.min(1, this.structural(topEvent).value + this.failoverShare(s))
  }

  /**
   * Share of time that a service and its hard dependencies spend in failovers, to first order, and without a leader
   * that cannot be replaced; 0 where there is no estimate.
   */
  failoverShare(s: number): number {
    return this.inSeries(s).reduce(
      (sum, n) => {
        const failover = this.failover(n)
        return failover !== null && 'estimate' in failover ? sum + failover.estimate.unavailability : sum
      },
      (this.unelectableTime(s)?.estimate ?? 0) + this.memberFailovers(s).estimate,
    )
  }

  /** Share of time without a leader that cannot be replaced, for a service and its hard dependencies. */
  unelectableTime(s: number): UnelectableTime | null {
    const all: UnelectableTime[] = []
    for (const n of this.inSeries(s)) {
      if (this.#unelectable[n] === undefined) this.#unelectable[n] = unelectableTimeOf(this, n)
      if (this.#unelectable[n] !== null) all.push(this.#unelectable[n])
    }
    if (all.length === 0) return null
    const sum = (of: keyof UnelectableTime): number => all.reduce((total, one) => total + one[of], 0)
    return { estimate: sum('estimate'), most: sum('most') }
  }

  /** The services that must be up for a service, with the service first. */
  inSeries(s: number): readonly number[] {
    this.#inSeries[s] ??= inSeries(this.scenario, this.needed(s))
    return this.#inSeries[s]
  }

  /** A service, its member services and its hard dependencies, with the service first. */
  needed(s: number): readonly number[] {
    this.#needed[s] ??= neededBy(this.scenario, s)
    return this.#needed[s]
  }
}
