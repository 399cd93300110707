/** What happens when a run has too many events: it samples its requests, or offers what does work. */
import {
  breaches,
  describeShortRun,
  isStated,
  leastEventRate,
  requestExpectations,
  type Scenario,
  samplesWithoutLoss,
  unsampled,
} from '../../../scenario/index.js'
import { compile } from '../../cluster/index.js'
import { KernelLimitError } from '../../kernel/index.js'
import { beginStudy, isWithinLimit } from './event-budget.js'
import { maySample } from './fidelity.js'
import { hasFirstTrial, type TrialStore } from './trial-store.js'
import { type Variation, vary } from './variation.js'

export const hasTooManyEvents = (error: unknown): error is KernelLimitError =>
  error instanceof KernelLimitError && error.limit === 'max-events'

/** Whether a run may sample its requests unasked: neither the file nor an option says how they are simulated. */
export const maySampleUnasked = (written: Scenario, asked: Variation): boolean =>
  asked.traffic === undefined && !isStated(written, '', 'traffic') && maySample(vary(written, asked).scenario)

/** Retries, hedging and health checks are assumed to multiply the events of requests by at most this. */
const MOST_GROWTH = 25
/** A generous number of checks and heartbeats of one node in a microsecond: 100 a second. */
const EVENT_RATE_OF_NODE = 1e-4

/** The events of a run that take a minute or two. Beyond them, a sample is taken where it can answer as much. */
const EVENTS_OF_RUN = 300_000_000

/**
 * Whether a trial would exceed its limit of events, or so many trials would take long and a sample would do. Small
 * scenarios are not simulated for that.
 */
export function isTooLarge(scenario: Scenario, seed: string, trials: number): boolean {
  const ofRun = samplesWithoutLoss(scenario) ? EVENTS_OF_RUN / trials : Infinity
  const most = Math.min(scenario.limits.eventsPerTrial, ofRun)
  const rate = MOST_GROWTH * leastEventRate(scenario) + EVENT_RATE_OF_NODE * scenario.nodes.length
  if (rate * (scenario.warmup + scenario.horizon) < most) return false
  // Failed requests may have fewer events, and the profile of a load may be low in the time of a trial.
  const isSteady = scenario.workloads.every(
    ({ arrivals }) => arrivals?.kind !== 'profile' || (arrivals.period > 0 && arrivals.period <= scenario.horizon),
  )
  if (isSteady && leastEventRate(scenario) * scenario.horizon > 2 * most) return true
  try {
    const { events } = beginStudy(compile(scenario), seed)
    return events > scenario.limits.eventsPerTrial || (events > ofRun && savesBySampling(scenario, seed, events))
  } catch (error) {
    if (hasTooManyEvents(error)) return true
    throw error
  }
}

/** Trials may be long for other reasons than their requests and health checks. */
const savesBySampling = (scenario: Scenario, seed: string, events: number): boolean =>
  beginStudy(compile(vary(scenario, { traffic: 'sampled' }).scenario), seed).events < events / 4

interface RunOptions extends Variation {
  readonly seed?: string
  readonly trials?: number
  readonly precision?: number
  readonly store?: TrialStore
}

/**
 * The options with the traffic that a run chooses. The choice depends on events and never on a clock. Stored trials with
 * all their requests are used as they are.
 */
export function withTrafficOfRun<T extends RunOptions>(written: Scenario, asked: T): T {
  if (!maySampleUnasked(written, asked)) return asked
  const { scenario } = vary(written, asked)
  // With a precision, `trials` is only the most.
  const trials = (asked.precision ?? scenario.precision) > 0 ? scenario.trials : (asked.trials ?? scenario.trials)
  const isStored = asked.store !== undefined && hasFirstTrial(asked.store, scenario)
  const isNeeded = !isStored && isTooLarge(scenario, asked.seed ?? written.seed, trials)
  return isNeeded ? { ...asked, traffic: 'sampled', isUnasked: true } : asked
}

/**
 * Adds the flags to a refusal that lead to an answer. Each is tried first. If requests cannot be sampled, it shows a short
 * run.
 *
 * @param scenario as it was simulated
 * @param needs what the command asks of requests, whatever the targets are
 */
export function withOffers(
  error: KernelLimitError,
  scenario: Scenario,
  seed: string,
  needs: 'nothing' | 'requests' | 'every request',
): KernelLimitError {
  const works = (asked: Variation): boolean => isWithinLimit(compile(vary(scenario, asked).scenario), seed)
  const hasRequests = scenario.workloads.length > 0
  const mayLeaveOut = requestExpectations(scenario).length + breaches(scenario, 'time-only').length === 0
  const flags = [
    scenario.fidelity === 'full' &&
      works({ fidelity: 'leap' }) &&
      'every heartbeat is simulated; --fidelity leap skips the quiet ones',
    needs !== 'every request' &&
      maySample(scenario) &&
      works({ traffic: 'sampled' }) &&
      '--traffic sampled simulates a sample of the requests',
    hasRequests &&
      mayLeaveOut &&
      needs === 'nothing' &&
      works({ timeOnly: true }) &&
      '--time-only leaves the requests out',
  ]
  const [obstacle] = hasRequests && scenario.traffic === undefined ? unsampled(scenario) : []
  const isOfRequests =
    obstacle !== undefined && 2 * leastEventRate(scenario) * scenario.horizon > scenario.limits.eventsPerTrial
  const reason = obstacle && `the requests of ${obstacle.of} cannot be sampled, because ${obstacle.why}`
  const slow = [error.fields['slow'], reason, ...flags].filter(Boolean).join('; ')
  const help = isOfRequests && { help: describeShortRun(scenario).join('\n') }
  return new KernelLimitError(error.limit, error.message, { ...error.fields, slow, ...help })
}
