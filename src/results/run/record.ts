/** A record of real outages, placed among simulated periods of the same length. */
export interface RecordCheck {
  /** Id of the service whose record it is. */
  readonly service: string
  /** False if the number of outages or the downtime is outside the model's range, on either side. */
  readonly agrees: boolean
  /** The file of the record, as it was given. */
  readonly file: string
  /** The time that the record covers, in microseconds. */
  readonly length: number
  /** Number of simulated periods of that length. */
  readonly periods: number
  /** Simulated outages that are shorter than this are left out, in microseconds. */
  readonly shortest: number
  /** Present if the simulated periods leave maintenance out. */
  readonly unplanned?: true
  /** Present if the record and the periods count only the hours of the service. `length` is then the time within them. */
  readonly withinHours?: true
  /** The availability of the record. Absent in results of earlier versions. */
  readonly availability?: number
  /**
   * Whether the record itself met the service's targets on availability or downtime; null without one. Absent in results
   * of earlier versions.
   */
  readonly meets?: boolean | null
  /** Present if the record missed a target, and is worse than the middle of the file's ranges allows. The periods then have those values. */
  readonly atMiddle?: true
  /** The record's largest causes, each with its share of the downtime; absent if it names none. */
  readonly causes?: readonly { readonly name: string; readonly share: number }[]
  /** The number of separate outages. */
  readonly outages: RecordedFigure
  /** The sum of their lengths, in microseconds. */
  readonly downtime: RecordedFigure
}

/** A figure of a record, and the same figure in the simulated periods. */
export interface RecordedFigure {
  /** The figure of the record. */
  readonly observed: number
  /** At most 1.25% of the model's periods have less. */
  readonly low: number
  /** At most 1.25% of the model's periods have more. */
  readonly high: number
  /** The mean of the simulated periods. */
  readonly mean: number
  /** The cause that has the most of this figure in the simulated periods; null if none stands out. */
  readonly cause: string | null
  /** The width of each entry of `counts`. */
  readonly step: number
  /** The number of periods from 0 to below `step`, from there to below twice that, and so on. The last has all the rest. */
  readonly counts: readonly number[]
}

const isAbove = ({ observed, high }: RecordedFigure): boolean => observed > high

/** Whether reality was worse than the model allows. People leave outages out, so only that refutes a model. */
export const isWorseThanModel = ({ outages, downtime }: RecordCheck): boolean => isAbove(outages) || isAbove(downtime)
