import { nearly } from '../../base/numerics/index.js'
import { hasLeader, type Scenario } from '../../scenario/index.js'
import { AnalysisLimitError } from '../bdd/index.js'
import {
  CalendarTopEvent,
  type CompiledTopEvent,
  isLargeSystem,
  largestFirst,
  leftOutOf,
  type Model,
} from '../model/index.js'
import type { CandidateChange, LazyChanges, SolvedDesign, TunedScenario } from './design.js'
import { weakensData } from './keeping-data.js'

/** Changes with a smaller share of the unavailability are not listed. */
const LEAST_GAIN = 1e-3

/** Up to this many possible changes, each round solves all that may be the best. */
const FEW = 20

/** A round in a large system tries at least so many, while any work is left. */
const LEAST_TRIED = 3

/** The work of the steps of a search. A unit is about ten microseconds. */
const WORK = {
  read: 20,
  part: 0.5,
  model: 30,
  component: 2,
  diagramNode: 0.3,
  copiedNode: 0.1,
  shares: 100,
  leader: 10,
  service: 5,
}
/** The same for a state of a Markov chain, and for a cell of a diagram with counts. */
const WORK_OF_GROUPS = { state: 10, cell: 0.02 }

/** The same for a periodic fault and for a diagram node, in one state of the calendar. */
const WORK_IN_CALENDAR = { fault: 0.2, diagramNode: 0.005 }

/** The same for the failovers of a standby between services. */
const WORK_OF_NESTED = 200

/** Reading a whole file takes as long as resolving it this many times. */
export const REREAD = 8

export interface SolvedChange extends CandidateChange {
  readonly solved: SolvedDesign
}

/** One pass over the possible changes of a design. */
export interface Round {
  /** The part of the remaining work that it may use. */
  readonly share: number
  /** Whether changes can still be of interest, after those found so far. */
  readonly isWorth?: (changes: LazyChanges, found: readonly SolvedChange[]) => boolean
}

/** Solves changed designs for one service. It counts work instead of time, so that it ends at the same place on every machine. */
export class Search {
  /** Whether a change was skipped for lack of work. */
  truncated = false
  #left: number
  readonly #s: number
  /** For each kind, the largest part of its `mostGain` that a change has gained. */
  readonly #yields = new Map<string, number>()
  /** The best gain of changes when they were last solved. */
  readonly #gains = new Map<string, number>()

  constructor(s: number, work: number) {
    this.#s = s
    this.#left = work
  }

  /** The work that is left. It is negative after a step that was larger than the rest. */
  get left(): number {
    return this.#left
  }

  /** Whether no work is left. The caller then skips something, so the search counts as truncated. */
  isExhausted(): boolean {
    this.truncated ||= this.#left <= 0
    return this.#left <= 0
  }

  /** Gives up its work, so that no later search gets it either. */
  abandon(): void {
    this.#left = Math.min(this.#left, 0)
  }

  countReads(scenario: Scenario, reads: number): void {
    this.#left -= reads * readWork(scenario)
  }

  /**
   * Null if its diagram grows too large.
   *
   * @param same the top event of a design with the same structure
   */
  solve(design: TunedScenario, like: Model, same?: CompiledTopEvent): SolvedDesign | null {
    const { size: known, effort } = like.cache
    const isUnchanged = design.scenario === like.scenario && design.tuning === like.tuning
    const model = isUnchanged ? like : like.changed(design.scenario, design.tuning)
    this.#left -= modelWork(design.scenario) + WORK.shares * (model.cache.size - known)
    this.#left -= WORK_OF_GROUPS.state * (model.cache.effort - effort)
    // Other times may separate components that struck together, and change how many victims of a shock are down.
    const isSame = like.periodic.size < 2 && model.periodic.size < 2 && same?.shocks === null && !model.hasDependence
    const topEvent = isSame ? same : this.ask(model, this.#s)
    const whole = { ...design, scenario: like.withItsReads(design.scenario) }
    return topEvent && { design: whole, model, topEvent, unavailability: model.total(this.#s, topEvent) }
  }

  /** The top event of any service; null if its diagram grows too large. */
  ask(model: Model, s: number): CompiledTopEvent | null {
    const topEvent = this.#withinLimit(() => model.ask(model.structure.serviceDown(s)))
    if (topEvent !== null) this.#left -= diagramWork(topEvent) + calendarWork(topEvent)
    return topEvent
  }

  /** The changes that help, the best first. */
  helpful(from: SolvedDesign, all: readonly LazyChanges[], round: Round): SolvedChange[] {
    const { share, isWorth = () => true } = round
    const { model, topEvent, unavailability: before } = from
    const end = Math.max(0, this.#left * (1 - share))
    const perRead = readWork(model.scenario)
    const leftOut = leftOutOf(model, this.#s, topEvent)
    const found: SolvedChange[] = []
    const byEdits = new Map<string, SolvedDesign | null>()
    const isLarge = isLargeSystem(model.scenario)
    let tried = 0
    for (const lazy of isLarge ? this.#byExpectedGain(all) : this.#inOrder(all)) {
      if (lazy.mostGain <= LEAST_GAIN * before || !isWorth(lazy, found)) continue
      const kept = isLarge && (found.length === 0 || tried < LEAST_TRIED) ? 0 : end
      if (this.#left - lazy.reads * perRead - (lazy.reads > 0 ? diagramWork(topEvent) : 0) <= kept) {
        this.truncated = true
        continue
      }
      this.countReads(model.scenario, lazy.reads)
      this.#gains.set(keyOf(lazy), 0)
      tried++
      for (const change of this.#withinLimit(lazy.changes) ?? []) {
        if (weakensData(change.design.scenario, from.design.scenario)) continue
        // An additional domain is the same change for every service with `spread`.
        const key = JSON.stringify([change.design.draft?.edits, change.design.tuning])
        if (!byEdits.has(key)) {
          byEdits.set(
            key,
            this.solve(change.design, model, change.design.scenario === model.scenario ? topEvent : undefined),
          )
        }
        const solved = byEdits.get(key)
        const gain = solved ? before - solved.unavailability : 0
        this.#gains.set(keyOf(lazy), Math.max(gain, this.#gains.get(keyOf(lazy)) ?? 0))
        this.#yields.set(lazy.kind, Math.max(gain / lazy.mostGain, this.#yields.get(lazy.kind) ?? 0))
        if (!solved || gain <= LEAST_GAIN * before) continue
        // A change does not count as a gain if it only removes causes from the figures.
        if (leftOutOf(solved.model, this.#s, solved.topEvent).every(reason => leftOut.includes(reason)))
          found.push({ ...change, solved })
      }
    }
    return found.sort(byUnavailability)
  }

  /** A change seldom gains more after changes of other parts than before them. So those with a known gain come first. */
  #inOrder(all: readonly LazyChanges[]): LazyChanges[] {
    if (all.length <= FEW) return inTurn(all)
    const known = all.flatMap(lazy => {
      const gain = this.#gains.get(keyOf(lazy))
      return gain === undefined ? [] : [{ ...lazy, mostGain: Math.min(lazy.mostGain, gain) }]
    })
    return [...inTurn(known), ...inTurn(all.filter(lazy => !this.#gains.has(keyOf(lazy))))]
  }

  /** A round in a large system tries few of its changes. One that was not solved yet is expected to do as well as others of its kind. */
  #byExpectedGain(all: readonly LazyChanges[]): LazyChanges[] {
    const bounded = all.map(lazy => ({ ...lazy, mostGain: Math.min(lazy.mostGain, this.#gains.get(keyOf(lazy)) ?? 1) }))
    return inTurn(
      bounded,
      lazy => lazy.mostGain * (this.#gains.has(keyOf(lazy)) ? 1 : (this.#yields.get(lazy.kind) ?? 1)),
    )
  }

  /** A diagram that grows too large has used much work, and the next would do so too. */
  #withinLimit<T>(compute: () => T): T | null {
    try {
      return compute()
    } catch (error) {
      if (!(error instanceof AnalysisLimitError)) throw error
      this.truncated = true
      this.abandon()
      return null
    }
  }
}

const keyOf = ({ kind, key }: LazyChanges): string => `${kind} ${key}`

/** Equal changes keep the order in which they were tried, so that no name decides which comes first. */
const byUnavailability = (a: SolvedChange, b: SolvedChange): number =>
  nearly(a.solved.unavailability) - nearly(b.solved.unavailability)

/** A table of risks may have hundreds of rows and nothing else. */
const riskWork = (faults: Scenario['faults']): number =>
  WORK.component * faults.filter(({ effect }) => effect.kind === 'errors').length

export const readWork = ({ nodes, domains, services, faults }: Scenario): number =>
  WORK.read + riskWork(faults) + WORK.part * (nodes.length + domains.length) + WORK.service * services.length

/** The search for an order of variables takes longer than in proportion to their number. Shards need none. */
const diagramWork = ({ components: { length }, size, work, hasShards, isShared, shocks }: CompiledTopEvent): number =>
  (isShared ? 0 : WORK.component * length * (hasShards ? 1 : 1 + length / 200)) +
  (isShared ? WORK.copiedNode : WORK.diagramNode) * size * (shocks?.states ?? 1) +
  WORK_OF_GROUPS.cell * (work - size) * (shocks?.states ?? 1)

/** The states of the calendar are found again for other times, and the diagram is evaluated in each that has a share of time. */
function calendarWork(topEvent: CompiledTopEvent): number {
  if (!(topEvent instanceof CalendarTopEvent) || topEvent.overlaps === null) return 0
  const { states, own } = topEvent.overlaps
  const nodes = topEvent.work * (topEvent.shocks?.states ?? 1)
  const perState = WORK_IN_CALENDAR.fault * own.length + WORK_IN_CALENDAR.diagramNode * nodes
  return perState * states.filter(({ share }) => share > 0).length
}

/** The work of a model without its diagram. */
export function modelWork({ nodes, domains, services, faults }: Scenario): number {
  const led = services.reduce((sum, service) => sum + (hasLeader(service) ? service.members.length : 0), 0)
  return (
    WORK.model +
    riskWork(faults) +
    WORK.part * (nodes.length + domains.length) +
    WORK.service * services.length +
    WORK.leader * led +
    (isLargeSystem({ services }) ? WORK_OF_NESTED * services.filter(({ standby }) => standby !== undefined).length : 0)
  )
}

/** The work of a changed file and its model. */
export const designWork = (scenario: Scenario): number => readWork(scenario) + modelWork(scenario)

/** The most promising change of each kind, then the second of each. So a search that ends early has tried every kind. */
function inTurn(all: readonly LazyChanges[], gainOf = ({ mostGain }: LazyChanges): number => mostGain): LazyChanges[] {
  const counts = new Map<string, number>()
  const placed = largestFirst(all, gainOf).map(lazy => {
    const place = counts.get(lazy.kind) ?? 0
    counts.set(lazy.kind, place + 1)
    return { lazy, place }
  })
  return placed.sort((a, b) => a.place - b.place).map(({ lazy }) => lazy)
}
