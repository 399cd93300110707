/**
 * Steps of a recovery that take no time only because the file does not state one. If a service waits for r of them in a
 * unit of time, and its target allows the unavailability a, then steps of a / r would use the whole error budget.
 */
import { sum } from '../../../base/numerics/index.js'
import { isOpen, openTimeUntil } from '../../../base/units/index.js'
import { type InstantStep, unavailabilityAllowedBy } from '../../../results/index.js'
import { type Scenario, yearCountedBy } from '../../../scenario/index.js'
import { waitsFor } from './needed-waits.js'
import type { CountedRate, Wait } from './own-waits.js'

/**
 * How a wait reaches a service: it is down meanwhile, it is down only if it also lacks another member, or the wait
 * delays a member that may be the active one of a service that fails over.
 */
export type Reach = 'needed' | 'overlapping' | 'active'

interface StepQuestion {
  readonly unplanned?: true | undefined
  /** Further services that count as needed. */
  readonly others?: readonly number[]
  /** A member that its service can do without still gets some requests, so for them it is needed. */
  readonly ofRequests?: boolean
  readonly countedRate?: CountedRate | undefined
  /** Chooses among the steps, by their kinds and the names of their parts. */
  counts?(step: InstantStep['step'], of: string): boolean
}

export interface StepRate extends Pick<InstantStep, 'step' | 'of' | 'isRough'> {
  readonly reach: Reach
  /** The waits in a microsecond that counts. It is infinite if it has no bound. */
  readonly rate: number
  /** The mean time of the failovers that one wait can set off. */
  readonly failovers: number
}

const reachOf = ({ overlap, failovers }: Wait): Reach =>
  failovers !== undefined ? 'active' : overlap !== undefined ? 'overlapping' : 'needed'

export function instantStepsOf(scenario: Scenario, s: number, question: StepQuestion): StepRate[] {
  const { unplanned, others = [], ofRequests, countedRate, counts = () => true } = question
  const { hours } = scenario.services[s]
  const counted = hours === undefined ? scenario.horizon : openTimeUntil(hours, scenario.horizon)
  const rateOf = ({ strike: { when, count, planned }, chance, overlap = 1 }: Wait): number => {
    if (planned && unplanned) return 0
    if (typeof when === 'number') return when * count * (chance * overlap)
    const times = when.filter(time => time < scenario.horizon && (hours === undefined || isOpen(hours, time)))
    return (times.length / counted) * count * (chance * overlap)
  }
  // Trials count outages at all hours, and also those of maintenance.
  const countsAll = hours === undefined && !unplanned
  const waits = waitsFor(scenario, [s, ...others], (countsAll && countedRate) || (() => null))
    .map((wait): Wait => (ofRequests ? withoutOverlap(wait) : wait))
    .filter(wait => rateOf(wait) > 0 && counts(wait.step, wait.of))
  return [...Map.groupBy(waits, wait => `${wait.step} ${reachOf(wait)}`).values()].map((group): StepRate => {
    const own = group.sort((a, b) => rateOf(b) - rateOf(a))
    const { step } = own[0]
    // The parts that one strike takes down return at the same time.
    const apart =
      step === 'boot' || step === 'start' ? [...new Map(own.toReversed().map(one => [one.strike, one])).values()] : own
    const rate = sum(apart.map(rateOf))
    const failovers = rate < Infinity ? sum(own.map(wait => rateOf(wait) * (wait.failovers ?? 0))) / rate : 0
    const of = [...new Set(own.map(wait => wait.of))]
    return {
      step,
      of,
      reach: reachOf(own[0]),
      rate,
      failovers,
      ...(own.some(wait => wait.isRough) && { isRough: true }),
    }
  })
}

const withoutOverlap = ({ overlap: _, ...wait }: Wait): Wait => wait

export function instantStepFields(
  scenario: Scenario,
  s: number,
  countedRate?: CountedRate,
): { instantSteps?: InstantStep[] } {
  const instantSteps = scenario.expectations.flatMap(target => {
    const isOwn = target.subject === scenario.services[s].id
    const allowed = isOwn ? unavailabilityAllowedBy(target, yearCountedBy(scenario, target)) : null
    if (!allowed) return []
    const steps = instantStepsOf(scenario, s, { unplanned: target.unplanned, countedRate })
    return steps
      .filter(({ reach, rate }) => reach === 'needed' && rate < Infinity)
      .map(
        ({ step, of, rate, isRough }): InstantStep => ({
          target: target.text,
          step,
          of,
          wholeBudget: Math.round(allowed / rate),
          ...(isRough && { isRough }),
        }),
      )
  })
  return instantSteps.length === 0 ? {} : { instantSteps }
}
