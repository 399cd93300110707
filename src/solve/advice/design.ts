import type { Draft, Scenario } from '../../scenario/index.js'
import type { CompiledTopEvent, Model, Tuning } from '../model/index.js'

/** A scenario with the tuning of its components. A change produces another design. */
export interface TunedScenario {
  readonly scenario: Scenario
  /** The scenario's file; null if numbers of nodes and domains cannot be changed. */
  readonly draft: Draft | null
  readonly tuning: Tuning
}

/** A design with the answer for one service. */
export interface SolvedDesign {
  readonly design: TunedScenario
  readonly model: Model
  readonly topEvent: CompiledTopEvent
  readonly unavailability: number
}

/**
 * The kinds of changes, and how much the gain of each counts. These are heuristics for the effort of a change. A mechanism
 * or a setting comes before machines, and those before people. A halved time names no way to get there, so it is the last
 * resort, and a team can seldom halve a failure rate.
 */
// biome-ignore format: a line each for requests, settings, machines and people, providers, and halved numbers
export const WEIGHTS = {
  drain: 1.06, check: 1.04, retry: 1.03, policy: 1.01, slots: 0.89, patience: 0.86,
  timeout: 1.1, restart: 1.05, failover: 1, rollback: 1, canary: 0.99, restore: 1, pods: 1, pager: 1, alert: 0.95, alarms: 0.95,
  members: 0.9, domains: 0.9, spare: 0.9, days: 0.89, crew: 0.88, hours: 0.87,
  sla: 0.55, region: 0.5, provider: 0.25, soft: 0.2,
  detect: 0.35, delay: 0.3, down: 0.25, up: 0.15,
}

export type ChangeKind = keyof typeof WEIGHTS

/** Further nodes or domains, second providers, and a soft dependency in place of a hard one. */
export const isStructural = (kind: ChangeKind): boolean =>
  ['members', 'domains', 'provider', 'region', 'soft'].includes(kind)

/** One decision makes such a change for all parts, at almost no cost for each. */
export const isMechanism = (kind: ChangeKind): boolean => ['restart', 'alert', 'pods'].includes(kind)

/** A time or a rate of the file is halved, and nothing says how. */
export const isHalving = (kind: ChangeKind): boolean => ['detect', 'delay', 'down', 'up'].includes(kind)

/** What repairs wait for: the size of a crew, its pager, its hours or its days, and a stock. */
export const isOfWaits = (kind: ChangeKind): boolean => ['crew', 'pager', 'hours', 'days', 'spare'].includes(kind)

export const isOfProviders = (kind: ChangeKind): boolean => ['soft', 'sla', 'provider', 'region'].includes(kind)

export interface Described {
  /** The wording of `Change.what`. */
  readonly what: string
  readonly instruction: string
  readonly names: readonly string[]
  /** The instruction to make the change several times in a row. */
  readonly repeated?: (times: number) => string
  /** The nodes that it adds, where that may be more than one. */
  readonly added?: number
  /** As in `AdvisedChange`. */
  readonly assumes?: string
  /** The indices of the services whose failovers it automates. The instruction then ends with their number. */
  readonly automates?: readonly number[]
}

/** A possible change: its description, and the design with it. */
export interface CandidateChange extends Described {
  readonly kind: ChangeKind
  readonly design: TunedScenario
}

/** A change of the scenario's file, and the resulting scenario. */
export interface Revision extends Described {
  readonly kind: 'members' | 'domains'
  /** A group that must hold no data. The instruction ends with that condition. */
  readonly withoutData?: string
  readonly draft: Draft
  readonly scenario: Scenario
}

/** Changes that are only worked out if they may help, because that takes time. */
export interface LazyChanges {
  readonly kind: ChangeKind
  /** The same for two designs in which the changed part is the same. */
  readonly key: string
  /** The unavailability that one of them removes at most. */
  readonly mostGain: number
  /** The number of scenarios that are read to work them out. */
  readonly reads: number
  changes(): CandidateChange[]
}

export const revised = (design: TunedScenario, { draft, scenario, ...described }: Revision): CandidateChange => ({
  ...described,
  design: { ...design, draft, scenario },
})

/** The domains of a service's members, as text to compare. */
export const placesOf = ({ services, nodes, domains }: Scenario, s: number): string =>
  JSON.stringify(services[s]?.members.map(n => domains[nodes[n].domain]?.id))
