import { type Plan, trialInSteps } from '../../cluster/index.js'
import { KernelLimitError } from '../../kernel/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import { excessFactor, grouped } from './event-limit.js'
import { mayLeap, unleapt } from './fidelity.js'
import { stride } from './stride.js'
import { refuseWatching } from './watching.js'

/** Enough events to estimate the rate of a trial, in a fraction of a second. */
const paceEvents = 200_000

/**
 * If quiet time can be leapt over, a fault may prevent this for a while. The trial is then observed for this many
 * events.
 */
export const burstEvents = 3_000_000

/** Nodes that watch each other exchange this many heartbeats before quiet time can be leapt over. */
const ROUNDS = 20

const largestWatch = ({ watches }: Plan): number =>
  watches.reduce((most, { members, observers }) => Math.max(most, members.length * observers.length), 0)

/** The first trial of a study so far, and the number of events in a trial that it suggests. */
export interface FirstTrialProgress {
  /** Runs to the next pause, or to the end. */
  next(): IteratorResult<unknown, TrialSummary>
  readonly events: number
}

/**
 * Begins the first trial, and extrapolates its events to its end. A scenario whose trials would run for minutes and
 * then exceed their limit of events is refused at once.
 *
 * @throws KernelLimitError (`max-events`)
 */
export function beginStudy(plan: Plan, seed: string, onTurn?: () => void): FirstTrialProgress {
  refuseWatching(plan)
  const { eventsPerTrial: limit } = plan.scenario.limits
  const most = Math.min(limit, mayLeap(plan) ? Math.max(burstEvents, ROUNDS * largestWatch(plan)) : paceEvents)
  const steps = trialInSteps(plan, seed, 1, stride)
  let expected = 0
  for (let events = stride; events <= most; events += stride) {
    const step = steps.next()
    if (step.done) return { next: () => step, events: step.value.events }
    onTurn?.()
    if (events % paceEvents !== 0) continue
    expected = events * (plan.to / Math.max(1, step.value.now))
    if (expected < excessFactor * limit) return { next: () => steps.next(), events: expected }
  }
  if (expected === 0) return { next: () => steps.next(), events: limit }
  const about = Number(expected.toPrecision(2))
  const message = `a trial would make about ${grouped(about)} events; the limit is ${grouped(limit)}`
  const traffic =
    plan.scenario.workloads.length > 0 ? ['requests are made one by one; --time-only leaves them out'] : []
  const full =
    plan.scenario.fidelity === 'full' && plan.groups.length > 0
      ? ['every heartbeat is simulated; --fidelity leap leaps over the quiet ones']
      : []
  const slow = [...full, ...unleapt(plan), ...traffic].join('; ')
  throw new KernelLimitError('max-events', message, { expected: about, maxEvents: limit, slow })
}

/** The steps of a trial. The first trial of every scenario checks the pace. */
export function stepsOf(plan: Plan, seed: string, trial: number): Pick<FirstTrialProgress, 'next'> {
  return trial === 1 ? beginStudy(plan, seed) : trialInSteps(plan, seed, trial, stride)
}
