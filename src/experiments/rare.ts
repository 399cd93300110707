import type { Plan } from '../cluster/index.js'
import type { OutageRecord, ServiceSummary } from '../measures/index.js'
import { type OutageKind, OutageKinds } from '../models/outage-kinds/index.js'
import type { Estimate } from '../results/index.js'
import type { Expectation } from '../scenario/index.js'
import { type Downtimes, manyTrials } from './estimates/index.js'
import { summariesOf } from './packed-trials.js'
import { joined, type Study } from './study-trials.js'
import { subjectOf } from './subject.js'

/** Outages that are too rare to occur in this number of trials, by the rates in the scenario. */
export interface Rare {
  /** The kinds, in order of unavailability, largest first. */
  readonly kinds: readonly RareKind[]
  /** Unavailability of all of them together. */
  readonly unavailability: number
  /** Kinds that occur often enough in the study. */
  readonly common: readonly OutageKind[]
}

export interface RareKind {
  readonly label: string
  /** Outages per microsecond. */
  readonly rate: number
  /** Expected number of outages in the whole study. */
  readonly expected: number
  readonly unavailability: number
}

/** A kind is rare if fewer outages of it are expected in the study. The observed number is then mostly luck. */
export const enoughOutages = 10

const known = new WeakMap<Plan, OutageKinds>()

/** The kinds of outages of a scenario. They are computed once, and only for requested services. */
export function outageKindsOf(plan: Plan): OutageKinds {
  const found = known.get(plan) ?? new OutageKinds(plan.scenario)
  known.set(plan, found)
  return found
}

const none: Rare = { kinds: [], unavailability: 0, common: [] }

/** Rare outages of a service and its hard dependencies. */
export const rareOutages = (study: Study, s: number): Rare => rareOf(study, s, outageKindsOf(study.plan).of(s))

/** Rare outages of a service and all services that its requests need. */
export const rareForRequests = (study: Study, s: number): Rare =>
  rareOf(study, s, outageKindsOf(study.plan).ofRequests(s))

/** Rare outages of a node alone. */
export const rareOfNode = (study: Study, n: number): Rare => rareOf(study, -1, outageKindsOf(study.plan).ofNode(n))

/** Rare outages of a domain alone. */
export const rareOfDomain = (study: Study, d: number): Rare => rareOf(study, -1, outageKindsOf(study.plan).ofDomain(d))

/** Rare outages of the soft dependencies of a service. */
export function rareDegrading(study: Study, s: number): Rare {
  const soft = study.plan.scenario.services[s].dependsOn.filter(({ kind }) => kind === 'soft')
  const each = soft.map(({ service }) => rareOutages(study, service))
  return {
    kinds: each.flatMap(({ kinds }) => kinds).sort((a, b) => b.unavailability - a.unavailability),
    unavailability: Math.min(
      1,
      each.reduce((sum, rare) => sum + rare.unavailability, 0),
    ),
    common: each.flatMap(({ common }) => common),
  }
}

/** Rare outages that affect the subject of an expectation. */
export function rareBehind(study: Study, expectation: Expectation): Rare {
  const { kind, place } = subjectOf(study.plan.scenario, expectation)
  switch (kind) {
    case 'service':
      return expectation.metric === 'degraded' ? rareDegrading(study, place) : rareOutages(study, place)
    case 'workload':
      return rareForRequests(study, study.plan.scenario.workloads[place].service)
    case 'node':
      return rareOfNode(study, place)
    case 'domain':
      return rareOfDomain(study, place)
    case 'detector':
      return none
  }
}

function rareOf({ plan, trials, seenOnly }: Study, s: number, kinds: readonly OutageKind[]): Rare {
  if (seenOnly === true) return none
  const failovers = s < 0 || !kinds.some(kind => kind.failover) ? [] : joined(summariesOf(trials, s), t => t.failovers)
  const mean = failovers.reduce((sum, length) => sum + length, 0) / Math.max(1, failovers.length)
  return rareAmong(kinds, trials.length * plan.scenario.horizon, mean)
}

/** @param failover simulated mean time to a new leader, for protocols without a formula */
function rareAmong(kinds: readonly OutageKind[], time: number, failover: number): Rare {
  const isRare = ({ rate }: OutageKind): boolean => rate * time < enoughOutages
  const rare = kinds.filter(isRare).map(({ label, rate, unavailability, failover: unknown }): RareKind => {
    const share = unavailability + (unknown ? rate * failover : 0)
    return { label, rate, expected: rate * time, unavailability: share }
  })
  rare.sort((a, b) => b.unavailability - a.unavailability)
  return {
    kinds: rare,
    unavailability: Math.min(
      1,
      rare.reduce((sum, kind) => sum + kind.unavailability, 0),
    ),
    common: kinds.filter(kind => !isRare(kind)),
  }
}

/**
 * The trials without the downtime of rare kinds. An outage keeps the downtime that is charged to a common kind, if all
 * parts of that kind contributed to it. Outages without a record are short and many, and stay as they are.
 */
export function withoutRare(plan: Plan, summaries: readonly ServiceSummary[], { common }: Rare): Downtimes[] {
  const lengthOf = commonLengths(plan, common)
  const few = summaries.length < manyTrials
  return summaries.map(summary => {
    let { downtime, outages } = summary
    const records: OutageRecord[] = []
    for (const record of summary.records) {
      const length = lengthOf(record)
      downtime -= record.length - length
      if (length === 0) outages--
      else if (few) records.push({ ...record, length })
    }
    return { measured: summary.measured, downtime, outages, records }
  })
}

/** Returns the part of an outage's length that is due to common kinds. */
export function commonLengths(plan: Plan, common: readonly OutageKind[]): (record: OutageRecord) => number {
  const kinds = outageKindsOf(plan)
  const partOf = plan.causes.map(({ id }) => kinds.partKind(id))
  const alone = new Set(common.flatMap(({ parts }) => (parts.length === 1 ? parts : [])))
  return record => {
    const plain = record.charges.every(({ cause }) => alone.has(partOf[cause] ?? -1))
    return plain ? record.length : commonTime(record, common, partOf)
  }
}

function commonTime(
  { charges, length }: OutageRecord,
  common: readonly OutageKind[],
  partOf: readonly (number | undefined)[],
): number {
  // No repair was under way, so it was a failover or another outage without a formula.
  if (charges.every(({ phase }) => phase !== 'repair')) return length
  const parts = new Set(charges.map(({ cause }) => partOf[cause]))
  const own = new Set(common.flatMap(kind => (kind.parts.every(part => parts.has(part)) ? kind.parts : [])))
  return charges.reduce((sum, { cause, downtime }) => {
    const part = partOf[cause]
    return part === undefined || own.has(part) ? sum + downtime : sum
  }, 0)
}

/**
 * The interval with rare kinds. Its upper end is at least `rest` plus their unavailability by formula.
 *
 * @param rest the upper end without the downtime of rare kinds
 */
export function withRare(estimate: Estimate, rest: number, { unavailability }: Rare): Estimate {
  const high = Math.min(1, rest + unavailability)
  if (unavailability === 0 || high <= estimate.high) return estimate
  return { ...estimate, high, method: `${estimate.method}; the upper end with outages too rare to be seen` }
}
