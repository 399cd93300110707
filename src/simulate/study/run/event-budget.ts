/** Limits on the events of a trial. A scenario whose trials would exceed them is refused before it runs for long. */

import { mean } from '../../../base/distributions/index.js'
import { grouped } from '../../../base/units/index.js'
import { expectedEvents, type Plan, trialInSteps, trialWithPauses } from '../../cluster/index.js'
import { KernelLimitError } from '../../kernel/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import { BusyFaults } from './busy-faults.js'
import { leapObstacles, mayLeap, maySample } from './fidelity.js'

/**
 * Number of events between two turns of the event loop. They take a few milliseconds, the maximum delay for an
 * interrupt or another thread.
 */
export const stride = 20_000

/** The event rate may fall after a busy start, but a trial that exceeds the limit by this factor will not recover. */
const excessFactor = 3

/** Enough events to estimate the rate of a trial, in a fraction of a second. */
const paceEvents = 200_000

/**
 * If quiet time can be leapt over, a fault may prevent this for a while. The trial is then observed for this many
 * events.
 */
export const burstEvents = 3_000_000

/** Nodes that watch each other exchange this many heartbeats before quiet time can be leapt over. */
const ROUNDS_AT_START = 20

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
 * then exceed their limit of events is refused at once. `busy` learns which faults stop the skipping in that time.
 *
 * @throws KernelLimitError (`max-events`)
 */
export function beginStudy(
  plan: Plan,
  seed: string,
  onTurn?: () => void,
  busy = new BusyFaults(plan),
): FirstTrialProgress {
  refuseWatching(plan)
  const { eventsPerTrial: limit } = plan.scenario.limits
  const most = Math.min(limit, mayLeap(plan) ? Math.max(burstEvents, ROUNDS_AT_START * largestWatch(plan)) : paceEvents)
  const steps = trialInSteps(plan, seed, 1, stride)
  let expected = 0
  for (let events = stride; events <= most; events += stride) {
    const step = steps.next()
    if (step.done) return { next: () => step, events: step.value.events }
    onTurn?.()
    busy.look(step.value)
    if (events % paceEvents !== 0) continue
    expected = expectedEvents(step.value)
    if (expected < excessFactor * limit) return { next: () => steps.next(), events: expected }
  }
  if (expected === 0) return { next: () => steps.next(), events: limit }
  const about = Number(expected.toPrecision(2))
  const message = `a trial would make about ${grouped(about)} events; the limit is ${grouped(limit)}`
  const remedy = maySample(plan.scenario) ? '--traffic sampled simulates a sample of them, and ' : ''
  const traffic =
    plan.scenario.workloads.length > 0 && plan.sampling === null
      ? [`requests are made one by one; ${remedy}--time-only leaves them out`]
      : []
  const full =
    plan.scenario.fidelity === 'full' && plan.groups.length > 0
      ? ['every heartbeat is simulated; --fidelity leap skips the quiet ones']
      : []
  const slow = [...full, ...leapObstacles(plan), ...busy.messages(), ...traffic].join('; ')
  throw new KernelLimitError('max-events', message, { expected: about, maxEvents: limit, slow })
}

/** The steps of a trial. The first trial of every scenario checks the pace. */
export function stepsOf(plan: Plan, seed: string, trial: number): Pick<FirstTrialProgress, 'next'> {
  return trial === 1 ? beginStudy(plan, seed) : trialWithPauses(plan, seed, trial, stride)
}

/** Minimum number of heartbeats between all pairs after a failure, before quiet time can be leapt over. */
const ROUNDS_AFTER_FAILURE = 2

/**
 * Refuses a scenario whose nodes exchange so many heartbeats that no trial could end, before it is set up. 1,000 nodes
 * that watch each other are a million pairs.
 *
 * @throws KernelLimitError (`max-events`)
 */
export function refuseWatching(plan: Plan): void {
  const { scenario, watches, groups, to } = plan
  const { eventsPerTrial: limit } = scenario.limits
  const ofWatches = groups.filter(({ kind }) => kind === 'watch')
  const all = watches.map(({ id, members, observers, monitor }, w) => {
    const pairs = members.length * observers.length - members.filter(n => observers.includes(n)).length
    const leapt = scenario.fidelity === 'leap' && ofWatches[w]?.treatment !== 'simulated'
    const rounds = leapt ? ROUNDS_AFTER_FAILURE * failuresOf(plan, members) : to / monitor.heartbeat
    return { id, pairs, events: pairs * rounds }
  })
  const events = all.reduce((sum, watch) => sum + watch.events, 0)
  if (events <= excessFactor * limit) return
  const { id, pairs } = all.reduce((most, watch) => (watch.events > most.events ? watch : most))
  const about = Number(events.toPrecision(2))
  throw new KernelLimitError(
    'max-events',
    `a trial would make more than ${grouped(about)} events; the limit is ${grouped(limit)}`,
    {
      expected: about,
      maxEvents: limit,
      slow: `${id}: heartbeats go between ${grouped(pairs)} pairs of nodes after every failure; half as many nodes are a quarter of the pairs`,
    },
  )
}

/** Expected number of failures in a trial that affect any of these nodes. */
function failuresOf({ sources, scenario }: Plan, members: readonly number[]): number {
  const inside = new Set(members)
  return sources.reduce((sum, { lifetime, repair, nodes, probability = 1 }) => {
    if (lifetime === null || !nodes.some(n => inside.has(n))) return sum
    const cycle =
      mean(lifetime) / probability + repair.reduce((length, { law: distribution }) => length + mean(distribution), 0)
    return cycle > 0 && cycle < Infinity ? sum + scenario.horizon / cycle : sum
  }, 0)
}
