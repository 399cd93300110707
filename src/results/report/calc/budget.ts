import { formatDuration, MINUTE } from '../../../base/units/index.js'
import type { Fact, Table } from '../document/blocks.js'
import { bothForms, spanText } from '../format/duration-text.js'
import { grouped } from '../format/numbers.js'
import { preciseShareText } from '../format/percent-text.js'
import type { Answer } from './answer.js'
import { ninesText } from './facts.js'
import { availabilityFields, besideLimit, calculatedText, plainNumber, withNines } from './numbers.js'

/** The state of an error budget. Times are in microseconds, shares are parts of 1. */
export interface BudgetFacts {
  readonly allowed: number
  readonly window: number
  readonly elapsed: number
  readonly spent: number
  readonly remaining: number
  readonly burn: number
  readonly exhaustion: number
  /** True when failures are counted, false when downtime is timed. */
  readonly counted: boolean
  /** The requests of the elapsed time, if their number is known. */
  readonly requests?: number
  /** Another burn rate from now on, and how long the rest of the budget lasts at it. */
  readonly fromNow: { readonly burn: number; readonly lasts: number } | null
}

export function budgetAnswer(facts: BudgetFacts): Answer {
  const { allowed, window, elapsed, spent, remaining, burn, exhaustion, counted, fromNow } = facts
  const budget = allowed * window
  // The rest of the window is assumed to have requests at the same rate.
  const expected = facts.requests === undefined ? null : (facts.requests * window) / elapsed
  const failures = (share: number): number => Number((share * allowed * expected!).toPrecision(12))
  const inRequests = (share: number): string => counting(failures(share), 'failed request')
  const timed = (share: number): string =>
    counted && expected === null
      ? preciseShareText(share)
      : `${counted ? inRequests(share) : bothForms(share * budget)}, ${preciseShareText(share)}`
  const ofRequests =
    expected === null
      ? `${preciseShareText(allowed)} of the requests`
      : `${inRequests(1)}, ${preciseShareText(allowed)} of ${grouped(Math.round(expected))}${elapsed < window ? ' at this rate' : ''}`
  return {
    facts: [
      { label: 'target', value: `${withNines(allowed)} over ${formatDuration(window)}` },
      { label: 'error budget', value: counted ? ofRequests : bothForms(budget) },
      { label: 'elapsed', value: `${formatDuration(elapsed)} of ${formatDuration(window)}` },
      { label: 'spent', value: timed(spent) },
      remaining < 0
        ? { label: 'overspent', value: timed(-remaining) }
        : { label: 'remaining', value: timed(remaining) },
      {
        label: 'burn rate',
        value: `${plainNumber(burn)} times what the target allows${fromNow === null ? '' : ', so far'}`,
      },
      exhaustionFact(facts),
    ],
    tables: [],
    notes:
      fromNow !== null && elapsed === window && spent < 1 && fromNow.burn > 0
        ? ['A rolling window also drops old spending, so the budget may last longer.']
        : [],
    document: {
      form: 'budget',
      promise: availabilityFields(allowed),
      window,
      elapsed,
      budget: counted ? null : budget,
      ...(expected !== null && {
        failedRequests: { budget: failures(1), spent: failures(spent), remaining: failures(remaining) },
      }),
      spent,
      remaining,
      burn,
      exhaustion,
      ...(fromNow !== null && { lastsAtBurn: fromNow.lasts }),
    },
  }
}

const counting = (count: number, noun: string): string =>
  `${grouped(Number(count.toFixed(count < 100 ? 1 : 0)))} ${noun}${count === 1 ? '' : 's'}`

function exhaustionFact(facts: BudgetFacts): Fact {
  const { window, elapsed, spent, fromNow } = facts
  if (spent >= 1) return { label: 'lasts', value: 'exhausted' }
  const { burn, lasts } = fromNow ?? { burn: facts.burn, lasts: facts.exhaustion }
  const rate = fromNow === null ? 'at this rate' : `at a burn rate of ${plainNumber(burn)}`
  const isRolling = elapsed === window
  if (isRolling && lasts === Infinity) return { label: 'lasts', value: `forever ${rate}` }
  if (isRolling || elapsed + lasts < window) return { label: 'lasts', value: `${bothForms(lasts)} more ${rate}` }
  const atEnd = 1 - spent - (burn * (window - elapsed)) / window
  return {
    label: 'lasts',
    value: `to the end of the window ${rate}, with ${preciseShareText(Math.max(0, atEnd))} left`,
  }
}

/** Alerts for a budget. Times are in microseconds. */
export interface AlertFacts {
  readonly allowed: number
  readonly window: number
  readonly alerts: readonly {
    readonly severity: 'page' | 'ticket'
    readonly percent: number
    readonly long: number
    readonly short: number
    readonly burn: number
    /** Time until a total outage fires the alert. */
    readonly total: number
    /** Time until the given incident fires it. */
    readonly fires: number
    readonly resets: number
    readonly failures: number
  }[]
  /** The burn rate of the given incident. */
  readonly burn: number | null
  /** Requests per second. */
  readonly requests: number | null
  /** The time after which the given incident pages; null without one. */
  readonly page: number | null
}

export function alertAnswer(facts: AlertFacts): Answer {
  const { allowed, window, alerts, burn, requests } = facts
  const rows = alerts.map(alert => [
    alert.severity,
    `${plainNumber(alert.burn)}x`,
    preciseShareText(Math.min(1, alert.burn * allowed)),
    `${formatDuration(alert.long)} and ${formatDuration(alert.short)}`,
    `${alert.percent}%`,
    spanText(alert.total),
  ])
  const main: Table = {
    title: 'alert while both windows burn faster than this',
    titles: ['', 'burn', 'errors', 'windows', 'spent', 'total outage after'],
    rows,
  }
  return {
    facts: [
      { label: 'target', value: `${withNines(allowed)} over ${formatDuration(window)}` },
      ...(burn === null ? [] : [burnFact(facts, burn)]),
      ...(facts.page === null ? [] : [{ label: 'first page', value: spanText(facts.page) }]),
    ],
    tables: [main, ...(burn === null ? [] : [incident(facts, burn)]), ...(requests === null ? [] : [traffic(facts)])],
    notes: alertNotes(facts),
    document: {
      form: 'alert',
      promise: availabilityFields(allowed),
      window,
      burn,
      firstPage: facts.page,
      alerts: alerts.map(({ severity, percent, long, short, burn: threshold, total, fires, resets, failures }) => ({
        severity,
        budgetSpent: percent / 100,
        longWindow: long,
        shortWindow: short,
        burn: threshold,
        errorRate: threshold * allowed,
        totalOutageToldAfter: total,
        ...(burn === null ? {} : { firesAfter: fires, resetsAfter: resets }),
        ...(requests === null ? {} : { failuresToFire: failures }),
      })),
    },
  }
}

function burnFact({ allowed, window }: AlertFacts, burn: number): Fact {
  const errors = preciseShareText(Math.min(1, burn * allowed))
  return {
    label: 'incident',
    value: `${plainNumber(burn)}x, errors ${errors}: a full budget is gone after ${spanText(window / burn)}`,
  }
}

function incident({ alerts }: AlertFacts, burn: number): Table {
  return {
    title: `an incident that burns at ${plainNumber(burn)}x`,
    titles: ['', 'burn', 'fires after', 'resets after its end'],
    rows: alerts.map(({ severity, burn: threshold, fires, resets }) => [
      severity,
      `${plainNumber(threshold)}x`,
      spanText(fires),
      fires === Infinity ? '' : spanText(resets),
    ]),
  }
}

function traffic({ alerts }: AlertFacts): Table {
  return {
    title: 'fires at more failed requests in the long window than',
    titles: ['', 'burn', 'failures'],
    rows: alerts.map(({ severity, burn, failures }) => [severity, `${plainNumber(burn)}x`, plainNumber(failures)]),
  }
}

function alertNotes({ alerts, requests, allowed, burn }: AlertFacts): string[] {
  const never = alerts.filter(alert => alert.total === Infinity).map(alert => `${plainNumber(alert.burn)}x`)
  const early = alerts.filter(alert => alert.burn < 1).map(alert => `${plainNumber(alert.burn)}x`)
  const single = requests !== null && alerts.some(alert => alert.severity === 'page' && alert.failures < 1)
  return [
    'When an alert fires, an incident has spent at least the share of the budget shown for it.',
    ...(burn === null
      ? []
      : [
          'If a part of the budget is spent already, `nines calc budget` with `--spent` and `--burn` says how long the rest lasts.',
        ]),
    ...(never.length === 0
      ? []
      : [
          `The alert at ${never.join(' and ')} never fires: even a total outage burns at ${plainNumber(1 / allowed)}x.`,
        ]),
    ...(early.length === 0
      ? []
      : [
          `The alert at ${early.join(' and ')} also fires while the target is met: below 1x the budget lasts longer than its window.`,
        ]),
    ...(alerts[0].short < MINUTE
      ? [
          `The windows are shortened to fit the budget. That of ${formatDuration(alerts[0].short)} needs several samples within it.`,
        ]
      : []),
    ...(requests === null ? [] : ['The times are the longest ones for requests that come at even intervals.']),
    ...(single ? ['A single failed request pages: there are too few requests for this target.'] : []),
  ]
}

/** The credit that a provider owes. Shares are parts of 1. */
export interface CreditFacts {
  readonly name: string
  readonly unavailability: number
  readonly credit: number
  /** The window of the measured availability, in microseconds. */
  readonly window: number
  readonly tiers: readonly { readonly above: number; readonly credit: number }[]
  /** True if a monthly downtime was given without its month, and the length of the month decides the tier. */
  readonly monthMatters: boolean
}

export function creditAnswer(facts: CreditFacts): Answer {
  const { name, unavailability, credit, window, tiers, monthMatters } = facts
  const availability = tiers.reduce(
    (text, { above }) => besideLimit(text, unavailability, above, unavailability > above),
    calculatedText(unavailability),
  )
  return {
    facts: [
      { label: 'agreement', value: name },
      {
        label: 'availability',
        value: `${availability}  (${ninesText(unavailability)}) over ${formatDuration(window)}`,
      },
      { label: 'credit', value: credit === 0 ? 'none' : `${preciseShareText(credit)} of the bill` },
    ],
    tables: [
      {
        titles: ['below', 'downtime above', 'credit', ''],
        rows: tiers.map(tier => [
          calculatedText(tier.above),
          bothForms(tier.above * window),
          preciseShareText(tier.credit),
          unavailability > tier.above && tier.credit === credit ? 'due' : '',
        ]),
      },
    ],
    notes: monthMatters
      ? ['The credit depends on the month. Name it, for example: --calendar gregorian --start 2017-02-01.']
      : [],
    document: {
      form: 'credit',
      agreement: name,
      ...availabilityFields(unavailability),
      text: availability,
      window,
      credit,
      tiers: tiers.map(tier => ({ unavailabilityAbove: tier.above, credit: tier.credit })),
    },
  }
}
