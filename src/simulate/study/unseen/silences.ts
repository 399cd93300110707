/**
 * Bounds how often a fault silences the heartbeats on a link for so long that their receiver acts. The slack S is the
 * shortest such silence less one period of the heartbeats. The results are union bounds, over the steps of a repair in
 * `outlasts` and over the heartbeats during the fault in `expectedSilences`.
 */
import { detectorFor } from '../../../algorithms/detectors/index.js'
import { protocolFor } from '../../../algorithms/protocols/index.js'
import { mean, survival } from '../../../base/distributions/index.js'
import { pow } from '../../../base/numerics/index.js'
import { isProtocol, type Monitor, type Service } from '../../../scenario/index.js'
import type { FaultImpact } from './consequence.js'
import { linksOf } from './lateness.js'

/** Heartbeats, and the shortest silence after which their receiver acts. */
export interface SilenceLimit {
  /** The time between two heartbeats. */
  readonly period: number
  /** The shortest silence. */
  readonly least: number
}

export function silenceLimitOf({ heartbeat, detector }: Monitor): SilenceLimit {
  const { memory, silence } = detectorFor(detector)
  // The tolerance of an accrual detector depends on earlier heartbeats. It may act on the first one that is late.
  return { period: heartbeat, least: memory(detector) > 0 ? heartbeat : silence(detector, heartbeat) }
}

/** Null if the protocol does not declare its timers. */
export function silenceLimitOfMembers({ redundancy }: Service): SilenceLimit | null {
  if (!isProtocol(redundancy)) return null
  if ('monitor' in redundancy) return silenceLimitOf(redundancy.monitor)
  const listening = protocolFor(redundancy)?.listening?.(redundancy.config)
  return listening === undefined || listening.period === 0 ? null : listening
}

/**
 * The slack is the longest fault that no receiver notices. The last heartbeat may have arrived a whole period before
 * the fault, so a timeout of 1 s with a heartbeat every 200 ms has a slack of 800 ms.
 */
export const slackOf = ({ least, period }: SilenceLimit): number => Math.max(0, least - period)

/** A smaller chance that a heartbeat is late is taken as zero. */
const NEGLIGIBLE_LATENESS = 1e-20

/** Several delays add up, so each may use the slack divided by this. It is a heuristic: a margin without derivation. */
const DELAYS_PER_HEARTBEAT = 3

/** Whether members may suspect a healthy peer without any fault, because heartbeats are lost or late. */
export function maySuspectWrongly({ scenario }: FaultImpact['plan'], s: number): boolean {
  const service = scenario.services[s]
  const links = linksOf(scenario)
  const silenceLimit = silenceLimitOfMembers(service)
  if (silenceLimit === null || slackOf(silenceLimit) === 0 || links.some(({ loss }) => loss > 0)) return true
  const delays = [
    ...links.map(({ latency }) => latency),
    ...service.members.flatMap(n => scenario.nodes[n].timerSlack ?? []),
  ]
  return delays.some(
    distribution => survival(distribution, slackOf(silenceLimit) / DELAYS_PER_HEARTBEAT) > NEGLIGIBLE_LATENESS,
  )
}

/**
 * An upper bound for the chance that a fault lasts longer than a time t. If the k steps of its repair together exceed
 * t, one of them exceeds t / k. So by the union bound:
 *
 *     P(length > t) ≤ Σ P(step > t / k)
 *
 * For example, two exponential steps with a mean of 1 s and t = 10 s give 2 e⁻⁵ = 0.013, where the truth is 0.0005.
 * A repair that may wait for a crew or a spare can take any time, so its bound is 1.
 */
export function outlasts({ source }: FaultImpact, time: number): number {
  const steps = source.repair.filter(({ law: distribution }) => mean(distribution) > 0)
  if (time < 0 || source.repair.some(({ waits }) => waits !== undefined)) return 1
  const unionBound = steps.reduce((sum, { law: distribution }) => sum + survival(distribution, time / steps.length), 0)
  return Math.min(1, unionBound)
}

/**
 * An upper bound for the mean number of silences that one fault causes on a link that it affects. Let S be the slack,
 * b the mean number of heartbeats during the fault, w the number of `ways`, and p the chance that the fault outlasts S.
 *
 * A delay D makes a heartbeat too late only if one of its ways takes over S / w, which has a chance of at most
 * w × P(D > S / w). A constant delay has one such chance, and a random one has 1 + b.
 *
 * A cut or a loss of all messages is one silence with the chance p.
 *
 * A loss of the share q of all messages loses a heartbeat with the chance ℓ = 1 − (1 − q)ʷ. A silence is a run of
 * m = ⌈S / period⌉ lost heartbeats, and it begins with the fault or after a heartbeat that arrived:
 *
 *     silences ≤ ℓᵐ × (p + b × (1 − q))
 *
 * For example, an hour with q = 0.001, w = 2, a heartbeat each second and S = 2 s has 0.001999² × 3,597.4 = 0.0144.
 *
 * @param ways 2 if a heartbeat needs its answer
 */
export function expectedSilences(impact: FaultImpact, silenceLimit: SilenceLimit, ways: 1 | 2): number {
  const { effect, length } = impact
  const slack = slackOf(silenceLimit)
  const heartbeats = length / silenceLimit.period
  if (effect.kind === 'delay') {
    const lateChance = Math.min(1, ways * survival(effect.by, slack / ways))
    // After the first heartbeat of a constant delay, the others follow at their usual intervals.
    return effect.by.kind === 'constant' ? lateChance : lateChance * (1 + heartbeats)
  }
  const longFaultChance = outlasts(impact, slack)
  if (effect.kind !== 'loss' || effect.loss === 1) return longFaultChance
  if (longFaultChance === 0) return 0
  const lossChance = 1 - pow(1 - effect.loss, ways)
  const runLength = Math.max(1, Math.ceil(slack / silenceLimit.period))
  return pow(lossChance, runLength) * (longFaultChance + heartbeats * (1 - effect.loss))
}
