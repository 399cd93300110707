import { emptyHistogram, type Histogram, mergeHistogram } from '../../base/statistics/index.js'
import { type ComparedVariant, type Note, withMetric } from '../../results/index.js'
import type { Plan } from '../cluster/index.js'
import { addWindows, byPeriod, probeNotes, unseenFailures, worstOutageIn } from '../study/index.js'
import type { SampleSummary, ServiceSummary, TrialSummary } from '../tallies/index.js'
import type { Evidence } from './evidence.js'
import { isRatioOfSums, type Observer, observerOf } from './observing.js'
import { outageEffects } from './outage-effects.js'
import type { VariantRun } from './variant-run.js'

/** Adds the trials of one variant to its evidence, and keeps what its result needs. The trials themselves are dropped. */
export class Tally {
  events = 0
  trials = 0
  /** The warnings about probes of the first trial that had any. */
  probeNotes: readonly Note[] = []
  readonly #plan: Plan
  readonly #observers: readonly (readonly [evidence: Evidence, observe: Observer, adds: boolean])[]
  /** Index of the main service, or -1. */
  readonly #main: number
  readonly #retrying: VariantRun['retrying']
  /** The evidence of the failed share, by workload. */
  readonly #failures: readonly (readonly [number, Evidence])[]
  readonly #samples: { readonly samples: SampleSummary[]; requests: number }[] = []
  /** By the id of a service with `replication`, the RPO of each failover. */
  readonly losses = new Map<string, number[]>()
  /** By the id of a service with `backup`, the RPO of its restores. */
  readonly restores = new Map<string, Histogram>()
  readonly #windows: number[] = []
  readonly #waits = { crew: 0, spare: 0, all: 0 }
  readonly #early = new Map<number, TrialSummary>()
  #worst = { trial: 0, start: 0, length: 0 }

  /** @param adds whether observations are added up to batches where the metric allows it */
  constructor({ measures, evidence, retrying }: VariantRun, plan: Plan, service: string | undefined, adds: boolean) {
    this.#plan = plan
    this.#retrying = retrying
    this.#main = plan.scenario.services.findIndex(({ id }) => id === service)
    this.#observers = measures.map(measure => [
      evidence(measure),
      observerOf(plan, measure),
      adds && isRatioOfSums(measure),
    ])
    this.#failures = withMetric(measures, 'request-availability').map(measure => [
      plan.scenario.workloads.findIndex(({ id }) => id === measure.subject),
      evidence(measure),
    ])
    for (const measure of measures) evidence(measure).effects = shown => outageEffects(plan, measure, shown)
  }

  /** Trials may arrive in any order. They are counted by number, so that no sum depends on the threads. */
  add(trial: TrialSummary, onCounted: (trial: TrialSummary) => void): void {
    this.#early.set(trial.trial, trial)
    for (let next = this.#early.get(this.trials + 1); next !== undefined; next = this.#early.get(this.trials + 1)) {
      this.#early.delete(++this.trials)
      this.events += next.events
      onCounted(next)
      for (const [evidence, observe, adds] of this.#observers) evidence.add(observe(next), adds)
      if (this.#plan.sampling !== null) this.#addSamples(next)
      if (this.#retrying.size > 0) this.#addRetrying(next)
      this.#addLosses(next)
      if (this.probeNotes.length === 0) this.probeNotes = probeNotes(this.#plan.scenario, [next])
      if (this.#main < 0) continue
      const { windows, longest } = next.services[this.#main]
      if (next.crews !== undefined) this.#addWaits(next.services[this.#main])
      addWindows(this.#windows, windows)
      if (longest !== null && longest.length > this.#worst.length)
        this.#worst = { trial: next.trial, start: longest.start, length: longest.length }
    }
  }

  /** The trials of a variant differ by their windows, but show nothing of failures that no window saw. */
  #addSamples({ workloads }: TrialSummary): void {
    for (const [w, evidence] of this.#failures) {
      const { sample, requests } = workloads[w]
      const seen = (this.#samples[w] ??= { samples: [], requests: 0 })
      if (sample !== undefined) seen.samples.push(sample)
      seen.requests += requests
      if (seen.requests > 0) evidence.error = unseenFailures(seen.samples, 0.95) / seen.requests
    }
  }

  #addLosses({ services }: TrialSummary): void {
    for (const [s, { id, replication }] of this.#plan.scenario.services.entries()) {
      const restored = services[s].durability?.restores?.windows
      if (restored) mergeHistogram(this.restores.get(id) ?? this.restores.set(id, emptyHistogram()).get(id)!, restored)
      if (replication === undefined) continue
      const windows = this.losses.get(id) ?? this.losses.set(id, []).get(id)!
      for (const { window } of services[s].replication?.losses ?? []) windows.push(window)
    }
  }

  #addRetrying({ workloads }: TrialSummary): void {
    for (const [w, { retrying }] of workloads.entries())
      if (retrying !== undefined) this.#retrying.get(this.#plan.scenario.workloads[w].id)?.push(retrying)
  }

  #addWaits({ charges }: ServiceSummary): void {
    for (const { phase, downtime } of charges) {
      this.#waits.all += downtime
      if (phase === 'crew' || phase === 'spare') this.#waits[phase] += downtime
    }
  }

  waiting(): Pick<ComparedVariant, 'waiting'> {
    const { crew, spare, all } = this.#waits
    return crew + spare === 0 ? {} : { waiting: { crew: crew / all, spare: spare / all } }
  }

  downtimeByMonth(): number[] {
    return this.#main < 0 ? [] : byPeriod(this.#plan, 'months')(this.#windows)
  }

  /** Runs the trial with the longest outage again. */
  worstOutage({ simulated }: VariantRun, seed: string): Pick<ComparedVariant, 'worstOutage'> {
    if (this.#worst.trial === 0) return {}
    return worstOutageIn(simulated, { ...this.#worst, seed, service: simulated.services[this.#main].id })
  }
}
