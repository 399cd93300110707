/**
 * Bounds on what one occurrence of a fault does to a group of failure detectors: the false suspicions that it causes,
 * and the time for which it changes the detection of crashes. False suspicions are summed over the ordered pairs of
 * members, and the chance of any is at most their mean number (Markov's inequality).
 */
import { cdf, mean, quantile } from '../../../base/distributions/index.js'
import { messagesHit, natureOf, silenceUntilSuspicion } from '../../../scenario/index.js'
import { type ConsequenceRule, type FaultImpact, throughout } from './consequence.js'
import { expectedSilences, outlasts, silenceLimitOf, slackOf } from './silences.js'

const groupOf = ({ plan, place }: FaultImpact) => plan.scenario.detectors[place]

/** The ordered pairs of a group of detectors whose heartbeats a fault affects. */
function pairsHit(impact: FaultImpact): number {
  const { members } = groupOf(impact)
  const hits = messagesHit(impact.effect, impact.plan.nodesOfDomain)
  return hits === null ? 0 : members.reduce((sum, a) => sum + members.filter(b => a !== b && hits(a, b)).length, 0)
}

/**
 * Each silence on a link is a false suspicion, so their number is the affected pairs times the silences of each. For
 * example, three members have six ordered pairs, and 0.01 silences on each give 0.06 false suspicions.
 */
export const silentLinks: ConsequenceRule = impact => {
  const { effect } = impact
  const pairs = pairsHit(impact)
  const silencesPerPair = pairs === 0 ? 0 : expectedSilences(impact, silenceLimitOf(groupOf(impact).monitor), 1)
  if (silencesPerPair === 0) return null
  // Heartbeats are lost one by one. A cut silences all pairs or none.
  const isByChance = (effect.kind === 'loss' && effect.loss < 1) || effect.kind === 'delay'
  const events = pairs * silencesPerPair
  return { ...throughout, chance: Math.min(1, isByChance ? events : silencesPerPair), events }
}

/**
 * The suspicion of a node that is down or paused is right. It is false if it begins after the node's return, before its
 * first heartbeat. Nodes that wake from one pause also suspect each other.
 *
 * A late suspicion needs a fault that is long enough to be noticed, and short enough to end before the suspicion. The
 * chance of both is at most the smaller of their chances. With k of n members struck, k (n − k) pairs can have a late
 * suspicion, and k (k − 1) a mutual one. For example, a pause of two of three members that is long enough with the
 * chance 0.5 and short enough with 0.6 gives 0.5 × 2 + 0.5 × 2 = 2 false suspicions.
 */
export const returningNodes: ConsequenceRule = impact => {
  const { plan, source, effect } = impact
  const { members, monitor } = groupOf(impact)
  const struck = members.filter(n => source.nodes.includes(n))
  if (struck.length === 0) return null
  const isPause = natureOf(effect.kind) === 'pause'
  const boot = isPause ? 0 : struck.reduce((most, n) => Math.max(most, mean(plan.scenario.nodes[n].boot)), 0)
  const longEnoughChance = outlasts(impact, slackOf(silenceLimitOf(monitor)) - boot)
  const latestSuspicion = silenceUntilSuspicion(monitor) + monitor.heartbeat
  // A repair ends by a time only if each of its steps is shorter than that.
  const shortEnoughChance = source.repair.reduce(
    (chance, { law: distribution }) => chance * cdf(distribution, latestSuspicion),
    1,
  )
  const lateChance = Math.min(longEnoughChance, shortEnoughChance)
  const lateSuspicions = lateChance * struck.length * (members.length - struck.length)
  const mutualSuspicions = isPause ? longEnoughChance * struck.length * (struck.length - 1) : 0
  const events = lateSuspicions + mutualSuspicions
  if (events === 0) return null
  return { ...throughout, chance: mutualSuspicions > 0 ? longEnoughChance : lateChance, events }
}

/** The quantile of a delay that stands for its longest value. It is a heuristic: a margin without derivation. */
const LONG_DELAY_QUANTILE = 0.99

/** A crash during the fault may be suspected sooner or later than usual. */
export const onHeartbeats: ConsequenceRule = impact => {
  if (pairsHit(impact) === 0) return null
  const longDelay = impact.effect.kind === 'delay' ? quantile(impact.effect.by, LONG_DELAY_QUANTILE) : 0
  return { ...throughout, after: silenceUntilSuspicion(groupOf(impact).monitor) + longDelay }
}
