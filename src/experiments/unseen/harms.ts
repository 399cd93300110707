import { quantile } from '../../laws/index.js'
import { type FaultEffect, horizonOf, messagesHit } from '../../scenario/index.js'
import { type Rule, type Strike, throughout } from './harm.js'
import {
  badLinks,
  ifUnfenced,
  lossy,
  onMembers,
  pausedLeader,
  slowMembers,
  stalledDisks,
  steppedClock,
  unevenCut,
  unwatchedProcess,
} from './of-protocols.js'
import { requestsHit } from './of-requests.js'
import { patienceOf, silencesOf } from './silences.js'

/** What a fault can do beyond the outages and failovers that formulas know. Null if it cannot. */
export interface Harms {
  /** Keep a service down, or change its leader, while enough members are up. */
  readonly downtime: Rule | null
  /** Let two members serve at once. */
  readonly twoLeaders: Rule | null
  /** Fail or delay requests while their service is up, and shift work between members. */
  readonly requests: Rule | null
  /** Delay a decision. */
  readonly decisions: Rule | null
  /** Make a group of detectors suspect live nodes. */
  readonly suspicions: Rule | null
  /** Change the time in which they detect a crash. */
  readonly detection: Rule | null
}

const ifOnMembers: Rule = strike =>
  onMembers(strike) ? { ...throughout, after: strike.plan.settle[strike.place] } : null

const ifProtocol =
  (rule: Rule): Rule =>
  strike =>
    strike.plan.scenario.services[strike.place].redundancy.kind === 'k-of-n' ? null : rule(strike)

/** The ordered pairs of a group of detectors whose heartbeats a fault affects. */
function pairsHit({ plan, effect, place }: Strike): number {
  const { members } = plan.scenario.detectors[place]
  const hits = messagesHit(effect, plan.nodesOfDomain)
  return hits === null ? 0 : members.reduce((sum, a) => sum + members.filter(b => a !== b && hits(a, b)).length, 0)
}

const suspecting: Rule = strike => {
  const pairs = pairsHit(strike)
  const each = pairs === 0 ? 0 : silencesOf(strike, patienceOf(strike.plan.scenario.detectors[strike.place].monitor), 1)
  if (each === 0) return null
  // Heartbeats are lost one by one. A cut silences all pairs or none.
  const isByChance = (strike.effect.kind === 'loss' && strike.effect.loss < 1) || strike.effect.kind === 'delay'
  return { ...throughout, chance: Math.min(1, isByChance ? pairs * each : each), events: pairs * each }
}

const onHeartbeats: Rule = strike => {
  if (pairsHit(strike) === 0) return null
  const { effect, plan, place } = strike
  const late = effect.kind === 'delay' ? quantile(effect.by, 0.99) : 0
  return { ...throughout, after: horizonOf(plan.scenario.detectors[place].monitor) + late }
}

const nothing: Harms = {
  downtime: null,
  twoLeaders: null,
  requests: null,
  decisions: null,
  suspicions: null,
  detection: null,
}

/** A node that is down or paused does not count as alive, so its suspicion is right. */
const stop: Harms = { ...nothing, requests: requestsHit, decisions: ifOnMembers }
const pause: Harms = { ...stop, twoLeaders: ifUnfenced(pausedLeader) }
const endOfProcess: Harms = { ...stop, downtime: unwatchedProcess }

const ofLinks = (downtime: Rule): Harms => ({
  downtime,
  twoLeaders: ifUnfenced(badLinks),
  requests: requestsHit,
  decisions: ifOnMembers,
  suspicions: suspecting,
  detection: onHeartbeats,
})

/** Each kind of fault, and what it can change. A kind without an entry does not compile. */
export const harms: { readonly [K in FaultEffect['kind']]: Harms } = {
  crash: stop,
  power: stop,
  pause,
  'kill-process': endOfProcess,
  'stop-process': endOfProcess,
  'crash-loop': { ...endOfProcess, downtime: crashLoop },
  'hang-process': { ...pause, downtime: unwatchedProcess },
  network: ofLinks(unevenCut),
  partition: ofLinks(unevenCut),
  'one-way': ofLinks(unevenCut),
  loss: ofLinks(lossy),
  delay: ofLinks(badLinks),
  slow: { ...stop, downtime: slowMembers, twoLeaders: ifUnfenced(slowMembers) },
  // Only protocols write to disks.
  'disk-stall': {
    ...stop,
    downtime: stalledDisks,
    twoLeaders: ifUnfenced(stalledDisks),
    requests: ifProtocol(requestsHit),
  },
  'clock-step': {
    ...nothing,
    downtime: steppedClock,
    twoLeaders: ifUnfenced(steppedClock),
    requests: steppedClock,
    decisions: steppedClock,
  },
}

/** Formulas count a crash loop as one outage. Each start that serves for a while begins another. */
function crashLoop(strike: Strike): ReturnType<Rule> {
  const { effect, length } = strike
  if (effect.kind !== 'crash-loop' || effect.after === 0 || !onMembers(strike)) return unwatchedProcess(strike)
  return { ...(unwatchedProcess(strike) ?? { ...throughout, part: 0 }), events: 1 + length / effect.after }
}
