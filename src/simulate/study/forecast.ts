import { sum } from '../../base/numerics/index.js'
import type { Forecast, Note } from '../../results/index.js'
import { leadService, type Scenario } from '../../scenario/index.js'
import type { OutageKind } from '../../solve/model/outage-kinds/index.js'
import { compile, type Plan, startWorld, stride, type World } from '../cluster/index.js'
import type { OutageRecord } from '../tallies/index.js'
import { watchedServices } from './estimates/objectives.js'
import { sideRunNotes } from './forecast-side-runs.js'
import { commonLengths } from './metrics/rare.js'
import { leftOutNote } from './result/notes.js'
import { overloadNotes } from './result/work-notes.js'
import { BusyFaults } from './run/busy-faults.js'
import { burstEvents, expectedEvents, refuseWatching } from './run/event-budget.js'
import { fidelityNotes, mayLeap } from './run/fidelity.js'
import { gainsBySampling } from './run/planned-work.js'
import type { StudyOptions } from './run/study-options.js'
import { withTrafficOfRun } from './run/too-large.js'
import { type Variation, vary } from './run/variation.js'
import { enoughOutages, outageKindsOf } from './unseen/index.js'
import { chooseFirstTrials } from './verdicts/first-trials.js'
import { neverFails } from './verdicts/precision.js'

export type ForecastOptions = Pick<StudyOptions, 'seed' | 'trials' | 'precision' | keyof Variation>

/** Events to simulate for a forecast. */
const probeEvents = 600_000
const probeTrials = 50
/**
 * Attributing downtime takes time in proportion to the sets of parts that are to blame. There may be thousands at each
 * event if half of a large fleet is down. This is the maximum number of sets, counted once every few events.
 */
const probeSets = 400_000
const countedEvery = 100
const fewSets = 20
/** With fewer outages their variance says little, so exponential times are assumed. */
const enoughForSpread = 10

/**
 * The expected cost and precision of a study, from a few shortened trials. There are at most fifty trials, no more than
 * the study has, with 600,000 events in total. If quiet time is leapt over, the first trial may have three million
 * events, because it may begin with a fault. If very many parts are down together, the simulation ends earlier.
 *
 * The half-width divided by the estimate is about 1.96 √((c_up² + c_down²) / outages), with the squared coefficients of
 * variation of the simulated up times and outages. Kinds of outages that are too rare to occur are taken from the
 * scenario. A heavy tail that did not show makes the real interval wider. The forecast does not contain the run time,
 * which depends on the machine.
 *
 * @throws KernelLimitError when a simulated trial exceeds the scenario's limit of events
 */
export function forecast(written: Scenario, asked: ForecastOptions): Forecast {
  const options = withTrafficOfRun(written, asked)
  const { scenario, leftOut } = vary(written, options)
  const plan = compile(scenario)
  refuseWatching(plan)
  const seed = options.seed ?? scenario.seed
  const precision = options.precision ?? scenario.precision
  const lead = leadService(scenario)
  const watched = watchedServices(scenario)
  const busy = new BusyFaults(plan)
  const looked = [...new Set(lead < 0 ? watched : [lead, ...watched])]
  const probe = look(plan, seed, options.trials ?? scenario.trials, looked, busy)
  const trials = options.trials ?? (precision === 0 ? chooseFirstTrials(plan, probe.first) : scenario.trials)
  const eventsPerTrial = probe.events * (plan.to / probe.time)
  const own = lead < 0 ? null : varianceOf(plan, probe, lead)
  const wanted = watched.filter(s => !neverFails(plan, s)).map(s => varianceOf(plan, probe, s).perTrial)
  const root = 1.96 / (precision > 0 ? precision : 1)
  const seen = own?.seen ?? 0
  return {
    trials,
    horizon: scenario.horizon,
    eventsPerTrial,
    outagesPerTrial: own?.outages ?? 0,
    events: eventsPerTrial * trials,
    relativeHalfWidth: own === null || own.perTrial === null ? null : 1.96 * Math.sqrt(own.perTrial / trials),
    leapt: plan.groups.length === 0 ? null : probe.leapt / probe.time,
    trialsForPrecision:
      precision === 0 || wanted.length === 0 || wanted.includes(null)
        ? null
        : Math.ceil(wanted.reduce<number>((most, each) => Math.max(most, each ?? 0), 0) * root * root),
    method: `from a look at ${probe.trials} of the trials (${probe.events} events), scaled up${probe.short ? ', outages by formula' : ''}; widths ${seen < enoughForSpread ? 'as for exponential times' : `from the ${seen} outages in it`}, those of rarer outages from the rates in the scenario`,
    notes: [
      ...overloadNotes(scenario),
      ...fidelityNotes(plan, trials),
      ...(busy.isSlow(trials, eventsPerTrial) ? busy.notes() : []),
      ...(leftOut.byItself || leftOut.isSampledUnasked ? leftOutNote(leftOut) : []),
      ...samplingNotes(scenario, eventsPerTrial * trials),
      ...(plan.sampling !== null ? [WITHOUT_SAMPLE] : []),
      ...sideRunNotes(plan, trials),
    ],
  }
}

const WITHOUT_SAMPLE: Note = {
  code: 'R465',
  severity: 'note',
  message: 'the forecast leaves out the sample of requests, which follows the trials and may take much longer',
}

/** So many events take some minutes. */
const manyEvents = 1e9

function samplingNotes(scenario: Scenario, events: number): Note[] {
  if (events < manyEvents || !gainsBySampling(scenario)) return []
  const message = 'every request is simulated; --traffic sampled takes a small part of the time'
  return [{ code: 'R464', severity: 'note', message }]
}

interface Variance {
  /** Estimated number of outages in a trial. */
  readonly outages: number
  /** Number of outages whose times were observed. */
  readonly seen: number
  /** Squared relative error of the unavailability from one trial; null if no outage is expected. */
  readonly perTrial: number | null
}

function varianceOf(plan: Plan, { measured, short, services }: Probe, s: number): Variance {
  const { horizon } = plan.scenario
  const { trials, count } = services.get(s)!
  const kinds = outageKindsOf(plan)
    .of(s)
    .filter(({ rate, unavailability }) => rate > 0 && unavailability > 0)
  const known = short ? sum(kinds.map(({ rate }) => rate)) * horizon : 0
  const outages = known > 0 ? known : measured > 0 ? count * (horizon / measured) : 0
  const all = sum(kinds.map(kind => kind.unavailability))
  const isRare = ({ rate }: OutageKind): boolean => rate * measured < enoughOutages
  const lengthOf = commonLengths(
    plan,
    kinds.filter(kind => !isRare(kind)),
  )
  // If the simulation often shows outages that formulas call rare, the formulas are wrong here, and the observed ones
  // count.
  const unexplained = trials.flat().filter(record => lengthOf(record) === 0).length
  const rare = unexplained < enoughOutages ? kinds.filter(isRare) : []
  const { ups, downs } = timesOf(trials, unexplained < enoughOutages ? lengthOf : ({ length }) => length)
  const seen = Math.min(ups.length, downs.length)
  const spread = seen < enoughForSpread ? 2 : squaredVariation(ups) + squaredVariation(downs)
  const common = all > 0 ? 1 - sum(rare.map(kind => kind.unavailability)) / all : 1
  const unseen = rare.map(
    ({ rate, unavailability }) => (2 * (unavailability / all) * (unavailability / all)) / (rate * horizon),
  )
  if (outages === 0) return { outages, seen, perTrial: unseen.length === 0 ? null : sum(unseen) }
  return { outages, seen, perTrial: (spread / outages) * common * common + sum(unseen) }
}

interface Probe {
  trials: number
  events: number
  /** The events that the first trial has, or would have at its end. */
  first: number
  /** Simulated time in microseconds, and the part of it after the warm-up. */
  time: number
  measured: number
  /** Time that was leapt over, averaged over the groups. */
  leapt: number
  /**
   * True if the simulation ended within the first trial, because many parts were down. Its outages are not typical, so
   * formulas are used instead.
   */
  short: boolean
  readonly services: ReadonlyMap<number, Outages>
}

interface Outages {
  /** Number of outages, including one that is still open. */
  count: number
  /** The outages that ended, by trial. */
  readonly trials: OutageRecord[][]
}

function look(plan: Plan, seed: string, trials: number, watched: readonly number[], busy: BusyFaults): Probe {
  const most = mayLeap(plan) ? burstEvents : probeEvents
  const services = new Map(watched.map(s => [s, { count: 0, trials: [] }]))
  const probe: Probe = { trials: 0, events: 0, first: 0, time: 0, measured: 0, leapt: 0, short: false, services }
  const enough = Math.min(trials, probeTrials)
  let sets = 0
  while (probe.trials < enough && probe.events < probeEvents && sets < probeSets) {
    probe.trials++
    const world = startWorld(plan, seed, probe.trials)
    const last = probe.trials === 1 ? most : probeEvents - probe.events
    let cut = true
    while (cut && world.sim.dispatched < last && sets < probeSets) {
      const events = Math.min(countedEvery, last - world.sim.dispatched)
      cut = world.run(plan.to, events) === 'events'
      sets += events * setsOf(world)
      if (world.sim.dispatched % stride === 0) busy.look(world)
    }
    probe.events += world.sim.dispatched
    if (probe.trials === 1) probe.first = expectedEvents(world)
    probe.short = cut && probe.trials === 1 && sets >= probeSets
    const end = cut ? world.now : plan.to
    probe.time += Math.max(1, end)
    probe.measured += Math.max(0, end - plan.from)
    // A group that has leapt is ahead of the others.
    for (const { leapt } of world.state.groups) probe.leapt += Math.min(leapt, end) / plan.groups.length
    for (const [s, outages] of services) count(world.state.services[s].ledger, outages)
  }
  return probe
}

/** The number of fault sets to blame for the open outages. A few are ignored, because they cost little. */
function setsOf({ state }: World): number {
  const sets = state.services.reduce((all, { charges }) => all + charges.length, 0)
  return sets > fewSets ? sets : 0
}

type Ledger = World['state']['services'][number]['ledger']

function count(ledger: Ledger, into: Outages): void {
  into.count += outagesOf(ledger)
  into.trials.push(ledger.records.filter(record => !record.censored).sort((a, b) => a.start - b.start))
}

/**
 * Lengths of the outages, and of the up times between two of them. Outages for which `lengthOf` returns 0 are left out.
 */
function timesOf(trials: readonly OutageRecord[][], lengthOf: (record: OutageRecord) => number) {
  const ups: number[] = []
  const downs: number[] = []
  for (const trial of trials) {
    let end = -1
    for (const record of trial) {
      const length = lengthOf(record)
      if (length === 0) continue
      downs.push(length)
      if (end >= 0) ups.push(record.start - end)
      end = record.start + record.length
    }
  }
  return { ups, downs }
}

/** A ledger is settled only when something changes. Until then an open outage shows only in its condition. */
const outagesOf = ({ outages, open, condition }: Ledger): number =>
  outages + (open === null && condition.up && condition.failing === undefined ? 0 : 1)

/** Variance divided by the squared mean. */
function squaredVariation(values: readonly number[]): number {
  const mean = sum(values) / values.length
  const variance = sum(values.map(value => (value - mean) * (value - mean))) / (values.length - 1)
  return mean > 0 ? variance / (mean * mean) : 1
}
