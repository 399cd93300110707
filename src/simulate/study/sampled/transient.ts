import type { Workload } from '../../../scenario/index.js'
import { bandKey, compile, type LoadBand, LoadProfile, startWorld, timingOf, type World } from '../../cluster/index.js'
import { KernelLimitError } from '../../kernel/index.js'
import type { ChangeRecord, WorkloadSummary } from '../../tallies/index.js'
import { WeightedTally } from '../../tallies/index.js'
import { hasPanicked } from './panics.js'
import { sampling, stationary } from './settled.js'
import { recordChange, recordsOf } from './slas/records.js'
import { type BaseScenario, staged } from './staged.js'
import { runInSteps, type Steps } from './steps.js'
import { joined, noRequests, takeTally } from './tallies.js'

/** A change as it happened in a trial, or several that followed each other before the service settled. */
export interface TransientTask {
  readonly kind: 'transient'
  readonly service: number
  /**
   * The settled configuration before it, then those that it went through; and the time of each after the first change.
   */
  readonly configurations: readonly string[]
  readonly offsets: readonly number[]
  /** Time of the first change, from the start of measuring. */
  readonly start: number
  /** Length from the first change to the next occurrence or the end of the trial. */
  readonly owned: number
  /** Length from the first change that must be simulated in any case: until the last change, or all. */
  readonly length: number
  /** The normal behaviour afterwards, by load. */
  readonly usual: readonly SettledBehaviour[]
  /** The name of its random streams. */
  readonly name: readonly (string | number)[]
}

/** The measured behaviour of a settled configuration under a load, by workload. */
export interface SettledBehaviour {
  readonly band: string
  readonly parts: readonly {
    readonly share: number
    readonly dispersion: number
    readonly open: number
    readonly openDeviation: number
  }[]
}

export interface TransientOutcome {
  readonly parts: readonly WorkloadSummary[]
  /** Simulated time after `length`, by load. */
  readonly settled: readonly { readonly band: string; readonly time: number }[]
  readonly simulated: number
  /** True if the limit of requests was reached. The last part was then extrapolated to the rest. */
  readonly cut: boolean
  /** Whether the behaviour was normal at the end. */
  readonly back: boolean
  /**
   * True if the behaviour never became normal in many comparisons. The service then stays in another state than its
   * settled configuration.
   */
  readonly stuck: boolean
  /** Whether Envoy was in panic. */
  readonly hadPanic?: boolean
  /** By workload; absent unless a target counts months or minutes. */
  readonly records?: readonly (ChangeRecord | null)[]
}

/**
 * Simulates what follows a change. The run begins in the settled configuration before it, and makes the changes at
 * their times. It ends when the behaviour is normal for the last configuration, after the balancer must have detected
 * it. If that never happens, the whole time is simulated.
 */
export function* simulateTransient(base: BaseScenario, seed: string, task: TransientTask): Steps<TransientOutcome> {
  const { service: s, start, owned, length } = task
  const { scenario } = base
  const load = new LoadProfile(scenario, s)
  const timing = timingOf(scenario, s)
  const before = timing.detect + timing.traffic
  const horizon = before + owned
  const workloads = load.workloads.map((w, i) =>
    loadAfterChange(scenario.workloads[w], load, i, { from: timing.detect, before, start, owned }),
  )
  const stages = task.configurations.map((configuration, i) => ({
    at: i === 0 ? 0 : before + task.offsets[i - 1],
    configuration,
  }))
  const plan = compile(staged(base, s, stages, { workloads, horizon }))
  const world = startWorld(plan, JSON.stringify([seed, 'sampled', 'transient', ...task.name]), 1)
  recordChange(scenario, world, before)
  const watch = new TransientRun(world, task, load)
  const most = sampling(scenario).requests
  const span = timing.afterChange
  let at = Math.min(owned, length + span)
  let cut = false
  let looks = 0
  try {
    yield* watch.begin(before)
    // In steps, so that the limit is checked.
    for (let step = span; step < at - span / 2 && !cut; step += span) {
      yield* watch.run(before + step)
      cut = watch.simulated >= most
    }
    while (!cut) {
      yield* watch.run(before + at - Math.min(at, span / 2))
      yield* watch.run(before + at)
      looks++
      if (at >= owned || watch.back(start + at)) break
      cut = watch.simulated >= most
      if (!cut) at = Math.min(owned, at + span)
    }
  } catch (error) {
    if (!(error instanceof KernelLimitError)) throw error
    cut = true
  }
  const outcome = watch.outcome(before, cut)
  return { ...outcome, stuck: !outcome.back && looks >= enoughLooks && length < owned, hadPanic: hasPanicked(world) }
}

/** After this many checks in a row have found the service not back to normal, chance is ruled out as the reason. */
const enoughLooks = 4

/** A world with the counts of each part of its time. */
class TransientRun {
  simulated = 0
  readonly #world: World
  readonly #task: TransientTask
  readonly #load: LoadProfile
  readonly #stretches: { readonly from: number; readonly to: number; readonly parts: WorkloadSummary[] }[] = []
  #at = 0

  constructor(world: World, task: TransientTask, load: LoadProfile) {
    this.#world = world
    this.#task = task
    this.#load = load
  }

  *begin(at: number): Steps {
    yield* runInSteps(this.#world, at - 1)
    for (const { tally } of this.#world.state.workloads) this.simulated += takeTally(tally).requests
    this.#at = at
  }

  *run(until: number): Steps {
    const to = Math.round(until)
    if (to <= this.#at) return
    yield* runInSteps(this.#world, to)
    const parts = this.#world.state.workloads.map(({ tally }) => takeTally(tally))
    for (const { requests } of parts) this.simulated += requests
    this.#stretches.push({ from: this.#at, to, parts })
    this.#at = to
  }

  /**
   * Whether the service behaved in the last stretch as it does when settled. With the settled share p and design effect
   * d, n requests have n p failures on average, with the variance n p (1 - p) d. The failures must lie within three
   * standard deviations of that mean, and the requests under way at most four above theirs. The added 1 and 3 leave
   * room for small counts, whose measured variance may be zero.
   */
  back(now: number): boolean {
    const usual = this.#usualAt(now)
    const last = this.#stretches[this.#stretches.length - 1]
    if (usual === undefined || last === undefined) return false
    return this.#world.state.workloads.every(({ open }, w) => {
      const { share, dispersion, open: mean, openDeviation } = usual.parts[w]
      const { requests, failed } = last.parts[w]
      const failureDeviation = Math.sqrt(requests * share * (1 - share) * dispersion + 1)
      return Math.abs(failed - requests * share) <= 3 * failureDeviation && open <= mean + 4 * openDeviation + 3
    })
  }

  #usualAt(now: number): SettledBehaviour | undefined {
    const key = bandKey(this.#load.at(now).rates)
    return this.#task.usual.find(({ band }) => band === key)
  }

  outcome(before: number, cut: boolean): Omit<TransientOutcome, 'stuck'> {
    const { start, owned, length } = this.#task
    const last = this.#stretches[this.#stretches.length - 1]
    const reached = this.#at - before
    const end = cut ? owned : Math.max(reached, Math.min(owned, length))
    const parts = this.#world.state.workloads.map((_, w) => {
      const all = joined(this.#stretches.map(stretch => stretch.parts[w]))
      if (!cut || last === undefined || reached >= owned) return all
      const times = (owned - reached) / (last.to - last.from)
      const rest = new WeightedTally()
      rest.add(all, 1)
      rest.add(last.parts[w], times)
      return rest.summary(all.requests + times * last.parts[w].requests)
    })
    const settled = new Map<string, number>()
    this.#load.walk(start + Math.min(length, end), start + end, (rates, from, to) => {
      const key = bandKey(rates)
      settled.set(key, (settled.get(key) ?? 0) + to - from)
    })
    return {
      parts: parts.length > 0 ? parts : [noRequests()],
      settled: [...settled].map(([band, time]) => ({ band, time })),
      simulated: this.simulated,
      cut,
      back: last !== undefined && this.back(start + reached),
      ...recordsOf(
        this.#world,
        reached,
        cut && last !== undefined ? { length: owned - reached, parts: last.parts } : null,
      ),
    }
  }
}

interface LoadAfterChange {
  readonly from: number
  readonly before: number
  readonly start: number
  readonly owned: number
}

/** Maximum number of steps of the load. After that it stays constant. */
const mostSteps = 10_000

/** The load from the change on. Before the change it has the value at that time. */
export function loadAfterChange(
  workload: Workload,
  load: LoadProfile,
  i: number,
  { from, before, start, owned }: LoadAfterChange,
): Workload {
  const first: LoadBand = load.at(start)
  const steady = stationary(workload, first.rates[i], from)
  if (workload.arrivals?.kind !== 'profile' || first.until >= start + owned) return steady
  const arrivals = steady.arrivals
  if (arrivals?.kind !== 'profile') return steady
  const pieces = [...arrivals.pieces]
  for (let at = first.until; at < start + owned && pieces.length < mostSteps; ) {
    const { rates, until } = load.at(at)
    pieces.push({ at: before + at - start, rate: rates[i], end: rates[i] })
    at = until
  }
  return { ...steady, arrivals: { ...arrivals, pieces } }
}
