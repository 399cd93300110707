/** The package root: read a scenario, run it, solve it, tell the timeline of an outage, print a result, read one again. */

export {
  type CompareFilesOptions,
  compareFiles,
  type FileRun,
  loadFile,
  loadPolicy,
  type RunFileOptions,
  renderResults,
  renderSolved,
  runFile,
  type ScenarioInput,
  type SolveOptions,
  solve,
} from './app/library/index.js'
export { type Problem, renderText } from './base/diagnostics/index.js'
export {
  type CompareResult,
  type Estimate,
  type ExpectationResult,
  type Forecast,
  type OutageStory,
  type RunResult,
  type ServiceResult,
  type SolveResult,
  type SpaceTime,
  type Verdict,
  version,
} from './results/index.js'
export { type ParsedResult, parseResult, writeResult } from './results/json/index.js'
export { renderStory } from './results/report/index.js'
export { type LoadedScenario, type LoadOptions, loadScenario, type ReadFile, type Scenario } from './scenario/index.js'
export {
  type Downtimes,
  forecast,
  type Progress,
  runStudy,
  type StudyOptions,
  type TraceOptions,
  type TrialOptions,
  traceOutage,
  traceTrial,
  traceWindow,
  type WindowOptions,
} from './simulate/study/index.js'
