/** The failovers of a service and of what it needs, with the distributions of their lengths. */
import { constant, type Distribution, mean, mixture, quantile, uniform } from '../../../base/distributions/index.js'
import { handOverOf, type Scenario, type Service, silenceUntilSuspicion } from '../../../scenario/index.js'
import { ASSUMED_FAILOVER_ERROR, type FailoverDowntime } from '../failover/failover.js'
import { lengthOf } from '../failover/member-failovers.js'
import type { Model } from '../model.js'
import { TotalLength } from './total-length.js'

/** Outages that come as a Poisson process. The rate is per microsecond. */
export interface Stream {
  readonly rate: number
  readonly length: TotalLength
}

/** The estimate, and streams that cause less and more downtime than the true one. */
export interface FailoverStream {
  readonly service: number
  readonly estimate: FailoverDowntime
  readonly usual: Stream
  readonly least: Stream
  readonly most: Stream
  /** Whether the distribution is known. Otherwise only its mean is. */
  readonly isKnown: boolean
}

/** @param withFailback whether a failover and the failback that it leads to are one outage */
export function failoverStreams(model: Model, services: readonly number[], withFailback: boolean): FailoverStream[] {
  return services.flatMap((service): FailoverStream[] => {
    const found = model.failover(service)
    if (found === null || 'why' in found) return []
    const { estimate } = found
    const own = model.scenario.services[service]
    const { warned, falseAlarms, length = 0 } = estimate.handOvers ?? {}
    const handOvers = (warned?.rate ?? 0) + (falseAlarms?.rate ?? 0)
    const back = constant(withFailback ? estimate.handBack : 0)
    const known = stepsOf(own, estimate)
    const streams = [streamOf(service, estimate.rate - handOvers, known, lengthOf(estimate), back, estimate)]
    const handOver = handOverOf(own)
    if (handOvers > 0) streams.push(streamOf(service, handOvers, handOver && [handOver], length, back, estimate))
    return streams
  })
}

/** A heuristic: if early returns cut off more of the time of failovers, no lower bound is claimed for the long ones. */
const MOSTLY_WHOLE = 0.9

/** The first order is trusted to a factor. It applies to the rate if the lengths are known, and else to the lengths. */
function streamOf(
  service: number,
  rate: number,
  steps: readonly Distribution[] | null,
  usual: number,
  back: Distribution,
  estimate: FailoverDowntime,
): FailoverStream {
  if (steps === null) {
    const of = (factor: number): Stream => ({
      rate,
      length: new TotalLength([constant(factor * (usual + mean(back)))]),
    })
    return {
      service,
      estimate,
      usual: of(1),
      least: of(1 / ASSUMED_FAILOVER_ERROR),
      most: of(ASSUMED_FAILOVER_ERROR),
      isKnown: false,
    }
  }
  const length = new TotalLength([...steps, back])
  // A primary that returns early ends some failovers, and those may be all the long ones.
  const whole = Math.min(1, estimate.unavailability / (rate * length.mean) || 1)
  const of = (factor: number): Stream => ({ rate: factor * rate, length })
  return {
    service,
    estimate,
    usual: of(whole),
    least: of(whole < MOSTLY_WHOLE ? 0 : whole / ASSUMED_FAILOVER_ERROR),
    most: of(ASSUMED_FAILOVER_ERROR),
    isKnown: true,
  }
}

/** Of a standby: the detection, the wait for a person, and the promotion. Null for other protocols. */
function stepsOf({ standby, redundancy, manual }: Service, estimate: FailoverDowntime): Distribution[] | null {
  const own = standby ?? (redundancy.kind === 'standby' ? { ...redundancy.config, monitor: redundancy.monitor } : null)
  if (own === null) return null
  const silence = silenceUntilSuspicion(own.monitor)
  const steps = [uniform(Math.max(0, silence - own.monitor.heartbeat), silence), own.promotion]
  if (own.clientsLearn !== undefined) steps.push(own.clientsLearn)
  if (manual === undefined) return steps
  const wait: Distribution = {
    kind: 'shifted',
    law: manual.time,
    by: Math.max(0, (estimate.manual?.length ?? 0) - mean(manual.time)),
  }
  const parts = [
    { weight: 1 - manual.fails, law: constant(0) },
    { weight: manual.fails, law: wait },
  ]
  return [...steps, manual.fails === 1 ? wait : mixture(parts)]
}

/** Whether a manual failover waits for its crew for a random time, of which its length has only the mean. */
export function waitsForCrew({ crews = [], services }: Scenario, s: number): boolean {
  const { hours, response } = crews[services[s].manual?.crew ?? -1] ?? {}
  return hours !== undefined || (response !== undefined && quantile(response, 0) < mean(response))
}
