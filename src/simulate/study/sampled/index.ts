/**
 * Estimates the requests of trials that ran without them, by stratified sampling.
 *
 * 1. `course.ts` divides the survey of each trial into changes and the time between them, and `strata.ts` sorts both by
 *    their kind and the level of the load.
 * 2. `settling.ts` finds for each state how long requests must arrive before they count.
 * 3. `draws.ts` picks windows and changes from all trials. `sample-tasks.ts` repeats their trials up to there, and
 *    `counting.ts` counts their requests. `allocation.ts` asks for more where the error is, until the goals of `goals.ts` are met.
 * 4. `weigh.ts` gives each trial its share of each stratum, and `estimate.ts` and `latency.ts` add the errors of `errors.ts`.
 *
 * For a comparison, `shared-strata.ts` finds what cancels between two designs, and `narrowing.ts` asks for further draws.
 */
export { withBalancerFigures } from './balancer-figures.js'
export { simulatedStrata } from './errors.js'
export { type ErrorSources, failuresBeyondShared, sampledUnavailability } from './estimate.js'
export { sampledLatency } from './latency.js'
export { findCollapses, sampleNotes } from './sample-notes.js'
export { leastEventsOf, type RunTasks, runSampleBatch, type SampleBatch, type SampleResult } from './sample-tasks.js'
export { sampleTraffic } from './sample-traffic.js'
export { sampledResult } from './sampled-result.js'
export { requestDigest, scaleShared } from './shared-strata.js'
export { sampleOfWorkload } from './slas/of-strata.js'
export { type SampledCounts, withSampledCounts } from './slas/sampled-counts.js'
export type { Steps } from './steps.js'
export type { Narrowing, TrafficSample } from './strata.js'
export type { StratumScales } from './stratum.js'
export { weighTrials } from './weigh.js'
export { changesInSample, statesInSample, workInSample } from './work-in-sample.js'
