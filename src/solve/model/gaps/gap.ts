import { isAboutData, isOfWorkload, type MetricFamily } from '../../../results/index.js'
import { dataSubjectOf, type Measure, type Scenario } from '../../../scenario/index.js'

/**
 * Something that the figures of a service leave out, and that could make the real system worse: a fact that the model
 * lacks, or a value that the file does not state. It changes no figure, but no target passes that it could miss.
 */
export interface Gap {
  /** It is equal for the same gap in two variants of a file. */
  readonly id: string
  /** The parts that lack a value, where the id leaves them out. */
  readonly of?: readonly string[]
  /** Null if it may lie in any service. */
  readonly service: number | null
  /** The metrics that it can change. */
  readonly families: readonly MetricFamily[]
  /** Present if it changes only the metrics of workloads among them. */
  readonly ofRequests?: true
  /** What is left out, and what to write. Together they are one sentence. */
  readonly why: string
  readonly remedy?: string
  /** The largest share of the time or of the requests that it can fail. Without this and `waits` it has no bound. */
  readonly share?: number
  readonly waits?: Waits
  /** Present if the waits are a step of a recovery, whose length the file could state. */
  readonly step?: true
  /** Present for a value that is not stated. It gives the scenario with the manual's starting value in its place. */
  readonly withStartingValue?: (scenario: Scenario) => Scenario
}

/** Outages that the figures lack, or times that they lack at the end of their outages. */
export interface Waits {
  /** In a microsecond. */
  readonly rate: number
  readonly mean: number
  readonly longest: number
  /** True if each only makes an outage longer. */
  readonly lengthens: boolean
}

export const OF_REQUESTS: readonly MetricFamily[] = ['requests', 'latency', 'minutes', 'periods']

export const OF_TIME: readonly MetricFamily[] = ['uptime', 'outages', 'first-outage', 'periods', 'minutes', 'partial']

export const OF_FAILURES: readonly MetricFamily[] = [...OF_TIME, 'requests', 'latency']

export const OF_SERVICES: readonly MetricFamily[] = [
  ...OF_FAILURES,
  'leader',
  'lost-data',
  'conflicts',
  'stale-reads',
  'durability',
  'balance',
]

export const sentenceOf = ({ why, remedy }: Gap): string => (remedy === undefined ? why : `${why}; ${remedy}`)

/** The service that a metric is about; null for a node, a domain or a detector. */
export function serviceMeasured(scenario: Scenario, measure: Measure): number | null {
  if (isAboutData(measure)) return dataSubjectOf(scenario, measure)!.service
  const workload = isOfWorkload(measure) ? scenario.workloads.find(({ id }) => id === measure.subject) : undefined
  const s = workload?.service ?? scenario.services.findIndex(({ id }) => id === measure.subject)
  return s < 0 ? null : s
}

/** A list with one entry replaced by a changed copy. */
export const withChange = <T>(all: readonly T[], i: number, change: Partial<T>): T[] =>
  all.with(i, { ...all[i], ...change })
