import { downtimeOfKey } from './charge.js'
import type { ComponentLedger } from './component-ledger.js'
import type { DetectionTally } from './detection.js'
import { summariseRecovery } from './failure-runs.js'
import type { OutageRecord, ServiceLedger, Writable } from './ledger.js'
import { closeMinutes, isMinuteTally, type SlotTally } from './minutes.js'
import type { RequestTally } from './requests.js'
import type {
  AllHoursSummary,
  CauseSummary,
  ComponentSummary,
  DetectionSummary,
  LedgerSummary,
  WorkloadSummary,
} from './trial-summary.js'

/** @throws Error unless the ledger is closed */
export function summariseLedger(ledger: ServiceLedger): LedgerSummary {
  if (!ledger.closed) throw new Error('a ledger must be closed before it is summarised')
  const charges: LedgerSummary['charges'][number][] = []
  for (const { key, downtime } of ledger.tallies) if (downtime > 0) charges.push(downtimeOfKey(key, downtime))
  const summary: Writable<LedgerSummary> = {
    measured: ledger.since,
    downtime: ledger.downtime,
    degraded: ledger.degraded,
    outages: ledger.outages,
    censored: ledger.censored,
    censoredDowntime: ledger.censoredDowntime,
    downAtStart: ledger.downAtStart,
    betweenStarts: { count: Math.max(0, ledger.outages - 1), sum: ledger.lastStart - ledger.firstStart },
    longest: ledger.longest,
    charges,
    causes: causesOf(ledger, charges),
    windows: ledger.windows,
    records: ledger.records,
    dropped: ledger.dropped,
  }
  if (ledger.spared !== undefined) summary.spared = ledger.spared
  if (ledger.minutes !== undefined) summary.byWindow = closeMinutes(ledger.minutes)
  if (ledger.allHours !== undefined) {
    const { since: measured, downtime, outages } = ledger.allHours
    summary.allHours = { measured, downtime, outages }
  }
  return summary
}

/** The time, downtime and outages of all hours, which are what requests and shards meet. */
export const aroundTheClock = (summary: Pick<LedgerSummary, 'allHours' | keyof AllHoursSummary>): AllHoursSummary =>
  summary.allHours ?? summary

/** Unplanned downtime, with the planned downtime that its period lacks. */
export function summariseUnplanned(unplanned: ServiceLedger, { downtime, windows }: ServiceLedger): LedgerSummary {
  return Object.assign(summariseLedger(unplanned), { excluded: { downtime, windows: [...windows] } })
}

function causesOf(ledger: ServiceLedger, charges: LedgerSummary['charges']): CauseSummary[] {
  let next = 0
  return ledger.causes.map(({ key: cause, led, shared }) => {
    let downtime = 0
    for (; next < charges.length && charges[next].cause <= cause; next++) downtime += charges[next].downtime
    return { cause, downtime, led, shared }
  })
}

export function summariseComponent(ledger: ComponentLedger): ComponentSummary {
  return { measured: ledger.since, downtime: ledger.downtime, failures: ledger.failures }
}

export function summariseDetection(tally: DetectionTally, pairs: number): DetectionSummary {
  return { pairs, ...tally }
}

export function summariseRequests(tally: RequestTally, slots?: SlotTally): WorkloadSummary {
  const errors = Object.keys(tally.errors).sort((a, b) => (a < b ? -1 : 1))
  return {
    requests: tally.answered + tally.failed,
    failed: tally.failed,
    errors: errors.map(kind => ({ kind, count: tally.errors[kind] })),
    latency: tally.latency,
    ...(tally.classes.length > 0 && { classes: tally.classes }),
    ...(tally.charges !== null && {
      charges: Object.entries(tally.charges)
        .map(([cause, { count }]) => ({ cause: Number(cause), count }))
        .filter(({ count }) => count > 0),
    }),
    ...(tally.hedged !== undefined && { hedged: tally.hedged }),
    ...(tally.cancelled !== undefined && { cancelled: tally.cancelled }),
    ...(slots !== undefined && isMinuteTally(slots) && { byWindow: closeMinutes(slots) }),
    ...(tally.retrying !== undefined && { retrying: tally.retrying }),
    ...(tally.breaker !== undefined && { breaker: tally.breaker }),
    ...(tally.runs !== undefined && { recovery: summariseRecovery(tally.runs, tally.answered + tally.failed) }),
  }
}

/** The sum of the lengths of all outages. It is above the downtime if some were partial. */
export const timeInOutages = ({ downtime, spared = 0 }: Pick<LedgerSummary, 'downtime' | 'spared'>): number =>
  downtime + spared

/** The downtime of one outage. It is below its length if the outage was partial. */
export const downtimeOf = ({ charges }: OutageRecord): number =>
  charges.reduce((sum, { downtime }) => sum + downtime, 0)
