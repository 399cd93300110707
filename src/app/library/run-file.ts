import { availableParallelism } from 'node:os'
import { hasErrors, type Problem } from '../../base/diagnostics/index.js'
import { type RunResult, withWarnings } from '../../results/index.js'
import type { LoadedScenario } from '../../scenario/index.js'
import { strictProblems } from '../../scenario/index.js'
import { type Downtimes, runStudy, type StudyOptions } from '../../simulate/study/index.js'
import { withAdvice } from './advice/index.js'
import { callback, checkOptions, flag, type OptionRule, oneOf, text, wholeFrom } from './check-options.js'
import { labelInputs, loadInput, type ScenarioInput } from './files/index.js'
import { atMiddle, withRanges } from './ranges/index.js'

export interface RunFileOptions
  extends Omit<
    StudyOptions,
    | 'file'
    | 'workers'
    | 'onDowntimes'
    | 'onTrialRows'
    | 'store'
    | 'text'
    | 'onPlan'
    | 'onStage'
    | 'isUnasked'
    | 'withoutSample'
  > {
  /** Runs this entry of the file's `variants`. If the file lacks it, `problems` has an error. */
  readonly variant?: string
  /** Treats a warning about the scenario as an error, so that there is no result. */
  readonly strict?: boolean
  /** Number of threads; by default one for each processor. The result does not depend on it. */
  readonly workers?: number
  /** Ends the study after the running trials. The promise is then rejected with the signal's reason. */
  readonly signal?: AbortSignal
}

export interface FileRun {
  /** Null if `problems` contains errors. */
  readonly result: RunResult | null
  /** The downtime of each service in every trial. */
  readonly downtimes: Downtimes
  /** Errors and warnings about the scenario, in order of place. */
  readonly problems: readonly Problem[]
  /** The text of every file that was read. `renderText` needs it to print problems. */
  readonly sources: LoadedScenario['sources']
}

const rules = {
  variant: text,
  strict: flag,
  seed: text,
  trials: wholeFrom(1),
  precision: ['a share from 0 to below 1, such as 0.05', share => typeof share === 'number' && share >= 0 && share < 1],
  fidelity: oneOf('leap', 'full'),
  traffic: oneOf('full', 'sampled'),
  timeOnly: flag,
  trialsOnly: flag,
  workers: wholeFrom(1),
  onStart: callback,
  onProgress: callback,
  onTurn: callback,
  signal: ['an AbortSignal', signal => typeof (signal as AbortSignal | null)?.throwIfAborted === 'function'],
  stop: ['an object', stop => typeof stop === 'object' && stop !== null],
} satisfies Record<keyof RunFileOptions, OptionRule>

/**
 * Reads a scenario from a file or an object, and runs its study.
 *
 * @throws TypeError for an unknown option or an invalid value
 * @throws the error of the operating system when the file cannot be read, the reason of an aborted signal, and the
 * errors of `runStudy`
 */
export async function runFile(input: string | ScenarioInput, options: RunFileOptions = {}): Promise<FileRun> {
  checkOptions(options, rules)
  const { variant, strict, signal, stop = { requested: false }, workers = availableParallelism(), ...rest } = options
  signal?.throwIfAborted()
  const [file] = labelInputs([input])
  const { scenario, problems, sources, original, draft } = await loadInput(input, file, variant)
  const refused = strict ? strictProblems({ problems, sources }, [file]) : []
  if (hasErrors(refused)) return { result: null, downtimes: {}, problems: refused, sources }
  if (scenario === null) return { result: null, downtimes: {}, problems, sources }
  const abort = (): void => {
    stop.requested = true
  }
  signal?.addEventListener('abort', abort)
  try {
    signal?.throwIfAborted()
    let downtimes: Downtimes = {}
    const onDowntimes = (all: Downtimes): void => {
      downtimes = all
    }
    const result = await runStudy(atMiddle(scenario), {
      ...rest,
      stop,
      workers,
      file,
      text: original?.text,
      onDowntimes,
    })
    signal?.throwIfAborted()
    const judged = await withRanges(
      await withAdvice(withWarnings(result, problems), { scenario, draft }, { workers, stop }),
      { scenario, original: original! },
      stop,
    )
    signal?.throwIfAborted()
    return { result: judged, downtimes, problems, sources }
  } finally {
    signal?.removeEventListener('abort', abort)
  }
}
