/**
 * The table of what each kind of fault can do. Each entry is a rule that bounds the effect of one occurrence, as a
 * `ConsequenceBound`. Most rules and their derivations are in `of-protocols.ts`, `of-requests.ts` and
 * `of-detectors.ts`.
 */
import { protocolFor } from '../../../algorithms/protocols/index.js'
import { type FaultEffect, isProtocol, needsDisks } from '../../../scenario/index.js'
import { type ConsequenceRule, type FaultImpact, throughout } from './consequence.js'
import { failoverBound } from './failover-bound.js'
import { onHeartbeats, returningNodes, silentLinks } from './of-detectors.js'
import {
  badLinks,
  ifUnfenced,
  messageLoss,
  onMembers,
  preempting,
  slowMembers,
  stalledMembers,
  steppedClock,
  unevenCut,
  unwatchedProcess,
} from './of-protocols.js'
import { optionalErrors, requestsHit } from './of-requests.js'

/** What a fault can do beyond the outages and failovers that formulas know. Null if it cannot. */
export interface Consequences {
  /** Keep a service down, or change its leader, while enough members are up. */
  readonly downtime: ConsequenceRule | null
  /** Let two members serve at once. */
  readonly twoLeaders: ConsequenceRule | null
  /** Fail or delay requests while their service is up, and shift work between members. */
  readonly requests: ConsequenceRule | null
  /** Delay a decision. */
  readonly decisions: ConsequenceRule | null
  /** Make a group of detectors suspect live nodes. */
  readonly suspicions: ConsequenceRule | null
  /** Change the time in which they detect a crash. */
  readonly detection: ConsequenceRule | null
}

/** The worst case for a fault that reaches a member: its whole length, and a failover after it. */
const ifOnMembers: ConsequenceRule = impact =>
  onMembers(impact) ? { ...throughout, after: failoverBound(impact.plan, impact.place) } : null

const ifWritesToDisk =
  (rule: ConsequenceRule): ConsequenceRule =>
  impact => {
    const service = impact.plan.scenario.services[impact.place]
    return isProtocol(service.redundancy) || service.replication !== undefined || needsDisks(service)
      ? rule(impact)
      : null
  }

const awaitsReplicas = ({ plan, place }: FaultImpact): boolean =>
  (plan.scenario.services[place].replication?.acks ?? 1) > 1

/** Whether the leader stops serving as soon as its disk stalls, however short the stall is. */
const seesStalls = ({ plan, place }: FaultImpact): boolean =>
  protocolFor(plan.scenario.services[place].redundancy)?.seesStalls === true

const nothing: Consequences = {
  downtime: null,
  twoLeaders: null,
  requests: null,
  decisions: null,
  suspicions: null,
  detection: null,
}

// A fault of a node can fail its requests and delay its votes. Formulas have the downtime of stops and pauses, so those
// add none here. A slow node takes longer for its work, but sends its heartbeats on time.
const onNodes: Consequences = { ...nothing, requests: requestsHit, decisions: ifOnMembers }
const stop: Consequences = {
  ...onNodes,
  twoLeaders: preempting,
  suspicions: returningNodes,
}
const pause: Consequences = { ...stop, twoLeaders: ifUnfenced(stalledMembers) }
const endOfProcess: Consequences = { ...stop, downtime: unwatchedProcess }

const ofLinks = (downtime: ConsequenceRule): Consequences => ({
  downtime,
  twoLeaders: ifUnfenced(badLinks),
  requests: requestsHit,
  decisions: ifOnMembers,
  suspicions: silentLinks,
  detection: onHeartbeats,
})

const cut = ofLinks(unevenCut)

/** Each kind of fault, and what it can change. A kind without an entry does not compile. */
export const consequences: { readonly [K in FaultEffect['kind']]: Consequences } = {
  crash: stop,
  power: stop,
  pause,
  'kill-process': endOfProcess,
  'stop-process': endOfProcess,
  'crash-loop': { ...endOfProcess, downtime: crashLoop },
  'hang-process': { ...pause, downtime: unwatchedProcess },
  network: cut,
  partition: cut,
  'one-way': cut,
  loss: ofLinks(messageLoss),
  delay: ofLinks(badLinks),
  slow: { ...onNodes, downtime: slowMembers, twoLeaders: ifUnfenced(slowMembers) },
  // `ofHindrances` has the time in which too few disks sync.
  'disk-stall': {
    ...onNodes,
    downtime: impact => (awaitsReplicas(impact) || seesStalls(impact) ? ifOnMembers(impact) : stalledMembers(impact)),
    twoLeaders: ifUnfenced(stalledMembers),
    requests: ifWritesToDisk(requestsHit),
  },
  // Formulas count the outages of these two.
  'bad-release': onNodes,
  errors: { ...nothing, requests: optionalErrors },
  'clock-step': {
    ...nothing,
    downtime: steppedClock,
    twoLeaders: ifUnfenced(steppedClock),
    requests: steppedClock,
    decisions: steppedClock,
  },
}

/** Formulas count a crash loop as one outage. Each start that serves for a while begins another. */
function crashLoop(impact: FaultImpact): ReturnType<ConsequenceRule> {
  const { effect, length } = impact
  if (effect.kind !== 'crash-loop' || effect.after === 0 || !onMembers(impact)) return unwatchedProcess(impact)
  return { ...(unwatchedProcess(impact) ?? { ...throughout, part: 0 }), events: 1 + length / effect.after }
}
