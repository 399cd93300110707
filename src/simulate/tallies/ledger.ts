import { emptyHistogram, type Histogram, record } from '../../base/statistics/index.js'
import { type ChargePhase, type Hours, openTimeUntil } from '../../base/units/index.js'
import {
  areSameCharges,
  areSameSets,
  type ChargeSets,
  chargeKey,
  downtimeOfKey,
  type FailingShares,
  isOneCharge,
} from './charge.js'
import { entryOf, insertEntry } from './keyed.js'
import { countTime, type MinuteTally } from './minutes.js'
import { splitDowntime } from './split.js'

/** The state of a service from an instant on. */
export interface ServiceCondition {
  readonly up: boolean
  /** Up, but without a soft dependency. It has no meaning while the service is down. */
  readonly degraded: boolean
  /** The fault sets to blame; empty if and only if the service is up. */
  readonly sets: ChargeSets
  /** Only while it is up: the faults that fail some of its requests, each with the share of all that it is charged. */
  readonly failing?: FailingShares
  /** The share of requests that are degraded; absent for all. */
  readonly degradedShare?: number
}

/**
 * The record of an outage. Times are from the start of measuring. The charges sum to its downtime, which is less than
 * `length` for a partial outage.
 */
export interface OutageRecord {
  readonly start: number
  readonly length: number
  /** True if it was open when measuring ended, so that its true length is at least `length`. */
  readonly censored: boolean
  /** Ascending by cause, then by phase. */
  readonly charges: readonly { readonly cause: number; readonly phase: ChargePhase; readonly downtime: number }[]
}

/** Downtime of one cause in one phase. */
export interface CauseTally {
  /** The result of `chargeKey`. */
  readonly key: number
  downtime: number
  /**
   * The fraction of a microsecond that the cause is owed, or a negative one that it received too much (see
   * `splitDowntime`).
   */
  credit: number
}

/** The number of outages to which a cause contributed. */
export interface CauseOutages {
  /** The cause. */
  readonly key: number
  /**
   * Outages in which it has the largest share. Among equal causes the lowest counts, so that the sum over all causes is
   * the number of outages.
   */
  led: number
  /** Outages in which it has a share. */
  shared: number
}

/**
 * The availability ledger of one service: plain data, changed by the functions below. Its times are from the start of
 * measuring. `tallies`, `causes` and `spent` are ascending by key.
 */
export interface ServiceLedger {
  /** Absolute time at which measuring began. */
  readonly start: number
  /** Boundaries of the calendar windows from the start of measuring, ascending; one more than there are windows. */
  readonly boundaries: readonly number[]
  /** Number of outage records to keep. The longest are kept. */
  readonly keep: number
  /** The ledger is settled up to here, and `condition` holds from here on. */
  since: number
  condition: ServiceCondition
  closed: boolean
  /** The open outage with its downtime by charge key, or null. */
  open: { readonly start: number; readonly spent: { readonly key: number; downtime: number }[] } | null
  /** Time multiplied by the share of requests that fail. */
  downtime: number
  /** The time of partial outages that is not downtime; absent without any. */
  spared?: number
  degraded: number
  /** Number of outages of positive length, without the open one. */
  outages: number
  /** Number and length of outages that were open when measuring ended: 0 or 1. */
  censored: number
  censoredDowntime: number
  /** True if the first outage began before measuring, so that its true length is longer. */
  downAtStart: boolean
  firstStart: number
  lastStart: number
  longest: { readonly start: number; readonly length: number; readonly censored: boolean } | null
  readonly tallies: CauseTally[]
  readonly causes: CauseOutages[]
  /** Downtime within each window. */
  readonly windows: number[]
  /** Ordered by start once the ledger is closed. Before that there may be twice as many as are kept. */
  records: OutageRecord[]
  /** Lengths of the outages without a record, except censored ones. */
  readonly dropped: Histogram
  /** Absent unless a target counts its bad minutes. */
  readonly minutes?: MinuteTally
  /** Its clock runs only within these hours. So a night takes no time, and an outage that lasts through it is one. */
  readonly hours?: Hours
  /** With `hours`, the same service on the real clock. */
  readonly allHours?: ServiceLedger
}

export interface LedgerOptions {
  /** Boundaries of windows from the start of measuring, ascending, such as `[0, month, 2 * month]`. None by default. */
  readonly boundaries?: readonly number[]
  /** Number of outage records to keep, the longest ones; 1000 by default. Sums and counts are exact in any case. */
  readonly keep?: number
  /** A tally of bad minutes for the ledger to fill. */
  readonly minutes?: MinuteTally
  /** The hours that count, from the start of measuring; all by default. Not together with `minutes`. */
  readonly hours?: Hours | undefined
}

/**
 * A ledger that measures from `start` (absolute, microseconds). The service is up until `observe` records otherwise.
 */
export function openLedger(start: number, options: LedgerOptions = {}): ServiceLedger {
  const { hours, boundaries: real = [] } = options
  const boundaries = hours === undefined ? real : real.map(boundary => openTimeUntil(hours, boundary))
  const ledger: Writable<ServiceLedger> = {
    start,
    boundaries,
    keep: options.keep ?? 1000,
    since: 0,
    condition: { up: true, degraded: false, sets: [] },
    closed: false,
    open: null,
    downtime: 0,
    degraded: 0,
    outages: 0,
    censored: 0,
    censoredDowntime: 0,
    downAtStart: false,
    firstStart: 0,
    lastStart: 0,
    longest: null,
    tallies: [],
    causes: [],
    windows: zeros(boundaries.length - 1),
    records: [],
    dropped: emptyHistogram(),
  }
  if (options.minutes !== undefined) ledger.minutes = options.minutes
  if (hours !== undefined) Object.assign(ledger, { hours, allHours: openLedger(start, { keep: 1 }) })
  return ledger
}

/** A spread in an object literal would make V8 add all fields after it one by one. */
export type Writable<T> = { -readonly [K in keyof T]: T[K] }

/** Faster than `fill` for a short list. */
function zeros(count: number): number[] {
  const list = new Array<number>(Math.max(0, count))
  for (let i = 0; i < count; i++) list[i] = 0
  return list
}

/**
 * Records that `condition` holds from `now` (absolute) on. Of several conditions at one instant, the last one counts.
 * So an outage of zero length does not count, and zero time up does not end an outage.
 *
 * @throws Error when time runs backwards, the ledger is closed, or `sets` and `up` contradict each other
 */
export function observe(ledger: ServiceLedger, now: number, condition: ServiceCondition): void {
  const consistent = condition.up ? condition.sets.length === 0 : condition.sets.length > 0
  if (!consistent || condition.sets.some(set => set.length === 0)) {
    throw new Error(`a condition must have fault sets if and only if the service is down; up: ${condition.up}`)
  }
  if (ledger.allHours !== undefined) observe(ledger.allHours, now, condition)
  if (now >= ledger.start + ledger.since && !ledger.closed && continues(ledger.condition, condition)) return
  settle(ledger, now)
  ledger.condition = condition
}

/**
 * Whether an outage or a degradation goes on unchanged. Shares of time are rounded whenever the ledger is settled. So
 * it is not settled then, and its figures do not depend on how often a condition was observed.
 */
function continues(before: ServiceCondition, now: ServiceCondition): boolean {
  if (!before.up || !now.up) return areSameSets(before.sets, now.sets)
  if (now.degradedShare === undefined && now.failing === undefined) return false
  if (before.degraded !== now.degraded || before.degradedShare !== now.degradedShare) return false
  const a = before.failing
  const b = now.failing
  return a === undefined || b === undefined
    ? a === b
    : areSameCharges(a, b) && a.every(({ share }, i) => share === b[i].share)
}

/**
 * Ends measuring at `end` (absolute). An open outage is counted with its length so far and marked as censored. Its
 * downtime counts in full.
 */
export function closeLedger(ledger: ServiceLedger, end: number): void {
  settle(ledger, end)
  const { allHours } = ledger
  if (allHours !== undefined) closeLedger(allHours, end)
  // With hours, an outage may have ended after the last closing, or begun before the first opening.
  if (ledger.open !== null) endOutage(ledger, ledger.since, allHours === undefined || allHours.censored > 0)
  if (allHours?.downAtStart === false) ledger.downAtStart = false
  keepLongest(ledger)
  // Only dropping records disturbs their order.
  if (ledger.records.length < ledger.outages) ledger.records.sort((a, b) => a.start - b.start)
  ledger.closed = true
}

/** The downtime of all hours up to `now` (absolute), without changing the ledger. */
export function downtimeUpTo(ledger: ServiceLedger, now: number): number {
  const { downtime, start, since, condition } = ledger.allHours ?? ledger
  return downtime + Math.floor(Math.max(0, now - start - since) * shareIn(condition))
}

function settle(ledger: ServiceLedger, now: number): void {
  const from = ledger.since
  const to = ledger.hours === undefined ? now - ledger.start : openTimeUntil(ledger.hours, now - ledger.start)
  if (ledger.closed || to < from) throw new Error(`a ledger settled to ${from} cannot go to ${to}`)
  if (to === from) return
  ledger.since = to
  if (ledger.minutes !== undefined) countTime(ledger.minutes, ledger.start + from, now, shareIn(ledger.condition))
  if (ledger.condition.up) {
    const { failing, degraded, degradedShare = 1 } = ledger.condition
    if (failing !== undefined) spendPartly(ledger, from, to, failing)
    else if (ledger.open !== null) endOutage(ledger, from, false)
    if (degraded) ledger.degraded += Math.round((to - from) * degradedShare)
  } else {
    spend(ledger, from, to)
  }
}

const shareIn = ({ up, failing = [] }: ServiceCondition): number =>
  up ? failing.reduce((sum, { share }) => sum + share, 0) : 1

function spend(ledger: ServiceLedger, from: number, to: number): void {
  ledger.open ??= { start: from, spent: [] }
  const { sets } = ledger.condition
  if (isOneCharge(sets)) {
    book(ledger, chargeKey(sets[0][0]), to - from)
  } else {
    for (const { key, downtime, credit } of splitDowntime(to - from, sets, key => creditOf(ledger, key)))
      book(ledger, key, downtime).credit = credit
  }
  ledger.downtime += to - from
  spendWindows(ledger, from, to)
}

const creditOf = ({ tallies }: ServiceLedger, key: number): number => entryOf(tallies, key)?.credit ?? 0

/** Adds downtime to the tally of a charge, and to the open outage. */
function book({ tallies, open }: ServiceLedger, key: number, downtime: number): CauseTally {
  const tally = entryOf(tallies, key) ?? insertEntry(tallies, { key, downtime: 0, credit: 0 })
  tally.downtime += downtime
  const spent = entryOf(open!.spent, key) ?? insertEntry(open!.spent, { key, downtime: 0 })
  spent.downtime += downtime
  return tally
}

/** Each window is charged by itself, so that windows, causes and phases sum to the same whole microseconds. */
function spendPartly(ledger: ServiceLedger, from: number, to: number, failing: FailingShares): void {
  const { boundaries, windows } = ledger
  for (let start = from; start < to;) {
    const w = firstWindowAfter(boundaries, start)
    const isInside = w < windows.length && boundaries[w] <= start
    const end = w < windows.length ? Math.min(to, boundaries[isInside ? w + 1 : w]) : to
    const downtime = chargeShares(ledger, start, end, failing)
    if (isInside) windows[w] += downtime
    ledger.downtime += downtime
    ledger.spared = (ledger.spared ?? 0) + end - start - downtime
    start = end
  }
}

/** Returns the downtime that it charged. Remainders are carried, so that short intervals are not rounded away. */
function chargeShares(ledger: ServiceLedger, from: number, to: number, failing: FailingShares): number {
  ledger.open ??= { start: from, spent: [] }
  let sum = 0
  for (const charge of failing) {
    const key = chargeKey(charge)
    const owed = creditOf(ledger, key) + (to - from) * charge.share
    const downtime = Math.max(0, Math.min(to - from - sum, Math.round(owed)))
    book(ledger, key, downtime).credit = owed - downtime
    sum += downtime
  }
  return sum
}

function spendWindows(ledger: ServiceLedger, from: number, to: number): void {
  const { boundaries, windows } = ledger
  for (let w = firstWindowAfter(boundaries, from); w < windows.length && boundaries[w] < to; w++) {
    windows[w] += Math.max(0, Math.min(to, boundaries[w + 1]) - Math.max(from, boundaries[w]))
  }
}

/** Finds the first window that ends after `time`, by bisection. */
function firstWindowAfter(boundaries: readonly number[], time: number): number {
  let low = 0
  let high = Math.max(0, boundaries.length - 1)
  while (low < high) {
    const middle = (low + high) >>> 1
    if (boundaries[middle + 1] <= time) low = middle + 1
    else high = middle
  }
  return low
}

function endOutage(ledger: ServiceLedger, end: number, censored: boolean): void {
  const { start, spent } = ledger.open!
  const length = end - start
  ledger.open = null
  if (ledger.outages === 0) {
    ledger.firstStart = start
    ledger.downAtStart = start === 0
  }
  ledger.lastStart = start
  ledger.outages++
  if (censored) {
    ledger.censored++
    ledger.censoredDowntime += length
  }
  if (ledger.longest === null || length > ledger.longest.length) ledger.longest = { start, length, censored }
  const charges = spent.map(({ key, downtime }) => downtimeOfKey(key, downtime))
  countCauses(ledger, charges)
  ledger.records.push({ start, length, censored, charges })
  if (ledger.records.length >= 2 * ledger.keep) keepLongest(ledger)
}

/** A share counts even if it is too small for a whole microsecond. */
function countCauses(ledger: ServiceLedger, charges: OutageRecord['charges']): void {
  const { causes } = ledger
  let led: CauseOutages | null = null
  let most = -1
  for (let i = 0; i < charges.length;) {
    const cause = charges[i].cause
    let downtime = 0
    for (; i < charges.length && charges[i].cause === cause; i++) downtime += charges[i].downtime
    const counts = entryOf(causes, cause) ?? insertEntry(causes, { key: cause, led: 0, shared: 0 })
    counts.shared++
    if (downtime > most) {
      most = downtime
      led = counts
    }
  }
  led!.led++
}

/** Keeps the longest records. Among equal ones the earlier are kept. */
function keepLongest(ledger: ServiceLedger): void {
  const { records, keep, dropped } = ledger
  if (records.length <= keep) return
  records.sort((a, b) => b.length - a.length || a.start - b.start)
  for (const { length, censored } of records.splice(keep)) if (!censored) record(dropped, length)
}
