import { sum } from '../../../base/numerics/index.js'
import { halfWidth } from '../../../base/statistics/index.js'
import type {
  SampledConfiguration,
  SampledService,
  SampledTrafficResult,
  SampledTransient,
  SampledWorkload,
} from '../../../results/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import { shareOfRequests } from './draws.js'
import type { AnyStratum, SampleError, StratumError } from './errors.js'
import { errorInSample, spreadBetweenTrials } from './estimate.js'
import type { TrafficSample } from './strata.js'
import { type ChangeStratum, StateStratum } from './stratum.js'

/** Maximum number of states and changes listed for each service. */
const MOST_LISTED = 20

/** How the request figures of a study were obtained. */
export function sampledResult(sample: TrafficSample, trials: readonly TrialSummary[]): SampledTrafficResult {
  const { strata, simulated, fine } = sample
  const { traffic, workloads } = strata.plan.scenario
  const { clients } = strata
  const changes = [...strata.changes.values()]
  return {
    obtained: 'sampled',
    precision: traffic!.precision,
    floor: traffic!.floor,
    simulated,
    represented: sum(trials.flatMap(trial => clients.map(w => trial.workloads[w].requests))),
    fine,
    services: [...new Set(clients.map(w => workloads[w].service))]
      .sort((a, b) => a - b)
      .map(s => describeService(sample, s)),
    workloads: clients.map(w => describeWorkload(sample, w)),
    windows: {
      steady: sum(strata.states.map(({ draws, settling }) => draws.length + Number(settling !== null))),
      changes: sum(changes.map(({ count }) => count)),
      simulatedChanges: sum(changes.map(({ draws, count }) => Math.min(count, draws.length))),
    },
  }
}

const isOfState = ({ stratum }: StratumError): boolean => stratum instanceof StateStratum

/** Shrinks the failures of some strata as `weighTrials` does, where those of all exceed the requests that were sent. */
function withinSent(sample: TrafficSample, w: number, parts: readonly StratumError[]): StratumError[] {
  const sent = sample.strata.sent[sample.strata.clients.indexOf(w)]
  const { failed } = errorInSample(sample, { workload: w })
  return parts.map(part => (failed > sent ? { ...part, failed: (part.failed / failed) * sent } : part))
}

function describeWorkload(sample: TrafficSample, w: number): SampledWorkload {
  const error = errorInSample(sample, { workload: w })
  const ofStates = error.parts.filter(isOfState)
  const ofChanges = error.parts.filter(one => !isOfState(one))
  const trials = spreadBetweenTrials(sample.strata, error).variance * error.failed * error.failed
  const shareIn = (variance: number): number => variance / (trials + error.variance || 1)
  return {
    id: sample.strata.plan.scenario.workloads[w].id,
    settled: sum(withinSent(sample, w, ofStates).map(({ failed }) => failed)),
    changes: sum(withinSent(sample, w, ofChanges).map(({ failed }) => failed)),
    variance: {
      trials: shareIn(trials),
      settled: shareIn(sum(ofStates.map(({ variance }) => variance))),
      changes: shareIn(sum(ofChanges.map(({ variance }) => variance))),
    },
    ...(hasRoughErrors(sample, error) && { hasRoughErrors: true }),
  }
}

/** A count of 64 has the 95% interval ±25%. */
const ENOUGH_ERRORS = 64
/** Reports print a smaller share of the failures as `<1%`. */
const LEAST_SHARE = 0.01

/** With `errors: 0.01%`, a sample of 20,000 requests has two on average, and often none. */
function hasRoughErrors(sample: TrafficSample, { failed, requests }: SampleError): boolean {
  return sample.strata.plan.scenario.services
    .map(({ errors = [] }) => Math.max(0, ...errors))
    .some(share => share * requests > LEAST_SHARE * failed && share * sample.simulated < ENOUGH_ERRORS)
}

/** The figures of one stratum for the clients of a service. */
interface Figures {
  readonly rates: readonly number[]
  readonly errors: readonly StratumError[]
  readonly failed: number
}

function describeService(sample: TrafficSample, s: number): SampledService {
  const { strata } = sample
  const { scenario, sampling } = strata.plan
  const { clients } = strata
  const isOwn = (_: unknown, i: number): boolean => scenario.workloads[clients[i]].service === s
  const byWorkload = clients
    .filter(isOwn)
    .map(
      w => new Map(withinSent(sample, w, errorInSample(sample, { workload: w }).parts).map(one => [one.stratum, one])),
    )
  const figuresFor = (stratum: AnyStratum): Figures => {
    const errors = byWorkload.flatMap(all => all.get(stratum) ?? [])
    return { rates: stratum.rates.filter(isOwn), errors, failed: sum(errors.map(({ failed }) => failed)) }
  }
  const states = strata.states.filter(({ draws, settling }) => draws.length > 0 || settling?.leadIn === Infinity)
  const changes = [...strata.changes.values()]
  const rank = (one: SampledConfiguration): number => (one.unsettled === '' ? one.failed : Number.MAX_VALUE)
  return {
    id: scenario.services[s].id,
    quiet: sampling!.quiet,
    measures: states.length,
    classes: changes.length,
    changes: sum(changes.map(({ count }) => count)),
    configurations: states
      .map(state => describeState(sample, state, figuresFor(state)))
      .sort((a, b) => rank(b) - rank(a) || b.time - a.time)
      .slice(0, MOST_LISTED),
    transients: changes
      .filter(({ draws }) => draws.length > 0)
      .map(change => describeChange(change, figuresFor(change)))
      .sort((a, b) => b.failed - a.failed)
      .slice(0, MOST_LISTED),
  }
}

function describeState(
  { strata }: TrafficSample,
  state: StateStratum,
  { rates, errors, failed }: Figures,
): SampledConfiguration {
  const { precision, floor } = strata.plan.scenario.traffic!
  const requests = sum(errors.map(one => one.requests))
  const spread = { variance: sum(errors.map(one => one.variance)), dof: Math.max(1, state.draws.length - 1) }
  return {
    label: state.label,
    rates,
    time: state.time / (strata.courses.length * strata.plan.scenario.horizon),
    share: failed / (requests || 1),
    failed,
    simulated: state.settling!.simulated + sum(state.draws.map(({ counted }) => counted.simulated)),
    precise:
      halfWidth(spread, 0.95) <=
      Math.max(precision * failed, (floor * requests) / (shareOfRequests(strata, state) || 1)),
    unsettled: state.settling!.leadIn === Infinity ? 'ever more requests are under way' : '',
  }
}

function describeChange({ label, count, draws }: ChangeStratum, { rates, failed }: Figures): SampledTransient {
  const ends = draws.flatMap(({ counted }) => counted.unrecovered ?? [])
  const cut = ends.filter(({ isCut }) => isCut).length
  return {
    label,
    rates,
    changes: count,
    simulations: draws.length,
    each: failed / count,
    failed,
    stayed: ends.length,
    cut,
  }
}
