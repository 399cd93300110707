import { looksOf, relativeHalfWidth, type TrialDowntime } from '../../base/statistics/index.js'
import { type Estimate, type Note, needsRequests, type RunResult } from '../../results/index.js'
import { leadService, type Scenario } from '../../scenario/index.js'
import type { Plan } from '../cluster/index.js'
import type { TrialSummary } from '../tallies/index.js'
import type { TrialBatches } from './batches/trial-batches.js'
import { watchedServices } from './estimates/objectives.js'
import { unavailability } from './metrics/unavailability.js'
import { sideRunsAfter } from './passes/side-runs.js'
import { collect, judgeTargets, type StudyContext, studyIn } from './result/collect.js'
import { rowsOf } from './result/trial-rows.js'
import { overloadNotes } from './result/work-notes.js'
import { BusyFaults } from './run/busy-faults.js'
import { beginStudy } from './run/event-budget.js'
import { obstacleNotes } from './run/fidelity.js'
import { Plans } from './run/plans.js'
import { needsSecondPass, type PassContext, secondPass } from './run/second-pass.js'
import type { Downtimes, Progress, StudyOptions } from './run/study-options.js'
import type { StudyTrials } from './run/study-trials.js'
import { hasTooManyEvents, withOffers, withTrafficOfRun } from './run/too-large.js'
import { TrialSequence } from './run/trial-sequence.js'
import { localRunner } from './run/trials.js'
import { type VariedScenario, vary } from './run/variation.js'
import { VersionCount } from './run/version-count.js'
import { WorkerPool } from './run/worker-pool.js'
import { withBalancerFigures } from './sampled/index.js'
import { decideByStartingValues } from './starting-values.js'
import { worstOutageIn } from './trace/trace-outage.js'
import { type Looks, looksAfter, mayContinue, needsTrials, withNarrowerEstimates } from './verdicts/continuation.js'
import { chooseFirstTrials, isPlain } from './verdicts/first-trials.js'
import { isPrecise } from './verdicts/precision.js'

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
export async function runStudy(written: Scenario, asked: StudyOptions): Promise<RunResult> {
  const options = withTrafficOfRun(written, asked)
  const varied = vary(written, options)
  let study: Study | null = null
  try {
    study = new Study(varied, options)
    const first = await study.runFirstTrials()
    const forced = await study.addSideRuns(first)
    const ending = await study.continueOpenTargets(forced)
    const sampled = await study.sampleRequests()
    return await study.collectResult(ending, sampled)
  } catch (error) {
    if (!hasTooManyEvents(error)) throw error
    throw withOffers(error, varied.scenario, options.seed ?? written.seed, 'nothing')
  } finally {
    await study?.close()
  }
}

/** How the trials of a study ended, with what its stages have added so far. */
type Ending = Pick<StudyContext, 'stopped' | 'asked' | 'forced' | 'firsts' | 'continued'>

/** What the stages of `runStudy` share. */
class Study {
  readonly #options: StudyOptions
  readonly #varied: VariedScenario
  readonly #plan: Plan
  readonly #pass: PassContext
  readonly #run: TrialSequence
  readonly #busy: BusyFaults
  readonly #eventsOfTrial: number
  readonly #precision: number
  /** The number of trials at the first look, and the number that the study has unless that look ends it. */
  readonly #first: number
  readonly #usual: number
  readonly #versions = new VersionCount()
  /** What progress is measured against. */
  #goal = { asked: 0, isContinued: false }

  constructor(varied: VariedScenario, options: StudyOptions) {
    const { scenario } = varied
    const { seed = scenario.seed, precision = scenario.precision, stop = { requested: false } } = options
    const { store, onTurn, onPlan, onStage } = options
    const plans = new Plans([scenario])
    const { plan } = plans.of(0)
    this.#options = options
    this.#varied = varied
    this.#plan = plan
    this.#precision = precision
    this.#busy = new BusyFaults(plan)
    const begun = beginStudy(plan, seed, onTurn, this.#busy)
    this.#eventsOfTrial = begun.events
    const stated = options.trials ?? (precision > 0 ? precisionCap * scenario.trials : scenario.trials)
    this.#first = this.#isUnstated ? chooseFirstTrials(plan, begun.events) : stated
    this.#usual = needsSecondPass(plan) ? this.#first : stated
    const pool = new WorkerPool(localRunner({ plans, stop, begun, onTurn }), [scenario], options.workers, stop, store)
    this.#pass = { pool, plans, variant: 0, seed, stop, onStage, onPlan }
    this.#run = new TrialSequence(pool, {
      plan,
      seed,
      stop,
      onPlan,
      firstTrial: begun,
      withDowntimes: options.onDowntimes !== undefined,
      ...((this.#wantsRows || store !== undefined) && { onTrial: trial => this.#noteTrial(trial) }),
      onRange: done =>
        options.onProgress?.(describeProgress(plan, this.#run.trials, { ...this.#goal, done, precision: this.#aim })),
    })
  }

  get #isUnstated(): boolean {
    return this.#options.trials === undefined && this.#precision === 0
  }

  /** The precision that may end the trials. It is about services. */
  get #aim(): number {
    return this.#plan.scenario.services.length > 0 ? this.#precision : 0
  }

  get #wantsRows(): boolean {
    return this.#options.onTrialRows !== undefined
  }

  get #trials(): StudyTrials {
    return { plan: this.#plan, trials: this.#run.trials.all, trialsOnly: this.#options.trialsOnly }
  }

  /** Runs the usual number of trials, or fewer if their verdicts are plain or they reach the precision. */
  async runFirstTrials(): Promise<Ending> {
    const notes = notesBeforeRun(this.#plan, this.#busy, this.#first, this.#eventsOfTrial)
    this.#options.onStart?.(this.#first * this.#eventsOfTrial, notes)
    const first = await this.#runUpTo(this.#first)
    const isOver = first.stopped !== 'count' || this.#first === this.#usual || isPlain(this.#trials)
    return isOver ? first : this.#runUpTo(this.#usual)
  }

  async #runUpTo(asked: number): Promise<Ending> {
    this.#goal = { asked, isContinued: false }
    this.#run.announce(asked, this.#aim > 0, this.#usual - asked)
    return { asked, stopped: await runTrials(this.#run, this.#trials, asked, this.#aim) }
  }

  /** Estimates by importance sampling what is too rare for the trials. */
  async addSideRuns(ending: Ending): Promise<Ending> {
    const sideRuns =
      ending.stopped === 'interrupted' ? null : await sideRunsAfter(this.#pass, this.#trials, this.#precision)
    return sideRuns === null ? { ...ending, stopped: 'interrupted' } : { ...ending, ...sideRuns }
  }

  /** Adds trials where nothing states their number, and more of them could decide a target. */
  async continueOpenTargets(ending: Ending): Promise<Ending> {
    const isOpenEnded = this.#isUnstated && ending.asked === this.#usual && mayContinue(this.#plan.scenario)
    const study = { ...this.#trials, ...ending }
    const looks = isOpenEnded && ending.stopped !== 'interrupted' ? looksAfter(study) : null
    if (looks === null) return ending
    this.#goal = { asked: looks.counts.at(-1)!, isContinued: true }
    return { ...ending, ...(await continueTrials(this.#run, study, looks)) }
  }

  /** Returns the trials with their requests; null if it has ended before those of sampled traffic were known. */
  async sampleRequests(): Promise<StudyTrials | null> {
    const study = this.#trials
    this.#options.onDowntimes?.(groupDowntimesByService(this.#plan.scenario, this.#run.downtimes))
    if (!needsSecondPass(this.#plan) || study.trials.length === 0) return study
    if (this.#options.withoutSample) return null
    const sampled = await secondPass(this.#pass, study.trials)
    if (this.#wantsRows) for (const trial of (sampled ?? study).trials) this.#reportRows(trial)
    if (sampled === null || !this.#varied.leftOut.isSampledUnasked) return sampled
    return { ...sampled, trials: withBalancerFigures(sampled.sample!.strata, sampled.trials) }
  }

  async collectResult(ending: Ending, sampled: StudyTrials | null): Promise<RunResult> {
    const { file = '<scenario>', text, trialsOnly, workers, stop, onStage, onTurn } = this.#options
    const { scenario, ...variation } = this.#varied
    onStage?.('result')
    const context: StudyContext = {
      seed: this.#pass.seed,
      file,
      precision: this.#precision,
      trialsOnly,
      ...ending,
      ...variation,
      ...(sampled === null && { stopped: 'interrupted' }),
    }
    const { trials, sample, drawn } = sampled ?? this.#trials
    const study = studyIn(this.#plan, trials, context, { sample, drawn })
    const execution = { seed: context.seed, workers, stop, trialsOnly, onTurn }
    const judged = await decideByStartingValues(study, judgeTargets(study, context), runStudy, execution)
    const result = this.#versions.stated(collect(this.#plan, trials, context, { sample, drawn }, judged))
    return text === undefined ? result : { ...result, text, ...findWorstOutage(scenario, result) }
  }

  close(): Promise<void> {
    return this.#pass.pool.close()
  }

  #noteTrial(trial: TrialSummary): void {
    this.#versions.add([trial])
    if (this.#wantsRows && !needsSecondPass(this.#plan)) this.#reportRows(trial)
  }

  #reportRows(trial: TrialSummary): void {
    const { file = '<scenario>', onTrialRows } = this.#options
    onTrialRows?.(rowsOf(file, this.#plan, trial))
  }
}

/** So many events take some seconds. */
const EVENTS_OF_WAIT = 5_000_000

/** What a user should know before a long wait. The report of a short run comes soon enough. */
function notesBeforeRun(plan: Plan, busy: BusyFaults, trials: number, events: number): Note[] {
  const { scenario } = plan
  const isLong = trials * events > EVENTS_OF_WAIT || scenario.traffic !== undefined
  return [
    ...(isLong ? overloadNotes(scenario) : []),
    ...(busy.isSlow(trials, events) ? [...obstacleNotes(plan), ...busy.notes()] : []),
  ]
}

function findWorstOutage(scenario: Scenario, result: RunResult): Pick<RunResult, 'worstOutage'> {
  const { services } = result
  if (result.trials.incomplete || services.length === 0) return {}
  for (const { id, outages } of [services[leadService(scenario)], ...services]) {
    if (outages.longest !== null)
      return worstOutageIn(scenario, { seed: result.scenario.seed, service: id, ...outages.longest })
  }
  return {}
}

function groupDowntimesByService({ services }: Scenario, figures: readonly number[]): Downtimes {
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
function describeProgress(
  plan: Plan,
  trials: TrialBatches,
  counts: Pick<Progress, 'done' | 'asked' | 'precision' | 'isContinued'>,
): Progress {
  const { scenario } = plan
  return {
    ...counts,
    simulated: counts.done * scenario.horizon,
    get unavailability() {
      // A service may be up while most of its requests fail.
      if (scenario.expectations.length > 0 && scenario.expectations.every(needsRequests)) return null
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
