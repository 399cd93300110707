import { type FailureMode, readIdOf, type Scenario } from '../../../scenario/index.js'
import type { Dependence } from '../dependent/group-data.js'
import type { Shock } from '../shocks/shock.js'
import type { ModeCycle } from './cycles.js'

/**
 * A repairable part of a structure function: one failure mode of a node or domain, or a fault in the file. Times are in
 * microseconds, and rates are per microsecond.
 */
export interface Component {
  /** Id of the cause in the simulator: `zone a/power`, `db-2/crash`. */
  readonly id: string
  /** Readable name: `zone a: power`. */
  readonly label: string
  /** The family of similar components: `zone: power`, `web: crash`. */
  readonly family: string
  readonly part: FailingPart
  /** The name of its failure mode; absent for a fault. */
  readonly failure?: string
  /** Present for the boots that last longer than the first ones after a failure: 2 for the next, then 3. */
  readonly bootStage?: number
  readonly effect: Effect
  readonly meanUp: number
  readonly meanDown: number
  /** The distributions of its lives and repairs; absent for a boot. */
  readonly cycle?: ModeCycle
  /** Share of time in which it is down, relative to the time in which nothing else stops its ageing. */
  readonly unavailability: number
  /** The part of that in repair. The rest is the boots that follow. */
  readonly repairing: number
  /** Failures per microsecond of that time; 0 for a component that only follows another failure (a boot). */
  readonly rate: number
  /**
   * The part of these failures that occur while the nodes still boot after the last one. They begin no further outage.
   */
  readonly again: number
  /** Share of all time in which nothing else stops its ageing. */
  readonly ageingShare: number
  /**
   * Failure modes of a part that ages only while it is up exclude each other. They share a set. `probability` is that
   * of being down if no earlier mode of the set is. So independent draws give the right joint distribution.
   */
  readonly set: number
  readonly probability: number
  /** Present for a fault with `hits`. It is down while any of its victims is, and no structure function contains it. */
  readonly shock?: Shock
  /** True for one node of such a fault. Victims depend on each other, so no top event lists them. */
  readonly isVictim?: true
  /** The part of `meanDown` in which it waits for a person or a spare. It is the last step of its `cycle`. */
  readonly meanWait?: number
  /** Present if it depends on others through a crew, spares or dormancy. */
  readonly dependence?: Dependence
}

/** The failure mode of a node or domain that a component stands for. */
export function failureModeFor({ nodes, domains }: Scenario, { part, failure }: Component): FailureMode | undefined {
  if (part.kind === 'fault') return undefined
  return (part.kind === 'node' ? nodes : domains)[part.index].failures.find(({ name }) => name === failure)
}

export const isOfShock = ({ shock, isVictim }: Component): boolean => shock !== undefined || isVictim === true

export type FailingPart =
  | { readonly kind: 'node'; readonly index: number }
  | { readonly kind: 'domain'; readonly index: number }
  | { readonly kind: 'fault'; readonly index: number }

export type Effect = EffectOnNodes & {
  /** Services that are down as a whole, where several faults are one component. */
  readonly services?: readonly number[]
}

type EffectOnNodes =
  /**
   * These nodes do not serve. `pause`: the machine ages on and needs no boot. `ends`: but its processes end.
   * With `errors` there are no nodes, and a service fails a share of its requests.
   */
  | {
      readonly kind: 'stop'
      readonly nodes: readonly number[]
      readonly pause?: boolean
      readonly ends?: boolean
      readonly errors?: Errors
    }
  /** The two sides cannot communicate. -1 represents the clients. `oneWay`: one of them still hears the other. */
  | { readonly kind: 'cut'; readonly separates: (a: number, b: number) => boolean; readonly oneWay?: boolean }

interface Errors {
  readonly service: number
  readonly share: number
}

/** What a component does to the requests of a service; undefined if it strikes nodes or links. */
export const errorsOf = ({ effect }: Pick<Component, 'effect'>): Errors | undefined =>
  effect.kind === 'stop' ? effect.errors : undefined

/** Factors by which a change multiplies the times of a family; 1 for no change. */
export interface Tuning {
  /** Factors on mean up time and mean repair, by family. */
  readonly families: Readonly<Record<string, { readonly up: number; readonly down: number }>>
  /** Factor on the length of a failover, by service id. */
  readonly failover: Readonly<Record<string, number>>
  /** Cycles that take the place of those in the file, by the id of their mode. They contain waits and dormancy. */
  readonly cycles?: ReadonlyMap<string, ModeCycle>
}

/** The factor on the failovers of a service, or of the one whose reads these are. */
export function failoverFactor({ failover }: Tuning, id: string): number {
  const written = readIdOf(id) ?? id
  return Object.hasOwn(failover, written) ? failover[written] : 1
}

export const noTuning: Tuning = { families: {}, failover: {} }
