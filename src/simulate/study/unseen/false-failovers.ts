/**
 * Lost or late heartbeats start a failover without any fault. One that comes once in fifty trials may have most of the
 * downtime, and a million requests that succeed say nothing about it.
 */
import { protocolFor } from '../../../algorithms/protocols/index.js'
import { sum } from '../../../base/numerics/index.js'
import { hasLeader, isProtocol, type Service, silenceUntilSuspicion } from '../../../scenario/index.js'
import { falseSuspicionsOf } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { failoverBound } from './failover-bound.js'
import { largestFirst, type Occurrences } from './largest-first.js'
import { linksOf } from './lateness.js'
import { type MissedCause, unknownEffect } from './missed.js'
import { silenceLimitOfMembers } from './silences.js'

/** A smaller share of the time, which is 3 ms a year, changes no verdict. */
const NEGLIGIBLE_SHARE = 1e-10

/** Infinite if a protocol does not declare its timers, and messages may be lost or late. */
function rateOf({ scenario }: Plan, service: Service): number {
  const { redundancy, members } = service
  if ('monitor' in redundancy) {
    // Irregular heartbeats make an accrual detector more tolerant, so its limit for regular ones holds.
    const timeout = { kind: 'constant', value: silenceUntilSuspicion(redundancy.monitor) } as const
    const silence = { timeout, period: redundancy.monitor.heartbeat, watchers: members.length - 1 }
    return falseSuspicionsOf(scenario, service, silence)
  }
  const quiet = isProtocol(redundancy) ? protocolFor(redundancy)?.quiet?.(redundancy.config) : undefined
  if (quiet !== undefined) return sum(quiet.silences.map(silence => falseSuspicionsOf(scenario, service, silence)))
  if (silenceLimitOfMembers(service) !== null) return falseSuspicionsOf(scenario, service)
  const isSteady =
    linksOf(scenario).every(({ loss, latency }) => loss === 0 && latency.kind === 'constant') &&
    members.every(n => scenario.nodes[n].timerSlack === undefined)
  return isSteady ? 0 : Infinity
}

/** Rate and length are only bounds, so `largestFirst` says how many of these failovers the trials can lack. */
export function falseFailovers(plan: Plan, places: readonly number[]): MissedCause[] {
  const all = places.flatMap((s): Occurrences[] => {
    const service = plan.scenario.services[s]
    if (!hasLeader(service) || service.members.length < 2) return []
    const longest = failoverBound(plan, s)
    const share = Math.min(1, rateOf(plan, service) * longest)
    if (!(share > NEGLIGIBLE_SHARE)) return []
    const rate = share / longest
    const label = `a failover of ${service.id} after lost or late heartbeats`
    return [{ ...unknownEffect, label, share, rate, longest, occasions: rate, inTrials: 1 }]
  })
  return largestFirst(all, plan.scenario)
}
