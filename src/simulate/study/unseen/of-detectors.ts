import { cdf, mean, quantile } from '../../../base/laws/index.js'
import { horizonOf, messagesHit, natureOf } from '../../../scenario/index.js'
import { type ConsequenceRule, type FaultImpact, throughout } from './consequence.js'
import { outlasts, patienceOf, silencesOf, slackOf } from './silences.js'

const groupOf = ({ plan, place }: FaultImpact) => plan.scenario.detectors[place]

/** The ordered pairs of a group of detectors whose heartbeats a fault affects. */
function pairsHit(impact: FaultImpact): number {
  const { members } = groupOf(impact)
  const hits = messagesHit(impact.effect, impact.plan.nodesOfDomain)
  return hits === null ? 0 : members.reduce((sum, a) => sum + members.filter(b => a !== b && hits(a, b)).length, 0)
}

/** Each silence on a link is a false suspicion. */
export const silentLinks: ConsequenceRule = impact => {
  const { effect } = impact
  const pairs = pairsHit(impact)
  const each = pairs === 0 ? 0 : silencesOf(impact, patienceOf(groupOf(impact).monitor), 1)
  if (each === 0) return null
  // Heartbeats are lost one by one. A cut silences all pairs or none.
  const isByChance = (effect.kind === 'loss' && effect.loss < 1) || effect.kind === 'delay'
  return { ...throughout, chance: Math.min(1, isByChance ? pairs * each : each), events: pairs * each }
}

/**
 * The suspicion of a node that is down or paused is right. It is false if it begins after the node's return, before its
 * first heartbeat. Nodes that wake from one pause also suspect each other.
 */
export const returningNodes: ConsequenceRule = impact => {
  const { plan, source, effect } = impact
  const { members, monitor } = groupOf(impact)
  const struck = members.filter(n => source.nodes.includes(n))
  if (struck.length === 0) return null
  const isPause = natureOf(effect.kind) === 'pause'
  const boot = isPause ? 0 : struck.reduce((most, n) => Math.max(most, mean(plan.scenario.nodes[n].boot)), 0)
  const long = outlasts(impact, slackOf(patienceOf(monitor)) - boot)
  const limit = horizonOf(monitor) + monitor.heartbeat
  const short = source.repair.reduce((chance, { law }) => chance * cdf(law, limit), 1)
  const late = Math.min(long, short) * struck.length * (members.length - struck.length)
  const mutual = isPause ? long * struck.length * (struck.length - 1) : 0
  if (late + mutual === 0) return null
  return { ...throughout, chance: mutual > 0 ? long : Math.min(long, short), events: late + mutual }
}

/** A crash during the fault may be suspected sooner or later than usual. */
export const onHeartbeats: ConsequenceRule = impact => {
  if (pairsHit(impact) === 0) return null
  const late = impact.effect.kind === 'delay' ? quantile(impact.effect.by, 0.99) : 0
  return { ...throughout, after: horizonOf(groupOf(impact).monitor) + late }
}
