import { detectorFor } from '../../../algorithms/detectors/index.js'
import { protocolFor } from '../../../algorithms/protocols/index.js'
import { mean, survival } from '../../../base/laws/index.js'
import { pow } from '../../../base/numerics/index.js'
import { isProtocol, type Monitor, type Service } from '../../../scenario/index.js'
import type { FaultImpact } from './consequence.js'
import { linksOf } from './lateness.js'

/** Heartbeats, and the shortest silence after which their receiver acts. */
export interface SilenceLimit {
  readonly period: number
  readonly least: number
}

export function patienceOf({ heartbeat, detector }: Monitor): SilenceLimit {
  const { memory, silence } = detectorFor(detector)
  // The tolerance of an accrual detector depends on earlier heartbeats. It may act on the first one that is late.
  return { period: heartbeat, least: memory(detector) > 0 ? heartbeat : silence(detector, heartbeat) }
}

/** Null if the protocol does not declare its timers. */
export function patienceOfMembers({ redundancy }: Service): SilenceLimit | null {
  if (!isProtocol(redundancy)) return null
  if ('monitor' in redundancy) return patienceOf(redundancy.monitor)
  const listening = protocolFor(redundancy)?.listening?.(redundancy.config)
  return listening === undefined || listening.period === 0 ? null : listening
}

/** The last heartbeat may have arrived a whole period before the fault. */
export const slackOf = ({ least, period }: SilenceLimit): number => Math.max(0, least - period)

/** A heartbeat that is late with a smaller probability never is. */
const NEVER = 1e-20

/** Whether members may suspect a healthy peer without any fault, because heartbeats are lost or late. */
export function maySuspectWrongly({ scenario }: FaultImpact['plan'], s: number): boolean {
  const [service, links] = [scenario.services[s], linksOf(scenario)]
  const patience = patienceOfMembers(service)
  if (patience === null || slackOf(patience) === 0 || links.some(({ loss }) => loss > 0)) return true
  const delays = [
    ...links.map(({ latency }) => latency),
    ...service.members.flatMap(n => scenario.nodes[n].timerSlack ?? []),
  ]
  return delays.some(law => survival(law, slackOf(patience) / 3) > NEVER)
}

/** An upper bound for the probability that a fault lasts longer than this. */
export function outlasts({ source }: FaultImpact, time: number): number {
  const steps = source.repair.filter(({ law }) => mean(law) > 0)
  if (time < 0 || source.repair.some(({ waits }) => waits !== undefined)) return 1
  // One of the steps must take its share of the time.
  return Math.min(
    1,
    steps.reduce((sum, { law }) => sum + survival(law, time / steps.length), 0),
  )
}

/**
 * An upper bound for the mean number of silences that one fault causes on a link that it affects.
 *
 * @param ways 2 if a heartbeat needs its answer
 */
export function silencesOf(impact: FaultImpact, patience: SilenceLimit, ways: 1 | 2): number {
  const { effect, length } = impact
  const slack = slackOf(patience)
  const beats = length / patience.period
  if (effect.kind === 'delay') {
    // After the first heartbeat of a constant delay, the others follow at their usual intervals.
    const late = Math.min(1, ways * survival(effect.by, slack / ways))
    return effect.by.kind === 'constant' ? late : late * (1 + beats)
  }
  const lasting = outlasts(impact, slack)
  if (effect.kind !== 'loss' || effect.loss === 1) return lasting
  // A silence is a run of lost heartbeats that fills the slack, and m in a row have the chance lostᵐ. A run begins with
  // the fault, or after one that arrived.
  const lost = 1 - pow(1 - effect.loss, ways)
  const run = pow(lost, Math.max(1, Math.ceil(slack / patience.period)))
  return lasting === 0 ? 0 : run * (lasting + beats * (1 - effect.loss))
}
