/** What `nines run` says on standard error while it works on one scenario. */

import { escapeControls } from '../../base/diagnostics/index.js'
import type { Note, Verdict } from '../../results/index.js'
import type { PlannedWork } from '../../simulate/study/index.js'
import { type RunStage, STAGES } from '../library/stages/index.js'
import type { Environment } from './environment.js'
import { describeWait, paceOn } from './executing.js'
import type { Progress } from './experiments.js'
import { type Pace, roughTime } from './pace.js'
import { type ProgressLine, progressOn } from './progress.js'

/** From this many seconds on, fewer trials are offered. */
const VERY_LONG = 60

export class RunWatcher {
  readonly #environment: Environment
  readonly #isQuiet: boolean
  readonly #line: ProgressLine
  readonly #pace: Pace
  #progress: Progress | null = null
  #stage: RunStage | null = null

  constructor(
    environment: Environment,
    label: string,
    options: { readonly quiet?: boolean; readonly workers?: number },
  ) {
    this.#environment = environment
    this.#isQuiet = options.quiet === true
    this.#line = progressOn(environment, label)
    this.#pace = paceOn(environment, options.workers)
  }

  clear(): void {
    this.#line.clear()
  }

  showNotes(notes: readonly Note[]): void {
    for (const { severity, code, message } of notes) this.#say(`${severity}[${code}]: ${message}`)
  }

  plan(work: PlannedWork): void {
    if (!work.isSample) this.#stage = null
    this.#pace.plan(work)
  }

  showProgress(progress: Progress): void {
    this.#progress = progress
    this.count(0)
  }

  /** Called often within trials, because one trial may take minutes. */
  count(events: number): void {
    if (this.#isQuiet) return
    this.#pace.count(events)
    const wait = this.#stage === null || this.#stage === 'sample' ? this.#pace.takeAnnouncement() : null
    if (wait !== null) this.#say(describeWait(wait) + (wait.maySample || wait.isSample ? '' : fewerTrials(wait)))
    if (this.#stage !== null) return this.#line.say(() => STAGES[this.#stage!])
    if (this.#progress !== null) return this.#line.show(this.#progress)
    this.#line.say(() => {
      const seconds = this.#pace.secondsLeft()
      return seconds === null ? 'trial 1' : `${roughTime(seconds)} left, trial 1`
    })
  }

  begin(stage: RunStage): void {
    if (this.#isQuiet || stage === this.#stage) return
    this.#stage = stage
    this.#line.name(STAGES[stage])
  }

  /** The search may take longer than the run, whose answer is known by then. */
  beginAdvice(verdict: Verdict): void {
    if (this.#isQuiet) return
    this.#stage = 'advice'
    this.#line.name(`${verdict.toUpperCase()}; ${STAGES.advice}`)
  }

  #say(text: string): void {
    if (this.#isQuiet) return
    this.#line.clear()
    this.#environment.stderr.write(`${escapeControls(text)}\n`)
  }
}

function fewerTrials({ trials, seconds, isFurther, bound }: PlannedWork & { readonly seconds: number }): string {
  const fewer = Math.max(2, Math.min(10, Math.floor((trials * VERY_LONG) / 2 / seconds)))
  const helps = seconds >= VERY_LONG && 2 * fewer <= trials && !isFurther && bound !== 'most'
  return helps ? `; --trials ${fewer} gives a first answer sooner` : ''
}
