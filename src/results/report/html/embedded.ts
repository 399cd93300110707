import type { RunResult, SystemView, Timeline, TrafficOverTime } from '../../index.js'

/** What a page shows beside its result. */
export interface PageExtras {
  readonly timelines?: readonly Timeline[]
  readonly traffic?: TrafficOverTime
  readonly carried?: EmbeddedScenario
  /** Absent without a scenario, as for a stored result that does not contain its file. */
  readonly system?: SystemView
  /** Of a comparison: by name, the systems of its `drawnVariants`. */
  readonly variantSystems?: ReadonlyMap<string, SystemView>
}

/** A scenario that a page carries, with everything that reading it needs. */
export interface EmbeddedScenario {
  readonly file: string
  readonly text: string
  readonly files: readonly EmbeddedFile[]
  /** The variant of the file that `text` is; absent if none was chosen. */
  readonly variant?: string
  /** The study that the page reports. */
  readonly study?: EmbeddedStudy
  /** The comparison that the page reports, or that answers the question of an example. */
  readonly comparison?: EmbeddedComparison
}

/** The options of `nines compare`. A page passes on those that it does not know. */
export interface EmbeddedComparison {
  readonly whatMatters?: boolean
  readonly balancers?: string
  readonly vary?: readonly string[]
  readonly by?: string
  readonly target?: string
}

export interface EmbeddedFile {
  /** As the scenario names it. */
  readonly path: string
  /** The file that names it; absent where the path alone is unique. */
  readonly from?: string
  readonly file: string
  readonly text: string
}

export interface EmbeddedStudy {
  readonly seed: string
  readonly trials: number
  readonly options: readonly string[]
}

export function studyOf({ scenario: { seed, options }, trials }: RunResult): EmbeddedStudy {
  return { seed, options, trials: trials.done }
}
