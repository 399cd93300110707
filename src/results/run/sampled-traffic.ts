import { z } from 'zod'

/** How the request figures of a run were obtained when requests were sampled. Durations are in microseconds. */
export interface SampledTrafficResult {
  /** Always `sampled`. */
  readonly obtained: 'sampled'
  /** Requested relative half-width of the failed share in each configuration. */
  readonly precision: number
  /** Absolute half-width at which sampling stops. */
  readonly floor: number
  /** Number of simulated requests. */
  readonly simulated: number
  /** Number of requests that the simulated ones represent, over all trials. */
  readonly represented: number
  /** Whether the failures after changes reach the requested precision. */
  readonly fine: boolean
  /** Figures by target service. */
  readonly services: readonly SampledService[]
  /** Sources of the failures of each workload. */
  readonly workloads: readonly SampledWorkload[]
  /** Present if requests were simulated in windows within the trials. `services` is then empty. */
  readonly windows?: SampledWindows
}

/** Counts over all trials. */
export interface SampledWindows {
  /** Number of windows in the time between changes. */
  readonly steady: number
  /** Number of changes. */
  readonly changes: number
  /** Number of changes that were simulated with requests. */
  readonly simulatedChanges: number
}

export interface SampledService {
  /** Id in the file. */
  readonly id: string
  /** A configuration counts as settled after this much time without a change. */
  readonly quiet: number
  /** Number of measured configurations, each under one load. */
  readonly measures: number
  /** Number of classes of changes. */
  readonly classes: number
  /** Number of changes over all trials. */
  readonly changes: number
  /** The configurations with the most failures, and those that do not settle. */
  readonly configurations: readonly SampledConfiguration[]
  /** Failures after changes, most failures first. */
  readonly transients: readonly SampledTransient[]
}

export interface SampledConfiguration {
  /** What is down or slow in the configuration. */
  readonly label: string
  /** Requests per second of each workload that calls the service. */
  readonly rates: readonly number[]
  /** Share of all measured time in which the configuration was settled. */
  readonly time: number
  /** Share of requests that fail, over all workloads. */
  readonly share: number
  /** Failures over all trials. */
  readonly failed: number
  /** Number of requests simulated for the configuration. */
  readonly simulated: number
  /** Whether the share reaches the requested precision. */
  readonly precise: boolean
  /** Why the configuration does not settle and was simulated in full, or empty. */
  readonly unsettled: string
}

export interface SampledTransient {
  /** What changed. */
  readonly label: string
  /** Requests per second of each workload that calls the service. */
  readonly rates: readonly number[]
  /** Number of changes of this class, over all trials. */
  readonly changes: number
  /** Number of simulations of such a change. */
  readonly simulations: number
  /** Mean number of failures in a simulation. */
  readonly each: number
  /** Failures over all trials. */
  readonly failed: number
  /** Simulations that did not settle before the next change or the end. */
  readonly stayed: number
  /** Simulations that reached the limit of requests. Their last part was extrapolated to the rest of the time. */
  readonly cut: number
}

export interface SampledWorkload {
  /** Id in the file. */
  readonly id: string
  /** Failures in settled configurations, over all trials. */
  readonly settled: number
  /** Failures after changes, over all trials. */
  readonly changes: number
  /** Contributions to the variance of the failed share: trials, settled configurations, changes. They sum to 1. */
  readonly variance: { readonly trials: number; readonly settled: number; readonly changes: number }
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
    }),
  ),
})
