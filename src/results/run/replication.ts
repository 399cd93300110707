import type { Interval as Estimate, QuantileTable } from '../../base/statistics/index.js'

/** What happened to the data of a service. Counts are sums over all trials, and need not be whole. */
export interface ReplicationResult {
  /** Present if every request was simulated. Otherwise the counts follow from the rates of writes and reads. */
  readonly counted?: true
  /** Writes that were acknowledged. */
  readonly acknowledged: number
  /** Acknowledged writes that are gone. */
  readonly lost: number
  /** Lost writes in a year; null without a rate of writes. */
  readonly lostWrites: Estimate | null
  /** Why no write can be lost; absent if one can. */
  readonly guarantee?: string
  /** The RPO: the time whose writes each failover lost, zeros included. Null without a failover. */
  readonly rpo: QuantileTable | null
  /** The failovers by their RPO, ascending. The first bin has those that lost nothing. Empty without a failover. */
  readonly bins: readonly LossBin[]
  /** The causes of losses, largest first. */
  readonly causes: readonly LossCause[]
  /** The failover that lost most; null if none lost anything. */
  readonly worst: WorstLoss | null
  /** Keys in conflict in a year; absent with a primary, and without a rate of writes. */
  readonly conflicts?: Estimate
  /** The workloads whose reads were answered. */
  readonly reads: readonly StaleReads[]
  /** The mean time for which an acknowledged write waited for replicas, stalls included; null without writes. */
  readonly meanWait: number | null
  /** Present if every read asks a copy that has acknowledged the last write. */
  readonly quorumsOverlap?: true
  /** Present if there is no primary, and the clocks that order the writes may differ. */
  readonly clocksDiffer?: true
  /** Present if writes wait for a silent replica until a fall-back. */
  readonly mayFallBack?: true
  /** Fall-backs that began. */
  readonly fallBacks: number
  /** Time in which writes were acknowledged with fewer copies than `acks`. */
  readonly fallenBack: number
  /** The part of that time with a single copy. */
  readonly asynchronous: number
}

export interface LossBin {
  /** Upper end of the RPO. The lower end is that of the bin before. */
  readonly to: number
  /** Number of failovers. */
  readonly failovers: number
}

export interface LossCause {
  /** As in the causes of downtime. */
  readonly id: string
  /** Its name for people. */
  readonly label: string
  /** The writes that it lost. */
  readonly writes: number
  /** The time whose writes its failovers lost. */
  readonly window: number
}

export interface WorstLoss {
  /** Number of the trial. */
  readonly trial: number
  /** Time of the loss, from the start of measuring. */
  readonly at: number
  /** The time whose writes were lost. */
  readonly window: number
  /** The writes that were lost. */
  readonly writes: number
  /** Number of the outage that the loss ended, for `nines trace --outage`; null if there is none. */
  readonly outage: number | null
}

export interface StaleReads {
  /** Id of the workload. */
  readonly workload: string
  /** Reads that were answered. */
  readonly answered: number
  /** Those that missed an acknowledged write. */
  readonly stale: number
  /** The share of stale reads. */
  readonly share: Estimate
}

/** What a variant did to the data of a service. */
export interface ComparedData {
  /** Id of the main service, or else of the first with `replication`. */
  readonly service: string
  /** Length of a trial. */
  readonly horizon: number
  /** Lost writes in a year; null without a rate of writes, and if too little was seen. */
  readonly lostWrites: Estimate | null
  /** The time whose writes each failover lost, zeros included; null if no trial had a failover. */
  readonly rpo: QuantileTable | null
  /** Why no write can be lost; absent if one can. */
  readonly guarantee?: string
}
