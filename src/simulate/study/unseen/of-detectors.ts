import { cdf, mean, quantile } from '../../../base/laws/index.js'
import { horizonOf, messagesHit, natureOf } from '../../../scenario/index.js'
import { type Rule, type Strike, throughout } from './harm.js'
import { outlasts, patienceOf, silencesOf, slackOf } from './silences.js'

const groupOf = ({ plan, place }: Strike) => plan.scenario.detectors[place]

/** The ordered pairs of a group of detectors whose heartbeats a fault affects. */
function pairsHit(strike: Strike): number {
  const { members } = groupOf(strike)
  const hits = messagesHit(strike.effect, strike.plan.nodesOfDomain)
  return hits === null ? 0 : members.reduce((sum, a) => sum + members.filter(b => a !== b && hits(a, b)).length, 0)
}

/** Each silence on a link is a false suspicion. */
export const silentLinks: Rule = strike => {
  const { effect } = strike
  const pairs = pairsHit(strike)
  const each = pairs === 0 ? 0 : silencesOf(strike, patienceOf(groupOf(strike).monitor), 1)
  if (each === 0) return null
  // Heartbeats are lost one by one. A cut silences all pairs or none.
  const isByChance = (effect.kind === 'loss' && effect.loss < 1) || effect.kind === 'delay'
  return { ...throughout, chance: Math.min(1, isByChance ? pairs * each : each), events: pairs * each }
}

/**
 * The suspicion of a node that is down or paused is right. It is false if it begins after the node's return, before its
 * first heartbeat. Nodes that wake from one pause also suspect each other.
 */
export const returningNodes: Rule = strike => {
  const { plan, source, effect } = strike
  const { members, monitor } = groupOf(strike)
  const struck = members.filter(n => source.nodes.includes(n))
  if (struck.length === 0) return null
  const isPause = natureOf(effect.kind) === 'pause'
  const boot = isPause ? 0 : struck.reduce((most, n) => Math.max(most, mean(plan.scenario.nodes[n].boot)), 0)
  const long = outlasts(strike, slackOf(patienceOf(monitor)) - boot)
  const limit = horizonOf(monitor) + monitor.heartbeat
  const short = source.repair.reduce((chance, { law }) => chance * cdf(law, limit), 1)
  const late = Math.min(long, short) * struck.length * (members.length - struck.length)
  const mutual = isPause ? long * struck.length * (struck.length - 1) : 0
  if (late + mutual === 0) return null
  return { ...throughout, chance: mutual > 0 ? long : Math.min(long, short), events: late + mutual }
}

/** A crash during the fault may be suspected sooner or later than usual. */
export const onHeartbeats: Rule = strike => {
  if (pairsHit(strike) === 0) return null
  const late = strike.effect.kind === 'delay' ? quantile(strike.effect.by, 0.99) : 0
  return { ...throughout, after: horizonOf(groupOf(strike).monitor) + late }
}
