/**
 * Outages of many services that must all be up. Counting them together takes as long as they are many, for each service
 * above them. So the kinds of each service are found once, and added up. The sum over cut sets is an upper bound.
 */
import { type Service, shapeOf } from '../../../scenario/index.js'
import { errorsOf, isOfShock } from '../components/component.js'
import { hasSpareServices, inSeries, neededBy } from '../structure/needed.js'
import type { CompiledTopEvent } from '../structure/top-event.js'
import type { ConditionalUnavailability } from './conditional-unavailability.js'
import { countedCuts } from './counted.js'
import type { CutFinder } from './cut-kinds.js'
import type { FailingParts, Failures } from './failures.js'
import { type CutSubject, identified } from './minimal-cuts.js'
import { anyDown, diagramKinds } from './nested.js'
import type { OutageKind } from './outage-kind.js'

/** A kind of outages, with the `id` of its `CutKind`. */
export interface IdentifiedKind {
  readonly kind: OutageKind
  readonly id: string | undefined
  readonly isWhole?: true
}

/** A kind of one service. Those with the same `cut` are the same outages, and those with the same `total` add up. */
interface Term {
  readonly kind: OutageKind
  readonly cut: number
  readonly total: number
}

/** The diagram of a service, over its own components. */
interface Diagram {
  readonly topEvent: CompiledTopEvent
  readonly own: readonly number[]
}

export class Series {
  readonly #parts: FailingParts
  readonly #kindsOf: (find: CutFinder) => IdentifiedKind[]
  /** For each component, whether it strikes members of several services. */
  readonly #isShared: boolean[]
  /** The kinds of parts that are shocks. */
  readonly #ofShocks: ReadonlySet<number>
  /** The components that may concern a service although they stop none of its nodes. */
  readonly #anywhere: readonly number[]
  readonly #terms: (readonly Term[])[] = []
  readonly #diagrams = new Map<number, Diagram | null>()
  readonly #cuts = new Map<string, number>()
  readonly #totals = new Map<string, number>()
  /** For each cut, the last call of `among` that has counted it. */
  readonly #counted: number[] = []
  #calls = 0

  /** @param kindsOf gives cuts their labels and their lengths */
  constructor(parts: FailingParts, kindsOf: (find: CutFinder) => IdentifiedKind[]) {
    this.#parts = parts
    this.#kindsOf = kindsOf
    this.#ofShocks = new Set(parts.shocks.map(c => parts.kinds.ofComponent[c]))
    this.#anywhere = parts.components.flatMap((one, c) =>
      one.effect.kind === 'cut' || one.effect.services !== undefined || errorsOf(one)?.share === 1 || isOfShock(one)
        ? [c]
        : [],
    )
    this.#isShared = parts.components.map(({ effect }) => effect.kind === 'cut')
    const struck: number[] = parts.components.map(() => -1)
    for (const [s, { members }] of parts.scenario.services.entries()) {
      for (const c of members.flatMap(n => parts.stops[n])) {
        if (struck[c] >= 0 && struck[c] !== s) this.#isShared[c] = true
        struck[c] = s
      }
    }
  }

  /** @param needed some services with all that they need */
  among(needed: readonly number[]): OutageKind[] {
    const call = ++this.#calls
    const totals: ({ readonly kind: OutageKind; rate: number; unavailability: number } | undefined)[] = []
    const met: number[] = []

    // A cut set that several services share counts once.
    for (const s of this.#inSeries(needed)) {
      for (const { kind, cut, total } of this.#termsOf(s)) {
        if (this.#counted[cut] === call) continue
        this.#counted[cut] = call
        const known = totals[total]
        if (known === undefined) {
          totals[total] = { kind, rate: kind.rate, unavailability: kind.unavailability }
          met.push(total)
        } else {
          known.rate += kind.rate
          known.unavailability += kind.unavailability
        }
      }
    }

    return met.map(total => {
      const { kind, rate, unavailability } = totals[total]!
      return unavailability === kind.unavailability
        ? kind
        : { ...kind, rate, unavailability: Math.min(1, unavailability) }
    })
  }

  /** Those of `needed` whose faults with `errors` no diagram has. */
  withoutDiagram(needed: readonly number[]): Set<number> {
    const { services } = this.#parts.scenario
    return new Set(this.#inSeries(needed).filter(s => !hasSpareServices(services[s]) || this.#diagramOf(s) === null))
  }

  /** Where the diagram of redundant services grows too large, the outage of each one counts. */
  #inSeries(needed: readonly number[]): readonly number[] {
    const { scenario } = this.#parts
    const series = inSeries(scenario, needed)
    const large = series.filter(s => hasSpareServices(scenario.services[s]) && this.#diagramOf(s) === null)
    return large.length === 0 ? series : [...new Set([...series, ...large.flatMap(s => neededBy(scenario, s))])]
  }

  /** Of a service of services without its own dependencies. */
  #diagramOf(s: number): Diagram | null {
    if (!this.#diagrams.has(s)) {
      const { scenario, components } = this.#parts
      const services = scenario.services.with(s, { ...scenario.services[s], dependsOn: [] })
      const stopping = neededBy({ services }, s).flatMap(one =>
        services[one].members.flatMap(n => this.#parts.stops[n]),
      )
      const own = [...new Set([...stopping, ...this.#anywhere])].sort((a, b) => a - b)
      const topEvent = anyDown(
        { ...scenario, services },
        own.map(c => components[c]),
        [s],
      )
      this.#diagrams.set(s, topEvent && { topEvent, own })
    }
    return this.#diagrams.get(s)!
  }

  #termsOf(s: number): readonly Term[] {
    this.#terms[s] ??= this.#kindsOf(this.#finderOf(s)).map(({ kind, id, isWhole: isUnlisted }, i) => {
      const cut = numberIn(this.#cuts, id ?? `${i} of ${s}`)
      this.#counted[cut] ??= 0
      // Kinds that were too many to list may overlap, and so do those of a shock. Their sum would make rare outages look common.
      const isWhole = id === undefined ? kind.parts.some(part => this.#ofShocks.has(part)) : isUnlisted
      return { kind, cut, total: numberIn(this.#totals, isWhole ? `cut ${cut}` : `${kind.parts.join()} ${kind.key}`) }
    })
    return this.#terms[s]
  }

  #finderOf(s: number): CutFinder {
    const parts = this.#parts
    const service = parts.scenario.services[s]
    if (service.of === undefined) {
      return countedCuts(parts, [s], 'any', (kinds, { chances, failures, conditional }) =>
        identified(parts, { chances, ...this.#onNodes(s, failures, conditional) }, kinds),
      )
    }
    const diagram = hasSpareServices(service) ? this.#diagramOf(s) : null
    if (diagram === null) return () => []
    const { topEvent, own } = diagram
    const subject = {
      components: topEvent.components.map(i => own[i]),
      isDownBy: (down: readonly number[]) => topEvent.probability(own.map(c => Number(down.includes(c)))) === 1,
      isOwn: () => false,
      nameFor: () => `of ${s}`,
    }
    const kindOf = own.map(c => parts.kinds.ofComponent[c])
    return chances =>
      identified(
        parts,
        { ...subject, chances },
        diagramKinds(
          topEvent,
          own.map(c => chances[c]),
          kindOf,
        ),
      )
  }

  #onNodes(s: number, { ofComponent }: Failures, conditional: ConditionalUnavailability): Omit<CutSubject, 'chances'> {
    const spare = spareOf(this.#parts.scenario.services[s])
    return {
      components: [...ofComponent.keys()],
      isDownBy: down => conditional.margin(down.map(c => ofComponent.get(c)!)) <= 0,
      isOwn: c => !this.#isShared[c],
      nameFor: components =>
        spare === null
          ? `of ${s}`
          : `${spare} ${components.map(c => `${c}:${ofComponent.get(c)!.lost[0].join()}`).join(';')}`,
    }
  }
}

/** The members that a plain service of k of n can lose; null for any other. */
function spareOf(service: Service): number | null {
  const shape = shapeOf(service)
  return shape.kind === 'pool' || shape.kind === 'no-nodes' ? service.members.length - shape.needs : null
}

function numberIn(numbers: Map<string, number>, key: string): number {
  if (!numbers.has(key)) numbers.set(key, numbers.size)
  return numbers.get(key)!
}
