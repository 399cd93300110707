/** The bins of the histogram of months, and the counters that fill them. */

import { lowerBound } from '../../../base/numerics/index.js'
import { DAY, HOUR, MINUTE, monthLength, SECOND } from '../../../base/units/index.js'
import { countedMonth, countedUntil } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import type { LedgerOrBatch, TrialCounter, WindowsOrBatch } from './batch.js'
import { ratioOf, sharesByPeriod } from './slas.js'

const times = (unit: number, counts: readonly number[]): number[] => counts.map(count => count * unit)

/** Round edges. The last is longer than any month. */
const FINE = [
  ...times(SECOND / 1000, [1, 2, 5, 10, 20, 50, 100, 200, 500]),
  ...times(SECOND, [1, 2, 5, 10, 30]),
  ...times(MINUTE, [1, 2, 5, 10, 20, 30]),
  ...times(HOUR, [1, 2, 4, 8]),
  ...times(DAY, [1, 2, 4, 7, 14, 31]),
]
/** Those of them that remain where downtimes span many orders of magnitude. */
const COARSE = new Set([
  ...times(SECOND / 1000, [1, 10, 100]),
  ...times(SECOND, [1, 10]),
  ...times(MINUTE, [1, 10]),
  ...times(HOUR, [1, 4]),
  ...times(DAY, [1, 7, 31]),
])

/** The edges for one kind of amount, and the amount of a whole month. */
interface Scale {
  readonly fine: readonly number[]
  readonly coarse: ReadonlySet<number>
  readonly whole: number
}

const timeScale = ({ scenario }: Plan): Scale => ({
  fine: FINE,
  coarse: COARSE,
  whole: monthLength(scenario.calendar),
})

const DECADES = [8, 7, 6, 5, 4, 3, 2, 1]
const SHARE_SCALE: Scale = {
  fine: [...DECADES.flatMap(power => [1, 2, 5].map(digit => Number(`${digit}e-${power}`))), 1],
  coarse: new Set([...DECADES, 0].map(power => Number(`1e-${power}`))),
  whole: 1,
}

/** A round edge nearer to the error budget than this factor would leave a sliver. */
const NEAR = 1.25

export interface MonthBins {
  /** The upper end of each bin, as an amount of a whole month. The first is 0. */
  readonly edges: readonly number[]
  readonly coarse: Scale['coarse']
  readonly budget: number | null
  /** The place of the error budget among the edges, or -1. */
  readonly atBudget: number
}

/** Counts the months of a trial in each bin. */
export type MonthCounter<T> = TrialCounter<T> & MonthBins

/** @param objective the share that a month may have, if there is a target */
function binsOf(objective: number | null, { fine, coarse, whole }: Scale): MonthBins {
  const budget = objective === null ? null : objective * whole
  const isApart = (edge: number): boolean => budget === null || edge * NEAR < budget || edge > budget * NEAR
  const round = fine.filter((edge, i) => isApart(edge) || (i === fine.length - 1 && edge !== budget))
  const edges = [...new Set([0, ...round, budget ?? 0])].sort((a, b) => a - b)
  return { edges, coarse, budget, atBudget: budget === null ? -1 : edges.indexOf(budget) }
}

/** @param isOver by the test of `months.broken`. It decides the side of the budget, because scaling rounds. */
function binOf({ edges, atBudget }: MonthBins, amount: number, isOver: boolean): number {
  const bin = Math.min(edges.length - 1, lowerBound(edges, amount))
  if (atBudget < 0) return bin
  return isOver ? Math.max(bin, atBudget + 1) : Math.min(bin, atBudget)
}

/**
 * Months by their downtime, scaled to a month of the usual length so that one edge is the error budget of all. For
 * example, 31 min in 31 days count as 30 min in 30 days. Maintenance that is left out shortens the month.
 */
export function monthsByDowntime(plan: Plan, s: number, objective: number | null): MonthCounter<LedgerOrBatch> {
  const months = plan.months.map(boundary => countedUntil(plan.scenario.services[s], boundary))
  const scale = { ...timeScale(plan), whole: countedMonth(plan.scenario, s) }
  const bins = binsOf(objective, scale)
  const firstWindows = plan.months.map(boundary => lowerBound(plan.windows, boundary))
  const add = (counts: number[], { windows, excluded }: LedgerOrBatch): void => {
    for (let m = 0; m + 1 < firstWindows.length; m++) {
      let downtime = 0
      for (let w = firstWindows[m]; w < firstWindows[m + 1]; w++) downtime += windows[w]
      if (downtime === 0) {
        counts[0]++
        continue
      }
      let planned = 0
      if (excluded !== undefined)
        for (let w = firstWindows[m]; w < firstWindows[m + 1]; w++) planned += excluded.windows[w]
      const length = Math.max(1, months[m + 1] - months[m] - planned)
      counts[binOf(bins, downtime * (scale.whole / length), objective !== null && downtime > objective * length)]++
    }
  }
  return { ...bins, key: 'months', size: bins.edges.length, add }
}

/** Months by their failed requests or, with `errorShare`, by their bad minutes. */
export function monthsByShare(plan: Plan, objective: number | null, errorShare?: number): MonthCounter<WindowsOrBatch> {
  const scale = errorShare === undefined ? SHARE_SCALE : timeScale(plan)
  const bins = binsOf(objective, scale)
  const monthsOf = sharesByPeriod(plan, 'months', errorShare)
  const add = (counts: number[], one: WindowsOrBatch): void => {
    for (const month of monthsOf(one)) {
      const amount = month.numerator === 0 ? 0 : month.numerator * (scale.whole / month.denominator)
      counts[binOf(bins, amount, objective !== null && ratioOf(month) > objective)]++
    }
  }
  return { ...bins, key: `months ${errorShare}`, size: bins.edges.length, add }
}

/** Adds up the share of failed requests or bad minutes for each month of the calendar. */
export function shareOfEachMonth(plan: Plan, errorShare?: number): TrialCounter<WindowsOrBatch> {
  const monthsOf = sharesByPeriod(plan, 'months', errorShare)
  const add = (sums: number[], one: WindowsOrBatch): void => {
    for (const [m, month] of monthsOf(one).entries()) sums[m] += ratioOf(month)
  }
  return { key: `shares ${errorShare}`, size: Math.max(0, plan.months.length - 1), add }
}
