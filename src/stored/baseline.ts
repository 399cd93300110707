import { type Baseline, INFINITE_LATENCY } from '../results/index.js'

type Metrics = Baseline['variants'][number]['metrics']

export const upgradeBaseline = (baseline: Baseline): Baseline => ({
  ...baseline,
  variants: baseline.variants.map(variant => ({ ...variant, metrics: withFailedRequests(variant.metrics) })),
})

/** Before version 0.8.0 a latency had only the answers. The failed requests come from their own metric, if that was stored too. */
function withFailedRequests(metrics: Metrics): Metrics {
  return metrics.map(stored => {
    const [, workload] = /^latency\((.*), (?:p[\d.]+|max)\)$/.exec(stored.metric) ?? []
    if (workload === undefined) return stored
    const failed = metrics.find(({ metric }) => metric === `request-availability(${workload})`)
    const observations = stored.observations.map((trial, t) =>
      trial.at(-2) === INFINITE_LATENCY ? trial : [...trial, INFINITE_LATENCY, failed?.observations[t]?.[0] ?? 0],
    )
    return { ...stored, observations }
  })
}
