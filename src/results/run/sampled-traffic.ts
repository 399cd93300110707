import { z } from 'zod'

/** How the request figures of a run were obtained when requests were sampled. Durations are in microseconds. */
export interface SampledTrafficResult {
  /** Always `sampled`. */
  readonly obtained: 'sampled'
  /** Requested relative half-width of the failed share. */
  readonly precision: number
  /** Absolute half-width at which sampling stops. */
  readonly floor: number
  /** Number of simulated requests. */
  readonly simulated: number
  /** Number of requests that the simulated ones represent, over all trials. */
  readonly represented: number
  /** Whether the sample has the requested precision. */
  readonly fine: boolean
  /** Figures by target service. */
  readonly services: readonly SampledService[]
  /** Sources of the failures of each workload. */
  readonly workloads: readonly SampledWorkload[]
  /** Counts of the simulations. Results of versions up to 1.3 have either these or `services`. */
  readonly windows?: SampledWindows
}

/** Counts over all trials. */
export interface SampledWindows {
  /** Number of simulations in the time between changes, with those that find how a state settles. */
  readonly steady: number
  /** Number of changes. */
  readonly changes: number
  /** Number of changes that were simulated with requests. */
  readonly simulatedChanges: number
}

export interface SampledService {
  /** Id in the file. */
  readonly id: string
  /** The time after which a change has no further effect, unless queues remain. */
  readonly quiet: number
  /** Number of simulated states of the cluster, each under one level of the load. */
  readonly measures: number
  /** Number of kinds of changes. */
  readonly classes: number
  /** Number of changes over all trials. */
  readonly changes: number
  /** The states with the most failures, and those that do not settle. */
  readonly configurations: readonly SampledConfiguration[]
  /** Failures after changes, most failures first. */
  readonly transients: readonly SampledTransient[]
}

export interface SampledConfiguration {
  /** What is down or slow in the state. */
  readonly label: string
  /** Requests per second of each workload that calls the service. */
  readonly rates: readonly number[]
  /** Share of all measured time that the cluster was in this state. */
  readonly time: number
  /** Share of requests that fail, over all workloads. */
  readonly share: number
  /** Failures over all trials. */
  readonly failed: number
  /** Number of requests simulated for the state. */
  readonly simulated: number
  /** Whether the share reaches the requested precision. */
  readonly precise: boolean
  /** Why the state does not settle and was simulated from its start, or empty. */
  readonly unsettled: string
}

export interface SampledTransient {
  /** What changed. */
  readonly label: string
  /** Requests per second of each workload that calls the service. */
  readonly rates: readonly number[]
  /** Number of changes of this kind, over all trials. */
  readonly changes: number
  /** Number of simulations of such a change. */
  readonly simulations: number
  /** Mean number of failures in a simulation. */
  readonly each: number
  /** Failures over all trials. */
  readonly failed: number
  /** Simulations that did not settle before the next change or the end. */
  readonly stayed: number
  /** Simulations that reached their limit of requests. The upper bound allows for all later requests to fail. */
  readonly cut: number
}

export interface SampledWorkload {
  /** Id in the file. */
  readonly id: string
  /** Failures in settled states, over all trials. */
  readonly settled: number
  /** Failures after changes, over all trials. */
  readonly changes: number
  /** Contributions to the variance of the failed share: trials, settled states, changes. They sum to 1. */
  readonly variance: { readonly trials: number; readonly settled: number; readonly changes: number }
  /** Present if the sample is too small to measure the failures that the `errors` of a service cause. */
  readonly hasRoughErrors?: true
}

const number = z.number()
const count = z.int().nonnegative()

export const sampledTrafficSchema = z.strictObject({
  obtained: z.literal('sampled'),
  precision: number,
  floor: number,
  simulated: count,
  represented: number,
  fine: z.boolean(),
  windows: z.strictObject({ steady: count, changes: count, simulatedChanges: count }).optional(),
  services: z.array(
    z.strictObject({
      id: z.string(),
      quiet: number,
      measures: count,
      classes: count,
      changes: count,
      configurations: z.array(
        z.strictObject({
          label: z.string(),
          rates: z.array(number),
          time: number,
          share: number,
          failed: number,
          simulated: count,
          precise: z.boolean(),
          unsettled: z.string(),
        }),
      ),
      transients: z.array(
        z.strictObject({
          label: z.string(),
          rates: z.array(number),
          changes: count,
          simulations: count,
          each: number,
          failed: number,
          stayed: count,
          cut: count,
        }),
      ),
    }),
  ),
  workloads: z.array(
    z.strictObject({
      id: z.string(),
      settled: number,
      changes: number,
      variance: z.strictObject({ trials: number, settled: number, changes: number }),
      hasRoughErrors: z.literal(true).optional(),
    }),
  ),
})
