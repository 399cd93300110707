/** The rule for each field of a trial. `counting.ts` adds what only a whole trial shows. */
import { emptyHistogram, type Histogram, mergeHistogram } from '../../../base/statistics/index.js'
import {
  type ComponentSummary,
  chargeKey,
  type DetectionSummary,
  type DetectionTally,
  fewerReady,
  type QueueSummary,
} from '../../tallies/index.js'
import type {
  CountedInBatch,
  LedgerOrBatch,
  ServiceOrBatch,
  Summed,
  TrialOrBatch,
  WindowsOrBatch,
  WorkloadOrBatch,
} from '../estimates/batch.js'
import { addLengths } from '../estimates/binned-lengths.js'
import { isWorseLoss } from '../estimates/losses.js'
import {
  type AddingRule,
  each,
  empty,
  fields,
  first,
  greatest,
  keyed,
  most,
  numbers,
  plus,
  type RulesOf,
} from './rules.js'

type Writable<T> = { -readonly [K in keyof T]: T[K] }

const histogram: AddingRule<Histogram> = (sum = emptyHistogram(), more) => {
  mergeHistogram(sum, more)
  return sum
}

const byCause = ({ cause }: { readonly cause: number }): number => cause

const summed: RulesOf<Summed> = {
  trials: plus,
  counts: (sum, more) => Object.fromEntries(Object.keys(more).map(key => [key, numbers(sum?.[key], more[key])])),
}

const windows = fields<WindowsOrBatch>({
  ...summed,
  total: numbers,
  failed: numbers,
  minutes: each(fields({ errorShare: first, bad: numbers, runs: plus })),
})

/** A result shows the five longest outages. The bounds on rare outages are closer with a few more. */
const RECORDS_KEPT = 8

const longestRecords: AddingRule<LedgerOrBatch['records']> = (sum, more, trial) => {
  const kept = (sum ?? []) as LedgerOrBatch['records'][number][]
  for (const record of more) {
    let place = kept.length
    while (place > 0 && kept[place - 1].length < record.length) place--
    if (place === RECORDS_KEPT) continue
    kept.splice(place, 0, { trial, ...record })
    if (kept.length > RECORDS_KEPT) kept.pop()
  }
  return kept
}

// Every trial has many components, charges, causes and fields of ledgers. Plain code adds them faster than `fields`.

const component: AddingRule<Writable<ComponentSummary>> = (sum, { measured, downtime, failures }) => {
  if (sum === undefined) return { measured, downtime, failures }
  sum.measured += measured
  sum.downtime += downtime
  sum.failures += failures
  return sum
}

const charge: AddingRule<Writable<LedgerOrBatch['charges'][number]>> = (sum, { cause, phase, downtime }) => {
  if (sum === undefined) return { cause, phase, downtime }
  sum.downtime += downtime
  return sum
}

const cause: AddingRule<Writable<LedgerOrBatch['causes'][number]>> = (sum, { cause, downtime, led, shared }) => {
  if (sum === undefined) return { cause, downtime, led, shared }
  sum.downtime += downtime
  sum.led += led
  sum.shared += shared
  return sum
}

const charges = keyed(chargeKey, charge)
const causes = keyed(byCause, cause)

const noLedger = ({ windows }: LedgerOrBatch) => ({
  measured: 0,
  downtime: 0,
  degraded: 0,
  outages: 0,
  censored: 0,
  censoredDowntime: 0,
  downAtStart: false,
  betweenStarts: { count: 0, sum: 0 },
  longest: null,
  charges: [],
  causes: [],
  windows: windows.map(() => 0),
  records: [],
  dropped: emptyHistogram(),
})

/** The fields of `T` beside those that every ledger has. */
type Further<T> = Omit<T, keyof ReturnType<typeof noLedger>>

function withLedger<T extends LedgerOrBatch>(rules: NoInfer<RulesOf<Further<T>>>): AddingRule<T> {
  const further = fields<Further<T>>(rules)
  return (before, more, trial) => {
    const sum: Writable<LedgerOrBatch> = before ?? noLedger(more)
    const betweenStarts: Writable<LedgerOrBatch['betweenStarts']> = sum.betweenStarts
    sum.measured += more.measured
    sum.downtime += more.downtime
    sum.degraded += more.degraded
    sum.outages += more.outages
    sum.censored += more.censored
    sum.censoredDowntime += more.censoredDowntime
    betweenStarts.count += more.betweenStarts.count
    betweenStarts.sum += more.betweenStarts.sum
    if (more.longest !== null && more.longest.length > (sum.longest?.length ?? -1))
      sum.longest = { trial, ...more.longest }
    charges(sum.charges, more.charges, trial)
    causes(sum.causes, more.causes, trial)
    numbers(sum.windows, more.windows)
    longestRecords(sum.records, more.records, trial)
    return further(sum as T, more, trial) as T
  }
}

const ledger: RulesOf<Further<LedgerOrBatch>> = {
  ...summed,
  spared: plus,
  excluded: fields({ downtime: plus, windows: numbers }),
  byWindow: windows,
  allHours: fields({ measured: plus, downtime: plus, outages: plus }),
  counted: fields<CountedInBatch>({
    downAtStart: plus,
    incomplete: plus,
    replicated: plus,
    outages: addLengths,
    failovers: addLengths,
    cutShort: addLengths,
    steps: each(addLengths),
    decisions: addLengths,
    losses: addLengths,
    up: addLengths,
    cycles: addLengths,
    worstDual: greatest((more, than) => more.dual > than.dual),
    worstLoss: greatest<NonNullable<CountedInBatch['worstLoss']>>(isWorseLoss),
  }),
}

const detection: RulesOf<DetectionTally> = {
  detection: histogram,
  undetected: plus,
  open: plus,
  falseSuspicions: plus,
  falseSuspicionTime: plus,
  lingeringTime: plus,
  watchedTime: plus,
}

const service = withLedger<ServiceOrBatch>({
  ...ledger,
  failovers: empty,
  failoverSteps: null,
  failoversCutShort: null,
  ejections: plus,
  panics: plus,
  overflows: plus,
  probeWaits: fields({ readiness: most, liveness: most }),
  scaling: fields({ up: plus, down: plus, fewest: (sum, more) => Math.min(sum ?? more, more), most }),
  failoverData: fields({ staleWrites: plus, fencedWrites: plus, stalePromotions: plus, lost: plus }),
  replication: fields({
    counted: first,
    acknowledged: plus,
    lost: plus,
    lostBy: keyed(one => one.cause, fields({ cause: first, writes: plus })),
    losses: keyed(one => one.cause, fields({ cause: first, at: first, window: plus, writes: plus })),
    fallenBack: plus,
    asynchronous: plus,
    fallBacks: plus,
    waited: plus,
    conflicts: plus,
    reads: each(fields({ answered: plus, stale: plus })),
  }),
  warnings: fields({ announced: plus, falseAlarms: plus, handOvers: plus, drains: plus }),
  decisions: empty,
  dual: plus,
  firstDual: null,
  shardDowntime: plus,
  attempts: fields({
    refused: plus,
    repeated: plus,
    waits: histogram,
    members: each(
      fields({
        sent: plus,
        failed: plus,
        latency: histogram,
        busy: plus,
        absent: plus,
        hits: plus,
        misses: plus,
        moved: plus,
        connections: plus,
      }),
    ),
    busiest: fields({ work: fields({ peak: plus, mean: plus }), attempts: fields({ peak: plus, mean: plus }) }),
  }),
  health: fields({ detection: fields(detection), lastRequest: histogram, spared: plus, sent: plus }),
  durability: fields({
    lost: plus,
    intact: plus,
    censored: plus,
    losses: keyed(one => one.cause, fields({ cause: first, count: plus })),
    shardsLost: plus,
    restores: fields({ windows: histogram, lengths: histogram, writes: plus }),
  }),
  firstOutages: each(
    fields({
      minLength: first,
      period: first,
      withFailovers: first,
      time: plus,
      outages: plus,
      survived: plus,
      censored: plus,
      excursions: plus,
    }),
  ),
  unplanned: withLedger<LedgerOrBatch>(ledger),
})

const detector = fields<DetectionSummary>({
  ...detection,
  pairs: first,
  paging: fields({
    incidents: keyed(
      one => `${one.cause} ${one.outcome} ${one.rule}`,
      fields({ cause: first, outcome: first, rule: first, count: plus, time: plus, longest: most, downtime: plus }),
    ),
    rules: each(fields({ pages: plus, inVain: plus })),
    unrepaired: empty,
    closeCalls: plus,
  }),
})

const workload = fields<WorkloadOrBatch>({
  requests: plus,
  failed: plus,
  errors: keyed(one => one.kind, fields({ kind: first, count: plus })),
  latency: histogram,
  classes: each(fields({ answered: plus, failed: plus, latency: histogram })),
  charges: keyed(one => one.cause, fields({ cause: first, count: plus })),
  cancelled: plus,
  hedged: plus,
  breaker: fields({
    opened: plus,
    rejected: plus,
    withoutFault: fields({ attempts: plus, failed: plus, opened: plus }),
  }),
  recovery: fields({ longestEnded: most, longestOpen: most, open: plus, requests: plus, failed: plus }),
  retrying: fields({ retries: plus, denied: plus, openBefore: plus, openAfter: plus }),
  byWindow: windows,
  worst: greatest((more, than) => more.failed > than.failed),
})

const queues = each(
  fields<QueueSummary>({ jobs: plus, delayed: plus, waiting: plus, longestWait: most, longestQueue: most, used: plus }),
)

const whole = fields<TrialOrBatch>({
  ...summed,
  format: first,
  trial: first,
  measured: plus,
  events: plus,
  fingerprint: first,
  fingerprints: (sum, more) => more.map((half, i) => (half + (sum?.[i] ?? 0)) | 0),
  services: each(service),
  nodes: each(component),
  domains: each(component),
  detectors: each(detector),
  workloads: each(workload),
  groups: each(fields({ leapt: plus, leaps: plus })),
  crews: queues,
  spares: queues,
  orders: each(fields({ begun: plus, ended: plus, time: plus, longest: most, fewest: fewerReady })),
  // Trials with sampled traffic are not added up.
  survey: null,
  simulatedBy: first,
})

/** Adds the fields of a later trial or batch to a batch, or to a new one. */
export const addFields = (batch: TrialOrBatch | undefined, more: TrialOrBatch): TrialOrBatch =>
  whole(batch, more, more.trial)
