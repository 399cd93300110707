/** Limits on the events of a trial. A scenario whose trials would exceed them is refused before it runs for long. */

import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { grouped } from '../../../base/units/index.js'
import { leastEventRate } from '../../../scenario/index.js'
import { LoadProfile, type Plan, stride, trialInSteps, trialWithPauses, type World } from '../../cluster/index.js'
import { KernelLimitError } from '../../kernel/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import { BusyFaults } from './busy-faults.js'
import { leapObstacles, mayLeap } from './fidelity.js'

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

/** The events of a whole trial, extrapolated from those so far. */
export const expectedEvents = ({ sim, plan, now }: World): number => sim.dispatched * (plan.to / Math.max(1, now))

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
  onTurn?: (events: number) => void,
  busy = new BusyFaults(plan),
): FirstTrialProgress {
  refuseWatching(plan)
  const { eventsPerTrial: limit } = plan.scenario.limits
  const most = mayLeap(plan) ? Math.max(burstEvents, ROUNDS_AT_START * largestWatch(plan)) : paceEvents
  const steps = trialInSteps(plan, seed, 1, stride)
  let expected = 0
  for (let events = stride; ; events += stride) {
    const step = steps.next()
    if (step.done) return { next: () => step, events: step.value.events }
    onTurn?.(stride)
    busy.look(step.value)
    if (events % paceEvents !== 0) continue
    expected = expectedEvents(step.value)
    // A low limit is reached within seconds, so the trial itself can tell.
    if (limit <= burstEvents && expected > limit && expected < excessFactor * limit) continue
    const ofRequests = limit > burstEvents ? leastEventsOfRequests(step.value) : 0
    if (ofRequests > limit) throw tooManyEvents(plan, Math.max(expected, ofRequests), busy)
    if (expected < excessFactor * limit) return { next: () => steps.next(), events: expected }
    if (events + paceEvents > Math.min(limit, most)) throw tooManyEvents(plan, expected, busy)
  }
}

function tooManyEvents(plan: Plan, expected: number, busy: BusyFaults): KernelLimitError {
  const { eventsPerTrial: limit } = plan.scenario.limits
  const about = Number(expected.toPrecision(2))
  const message = `a trial would make about ${grouped(about)} events; the limit is ${grouped(limit)}`
  const slow = [...leapObstacles(plan), ...busy.messages()].join('; ')
  return new KernelLimitError('max-events', message, { expected: about, maxEvents: limit, slow })
}

/** Failed requests may have fewer events. Random faults are taken to save at most a tenth of them, and scripted ones half. */
const SHARE_BESIDE_FAULTS = { random: 0.9, scripted: 0.5 }
/** The load of a periodic profile is averaged over at most this many periods. */
const MOST_PERIODS = 100

/**
 * The events of a trial that its requests make at least; 0 where that is not known. Clients in an open loop make a known
 * number of requests, so this needs no allowance for a busy start. Each counts with the events that it had so far, but
 * with no more than one without retries has.
 */
function leastEventsOfRequests({ plan, now, sim }: World): number {
  const { scenario } = plan
  const { workloads, faults, horizon } = scenario
  const isOpenLoop = workloads.every(({ arrivals }) => arrivals?.kind !== 'clients' && arrivals?.kind !== 'replay')
  if (plan.sampling !== null || workloads.length === 0 || !isOpenLoop) return 0
  const load = new LoadProfile(scenario)
  const periods = workloads.map(({ arrivals }) => (arrivals?.kind === 'profile' && arrivals.period) || Infinity)
  const meanRateUntil = (time: number): number => {
    const end = Math.max(1, Math.min(time, MOST_PERIODS * Math.min(...periods)))
    let requests = 0
    load.walk(0, end, (rates, from, to) => (requests += sum(rates) * (to - from)))
    return requests / end
  }
  const statedRate = sum(load.workloads.map(w => workloads[w].rate))
  const perRate = Math.min(sim.dispatched / now / meanRateUntil(now - plan.from), leastEventRate(scenario) / statedRate)
  const isScripted = faults.some(({ when }) => when.kind === 'at') || scenario.operations !== undefined
  return SHARE_BESIDE_FAULTS[isScripted ? 'scripted' : 'random'] * perRate * meanRateUntil(horizon) * plan.to
}

/** Events after which a flag is no longer offered, if the trial still seems too long. */
const EVENTS_OF_OFFER = 5 * paceEvents

/** Whether the beginning of the first trial suggests that it stays within the limit. */
export function isWithinLimit(plan: Plan, seed: string): boolean {
  try {
    refuseWatching(plan)
    const steps = trialInSteps(plan, seed, 1, paceEvents)
    for (let events = paceEvents; events <= (mayLeap(plan) ? EVENTS_OF_OFFER : paceEvents); events += paceEvents) {
      const step = steps.next()
      if (step.done || expectedEvents(step.value) <= plan.scenario.limits.eventsPerTrial) return true
    }
  } catch (error) {
    if (!(error instanceof KernelLimitError)) throw error
  }
  return false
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
