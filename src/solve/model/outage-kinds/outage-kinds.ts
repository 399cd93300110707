import { longRepair } from '../../../base/distributions/renewal/index.js'
import {
  type Fault,
  hasLeader,
  partialDependencies,
  type Scenario,
  servicesNeeded,
  writtenIndex,
} from '../../../scenario/index.js'
import { type Component, errorsOf, noTuning } from '../components/component.js'
import { componentsOf } from '../components/components.js'
import type { ShardMeasure } from '../shards/shard-gate.js'
import { shockComponents } from '../shocks/components.js'
import { type Layout, layoutOf } from '../structure/layout.js'
import { askedBy, hasSpareServices, neededBy, neededWithoutCalls, outermostOf } from '../structure/needed.js'
import type { CompiledTopEvent } from '../structure/top-event.js'
import { coincidencesOf, withRandomTimes } from './by-chance.js'
import { overlapFactor } from './calendar.js'
import type { ShareAndRate } from './chance.js'
import { countedCuts } from './counted.js'
import type { CutFinder } from './cut-kinds.js'
import { namesOf, partsDownIn } from './cut-names.js'
import { failedFailovers, type Loss, lossesOnNodes } from './failed-failovers.js'
import { type FailingParts, failingPartsOf } from './failures.js'
import { inStep, type JoinedComponents } from './in-step.js'
import { leaderlessOf, strikesOnLeaders } from './leaders.js'
import { activeAtMost, anyDown, diagramKinds, lossesOfMembers, standbyKinds } from './nested.js'
import { type OutageKind, partly, variantOf } from './outage-kind.js'
import { type PartKinds, partKindsOf } from './part-kinds.js'
import { prepared, withoutShares } from './prepared.js'
import { scheduledOf } from './scheduled.js'
import { type IdentifiedKind, Series } from './series.js'
import { stallKinds } from './stalls.js'
import { lateCoincidencesOf, overrunsOf } from './windows.js'
import {
  type Ageing,
  chancesWithin,
  cyclesOf,
  type HorizonSegment,
  segmentsOf,
  type TimeView,
} from './within-horizon.js'

/** Failovers vary with the phase of heartbeats and with split votes. Few take more than this many means. */
const longFailover = 2

/** In a scenario with more services, the kinds of those that a service needs are added up. */
const MOST_COUNTED = 30

/** A fault with `errors`, as a total outage and as what it is for a service that all requests pass once. */
interface PartialOutage {
  readonly errors: NonNullable<ReturnType<typeof errorsOf>>
  readonly kind: OutageKind
  readonly usual: OutageKind
}

/** The outages of a scenario by formula: every kind, its rate and its share of time. */
export class OutageKinds {
  /** Recurring faults that meet more often in the long run than in a trial. */
  readonly lateCoincidences: readonly Component[]
  /** Without the dependencies that only some requests need, which `#withShares` has. */
  readonly #scenario: Scenario
  readonly #withShares: Scenario['services']
  readonly #view: TimeView
  readonly #layout: Layout
  /** With faults that strike the current leader. */
  readonly #failing: readonly Component[]
  readonly #chances: readonly ShareAndRate[]
  readonly #joined: JoinedComponents
  readonly #segments: readonly HorizonSegment[]
  /** Of the joined components. */
  readonly #partKinds: PartKinds
  readonly #parts: FailingParts
  /** The faults with `errors`. */
  readonly #partialOutages: readonly PartialOutage[]
  /** The kinds of parts that are scheduled faults. */
  readonly #scheduled: ReadonlySet<number>
  /** For the kind of faults that are due together, the kinds of those among them that happen by chance. */
  readonly #coinciding = new Map<number, readonly number[]>()
  /** A long repair of each failing component, and of each kind of part. */
  readonly #longOfFailing: readonly number[]
  readonly #longOfKind: number[] = []
  readonly #faultOfKind = new Map<number, Fault>()
  readonly #ofTime: OutageKind[][] = []
  readonly #ofRequests: OutageKind[][] = []
  readonly #diagrams = new Map<string, CompiledTopEvent | null>()
  readonly #ofFailovers: OutageKind[][] = []
  #ofNodes: OutageKind[][] | null = null
  readonly #ofStalls: OutageKind[][] = []
  #series: Series | null = null
  /** The failing components with their rates in the time in question. */
  #timed: readonly Component[] | null = null

  /** @param isPrepared whether the scenario comes from another `OutageKinds` */
  constructor(written: Scenario, view: TimeView = 'trials', isPrepared = false) {
    const whole = isPrepared ? written : prepared(written, view)
    const scenario = withoutShares(whole)
    this.#withShares = whole.services
    this.#view = view
    this.#scenario = scenario
    this.#layout = layoutOf(scenario)
    const random = withRandomTimes(scenario)
    const independent = componentsOf(random, this.#layout, noTuning)
    const shocks = shockComponents(random, independent, noTuning, true)
    this.#failing = [...independent, ...shocks, ...strikesOnLeaders(random)]
    const ageing = { components: this.#failing, cycles: cyclesOf(scenario, this.#failing) }
    this.#chances = chancesWithin(scenario, ageing, view)
    const joined = scenario.start === 'new' ? inStep(ageing) : { ...ageing, joint: new Map() }
    // They matter only beside faults that strike by chance.
    const scheduled = this.#failing.length === 0 ? [] : scheduledOf(random, this.#layout)
    const coincidences = coincidencesOf(scenario, this.#layout)
    this.lateCoincidences = view === 'trials' ? [] : lateCoincidencesOf(scenario, this.#layout)
    const overlaps = [...coincidences, ...overrunsOf(scenario, this.#layout), ...this.lateCoincidences]
    const cycles = [...joined.cycles, ...[...overlaps, ...scheduled].map(() => null)]
    this.#joined = { ...joined, components: [...joined.components, ...overlaps, ...scheduled], cycles }
    this.#segments = segmentsOf(scenario, this.#joined, view)
    const longOfJoined = longRepairs(this.#joined)
    this.#partKinds = partKindsOf(scenario, this.#joined.components, longOfJoined)
    this.#parts = failingPartsOf(scenario, this.#joined.components, this.#partKinds)
    this.#scheduled = new Set(this.#partKinds.ofComponent.slice(joined.components.length + overlaps.length))
    const kindsAmong = (causes: readonly string[]): number[] => causes.flatMap(cause => this.partKind(cause) ?? [])
    for (const { id, uncertain } of coincidences) this.#coinciding.set(this.partKind(id)!, kindsAmong(uncertain))
    this.#longOfFailing = longRepairs(ageing)
    for (const [c, length] of longOfJoined.entries()) {
      const kind = this.#partKinds.ofComponent[c]
      this.#longOfKind[kind] = Math.max(this.#longOfKind[kind] ?? 0, length)
      const { part, family } = this.#joined.components[c]
      // Faults that strike together are one component, which has another name.
      if (part.kind === 'fault' && scenario.faults[part.index].id === family)
        this.#faultOfKind.set(kind, scenario.faults[part.index])
    }
    this.#partialOutages = this.#failing.flatMap((component, c) => {
      const errors = errorsOf(component)
      if (errors === undefined) return []
      const kind = this.#alone(c)
      return [{ errors, kind, usual: partly(kind, 1, errors.share) }]
    })
  }

  /** The kind of a part, by the id of its failure in the simulator's causes. */
  partKind(cause: string): number | undefined {
    const kind = this.awaitedKind(cause)
    return kind === undefined || this.#scheduled.has(kind) ? undefined : kind
  }

  /** The same, also for a scheduled fault, as in `OutageKind.awaits`. */
  awaitedKind(cause: string): number | undefined {
    return this.#partKinds.ofCause.get(this.#joined.joint.get(cause) ?? cause)
  }

  /** Outages of a service and its hard dependencies, the largest unavailability first. */
  of(s: number): readonly OutageKind[] {
    this.#ofTime[s] ??= this.#kindsAmong(neededBy(this.#scenario, s))
    return this.#ofTime[s]
  }

  /** The same, with those of all services that its requests need. */
  ofRequests(s: number): readonly OutageKind[] {
    this.#ofRequests[s] ??= this.#kindsAmong(askedBy(this.#scenario, s), neededWithoutCalls(this.#scenario, s))
    return this.#ofRequests[s]
  }

  /** What each kind adds to the mean share of a service's shards that are down. It is seen when any shard is down. */
  ofShards(s: number): readonly OutageKind[] {
    const rates = new Map(this.#cuts([s]).map(({ key, rate }) => [key, rate]))
    return this.#cuts([s], 'mean').map(kind => ({ ...kind, rate: Math.max(kind.rate, rates.get(kind.key) ?? 0) }))
  }

  /** Outages of a node alone, with the enclosing domains. */
  ofNode(n: number): readonly OutageKind[] {
    this.#ofNodes ??= this.#byNode()
    return this.#ofNodes[n]
  }

  #byNode(): OutageKind[][] {
    const found: OutageKind[][] = this.#scenario.nodes.map(() => [])
    for (const [c, { effect, shock }] of this.#failing.entries()) {
      if (shock !== undefined) continue
      const kind = this.#alone(c)
      if (effect.kind === 'stop') for (const n of effect.nodes) found[n].push(kind)
      else for (const [n, kinds] of found.entries()) if (effect.separates(-1, n)) kinds.push(kind)
    }
    return found
  }

  /** Outages of a domain alone, with the enclosing ones. */
  ofDomain(d: number): readonly OutageKind[] {
    const domains = [d, ...this.#layout.domainsAround[d]]
    return this.#failing.flatMap(({ part }, c) => {
      const { effect } = part.kind === 'fault' ? this.#scenario.faults[part.index] : { effect: null }
      const struck = effect !== null && 'domain' in effect ? effect.domain : -1
      return domains.includes(part.kind === 'domain' ? part.index : struck) ? [this.#alone(c)] : []
    })
  }

  #alone(c: number): OutageKind {
    const { id, part } = this.#failing[c]
    const names = namesOf({ shared: [0], ofNodes: [], count: 0 }, [this.#failing[c].label])
    const planned = part.kind === 'fault' && this.#scenario.faults[part.index].planned && { planned: true as const }
    const { share, rate } = this.#chances[c]
    const longest = this.#longOfFailing[c]
    const parts = [this.partKind(id)!]
    return { ...names, parts, awaits: parts, rate, unavailability: share, longest, failover: false, ...planned }
  }

  /** The changes of leader of a service alone. */
  failoversOf(s: number): readonly OutageKind[] {
    this.#ofFailovers[s] ??= this.#failovers(s)
    return this.#ofFailovers[s]
  }

  #failovers(s: number): OutageKind[] {
    const service = this.#scenario.services[s]
    const withFailed = (kinds: readonly OutageKind[], losses: () => readonly Loss[]): OutageKind[] => [
      ...kinds,
      ...(service.manual === undefined ? [] : failedFailovers(this.#scenario, s, losses())),
    ]

    if (service.standby !== undefined) {
      const ofMembers = this.#totalOfMembers(s)
      const { horizon } = this.#scenario
      return withFailed(standbyKinds(service, ofMembers, horizon), () =>
        lossesOfMembers(service.standby!, ofMembers, horizon),
      )
    }

    if (!hasLeader(service)) return []
    this.#timed ??= this.#failing.map((component, c) => ({ ...component, rate: this.#chances[c].rate }))
    const components = this.#timed
    const kinds = leaderlessOf(this.#scenario, this.#layout, components, s).map(
      ({ label, key, rate, length, unknown }) => {
        return {
          label,
          key,
          parts: [],
          rate,
          unavailability: rate * length,
          longest: longFailover * length,
          failover: unknown,
        }
      },
    )
    const most = kinds.reduce((all, { rate }) => all + rate, 0)
    return withFailed(kinds, () => lossesOnNodes(service.members, components, this.#longOfFailing, most))
  }

  /** @param once the services that a request passes only once. It may call the others often, and then fails for sure. */
  #kindsAmong(services: readonly number[], once = services): OutageKind[] {
    const failovers: OutageKind[] = []
    const stalls: OutageKind[] = []
    const partial = this.#behindShares(services, once)
    for (const s of services) {
      this.#ofStalls[s] ??= stallKinds(this.#scenario, s, other => this.#cutsIn(other, s))
      for (const kind of this.failoversOf(s)) failovers.push(kind)
      for (const kind of this.#ofStalls[s]) stalls.push(kind)
    }
    return [...this.#cuts(services), ...this.#errors(services, once), ...failovers, ...stalls, ...partial].sort(
      (a, b) => b.unavailability - a.unavailability,
    )
  }

  /** The outages of dependencies that only some requests need. They may overlap with others, so their sum is an upper bound. */
  #behindShares(services: readonly number[], once: readonly number[]): OutageKind[] {
    return services.flatMap(s =>
      partialDependencies(this.#withShares[s]).flatMap(({ service, share }) => {
        const failing = once === services || once.includes(s) ? share : 1
        const via = `via ${this.#withShares[s].id} ${this.#withShares[service].id}`
        return this.of(service).map(kind => ({
          ...variantOf(kind, via, ''),
          unavailability: failing * kind.unavailability,
          failing: failing * (kind.failing ?? 1),
        }))
      }),
    )
  }

  /** The outages of the structure of a service in a changed scenario, without those of its dependencies. */
  #cutsIn(scenario: Scenario, s: number): OutageKind[] {
    const kinds = scenario === this.#scenario ? this : new OutageKinds(scenario, this.#view, true)
    return kinds.#cuts([s, ...(scenario.services[s].of ?? []).flatMap(member => neededBy(scenario, member))])
  }

  #totalOfMembers(s: number): OutageKind[][] {
    const { of = [] } = this.#scenario.services[s]
    return of.map(member => this.of(member).filter(({ failing }) => failing === undefined))
  }

  /** Faults with `errors`. Where the cuts come from a diagram, they have those that fail all requests. */
  #errors(services: readonly number[], once: readonly number[]): OutageKind[] {
    if (this.#partialOutages.length === 0) return []
    const first = new Map(services.map(s => [writtenIndex(this.#scenario, s), s] as const).reverse())
    const all = this.#partialOutages.filter(({ errors }) => first.has(errors.service))
    if (all.length === 0) return []
    const used = this.#timeInUse(services)
    const lacking = this.#seriesFor(services)?.withoutDiagram(services)
    const hasTotal = lacking === undefined && this.#diagramOf(services) !== null
    return all.flatMap(({ errors, kind, usual }) => {
      const service = first.get(errors.service)!
      const { share } = errors
      if (share === 1) return hasTotal || lacking?.has(service) === false ? [] : [kind]
      const time = used.get(service) ?? 1
      const failing = once === services || once.includes(service) ? share : 1
      if (time === 1 && failing === share) return [usual]
      return time === 0 ? [] : [partly(kind, time, failing)]
    })
  }

  /** The largest share of time for which requests need each service. It is below 1 behind a member that stands by. */
  #timeInUse(needed: readonly number[]): Map<number, number> {
    const { services, horizon } = this.#scenario
    const used = new Map<number, number>()
    if (needed.every(s => services[s].standby === undefined)) return used
    const visit = (s: number, time: number): void => {
      if (time <= (used.get(s) ?? -1)) return
      used.set(s, time)
      const { standby, of = [] } = services[s]
      const active = standby === undefined ? [] : activeAtMost(standby, this.#totalOfMembers(s), horizon)
      for (const [i, next] of servicesNeeded(services[s]).entries())
        visit(next, time * (i < of.length ? (active[i] ?? 1) : 1))
    }
    for (const s of outermostOf(this.#scenario, needed)) visit(s, 1)
    return used
  }

  #diagramOf(services: readonly number[]): CompiledTopEvent | null {
    const scenario = this.#scenario
    if (!services.some(s => hasSpareServices(scenario.services[s]))) return null
    const key = services.join()
    if (!this.#diagrams.has(key))
      this.#diagrams.set(key, anyDown(scenario, this.#joined.components, outermostOf(scenario, services)))
    return this.#diagrams.get(key)!
  }

  /** Null if these services are counted together. */
  #seriesFor(services: readonly number[]): Series | null {
    if (services.length === 1 || this.#scenario.services.length <= MOST_COUNTED) return null
    this.#series ??= new Series(this.#parts, find => this.#kindsOf(find))
    return this.#series
  }

  #cuts(services: readonly number[], measure: ShardMeasure = 'any'): OutageKind[] {
    return (
      this.#seriesFor(services)?.among(services) ??
      this.#kindsOf(this.#cutFinder(services, measure)).map(({ kind }) => kind)
    )
  }

  #kindsOf(cutsOf: CutFinder): IdentifiedKind[] {
    const merged = new Map<string, IdentifiedKind>()
    for (const { weight, chances } of this.#segments) {
      for (const cut of cutsOf(chances)) {
        const all = [...new Set([...cut.shared, ...cut.ofNodes])].sort((a, b) => a - b)
        const parts = all.flatMap(kind => this.#coinciding.get(kind) ?? (this.#scheduled.has(kind) ? [] : [kind]))
        if (parts.length === 0) continue
        const { label, key } = namesOf(cut, this.#partKinds.labels)
        const place = `${parts.join()} ${key} ${cut.id}`
        const { rate, unavailability } = merged.get(place)?.kind ?? { rate: 0, unavailability: 0 }
        const often = weight * overlapFactor(all.flatMap(kind => this.#faultOfKind.get(kind) ?? []))
        const kind: OutageKind = {
          label,
          key,
          parts,
          awaits: partsDownIn(cut),
          rate: rate + often * cut.rate,
          unavailability: unavailability + often * cut.share,
          // An outage ends with the first repair.
          longest: all.reduce((least, kind) => Math.min(least, this.#longOfKind[kind]), Number.POSITIVE_INFINITY),
          failover: false,
          ...(all.every(kind => this.#faultOfKind.get(kind)?.planned) && { planned: true }),
        }
        merged.set(place, { kind, id: cut.id, isWhole: cut.isWhole })
      }
    }
    return [...merged.values()]
  }

  /**
   * Counting is fast, and the diagram of `solve` takes over where it is rough. Where the diagram of redundant services
   * grows too large, the outage of each one counts. That is an upper bound.
   */
  #cutFinder(services: readonly number[], measure: ShardMeasure): CutFinder {
    const topEvent = this.#diagramOf(services)
    if (topEvent !== null) return chances => diagramKinds(topEvent, chances, this.#partKinds.ofComponent)
    const onNodes = services.filter(s => this.#scenario.services[s].of === undefined)
    const count = countedCuts(this.#parts, onNodes, measure)
    let exact: CompiledTopEvent | null | undefined
    return chances => {
      const counted = count(chances)
      if (!counted.some(({ isRough }) => isRough)) return counted
      if (exact === undefined) exact = anyDown(this.#scenario, this.#joined.components, onNodes, measure)
      return exact === null ? counted : diagramKinds(exact, chances, this.#partKinds.ofComponent)
    }
  }
}

function longRepairs({ components, cycles }: Ageing): number[] {
  const known = new Map([...new Set(cycles)].map(cycle => [cycle, cycle === null ? 0 : longRepair(cycle)]))
  return components.map(({ meanDown }, c) => Math.max(meanDown, known.get(cycles[c])!))
}
