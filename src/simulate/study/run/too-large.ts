/** What happens when a trial would exceed its limit of events: a run samples its requests, or offers what does work. */
import {
  breaches,
  describeShortRun,
  isStated,
  leastEventRate,
  requestExpectations,
  type Scenario,
  unsampled,
} from '../../../scenario/index.js'
import { compile } from '../../cluster/index.js'
import { KernelLimitError } from '../../kernel/index.js'
import { beginStudy, isWithinLimit } from './event-budget.js'
import { maySample } from './fidelity.js'
import { type Variation, vary } from './variation.js'

export const hasTooManyEvents = (error: unknown): error is KernelLimitError =>
  error instanceof KernelLimitError && error.limit === 'max-events'

/** Whether a run may sample its requests unasked: neither the file nor an option says how they are simulated. */
export const maySampleUnasked = (written: Scenario, asked: Variation): boolean =>
  asked.traffic === undefined && !isStated(written, '', 'traffic') && maySample(vary(written, asked).scenario)

export const sampledUnasked = <T extends Variation>(asked: T): T => ({ ...asked, traffic: 'sampled', isUnasked: true })

/** Retries, hedging and health checks are assumed to multiply the events of requests by at most this. */
const MOST_GROWTH = 25
/** A generous number of checks and heartbeats of one node in a microsecond: 100 a second. */
const EVENT_RATE_OF_NODE = 1e-4

/** Whether a run would refuse this scenario at its beginning. Small scenarios are not simulated for that. */
export function isTooLarge(scenario: Scenario, seed: string): boolean {
  const rate = MOST_GROWTH * leastEventRate(scenario) + EVENT_RATE_OF_NODE * scenario.nodes.length
  if (rate * (scenario.warmup + scenario.horizon) < scenario.limits.eventsPerTrial) return false
  try {
    beginStudy(compile(scenario), seed)
    return false
  } catch (error) {
    if (hasTooManyEvents(error)) return true
    throw error
  }
}

/** The options with the traffic that a run would choose, for commands that simulate the same trials in another way. */
export function withTrafficOfRun<T extends Variation & { readonly seed?: string }>(written: Scenario, asked: T): T {
  const isNeeded =
    maySampleUnasked(written, asked) && isTooLarge(vary(written, asked).scenario, asked.seed ?? written.seed)
  return isNeeded ? sampledUnasked(asked) : asked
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
  const help = isOfRequests && { help: describeShortRun(scenario, obstacle.of).join('\n') }
  return new KernelLimitError(error.limit, error.message, { ...error.fields, slow, ...help })
}
