import type { Forecast, OutageStory, RunResult, SpaceTime } from '../../results/index.js'
import type { Scenario } from '../../scenario/index.js'
import type {
  Progress,
  StudyOptions,
  TraceOptions,
  TrafficMode,
  TrialOptions,
  WindowOptions,
} from '../../simulate/study/index.js'

export type { Progress, StudyOptions, TraceOptions, TrafficMode, TrialOptions, WindowOptions }

/** The functions of `simulate/study` that commands use. Tests replace them by short ones. */
export interface Experiments {
  runStudy(scenario: Scenario, options: StudyOptions): Promise<RunResult>
  forecast(scenario: Scenario, options: StudyOptions): Forecast | Promise<Forecast>
  /** Null when the trial has no such outage. */
  traceOutage(scenario: Scenario, options: TraceOptions): OutageStory | null | Promise<OutageStory | null>
  traceWindow(scenario: Scenario, options: WindowOptions): SpaceTime | Promise<SpaceTime>
  traceTrialInTurns(scenario: Scenario, options: TrialOptions, sink: (record: unknown) => void): Promise<void>
}
