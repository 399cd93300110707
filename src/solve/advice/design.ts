import type { Draft, Scenario } from '../../scenario/index.js'
import type { Tuning } from '../model/index.js'

/** A scenario with the tuning of its components. A change produces another design. */
export interface TunedScenario {
  readonly scenario: Scenario
  /** The scenario's file; null if numbers of nodes and domains cannot be changed. */
  readonly draft: Draft | null
  readonly tuning: Tuning
}

/** A possible change: its description, and the design with it. */
export interface CandidateChange {
  readonly what: string
  readonly design: TunedScenario
}

/** A change of the scenario's file, and the resulting scenario. */
export interface Revision {
  readonly what: string
  readonly draft: Draft
  readonly scenario: Scenario
}
