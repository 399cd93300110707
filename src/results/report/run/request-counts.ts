/** A sum over all trials says little to a reader, so counts of requests are given for a month, or for one short trial. */
import { type Calendar, monthLength } from '../../../base/units/index.js'
import type { ExpectationResult, RunResult, WorkloadResult } from '../../index.js'
import { fitForYears } from '../format/data-loss.js'
import { counted, grouped } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'

export interface CountPeriod {
  /** `a month` or `a trial` */
  readonly text: string
  /** The mean in one period of a sum over all trials, as a number, and with its noun. */
  mean(sum: number): string
  counted(sum: number, noun: string): string
}

export function countPeriodOf({ scenario: { horizon, calendar }, trials }: RunResult): CountPeriod {
  const isMonth = horizon >= fitForYears
  const periods = Math.max(1, trials.done) * (isMonth ? horizon / monthLength(calendar as Calendar) : 1)
  const rounded = (sum: number): number => {
    const mean = sum / periods
    return Number(mean < 10 ? mean.toPrecision(2) : isMonth && mean >= 1000 ? mean.toPrecision(3) : Math.round(mean))
  }
  return {
    text: isMonth ? 'a month' : 'a trial',
    mean: sum => grouped(rounded(sum)),
    counted: (sum, noun) => counted(rounded(sum), noun),
  }
}

/** `0.23% of the error budget of 1,300,000 requests a month`; empty unless the target limits the error rate. */
export function requestBudgetText(
  workload: WorkloadResult,
  target: ExpectationResult | undefined,
  result: RunResult,
): string {
  if (target?.metric !== 'request-availability' || !target.op.startsWith('>') || target.threshold === 0) return ''
  const period = countPeriodOf(result)
  const ratio = workload.unavailability.value / target.threshold
  const budget = `${period.counted(target.threshold * workload.requests, 'request')} ${period.text}`
  // The line of a missed target says by how much.
  return ratio > 1 ? `the error budget is ${budget}` : `${percent(ratio, 1)} of the error budget of ${budget}`
}
