import type { AnyProtocol } from '../../../algorithms/protocols/index.js'
import { sum } from '../../../base/numerics/index.js'
import { comparePaired, poissonRateBound, ratioInterval } from '../../../base/statistics/index.js'
import { yearLength } from '../../../base/units/index.js'
import type { BugCost, Estimate, MeasuredCost, UnknownCost, YearlyCost } from '../../../results/index.js'
import {
  controllersOf,
  hasLeader,
  isProtocol,
  keepsLog,
  repairLoadsOf,
  type Scenario,
} from '../../../scenario/index.js'
import { causes, enoughOutages } from '../unseen/index.js'
import type { CostTrial } from './cost-trials.js'
import type { ObservedProtocol } from './observed.js'
import { pairedSample, type Sample } from './paired-sample.js'
import { isolated, writeRateOf } from './setting.js'

export interface BugCostOptions {
  /** The faulty protocol. It runs with the configuration and the traits of the service. */
  readonly protocol: AnyProtocol
  /** The correct protocol, where it is known. */
  readonly reference?: AnyProtocol
  /** Multiplies the number of simulated events; 1 by default. */
  readonly effort?: number
}

const eventsPerEffort = 700_000
const level = 0.95
/** Fewer random faults say too little about a year. */
const fewestFaults = 10

/**
 * Estimates what a faulty protocol costs in a year under the failures of a scenario. The result depends only on the
 * arguments. docs/protocols/check.md states the limits.
 *
 * @throws RangeError if the service runs no protocol, or the effort is not a positive number
 */
export function bugCost(written: Scenario, service: number, options: BugCostOptions): BugCost {
  const { protocol, reference, effort = 1 } = options
  const subject = written.services[service]
  if (subject === undefined || !isProtocol(subject.redundancy))
    throw new RangeError(`service ${subject?.id ?? service} runs no protocol`)
  if (!(effort > 0 && Number.isFinite(effort))) throw new RangeError(`effort must be a positive number, not ${effort}`)
  const [controller] = controllersOf(written)
  if (controller !== undefined) return { kind: 'unsupported', reason: controller }
  if (repairLoadsOf(written).length > 0) return { kind: 'unsupported', reason: 'repairs wait for crews or spares' }
  const scenario = isolated(written, service)
  const scheduled =
    scenario.faults.some(({ when }) => when.kind === 'at') ||
    (scenario.operations?.length ?? 0) > 0 ||
    scenario.restarts !== undefined
  const protocols = (reference === undefined ? [protocol] : [protocol, reference]) as ObservedProtocol[]
  const load = writeRateOf(written, service)
  const rate = keepsLog(subject) ? load.rate : 0
  const sample = pairedSample({ scenario, service, protocols, rate, mayShorten: !scheduled }, effort * eventsPerEffort)
  if (sample.kind !== 'sample') return sample
  const refusal = refusalOf(sample, scheduled)
  if (refusal !== null) return refusal

  const [faulty, correct] = sample.trials
  const year = yearLength(scenario.calendar)
  const checked = sum(faulty.map(t => t.checked))
  const unwritten = load.rate > 0 && sample.design.rate === 0 ? 'no-log' : 'no-writes'
  return {
    kind: 'measured',
    ...basisOf(sample),
    shortened: sample.design.scenario.horizon < scenario.horizon,
    scheduled,
    downtime: withRareOutages(yearly(faulty, 'downtime', year), sample, year),
    twoAtOnce: hasLeader(subject) && protocol.leaders !== 'several' ? yearly(faulty, 'dual', year) : null,
    writes: checked === 0 ? unwritten : { ...load, checked, lost: yearly(faulty, 'lost', year) },
    reference:
      correct === undefined
        ? null
        : {
            addedDowntime: addedDowntime(correct, faulty, year),
            twoAtOnce: yearly(correct, 'dual', year),
            lostWrites: yearly(correct, 'lost', year),
          },
  }
}

/** Why figures from these trials would mislead, or null. */
function refusalOf({ runner, design, trials: [trials] }: Sample, scheduled: boolean): UnknownCost | null {
  if (!trials.some(t => t.served)) return { kind: 'never-serves' }
  if (runner.sources.length === 0)
    return trials.some(t => t.downtime + t.dual + t.lost > 0) ? null : { kind: 'no-faults' }
  const faults = sum(trials.map(t => t.struck.length))
  if (faults >= (scheduled ? 1 : fewestFaults)) return null
  // A service that can leap had too many events because it did not settle.
  if (design.pilot !== undefined && runner.noLeap === '') return design.pilot
  return { kind: 'few-faults', faults, simulated: sum(trials.map(t => t.measured)), noLeap: runner.noLeap }
}

type Basis = Pick<MeasuredCost, 'trials' | 'horizon' | 'faults' | 'unseen' | 'unrecovered'>

function basisOf({ runner: { plan, sources }, trials: [trials] }: Sample): Basis {
  const struck = trials.flatMap(t => t.struck)
  return {
    trials: trials.length,
    horizon: plan.scenario.horizon,
    faults: struck.length,
    unseen: sources.filter(source => !struck.includes(source)).map(source => plan.sources[source].label),
    unrecovered: trials.filter(t => t.unrecovered).length,
  }
}

function yearly(trials: readonly CostTrial[], what: 'downtime' | 'dual' | 'lost', year: number): YearlyCost {
  const shares = trials.map(t => ({ numerator: t[what], denominator: t.measured / year }))
  const found = ratioInterval(shares, level)
  if (found === null)
    return { seen: false, mostIncidents: poissonRateBound(0, sum(shares.map(share => share.denominator)), level) }
  const most = what === 'lost' ? Infinity : Math.max(year, found.value)
  return { seen: true, perYear: { ...found, high: Math.min(most, found.high) } }
}

/** Trials this few rarely lose a quorum, though that may cause most of the downtime. Formulas raise the upper end. */
function withRareOutages(cost: YearlyCost, { runner, design, trials: [trials] }: Sample, year: number): YearlyCost {
  if (!cost.seen) return cost
  const simulated = trials.length * design.scenario.horizon
  const kinds = causes.outages(runner.plan, design.service).filter(({ cutOff }) => !cutOff)
  const rare = sum(kinds.filter(({ rate }) => rate * simulated < enoughOutages).map(kind => kind.share))
  const { high } = cost.perYear
  return { seen: true, perYear: { ...cost.perYear, high: Math.max(high, Math.min(year, high + rare * year)) } }
}

function addedDowntime(correct: readonly CostTrial[], faulty: readonly CostTrial[], year: number): Estimate | null {
  if (faulty.every((t, i) => t.downtime === correct[i].downtime)) return null
  const { value, low, high, method } = comparePaired(correct, faulty, level).difference
  return { value: value * year, low: Math.max(-1, low) * year, high: Math.min(1, high) * year, level, method }
}
