/** A fault with `hits`, and its times. */
import {
  type Distribution,
  empirical,
  exponential,
  mean,
  shifted,
  variance,
} from '../../../base/distributions/index.js'
import { openShare } from '../../../base/units/index.js'
import { type Fault, occurrencesOf, repairSteps, type Scenario, thinned } from '../../../scenario/index.js'
import type { CalendarFault } from '../calendar/calendar-faults.js'
import type { ShockProcess, VictimsDown } from './victims-down.js'

export interface Shock {
  readonly nodes: readonly number[]
  readonly process: ShockProcess
  /** Its rates are per microsecond. Null if the victims are too many to count, or their repair has no mean. */
  readonly down: VictimsDown | null
  /** The share of hits that other crashes keep away; 0 if `down` has their exact effect. */
  readonly spared: number
  /** The share of time in which it stops the ageing of a node; 0 if `down` has the exact effect of that. */
  readonly suspending: number
  /** Whether a rough figure is wanted where there is no exact one. Otherwise the shock is left out there. */
  readonly isRough: boolean
  /** The standard deviation of the parts of a duration that `process` replaces by their means. */
  readonly spread: number
}

type Factors = { readonly up: number; readonly down: number }

/** The nodes that a shock chooses from. Slots of pods that do not exist at the start are left out. */
export const nodesOfShock = ({ nodes }: Scenario, { effect }: Fault): number[] =>
  'nodes' in effect ? effect.nodes.filter(n => !nodes[n].pod?.vacant) : []

/** Whether the victims of each shock return together, before the next shock comes. */
export const isSelfContained = ({ process, down, spread }: Shock): boolean =>
  process.duration.kind === 'constant' && process.gap !== null && down?.unknown === 0 && spread === 0

/** The boots that follow a shock. */
function bootsOf(scenario: Scenario, fault: Fault): Distribution[] {
  return fault.effect.kind === 'crash' ? nodesOfShock(scenario, fault).map(n => scenario.nodes[n].boot) : []
}

const meanOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value / values.length, 0)

/**
 * A shock as a process, with the mean boot added to its duration. A factor on the duration is one on the rate. Null if
 * no shock comes.
 */
export function processOf(scenario: Scenario, fault: CalendarFault, { up, down }: Factors): ShockProcess | null {
  const { hits, when, probability = 1 } = fault
  const nodes = nodesOfShock(scenario, fault).length
  const times = when.kind === 'at' ? when.times.filter(time => time < scenario.horizon) : []
  const rate = probability * (when.kind === 'at' ? times.length / scenario.horizon : 1 / mean(when.law))
  if (hits === undefined || nodes === 0 || rate === 0) return null
  const distribution = gapOf(fault, times)
  return {
    hits: hits.kind === 'count' ? { ...hits, count: Math.min(nodes, hits.count) } : hits,
    nodes,
    duration: shifted(fault.duration, Math.min(LONGEST, meanOf(bootsOf(scenario, fault).map(mean))) / down),
    rate: (rate * down) / up,
    gap: distribution === null ? null : { law: thinned(distribution, probability), factor: up / down },
  }
}

const LONGEST = Number.MAX_SAFE_INTEGER
/** The gaps of a recurrence are taken from about this many periods. */
const PERIODS = 1000

/** The time from one occurrence to the next; null for a Poisson process. */
function gapOf({ when, starts }: CalendarFault, within: readonly number[]): Distribution | null {
  const between = (times: readonly number[]): number[] => times.slice(1).map((time, i) => time - times[i])
  if (when.kind === 'at') return empirical([...between(within), LONGEST])
  if (starts !== undefined && 'recurs' in starts) {
    const gaps = between(occurrencesOf(starts.recurs, starts.recurs.first[0] + PERIODS * mean(when.law)))
    return gaps.length === 0 ? when.law : empirical(gaps)
  }
  const hours = when.hours ?? (starts !== undefined && 'hours' in starts ? starts.hours : undefined)
  // Within their hours, shocks follow each other sooner.
  if (hours !== undefined && !when.waits) return exponential(mean(when.law) * openShare(hours))
  return when.law.kind === 'exponential' && hours === undefined ? null : when.law
}

/** The standard deviation of what `processOf` replaces by its mean: boots, and all random phases except the longest. */
export function spreadOf(scenario: Scenario, fault: Fault): number {
  const boots = bootsOf(scenario, fault)
  const boot = meanOf(boots.map(mean))
  const ofBoots = meanOf(
    boots.map(distribution => variance(distribution) + (mean(distribution) - boot) * (mean(distribution) - boot)),
  )
  const random = repairSteps(fault).filter(({ kind }) => kind !== 'constant')
  const shorter = random.sort((a, b) => mean(b) - mean(a)).slice(1)
  return Math.sqrt(shorter.reduce((sum, distribution) => sum + variance(distribution), ofBoots))
}
