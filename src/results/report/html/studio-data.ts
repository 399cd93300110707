import type { EmbeddedScenario } from './embedded.js'

/** What `nines studio` puts into its page. */
export interface StudioData {
  /** The scenario that the command names; null without one. */
  readonly named: EmbeddedScenario | null
  /** Its file; null where the studio does not write, as for a shipped scenario or standard input. */
  readonly disk: DiskState | null
  /** The scenario of `nines init`. */
  readonly starter: EmbeddedScenario
  readonly examples: readonly ShippedExample[]
}

/** A shipped scenario in the gallery. */
export interface ShippedExample {
  readonly scenario: EmbeddedScenario
  readonly group: string
  readonly question: string
}

/** The opened file at one moment. */
export interface DiskState {
  /** Changes with the content of the file. A save names the version that it replaces. */
  readonly version: string
  /** Changes also with the files that the scenario names. */
  readonly tag: string
  /** Null if the file cannot be read. */
  readonly scenario: EmbeddedScenario | null
  /** Why it cannot be read, as a sentence; empty if it can. */
  readonly problem: string
}

/** The body of a request to save. It names no file. */
export interface SaveRequest {
  readonly base: string
  readonly text: string
}
