/**
 * Split votes of Redis Sentinel. A sentinel that has voted starts no election for twice the `failover-timeout`, so one
 * failover in a hundred can have most of the downtime. Trials with fifty failovers may then show none of it.
 *
 * With λ as the rate at which the master is lost and p as the chance of a split (`chanceOfSplit`), splits have the rate
 * λ p. Attempts repeat geometrically, so each split costs the pause divided by 1 − min(p, 0.5), but no more than the
 * time until the old master returns.
 *
 * The other protocols try again after about one more timeout, so their intervals cover a split vote.
 */
import { quantile } from '../../../base/distributions/index.js'
import { longRepair } from '../../../base/distributions/renewal/index.js'
import { sum } from '../../../base/numerics/index.js'
import { MILLISECOND, SECOND } from '../../../base/units/index.js'
import { type BuiltInRedundancy, classOfDomains, type FaultEffect, natureOf } from '../../../scenario/index.js'
import type { ShareAndRate } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { faultProcessesOf, scheduledFaultsOf } from './fault-timings.js'
import { largestFirst, type Occurrences } from './largest-first.js'
import { type MissedCause, unknownEffect } from './missed.js'
import { operationsTaking } from './operations.js'

type SentinelConfig = BuiltInRedundancy<'redis-sentinel'>['config']

/** A sentinel draws each tick from ten lengths of 52 to 100 ms. */
const TICK = { lengths: 10, mean: 72 * MILLISECOND, range: 48 * MILLISECOND }
/** The quantile of a latency or a sync that stands for all of them. It is a heuristic. */
const SLOW_QUANTILE = 0.99
/**
 * `chanceOfSplit` is a first-order approximation, so it gets this margin. `split-votes.long.test.ts` validates it
 * against simulated votes.
 */
const MARGIN = 1.5
/** A further attempt is desynchronised by a second, and is taken to split with at most this chance. */
const MOST_REPEATS = 0.5

/** The delay and the chance of loss of a request for a vote, on the worst link and under all link faults at once. */
function worstLink({ scenario }: Plan, s: number, config: SentinelConfig): { time: number; loss: number } {
  const { nodes, network, faults, services, kubernetes } = scenario
  const { members, pods } = services[s]
  const own = config.sentinels.map(m => members[m])
  const machines = pods === undefined ? own : kubernetes!.sets[pods.set].hosts
  const domains = [...new Set(machines.map(n => nodes[n].domain))]
  const links = domains.flatMap(a => domains.map(b => network.classes[classOfDomains(scenario, a, b)]))
  const isOwn = (n: number): boolean => own.includes(n) || machines.includes(n)
  const effects = faults.flatMap(({ effect }) =>
    (effect.kind === 'delay' || effect.kind === 'loss') && effect.from.some(isOwn) && effect.to.some(isOwn)
      ? [effect]
      : [],
  )
  // A sentinel writes its vote to its file before it asks for others.
  const sync = Math.max(...own.map(n => quantile(nodes[n].disk.sync, SLOW_QUANTILE)))
  const latency = Math.max(...links.map(link => quantile(link.latency, SLOW_QUANTILE)))
  return {
    time: sync + latency + sum(effects.map(one => (one.kind === 'delay' ? quantile(one.by, SLOW_QUANTILE) : 0))),
    loss: Math.max(...links.map(link => link.loss)) + sum(effects.map(one => (one.kind === 'loss' ? one.loss : 0))),
  }
}

/**
 * An upper bound for the chance that the votes split. That needs a second candidate who begins before the request of
 * the first arrives, after the time w.
 *
 * The n sentinels suspect the master at times that are spread evenly over a period W. That is the period of their pings
 * if it falls silent, and one tick if it refuses their connections. The first two are within w of each other with the
 * chance 1 − (1 − w / W)ⁿ ≤ n w / W. With a `quorum` above 1 each then waits for a tick of its own. Those are equal in
 * one case of ten, and otherwise within w with a chance of about 2 w / 48 ms. A lost request leaves time for a rival too.
 *
 * For example, before the margin, three sentinels and W = 1 s give 9.3% for w = 31 ms, and 0.6% × 0.18 for w = 2 ms.
 */
export function chanceOfSplit(plan: Plan, s: number, config: SentinelConfig, isRefused: boolean): number {
  const { sentinels, quorum, downAfter } = config
  if (sentinels.length < 2) return 0
  const { time, loss } = worstLink(plan, s, config)
  const period = isRefused ? TICK.mean : Math.max(TICK.mean, Math.min(downAfter, SECOND))
  const inSameTick = quorum === 1 ? 1 : Math.min(1, 1 / TICK.lengths + (2 * time) / TICK.range)
  return Math.min(1, MARGIN * sentinels.length * ((time / period) * inSameTick + loss))
}

/** Something that can take the master away. */
interface MasterLoss extends ShareAndRate {
  readonly longest: number
  readonly isRefused: boolean
}

const REFUSING: readonly FaultEffect['kind'][] = ['kill-process', 'stop-process', 'crash-loop']

const mayRemove = (effect: FaultEffect): boolean =>
  ['stop', 'pause', 'cut'].includes(natureOf(effect.kind)) || (effect.kind === 'loss' && effect.loss === 1)

/** The faults and operations of the server that trials lose most often. Only one server is the master at a time. */
function masterLosses(plan: Plan, s: number, { servers }: SentinelConfig): MasterLoss[] {
  const { scenario, withoutMaintenance, plannedCauses, sources } = plan
  const { members, pods } = scenario.services[s]
  const leftOut = withoutMaintenance ? [...plannedCauses].map(cause => sources[cause]) : []
  const faults = [...faultProcessesOf(plan), ...scheduledFaultsOf(plan)].filter(
    ({ source }) => source.services.includes(s) && mayRemove(source.effect) && !leftOut.includes(source),
  )
  const ofServers = servers.map((m): MasterLoss[] => [
    ...faults
      .filter(({ source }) => pods !== undefined || source.nodes.includes(members[m]))
      .map(({ trials, cycle, source }) => ({
        ...trials,
        longest: longRepair(cycle),
        isRefused: REFUSING.includes(source.effect.kind),
      })),
    ...operationsTaking(scenario, [members[m]]).map(({ trials, longest }) => ({ ...trials, longest, isRefused: true })),
  ])
  const totalRate = (losses: readonly MasterLoss[]): number => sum(losses.map(({ rate }) => rate))
  return ofServers.reduce((most, losses) => (totalRate(losses) > totalRate(most) ? losses : most))
}

/**
 * What split votes add to the failovers of a service. They lengthen outages and add none. Their chance is only a bound,
 * so `largestFirst` says how many of them the trials can lack.
 *
 * @param restart the time from the end of a fault until the old master serves again, which ends the wait too
 */
export function splitVotes(plan: Plan, s: number, restart: number): MissedCause[] {
  const { id, redundancy } = plan.scenario.services[s]
  if (redundancy.kind !== 'redis-sentinel') return []
  const { config } = redundancy
  const pause = 2 * config.failoverTimeout + SECOND
  const splits = masterLosses(plan, s, config).flatMap(({ rate, share, longest, isRefused }): Occurrences[] => {
    const chance = chanceOfSplit(plan, s, config, isRefused)
    if (rate * chance === 0) return []
    const wait = pause / (1 - Math.min(chance, MOST_REPEATS))
    const figures = {
      rate: rate * chance,
      share: Math.min(1, chance * Math.min(rate * wait, share + rate * restart)),
      longest: Math.min(pause / (1 - MOST_REPEATS), longest + restart),
    }
    const label = `a split vote of the sentinels of ${id}`
    return [{ ...unknownEffect, ...figures, label, events: 0, occasions: figures.rate, inTrials: 1 }]
  })
  return largestFirst(splits, plan.scenario)
}
