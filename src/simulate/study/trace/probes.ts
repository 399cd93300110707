import type { Labels } from '../../../algorithms/alerts/index.js'

export interface SeriesMetric {
  readonly name: string
  readonly type: 'gauge' | 'counter' | 'unknown'
  readonly help: string
}

export interface RecordedSeries {
  readonly metric: SeriesMetric
  readonly labels: Labels
  /** The time of the first value from the start of measuring, and the time between values. */
  readonly first: number
  readonly interval: number
  /** Null where the series has no sample. */
  readonly values: (number | null)[]
}

/** A series, and how its present value is read. Reading does not change the trial. */
export interface Probe extends Pick<RecordedSeries, 'metric' | 'labels'> {
  read(time: number): number | null
}

/** Series that are read at the same times. */
export interface ProbeGroup extends Pick<RecordedSeries, 'first' | 'interval'> {
  readonly probes: readonly Probe[]
}
