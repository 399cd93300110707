import { stopWhen } from './host/guard.js'
import type { Violation } from './host/step.js'
import type { Target } from './prepare.js'
import type { Outcome, Recipe } from './search/recipe.js'
import { outcomesOf } from './search/run.js'
import type { Subject } from './subject.js'

/** Runs that can be done on any thread. */
export interface Batch {
  readonly target: Target
  readonly subject: Subject
  readonly chunks: readonly (readonly Recipe[])[]
}

export interface Found {
  readonly violation: Violation
  readonly steps: number
  /** The text of its timeline. */
  file(): string
}

/** A point at which a check gives control to its caller. */
export interface Pause {
  /** The progress in words, given the seconds since this search began. */
  describe(seconds: number): string
  /** The part of its limit of runs or states that a search has used. */
  readonly progress?: number
  /** True at the first pause of a search, and of the shortening of its failure. The time limit counts from here. */
  readonly begins?: boolean
  /** A failure whose shortening may take long. */
  readonly found?: Found
  readonly batch?: Batch
}

export interface Resumption {
  /** Of the first chunks of the batch. Runs are missing only after a failure or with `end`. */
  readonly outcomes: readonly (readonly Outcome[])[]
  readonly end: 'time' | 'interrupt' | null
}

/** A check as a coroutine. So tests can run it synchronously, and the command line with threads and a clock. */
export type Work<T> = Generator<Pause, T, Resumption>

export const hasFailure = (outcomes: readonly Outcome[]): boolean =>
  outcomes.some(({ violation }) => violation !== null)

/** Does the work on this thread, without a time limit. */
export function finish<T>(work: Work<T>): T {
  stopWhen(null)
  let pause = work.next()
  while (!pause.done) {
    const { batch } = pause.value
    const outcomes: Outcome[][] = []
    for (const chunk of batch?.chunks ?? [])
      if (!outcomes.some(hasFailure)) outcomes.push(outcomesOf(batch!.subject, chunk, false))
    pause = work.next({ outcomes, end: null })
  }
  return pause.value
}
