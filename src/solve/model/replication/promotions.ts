/** How often a member is promoted while the former leader is away, with bounds for any up and repair times. */
import { discreteMean, discreteOf, kthSmallest } from '../../../base/distributions/discrete/index.js'
import { type Distribution, mean, survival } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { replicationOf, type Scenario, type Service } from '../../../scenario/index.js'
import type { LeaderFault } from '../failover/leader-faults.js'
import { chanceToOutlast, type FailoverTiming, type LeaderLosses } from '../failover/leadership.js'
import type { Succession } from '../failover/succession.js'

/** Rates are for a microsecond, and for one fault at a time. */
export interface Promotions {
  readonly usual: number
  readonly least: number
  readonly most: number
  /** Whether its rules are all in these bounds: a plain standby whose members only stop. */
  readonly isPlain: boolean
  /** The share of time that false suspicions may upset. */
  readonly mistaken: number
}

interface Led {
  readonly scenario: Scenario
  readonly service: Service
  readonly succession: Succession
  readonly timing: FailoverTiming
  readonly faults: readonly LeaderFault[]
}

/** The mean of the least of some independent draws. */
export const meanOfLeast = (distribution: Distribution, count: number): number =>
  count === 1 || distribution.kind === 'constant'
    ? mean(distribution)
    : discreteMean(kthSmallest(new Array(count).fill(discreteOf(distribution)), 1))

/**
 * @param known the losses of the leader in the long run, then in the other cases that may hold
 * @param each those of each candidate
 */
export function promotionsOf(
  led: Led,
  known: readonly LeaderLosses[],
  each: readonly LeaderLosses[],
): Omit<Promotions, 'mistaken'> {
  const { service, succession, faults } = led
  const { candidates, next, ranks } = succession
  const stops = candidates.map(m =>
    faults.filter(({ kind, isFatal, members }) => kind === 'stop' && !isFatal && (members?.has(m) ?? true)),
  )
  const noticed = new Map([...new Set(stops.flat())].map(fault => [fault, noticedOf(led, fault)]))
  const ratesOf = (of: (fault: LeaderFault, chances: Noticed) => number): number[] =>
    stops.map(own => sum(own.map(fault => fault.rate * of(fault, noticed.get(fault)!))))
  // A preferred member leads whenever it is up. Otherwise the ages of the members decide who leads.
  const isPreferred = new Set(ranks).size === ranks.length
  const aged = ratesOf((fault, { most }) => (isPreferred || isMemoryless(fault) ? 0 : most))
  const rates = [...known, ...(sum(aged) > 0 ? each : [])].map(({ deposed }) => deposed)
  const leaders = next === 'first' ? aged.slice(0, 2) : aged
  const turns = sum(aged) > 0 && next === 'first' ? factorOfTurns(stops[0], stops[1]) : null
  const least = Math.min(...rates) - Math.max(...ratesOf((_, { usual, least }) => Math.max(0, usual - least)))
  const most = Math.max(...rates) + Math.max(...ratesOf((_, { usual, most }) => Math.max(0, most - usual)))
  return {
    usual: rates[0] * (turns ?? 1),
    least: Math.max(0, turns === null ? least - Math.max(...aged) : least * turns),
    most: most + sum(leaders) - Math.min(...leaders),
    isPlain:
      service.redundancy.kind === 'standby' &&
      (service.manual ?? service.dormancy ?? replicationOf(service).cutOff) === undefined &&
      faults.every(({ kind, warning, component }) => kind === 'stop' && !warning && component !== undefined) &&
      sum(aged) === 0,
  }
}

/** A fault that strikes the current leader does not depend on the ages of members either. */
export const isMemoryless = ({ component }: LeaderFault): boolean =>
  (component?.cycle?.distributions.life.kind ?? 'exponential') === 'exponential'

/**
 * Two equal members take turns. The one that returns is new, and is the next leader to fail if the other fails before
 * it does. That has the chance E[min of two up times] / E[up time], which is a half for exponential ones.
 */
function factorOfTurns(first: readonly LeaderFault[], second: readonly LeaderFault[]): number | null {
  const [a, b] = [first, second].map(own => (own.length === 1 ? own[0].component : undefined))
  if (a?.cycle === undefined || a === b || JSON.stringify(a.cycle) !== JSON.stringify(b?.cycle)) return null
  return (2 * meanOfLeast(a.cycle.distributions.life, 2)) / mean(a.cycle.distributions.life)
}

/** The chance that a fault lasts until a promotion begins. */
type Noticed = Record<'usual' | 'least' | 'most', number>

/** The time to notice varies by the period of heartbeats, and by this share for latencies and timers. */
const JITTER = 0.02

function noticedOf(led: Led, fault: LeaderFault): Noticed {
  const { notice, period, delaysOf } = led.timing
  const isTimed = led.service.redundancy.kind === 'standby'
  const slack = period / 2 + (isTimed ? JITTER : 0.5) * notice
  const steps = stepsOf(led, fault)
  const over = (chanceAt: (time: number) => number): number =>
    sum((delaysOf?.(fault.component) ?? [{ chance: 1, time: 0 }]).map(one => one.chance * chanceAt(notice + one.time)))
  const usualAt = (time: number): number => chanceToOutlast(fault, time, period)
  if (steps === null) return { usual: over(usualAt), least: over(time => usualAt(time + slack)), most: 1 }
  const fixed = sum(
    steps.map(({ law: distribution, factor }) => (distribution.kind === 'constant' ? factor * distribution.value : 0)),
  )
  const random = steps.filter(({ law: distribution }) => distribution.kind !== 'constant')
  const longerThan = (time: number): number[] =>
    random.map(({ law: distribution, factor }) => survival(distribution, time / factor))
  // A sum exceeds a time if one step does, and only if one exceeds its share of it.
  return {
    usual: over(usualAt),
    least: over(time => (time + slack < fixed ? 1 : Math.max(0, ...longerThan(time + slack - fixed)))),
    most: over(time =>
      time - slack <= fixed ? 1 : Math.min(1, sum(longerThan((time - slack - fixed) / random.length))),
    ),
  }
}

/** The steps of a repair, and the boot after it; null if they are not known. */
function stepsOf(
  { scenario: { nodes }, service }: Led,
  { component, members }: LeaderFault,
): { law: Distribution; factor: number }[] | null {
  if (component?.cycle === undefined || component.effect.kind !== 'stop') return null
  const { cycle, effect } = component
  const boots = new Set([...members!].map(m => nodes[service.members[m]].boot))
  if (boots.size > 1 || effect.pause === true) return null
  return [
    ...cycle.distributions.repair.map(distribution => ({ law: distribution, factor: cycle.factors.down })),
    ...[...boots].map(distribution => ({ law: distribution, factor: 1 })),
  ]
}
