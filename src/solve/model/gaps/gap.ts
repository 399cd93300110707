import {
  isAboutData,
  isOfWorkload,
  type MetricBounds,
  type MetricFamily,
  type ScenarioEdit,
} from '../../../results/index.js'
import { dataSubjectOf, linesToWrite, type Measure, type Scenario } from '../../../scenario/index.js'

/**
 * Something that the figures of a service leave out, and that could make the real system worse: a fact that the model
 * lacks, or a value that the file does not state. It changes no figure, but no target passes that it could miss.
 */
export interface Gap {
  /** It is equal for the same gap in two variants of a file. */
  readonly id: string
  /** Null if it may lie in any service. */
  readonly service: number | null
  /** The metrics that it can change. */
  readonly families: readonly MetricFamily[]
  /** Present if it changes only the metrics of workloads among them. */
  readonly ofRequests?: true
  /** Present if it fails requests while their service is up. That has no price. */
  readonly isNoDowntime?: true
  /** What is left out, and what to write. Together they are one sentence. */
  readonly why: string
  readonly remedy?: string
  /** The largest share of the time or of the requests that it can fail. Without this, `waits` and `worst` it has no bound. */
  readonly share?: number
  readonly waits?: Waits
  /** Present if the waits are a step of a recovery, whose length the file could state. */
  readonly step?: true
  /**
   * Edits that end the gap with the manual's starting value, or with its worst case. A target passes if it holds for the
   * file with these edits. With several sets, it must hold with each.
   */
  readonly tries?: readonly (readonly ScenarioEdit[])[]
  /** The bounds by formula of the file with those edits, in the unit of the metric. */
  readonly worst?: MetricBounds
  /** The bound for a target that needs only these services. A failover of any other costs it nothing. */
  readonly boundFor?: (needed: ReadonlySet<number>) => Pick<Gap, 'waits'>
}

/** Outages that the figures lack, or times that they lack at the end of their outages. */
export interface Waits {
  /** In a microsecond. */
  readonly rate: number
  readonly mean: number
  readonly longest: number
  /** True if each only makes an outage longer. */
  readonly lengthens: boolean
  /** Present if the rate is that of all hours, and they may all come in the hours of a service or at the peak of a load. */
  readonly mayKeepHours?: true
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

export const sentenceOf = ({ why, remedy }: Pick<Gap, 'why' | 'remedy'>): string =>
  remedy === undefined ? why : `${why}; ${remedy}`

export const asNoDowntime = (gap: Gap): Gap => ({ ...gap, isNoDowntime: true })

/** The remedy of a value that is not stated, and the same lines as its starting value. */
export const statedBy = (
  scenario: Scenario,
  lines: readonly ScenarioEdit[],
  rest = 'with your own value',
): Pick<Gap, 'remedy' | 'tries'> => ({ remedy: `${linesToWrite(scenario, ...lines)}, ${rest}`, tries: [lines] })

/** The service that a metric is about; null for a node, a domain or a detector. */
export function serviceMeasured(scenario: Scenario, measure: Measure): number | null {
  if (isAboutData(measure)) return dataSubjectOf(scenario, measure)!.service
  const workload = isOfWorkload(measure) ? scenario.workloads.find(({ id }) => id === measure.subject) : undefined
  const s = workload?.service ?? scenario.services.findIndex(({ id }) => id === measure.subject)
  return s < 0 ? null : s
}
