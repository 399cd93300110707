/** The jobs that waited for a crew or for a spare, over all trials. Times are in microseconds. */
export interface QueueResult {
  /** The name of the crew, or of the group of nodes that has the spares. */
  readonly id: string
  /** The number of people, or of spares while none is on order. */
  readonly count: number
  /** Number of jobs that became ready. */
  readonly jobs: number
  /** Those of them that found no person free and on duty, or no spare. */
  readonly delayed: number
  /** Mean wait of all jobs. For a crew it ends when a person has arrived, so it contains the response. */
  readonly meanWait: number
  /** The longest wait. One that was open at the end of its trial counts with its length so far. */
  readonly longestWait: number
  /** The most jobs that were without a person or a spare at the same time. */
  readonly longestQueue: number
}

export interface CrewResult extends QueueResult {
  /** Its hours as the scenario has them; absent for always. */
  readonly hours?: string
  /** The time for which its people were occupied, as a share of their hours. Overtime can raise it above 1. */
  readonly load: number
}

export interface SparesResult extends QueueResult {
  /** Share of time without a spare in stock. */
  readonly empty: number
}
