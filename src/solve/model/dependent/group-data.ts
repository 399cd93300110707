/** Parts that depend on each other, and the solution of their chain, as plain data. */
import type { Distribution } from '../../../base/distributions/index.js'
import type { Crew, RepairNeeds, SpareStock } from '../../../scenario/index.js'
import type { ModeCycle } from '../components/cycles.js'

export interface PartMode extends RepairNeeds {
  /** That of its component. A mode that only slows something down has none, but may occupy a crew. */
  readonly id: string
  readonly family: string
  readonly cycle: ModeCycle
}

export interface Part {
  readonly of: { readonly kind: 'node' | 'domain' | 'fault'; readonly index: number }
  readonly modes: readonly PartMode[]
  /** It follows each repair, and the part does not age meanwhile. */
  readonly boot: Distribution
  /** The standby with dormancy whose member it is, and its place there. */
  readonly member?: { readonly standby: number; readonly place: number }
}

/** One failure mode of a class of equal parts. */
export interface Kind {
  /** The index of the class. */
  readonly of: number
  readonly family: string
  readonly life: Distribution
  /** Failures per microsecond of a part that is up and not dormant. */
  readonly rate: number
  readonly detect: Distribution
  /** The steps that a crew does, after its response. */
  readonly work: readonly Distribution[]
  /** A factor on `detect` and `work`. */
  readonly scale: number
  readonly boot: Distribution
  readonly response: Distribution
  /** Indices into the crews and stocks of the group; null if it never queues for one. */
  readonly crew: number | null
  readonly stock: number | null
}

export interface Standby {
  readonly id: string
  readonly dormancy: number
  readonly failback: boolean
  readonly elect: string
  /** The classes of its members, in their order. */
  readonly classes: readonly number[]
  /** True if it has further members, which never fail. */
  readonly isPartial: boolean
}

/** All that the chain of a group depends on, as plain data. */
export interface Group {
  /** The number of parts in each class. */
  readonly sizes: readonly number[]
  readonly kinds: readonly Kind[]
  readonly crews: readonly Crew[]
  readonly stocks: readonly SpareStock[]
  readonly standbys: readonly Standby[]
}

export interface GroupOfParts {
  readonly group: Group
  readonly classes: readonly (readonly Part[])[]
}

/** Work for a crew that no part stands for: victims of shocks, faults at given times, and manual failovers. */
export interface OtherJob {
  readonly id: string
  /** The most that can be open together. */
  readonly most: number
  /** The service whose failover it is. */
  readonly standby?: number
}

/** All states with the same numbers of failed parts. The arrays are by kind. */
export interface DownTogether {
  readonly down: readonly number[]
  share: number
  /** The failures per microsecond that lead here. */
  readonly entries: number[]
  /** The share of time, multiplied by the number of jobs that wait for a person or a spare. */
  readonly waiting: number[]
}

export interface SolvedGroup {
  readonly group: Group
  readonly counts: readonly DownTogether[]
  /** For each class, the share of time in which one of its parts is up. */
  readonly up: readonly number[]
  /** For each kind, the failures per microsecond, with those whose repair takes no time. */
  readonly failures: readonly number[]
  /** About the number of states that take as long to explore as its solution took. */
  readonly effort: number
  /** True if the chain is too large to follow the distributions and the order of the queues. */
  readonly isRough: boolean
  /** The most open jobs that the chain follows; infinite for all. */
  readonly depth: number
  /** The share of all failures that come beyond `depth`, and the share of time that they may change. */
  readonly ignored: number
  readonly beyond: number
}

export interface DependentGroup extends GroupOfParts {
  readonly solved: SolvedGroup
  /** Work for its crews that its chain lacks. */
  readonly otherJobs: readonly OtherJob[]
}

/** The place of a component in a group. */
export interface Dependence {
  readonly group: DependentGroup
  readonly part: Part
  readonly kind: number
  /** Its `probability` by the chain alone, without boots and domains. */
  readonly probability: number
  /** The factor by which dormancy prolongs its up times. */
  readonly slowedBy: number
  /** The share of its failures that keep it down for some time. */
  readonly lasting: number
}
