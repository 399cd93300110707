import type { BugCost, Estimate, MeasuredCost, UnknownCost, YearlyCost } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { counted, duration, durationInterval, grouped, withInterval } from '../format/numbers.js'

export function bugCostFacts(cost: BugCost): Fact[] {
  if (cost.kind !== 'measured') return facts('cost', whyUnknown(cost))
  return [
    ...facts('downtime', downtime(cost)),
    ...facts('split brain', twoAtOnce(cost)),
    ...facts('lost writes', lostWrites(cost)),
    ...facts('based on', basis(cost)),
  ]
}

const facts = (label: string, texts: readonly string[]): Fact[] =>
  texts.map((value, i) => ({ label: i === 0 ? label : '', value }))
const rounded = (x: number, digits = 2): string => grouped(Number(x.toPrecision(digits)))
const amount = ({ low, value, high, level }: Estimate, period: string): string =>
  withInterval(`${rounded(value)} ${period}`, rounded(low), rounded(high), level)
const signed = (us: number): string => `${us < 0 ? '-' : '+'}${duration(Math.abs(us), 2)}`

type PrintYearly = (estimate: Estimate, period: string) => string

const yearly = (cost: YearlyCost, print: PrintYearly): string =>
  cost.seen ? print(cost.perYear, 'a year') : "none seen in the trials below, at the file's failure rates"

/** A correct protocol has such costs too, under faults that it does not claim to tolerate. */
function beside(cost: YearlyCost, correct: YearlyCost | undefined, print: PrintYearly): string[] {
  if (correct === undefined || !(cost.seen || correct.seen)) return [yearly(cost, print)]
  return [yearly(cost, print), `without the bug: ${correct.seen ? yearly(correct, print) : 'none seen'}`]
}

function downtime({ downtime, reference }: MeasuredCost): string[] {
  const all = yearly(downtime, durationInterval)
  if (reference === null) return downtime.seen ? [all, 'from all causes, not only the bug'] : [all]
  if (reference.addedDowntime === null) return [all, 'without the bug: the same in every trial']
  const { low, value, high, level } = reference.addedDowntime
  const verdict = low <= 0 && high >= 0 ? 'no clear effect of the bug' : 'effect of the bug'
  return [all, `${verdict}: ${withInterval(`${signed(value)} a year`, signed(low), signed(high), level)}`]
}

function twoAtOnce({ twoAtOnce, reference }: MeasuredCost): string[] {
  return twoAtOnce === null ? [] : beside(twoAtOnce, reference?.twoAtOnce, durationInterval)
}

function lostWrites({ writes, reference }: MeasuredCost): string[] {
  if (writes === 'no-log') return ['not measured: the protocol applied no writes']
  if (writes === 'no-writes') return ['not measured: there were no acknowledged writes']
  const rate = `${rounded(writes.rate, 3)}/s${writes.assumed ? ' (assumed)' : ''}`
  return [
    ...beside(writes.lost, reference?.lostWrites, amount),
    `at ${rate}, from a sample of ${counted(writes.checked, 'write')}`,
  ]
}

function basis({ trials, horizon, faults, shortened, scheduled, unseen, unrecovered }: MeasuredCost): string[] {
  const texts = [`${counted(trials, 'trial')} of ${duration(horizon)} with ${counted(faults, 'fault')}`]
  if (shortened) texts.push('trials were shortened to fit the limit of events')
  if (scheduled) texts.push(`scheduled faults and operations count once every ${duration(horizon)}`)
  if (unseen.length > 0)
    texts.push(`never occurred: ${unseen[0]}${unseen.length > 1 ? ` and ${unseen.length - 1} more` : ''}`)
  if (unrecovered > 0) {
    texts.push(
      `${counted(unrecovered, 'trial')} ended with the service down and no fault active`,
      'longer trials may show more downtime a year',
    )
  }
  return texts
}

const conditions = {
  up: 'the service was up',
  down: 'the service was down',
  'two-at-once': 'there was a split brain',
}

function whyUnknown(cost: UnknownCost): string[] {
  const noLeap =
    'noLeap' in cost && cost.noLeap !== '' ? ['every heartbeat of the service must be simulated:', cost.noLeap] : []
  switch (cost.kind) {
    case 'no-faults':
      return [
        'unknown: the scenario has no failures for this service',
        'give its nodes `mtbf` and `mttr`, or add `faults`',
      ]
    case 'unsupported':
      return [`unknown, because ${cost.reason}`]
    case 'never-serves':
      return ['unknown: the service never came up in any trial']
    case 'few-faults':
      return [`unknown: ${counted(cost.faults, 'fault')} in ${duration(cost.simulated)} of simulated time`, ...noLeap]
    case 'error':
      return [`unknown: the ${cost.of} failed ${place(cost)}`, cost.message]
    case 'unfinished':
      return [
        `unknown: the ${cost.of} reached the limit of events`,
        `${place(cost)}, while ${conditions[cost.condition]}`,
        ...noLeap,
      ]
  }
}

function place({ trial, at }: { readonly trial: number; readonly at: number }): string {
  return at < 0 ? `in the warm-up of trial ${trial}` : `in trial ${trial} after ${duration(at)}`
}
