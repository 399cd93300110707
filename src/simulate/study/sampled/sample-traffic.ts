import { sum } from '../../../base/numerics/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import { allocate, meetsTarget, type PrecisionTarget, pilots, SampledClass } from './allocation.js'
import { Classes } from './classes.js'
import { ServiceTraffic } from './measures-of-traffic.js'
import { walk } from './paths.js'
import { type SettledMeasure, sampling } from './settled.js'
import { simulationsForMonths } from './slas/of-configurations.js'
import type { BaseScenario } from './staged.js'
import type { SampledTask, TaskResult } from './tasks.js'
import type { TransientOutcome } from './transient.js'

/** Runs tasks, several at a time, and returns their results in order. */
export type RunTasks = <T extends SampledTask>(tasks: readonly T[]) => Promise<TaskResult<T>[]>

/** The measurements of requests, before they are weighted by the trials. */
export interface TrafficSample {
  readonly services: readonly ServiceTraffic[]
  readonly classes: readonly SampledClass[]
  /** Settled time by measurement, for each trial and each service in `services`. */
  readonly settled: readonly (readonly ReadonlyMap<SettledMeasure, number>[])[]
  /** Number of simulated requests. */
  readonly simulated: number
  /** Whether changes have the requested precision. */
  readonly fine: boolean
}

const mostRounds = 16
/** Maximum number of requests for changes, as a multiple of that for one configuration. */
const budget = 20

/**
 * Simulates a sample of the requests that the trials would have had: in configurations after they have settled, and
 * after changes. If the behaviour after a change does not match the settled one, the configuration does not settle, and
 * the paths are computed again.
 */
export async function sampleTraffic(
  base: BaseScenario,
  seed: string,
  trials: readonly TrialSummary[],
  work: RunTasks,
): Promise<TrafficSample> {
  const { scenario, plan } = base
  const services = plan.exposed.map(s => new ServiceTraffic(base, s))
  const tasks = services.flatMap(service => service.needed(trials, scenario.horizon))
  for (const measure of await work(tasks)) services.find(one => one.service === measure.service)?.keep(measure)
  const done = new Map<string, TransientOutcome>()
  for (let round = 0; ; round++) {
    const found = new Classes(plan, seed)
    const settled = trials.map(trial => services.map(service => timesOf(trial, service, scenario.horizon, found)))
    const classes = found.sorted().map(of => new SampledClass(of, services.find(one => one.service === of.service)!))
    const byService = (): { own: SampledClass[]; targets: PrecisionTarget[] }[] =>
      services.map((service, place) => {
        const own = classes.filter(c => c.traffic === service)
        return { own, targets: targetsOf(base, service, own, settled, place) }
      })
    const wantedBy = (rule: typeof allocate): Map<SampledClass, number> =>
      new Map(byService().flatMap(({ own, targets }) => [...rule(own, targets)]))
    await extend(new Map(classes.map(c => [c, 1])), work, done)
    await extend(wantedBy(pilots), work, done)
    if (round < mostRounds && markUnsettled(classes)) continue
    for (let step = 0; step < mostRounds; step++) {
      const wanted = wantedBy(allocate)
      const spent = sum(classes.map(c => c.cost * c.outcomes.length))
      if (wanted.size === 0 || spent > budget * sampling(scenario).requests) break
      await extend(wanted, work, done)
    }
    const fine = byService().every(({ own, targets }) => targets.every(target => meetsTarget(own, target)))
    await extend(simulationsForMonths(base, classes), work, done)
    const measured = services.flatMap(({ measures }) => [...measures.values()].map(measure => measure.simulated))
    const simulated = sum([...measured, ...[...done.values()].map(outcome => outcome.simulated)])
    return { services, classes, settled, simulated, fine }
  }
}

/** Marks configurations to which changes do not return as not settled. Returns whether there were any. */
function markUnsettled(classes: readonly SampledClass[]): boolean {
  const before = classes.map(({ traffic }) => traffic.trusted)
  for (const { traffic, outcomes, last } of classes) {
    for (const { stuck, settled } of outcomes)
      if (stuck) for (const { band } of settled) traffic.markUnsettled(last, band)
  }
  return classes.some(({ traffic }, i) => traffic.trusted < before[i])
}

function timesOf(
  trial: TrialSummary,
  service: ServiceTraffic,
  horizon: number,
  classes: Classes,
): Map<SettledMeasure, number> {
  const exposure = trial.exposures?.find(one => one.service === service.service)
  const times = new Map<SettledMeasure, number>()
  if (exposure === undefined) return times
  const { load, symmetry, timing } = service
  const { occurrences, settled } = walk(trial.trial, exposure, {
    load,
    horizon,
    quiet: timing.quiet,
    settles: (configuration, band) => service.settles(configuration, band),
    alwaysSettles: configuration => service.alwaysSettles(configuration),
  })
  for (const occurrence of occurrences) classes.add(service.service, symmetry, load, occurrence)
  for (const { configuration, band, time } of settled) {
    const measure = service.measureOf(configuration, band)
    if (measure !== undefined) times.set(measure, (times.get(measure) ?? 0) + time)
  }
  return times
}

/** Runs only tasks without a result, because tasks are pure functions. */
async function extend(
  wanted: ReadonlyMap<SampledClass, number>,
  work: RunTasks,
  done: Map<string, TransientOutcome>,
): Promise<void> {
  const all = [...wanted].flatMap(([c, n]) => c.upTo(n).map(task => ({ c, task, key: JSON.stringify(task) })))
  const open = all.filter(({ key }) => !done.has(key))
  const outcomes = await work(open.map(({ task }) => task))
  for (const [i, { key }] of open.entries()) done.set(key, outcomes[i])
  for (const { c, key } of all) {
    const outcome = done.get(key)
    if (outcome !== undefined) c.outcomes.push(outcome)
  }
}

/**
 * The variance that changes may add to the failures of each workload. The requested half-width is `precision` times the
 * expected failures of all trials, or `floor` times their requests if that is more. Changes may use half of it, and a
 * 95 % half-width h corresponds to the variance (h / 1.96)².
 */
function targetsOf(
  { scenario }: BaseScenario,
  service: ServiceTraffic,
  classes: readonly SampledClass[],
  settled: TrafficSample['settled'],
  place: number,
): PrecisionTarget[] {
  const { precision, floor } = sampling(scenario)
  return service.load.workloads.map((_, part) => {
    let failed = 0
    for (const trial of settled) {
      for (const [measure, time] of trial[place])
        failed += (measure.parts[part].share * measure.rates[part] * time) / 1e6
    }
    for (const c of classes) failed += c.of.count * c.moments(part).mean
    let requests = 0
    service.load.walk(0, scenario.horizon, (rates, from, to) => (requests += (rates[part] * (to - from)) / 1e6))
    const halfWidth = Math.max(precision * failed, floor * requests * settled.length) / 2
    return { part, failed, variance: (halfWidth / 1.96) * (halfWidth / 1.96) }
  })
}
