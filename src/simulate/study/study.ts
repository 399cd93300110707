import { looksOf, relativeHalfWidth, type TrialDowntime } from '../../base/statistics/index.js'
import { type Estimate, type Note, needsRequests, type RunResult, type TrialRow } from '../../results/index.js'
import { leadService, type Scenario } from '../../scenario/index.js'
import { keepingHistory, type Plan } from '../cluster/index.js'
import type { TrialSummary } from '../tallies/index.js'
import type { TrialBatches } from './batches/trial-batches.js'
import { watchedServices } from './estimates/objectives.js'
import { unavailability } from './metrics/unavailability.js'
import { sideRunsAfter } from './passes/side-runs.js'
import { collect, type StudyContext } from './result/collect.js'
import { rowsOf } from './result/trial-rows.js'
import { overloadNotes } from './result/work-notes.js'
import { BusyFaults } from './run/busy-faults.js'
import { beginStudy } from './run/event-budget.js'
import { obstacleNotes } from './run/fidelity.js'
import type { PlannedWork, Stage } from './run/planned-work.js'
import { Plans } from './run/plans.js'
import { beginRecording } from './run/recorded-run.js'
import { needsSecondPass, secondPass } from './run/second-pass.js'
import type { Stop } from './run/stop.js'
import type { StudyTrials } from './run/study-trials.js'
import { hasTooManyEvents, maySampleUnasked, sampledUnasked, withOffers } from './run/too-large.js'
import { TrialSequence } from './run/trial-sequence.js'
import type { TrialStore } from './run/trial-store.js'
import { localRunner } from './run/trials.js'
import { type Variation, vary } from './run/variation.js'
import { VersionCount } from './run/version-count.js'
import { WorkerPool } from './run/worker-pool.js'
import { worstOutageIn } from './trace/trace-outage.js'
import { type Looks, looksAfter, mayContinue, needsTrials, withNarrowerEstimates } from './verdicts/continuation.js'
import { earlyLooksOf, firstTrialsOf, isPlain } from './verdicts/first-trials.js'
import { isPrecise } from './verdicts/precision.js'

export interface StudyOptions extends Variation {
  /** By default that of the scenario, like the next two options. */
  readonly seed?: string
  /** If the file states none either, their number follows from the work of a trial, and from whether a target is open. */
  readonly trials?: number
  /**
   * Relative half-width of unavailability at which to stop, for every service in an expectation; 0 for a fixed number
   * of trials.
   */
  readonly precision?: number
  /** True to judge by the trials alone, also where a formula is exact. */
  readonly trialsOnly?: boolean
  /** Number of threads. The result does not depend on it. */
  readonly workers: number
  /** The file as given on the command line, for the command that reproduces the result. Default: `<scenario>`. */
  readonly file?: string
  /** The text of the file. The result then stores it, and the events of the worst outage, whose trial runs again. */
  readonly text?: string
  /** Trials that need not run again. */
  readonly store?: TrialStore
  /** Called once with the figures of every service in every trial. */
  readonly onRows?: (rows: readonly TrialRow[]) => void
  /** Called with those of each trial in turn, so that they need not stay in memory. */
  readonly onTrialRows?: (rows: readonly TrialRow[]) => void
  /** Called before the trials, with the number of events that they will probably have. If they take long, `slow` says where no time is skipped, and names an overload. */
  readonly onStart?: (events: number, slow: readonly Note[]) => void
  /** Called before each series of trials, and before each kind of work after them. */
  readonly onPlan?: (work: PlannedWork) => void
  readonly onStage?: (stage: Stage) => void
  readonly onProgress?: (progress: Progress) => void
  /** Called once with the downtimes of every trial, for `comparePaired` and other statistics. */
  readonly onDowntimes?: (downtimes: Downtimes) => void
  /**
   * Called every few milliseconds of work on this thread, also within a trial, with the events since its last call. An
   * error that it throws ends the study.
   */
  readonly onTurn?: (events: number) => void
  /** Set `requested` to end the study after the running trials. */
  readonly stop?: Stop & { requested: boolean }
}

/** Downtimes by service, one entry for each trial in order of number. */
export type Downtimes = { readonly [service: string]: readonly TrialDowntime[] }

export interface Progress {
  readonly done: number
  readonly asked: number
  /** Simulated time so far over all trials, in microseconds. */
  readonly simulated: number
  /** Relative half-width that ends the study early; 0 if none was requested. */
  readonly precision: number
  /** True while the run goes on for an open target. It may then end before `asked`. */
  readonly isContinued?: boolean
  /**
   * Unavailability of the main service. With a precision it is that of the service with the widest interval. It is
   * computed on access.
   */
  readonly unavailability: Estimate | null
}

/** Maximum number of trials with a precision, as a multiple of the scenario's. */
const precisionCap = 100
const batch = 20

/**
 * Runs the trials of a scenario and checks its expectations. The result is a pure function of scenario, seed, number of
 * trials, precision and variation. An interrupted study says so, and states its number of trials. If there
 * are too many requests to simulate each, and nothing says how to simulate them, they are sampled.
 *
 * @throws RangeError when traffic is to be left out of a scenario with expectations about requests
 * @throws KernelLimitError when a trial exceeds the scenario's limit of events
 */
export async function runStudy(written: Scenario, options: StudyOptions): Promise<RunResult> {
  let hasRows = false
  const onTrialRows = (rows: readonly TrialRow[]): void => {
    hasRows = true
    options.onTrialRows!(rows)
  }
  try {
    return await runAsAsked(written, { ...options, ...(options.onTrialRows && { onTrialRows }) })
  } catch (error) {
    if (!hasTooManyEvents(error)) throw error
    // Rows that have been handed out cannot be taken back.
    if (!hasRows && maySampleUnasked(written, options)) return runStudy(written, sampledUnasked(options))
    throw withOffers(error, vary(written, options).scenario, options.seed ?? written.seed, 'nothing')
  }
}

async function runAsAsked(written: Scenario, options: StudyOptions): Promise<RunResult> {
  const { scenario, ...variation } = vary(written, options)
  const { file = '<scenario>' } = options
  const stop = options.stop ?? { requested: false }
  const seed = options.seed ?? scenario.seed
  const precision = options.precision ?? scenario.precision
  const usual = options.trials ?? (precision > 0 ? precisionCap * scenario.trials : scenario.trials)
  const plans = new Plans([scenario])
  const { plan } = plans.of(0)
  // A store must not get the histories of trials.
  const recorded = options.store === undefined ? beginRecording(plan) : null
  const busy = new BusyFaults(plan)
  const begun = beginStudy(recorded === null ? plan : keepingHistory(plan), seed, options.onTurn, busy)
  const here = localRunner({ plans, stop, begun, onTurn: options.onTurn })
  const pool = new WorkerPool(here, [scenario], options.workers, stop, options.store)
  const aim = scenario.services.length > 0 ? precision : 0
  const rows: TrialRow[] = []
  const wantsRows = (options.onRows ?? options.onTrialRows) !== undefined
  const report = (trial: TrialSummary): void => {
    const own = rowsOf(file, plan, trial)
    options.onTrialRows?.(own)
    if (options.onRows !== undefined) rows.push(...own)
  }
  const versions = new VersionCount()
  const onTrial = (trial: TrialSummary): void => {
    versions.add([trial])
    if (wantsRows && !needsSecondPass(plan)) report(trial)
  }
  const isUnstated = options.trials === undefined && precision === 0
  let asked = isUnstated ? firstTrialsOf(plan, begun.events) : usual
  let most = asked
  const run = new TrialSequence(pool, {
    plan,
    seed,
    stop,
    recorded,
    firstTrial: begun,
    onPlan: options.onPlan,
    withDowntimes: options.onDowntimes !== undefined,
    ...((wantsRows || options.store !== undefined) && { onTrial }),
    onRange: done =>
      options.onProgress?.(
        progressOf(plan, scenario.expectations, run.trials, {
          done,
          asked: most,
          precision: aim,
          isContinued: most > asked,
        }),
      ),
  })
  try {
    options.onStart?.(asked * begun.events, notesBeforeRun(plan, scenario, busy, asked, begun.events))
    const { trialsOnly } = options
    const early = isUnstated ? earlyLooksOf(plan, asked, usual) : []
    let stopped: StudyContext['stopped'] = 'count'
    for (const count of [...early, usual]) {
      most = asked = count
      run.announce(asked, aim > 0, usual - asked)
      stopped = await runTrials(run, { plan, trialsOnly }, asked, aim)
      if (stopped !== 'count' || (count < usual && isPlain({ plan, trials: run.trials.all, trialsOnly }, early.length)))
        break
    }
    const pass = { pool, plans, variant: 0, seed, stop, onStage: options.onStage, onPlan: options.onPlan }
    const first = { plan, trials: run.trials.all, trialsOnly }
    const sideRuns = stopped === 'interrupted' ? null : await sideRunsAfter(pass, first, precision)
    const isOpenEnded = isUnstated && asked === usual && mayContinue(scenario)
    const looks = sideRuns && isOpenEnded ? looksAfter({ ...first, ...sideRuns }) : null
    const ending = sideRuns ? { stopped, ...sideRuns } : { stopped: 'interrupted' as const }
    most = looks?.counts.at(-1) ?? asked
    const later = looks && (await continueTrials(run, { ...first, ...ending }, looks))
    const trials = run.trials.all
    options.onDowntimes?.(downtimesOf(scenario, run.downtimes))
    const context: StudyContext = {
      seed,
      asked,
      ...ending,
      ...later,
      file,
      precision,
      trialsOnly,
      ...variation,
    }
    const sampled = needsSecondPass(plan) && trials.length > 0
    const weighed = sampled ? await secondPass(pass, trials) : null
    if (wantsRows && sampled) for (const trial of weighed?.trials ?? trials) report(trial)
    options.onRows?.(rows)
    options.onStage?.('result')
    const result = versions.stated(
      weighed === null
        ? collect(plan, trials, sampled ? { ...context, stopped: 'interrupted' } : context)
        : collect(plan, weighed.trials, context, { ...weighed, scenario }),
    )
    const { text } = options
    const whole = text === undefined ? result : { ...result, text, ...worstOutageOf(scenario, result) }
    recorded?.keepFor(whole)
    return whole
  } finally {
    await pool.close()
  }
}

/** So many events take some seconds. */
const EVENTS_OF_WAIT = 5_000_000

/** What a user should know before a long wait. The report of a short run comes soon enough. */
function notesBeforeRun(plan: Plan, scenario: Scenario, busy: BusyFaults, trials: number, events: number): Note[] {
  const isLong = trials * events > EVENTS_OF_WAIT || scenario.traffic !== undefined
  return [
    ...(isLong ? overloadNotes(scenario) : []),
    ...(busy.isSlow(trials, events) ? [...obstacleNotes(plan), ...busy.notes()] : []),
  ]
}

function worstOutageOf(scenario: Scenario, result: RunResult): Pick<RunResult, 'worstOutage'> {
  const { services } = result
  if (result.trials.incomplete || services.length === 0) return {}
  for (const { id, outages } of [services[leadService(scenario)], ...services]) {
    if (outages.longest !== null)
      return worstOutageIn(scenario, { seed: result.scenario.seed, service: id, ...outages.longest })
  }
  return {}
}

function downtimesOf({ services }: Scenario, figures: readonly number[]): Downtimes {
  const all = services.map((): TrialDowntime[] => [])
  for (let i = 0; i < figures.length; i += 3)
    all[(i / 3) % all.length].push({ downtime: figures[i], measured: figures[i + 1], outages: figures[i + 2] })
  return Object.fromEntries(services.map(({ id }, s) => [id, all[s]]))
}

/** Runs trials until there are enough, and says what ended them. */
async function runTrials(
  run: TrialSequence,
  study: Omit<StudyTrials, 'trials'>,
  asked: number,
  precision: number,
): Promise<StudyContext['stopped']> {
  const nextLook = precision > 0 ? looksOf({ batch, maxTrials: asked }) : () => asked
  while (run.trials.count < asked) {
    const until = nextLook(run.trials.count)
    await run.extend(until)
    if (run.trials.count < until) return 'interrupted'
    if (precision > 0 && isPrecise({ ...study, trials: run.trials.all }, precision, asked)) return 'precision'
  }
  return 'count'
}

/** Adds trials until no look could decide a further target. */
async function continueTrials(run: TrialSequence, first: StudyTrials, { counts, errorShare }: Looks) {
  const continued = { after: run.trials.count, errorShare }
  for (let look = 0; ; look++) {
    const asked = counts[look]
    run.announce(asked, false)
    await run.extend(asked)
    const study = withNarrowerEstimates({ ...first, trials: run.trials.all })
    const found = { asked, continued, forced: study.forced }
    if (run.trials.count < asked) return { ...found, stopped: 'interrupted' as const }
    if (look === counts.length - 1 || !needsTrials(study, errorShare, counts[counts.length - 1])) return found
  }
}

/** Progress is never part of a result. */
function progressOf(
  plan: Plan,
  asked: Scenario['expectations'],
  trials: TrialBatches,
  counts: Pick<Progress, 'done' | 'asked' | 'precision' | 'isContinued'>,
): Progress {
  const { scenario } = plan
  return {
    ...counts,
    simulated: counts.done * scenario.horizon,
    get unavailability() {
      // A service may be up while most of its requests fail.
      if (asked.length > 0 && asked.every(needsRequests)) return null
      const services = counts.precision > 0 ? watchedServices(scenario) : [leadService(scenario)].filter(s => s >= 0)
      if (services.length === 0 || trials.count === 0) return null
      const study = { plan, trials: trials.all }
      return services
        .map(s => unavailability(study, s, 0.95))
        .reduce((worst, one) => (isWider(one, worst) ? one : worst))
    },
  }
}

const isWider = (a: Estimate, b: Estimate): boolean => relativeHalfWidth(a) > relativeHalfWidth(b)
