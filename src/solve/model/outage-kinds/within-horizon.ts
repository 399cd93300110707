import { constant, type Distribution, mean } from '../../../base/distributions/index.js'
import { downtimeBy, failuresBy, meanRepair, type RenewalCycle } from '../../../base/distributions/renewal/index.js'
import { type Hours, YEAR } from '../../../base/units/index.js'
import { repairSteps, type Scenario, thinned } from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import { faultsBeyondTrials, shareOfHoursIn } from './calendar.js'
import type { ShareAndRate } from './chance.js'

/** `trials`: the time from the start to the horizon. `long run`: the worse of that and an endless operation. */
export type TimeView = 'trials' | 'long run'

type Timing = Pick<Scenario, 'start' | 'horizon'>

/** A part of the horizon, with the probability that each component is down in it. */
export interface HorizonSegment {
  /** Its share of the horizon. */
  readonly weight: number
  readonly chances: readonly ShareAndRate[]
}

/** Number of steps for parts that start new, until their repairs have settled. */
const steps = 4
/** A start that changes a rate or a share by less than this part hardly affects it. */
const atOnce = 1e-3

/** The rate of failures in an endless operation, and their share of time. */
function endless(cycle: RenewalCycle): ShareAndRate {
  const up = mean(cycle.life)
  const down = meanRepair(cycle)
  return { rate: 1 / (up + down), share: Number.isFinite(down) ? down / (up + down) : 1 }
}

/** The cycle of a fault that may keep to hours. */
export type CycleInHours = RenewalCycle & { readonly hours?: Hours | undefined }

/** The rate of a fault and its share of time. */
export function chanceOf(timing: Timing, cycle: CycleInHours, view: TimeView): ShareAndRate {
  const { rate, share } = chanceAtAnyHour(timing, cycle, view)
  const open = openIn(timing, cycle, view)
  return { rate: open * rate, share: open * share }
}

const openIn = ({ horizon }: Timing, { hours }: CycleInHours, view: TimeView): number =>
  view === 'trials' ? shareOfHoursIn(horizon, hours) : 1

function chanceAtAnyHour(timing: Timing, cycle: RenewalCycle, view: TimeView): ShareAndRate {
  const always = endless(cycle)
  const { start, horizon } = timing
  if (start === 'steady' || isSettled(cycle, horizon)) return always
  const near = (found: number, usual: number): number => (Math.abs(found - usual) <= atOnce * usual ? usual : found)
  const rate = near(failuresBy(cycle, horizon) / horizon, always.rate)
  const share = near(downtimeBy(cycle, horizon) / horizon, always.share)
  if (view === 'trials' || isLostForGood(cycle, horizon)) return { rate, share }
  return { rate: Math.max(rate, always.rate), share: Math.max(share, always.share) }
}

const isSettled = (cycle: RenewalCycle, horizon: number): boolean =>
  cycle.life.kind === 'exponential' && meanRepair(cycle) <= atOnce * horizon

/** A part of a mission is not repaired, so its long run says nothing. A constant life is a schedule, not such a risk. */
export function isLostForGood(cycle: RenewalCycle, horizon: number): boolean {
  const down = meanRepair(cycle)
  return cycle.life.kind !== 'constant' && down >= horizon && down >= Math.min(YEAR, mean(cycle.life))
}

/**
 * A scheduled fault that trials do not reach, as a periodic one with the same share of a trial that is just long enough.
 * Null if they reach all its times. A time also counts if trials end in the first half of the fault, unless the fault is
 * as long as a trial, and so is meant to stay.
 */
export function lateLife(times: readonly number[], duration: Distribution, horizon: number): Distribution | null {
  const length = mean(duration)
  const late = times.filter(time => time >= horizon || (length < horizon && time + length / 2 > horizon))
  return late.length === 0 ? null : constant(Math.max(1, late[late.length - 1] / late.length))
}

/** The scenario with such faults in place of the scheduled ones. */
export function withLateFaults(scenario: Scenario): Scenario {
  const late = scenario.faults.map(fault => {
    const { when } = fault
    const distribution =
      when.kind === 'at' && !when.recurs ? lateLife(when.times, fault.duration, scenario.horizon) : null
    return distribution === null ? fault : { ...fault, when: { kind: 'law', law: distribution } as const }
  })
  const faults = [...late, ...faultsBeyondTrials(scenario)]
  return faults.every((fault, f) => fault === scenario.faults[f]) ? scenario : { ...scenario, faults }
}

/** Finds the distributions of components. Equal parts share one object, so that it is evaluated once. */
export function cyclesOf(
  { nodes, domains, faults }: Scenario,
  components: readonly Component[],
): (RenewalCycle | null)[] {
  const known = new Map<object, RenewalCycle>()
  const byText = new Map<string, RenewalCycle>()
  const once = (owner: object, life: Distribution, repair: readonly Distribution[], hours?: Hours): RenewalCycle => {
    if (!known.has(owner)) {
      const cycle = { life, repair, ...(hours && { hours }) }
      const text = JSON.stringify(cycle)
      if (!byText.has(text)) byText.set(text, cycle)
      known.set(owner, byText.get(text)!)
    }
    return known.get(owner)!
  }

  return components.map(({ part, failure }) => {
    if (part.kind === 'fault') {
      const { when, probability } = faults[part.index]
      if (when.kind !== 'law') return null
      return once(when, thinned(when.law, probability), repairSteps(faults[part.index]), when.hours)
    }
    const { failures } = part.kind === 'node' ? nodes[part.index] : domains[part.index]
    const mode = failures.find(({ name }) => name === failure)
    if (mode === undefined) return null
    const { detect, diagnose, repair, restore } = mode.repair
    return once(mode, mode.lifetime, [detect, diagnose, repair, restore])
  })
}

/** Components with their distributions. */
export interface Ageing {
  readonly components: readonly Component[]
  readonly cycles: readonly (RenewalCycle | null)[]
}

/** The probability that each component is down, over the whole horizon. */
export function chancesWithin(timing: Timing, ageing: Ageing, view: TimeView): ShareAndRate[] {
  return scaled(ageing, cycle => chanceOf(timing, cycle, view))
}

/**
 * The same for successive parts of the horizon. Mean shares do not determine how often many parts are down together:
 * half of a fleet may be down for months, though on average over the year a smaller part is down.
 */
export function segmentsOf(timing: Timing, ageing: Ageing, view: TimeView): HorizonSegment[] {
  const { start, horizon } = timing
  const longest = ageing.components.reduce((most, one) => Math.max(most, one.probability && one.meanDown), 0)
  const settled = Math.min(longest, horizon)
  if (start === 'steady' || settled <= atOnce * horizon)
    return [{ weight: 1, chances: chancesWithin(timing, ageing, view) }]
  const edges = Array.from({ length: steps + 1 }, (_, i) => (settled * i) / steps)
  if (settled < horizon) edges.push(horizon)
  return edges.slice(1).map((to, i) => {
    const from = edges[i]
    const chances = scaled(ageing, cycle => {
      const whole = chanceOf(timing, cycle, view)
      const isEndless = whole.share === endless(cycle).share
      if (isEndless) return whole
      const share = (downtimeBy(cycle, to) - downtimeBy(cycle, from)) / (to - from)
      return { ...whole, share: openIn(timing, cycle, view) * share }
    })
    return { weight: (to - from) / horizon, chances }
  })
}

/** A component knows its boots and what stops its ageing. So its own figures change as those of its distributions do. */
function scaled({ components, cycles }: Ageing, chanceOfCycle: (cycle: RenewalCycle) => ShareAndRate): ShareAndRate[] {
  const known = new Map<RenewalCycle, ShareAndRate>()
  return components.map(({ probability, rate, again }, c) => {
    const cycle = cycles[c]
    if (cycle === null) return { share: probability, rate: rate - again }
    if (!known.has(cycle)) known.set(cycle, chanceOfCycle(cycle))
    const found = known.get(cycle)!
    const usual = endless(cycle)
    if (usual.rate === 0) return found
    const often = found.rate / usual.rate
    // The time of a boot begins with each failure, also where the repair takes none.
    const long = usual.share > 0 ? found.share / usual.share : often
    return { share: Math.min(1, probability * Math.max(0, long)), rate: (rate - again) * often }
  })
}
