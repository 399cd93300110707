/**
 * The share of time whose writes are lost because a member takes over that was down or copying. It takes several
 * faults, but each loses hours in place of seconds.
 */
import { mean } from '../../../base/distributions/index.js'
import { exp, sum } from '../../../base/numerics/index.js'
import { mayErase, nodesByMember, replicationOf, type Scenario, type Service } from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import { componentsBehind } from '../components/components-by-node.js'
import type { FailoverDowntime } from '../failover/failover.js'
import { faultsOnMembers, type LeaderFault } from '../failover/leader-faults.js'
import { lengthOf } from '../failover/member-failovers.js'
import type { Model } from '../model.js'
import { resyncOf } from './awaited.js'
import { chancesWithRecovery, isOfIndependentParts, rateOf, relativeErrorFor } from './stalls.js'

export interface StalePromotions {
  readonly estimate: number
  readonly least: number
  readonly most: number
  /** Their number in a microsecond, at most. */
  readonly rate: number
}

/** Whether a member of a service may lose its data. */
export const isErasable = (scenario: Scenario, s: number): boolean =>
  mayErase(scenario, nodesByMember(scenario.services, s).flat())

/** The mean time for which a member has been down or copying, at a random moment of that time. */
function ageOf({ meanDown, cycle }: Component, after: number): number {
  const length = meanDown + after
  return length === 0 ? 0 : (length + (cycle?.repairVariance ?? 0) / length) / 2
}

export function stalePromotionsOf(model: Model, s: number, failover: FailoverDowntime): StalePromotions {
  const { scenario, components, structure } = model
  const service = scenario.services[s]
  const { copies, acks, minAcks } = replicationOf(service)
  // A member with the last writes is preferred, so all of those must be lost beside the one that takes over.
  const faults = acks === 1 ? copies : Math.min(copies, acks + 1)
  const topEvent = model.ask(structure.fewerCopies(s, copies - faults + 1))
  const after = resyncOf(service) + lengthOf(failover)
  const chances = chancesWithRecovery(components, () => after)
  const isIndependent = isOfIndependentParts(model, topEvent)
  const alone = isIndependent ? rateOf(model, topEvent, new Float64Array(components.length)) : 0
  const rate = Math.max(0, rateOf(model, topEvent, chances) - alone)
  const age = Math.max(0, ...topEvent.components.map(c => ageOf(components[c], after)))
  const unready = model.ask(structure.fewerCopies(s, copies)).probability(chances)
  const error = isIndependent ? relativeErrorFor(unready) : 1 + relativeErrorFor(unready)
  const together = ofSharedFaults(model, s, topEvent.components)
  const most = (1 + error) * (rate + together) * (faults - 1) * age || 0
  if (copies > 2 || minAcks > 1 || service.redundancy.kind !== 'standby')
    return { estimate: 0, least: 0, most, rate: rate + together }
  const estimate = ofPair(model, service, failover)
  const isWhole =
    isIndependent && service.manual === undefined && service.dormancy === undefined && !isErasable(scenario, s)
  if (!isWhole) return { estimate, least: 0, most: Math.max(most, 2 * estimate), rate: rate + together }
  const rest = together * age || 0
  return {
    estimate,
    least: Math.max(0, estimate * (1 - error)),
    most: estimate * (1 + error) + rest,
    rate: rate + together,
  }
}

/**
 * The rate at which a fault that stops several members meets another fault in a way that the estimate lacks. It strikes
 * while one member is behind, and that one boots first. Or the primary fails while the other still copies after it.
 */
function ofSharedFaults(model: Model, s: number, among: readonly number[]): number {
  const { scenario, components } = model
  const service = scenario.services[s]
  if (service.of !== undefined) return ofInnerFailovers(model, s)
  const own = among.map(c => components[c])
  const isShared = ({ effect }: Component): boolean =>
    effect.kind === 'cut' || effect.nodes.filter(n => service.members.includes(n)).length > 1
  const boots = service.members.map(n => scenario.nodes[n].boot)
  const bootAlike = boots.every(boot => boot.kind === 'constant' && mean(boot) === mean(boots[0]))
  const resync = resyncOf(service)
  const behind = sum(own.map(one => (isShared(one) || bootAlike ? 0 : one.unavailability + one.rate * resync)))
  const all = sum(own.map(({ rate }) => rate))
  return sum(own.filter(isShared).map(({ rate }) => rate * (behind + all * resync)))
}

/** A member service is stale after each of its own failovers and after a shared fault, and the active one may be lost meanwhile. */
function ofInnerFailovers(model: Model, s: number): number {
  const inner = model
    .needed(s)
    .slice(1)
    .flatMap(n => model.failover(n) ?? [])
    .flatMap(one => ('estimate' in one ? [one.estimate] : []))
  const components = componentsBehind(model.scenario, model.components, s)
  const rate = sum([...inner, ...components].map(one => one.rate))
  const resync = resyncOf(model.scenario.services[s])
  const shared = sum(
    components.map(({ effect, rate }) => (effect.kind === 'stop' && effect.nodes.length === 1 ? 0 : rate)),
  )
  const behind = sum(inner.map(one => one.unavailability + one.rate * resync)) + shared * resync
  const down = sum(components.map(one => one.unavailability + one.rate * resync))
  return rate * behind + sum(inner.map(one => one.rate)) * down
}

/** One member fails, then the other, and the first is back first. Either member is the primary once it is alone. */
function ofPair({ components }: Model, service: Service, failover: FailoverDowntime): number {
  const { acks, fallBack } = replicationOf(service)
  const faults = faultsOnMembers(service, [0, 1], components).filter(one => one.kind === 'stop' && !one.isFatal)
  const on = (m: number): LeaderFault[] => faults.filter(({ members }) => members!.has(m))
  // Half of the first faults strike the member that waits.
  const ageing = (1 + (service.dormancy ?? 1)) / 2
  const stall = acks > 1 ? mean(fallBack!) : 0
  const times = { notice: failover.terms[0].mean, resync: resyncOf(service) }
  return sum(
    [0, 1].flatMap(m =>
      on(m).flatMap(first =>
        on(1 - m).map(second => {
          const rate = sum(on(1 - m).map(one => one.rate))
          // Writes go on after the fall-back, and after the failover if the first was the primary.
          const windows = [stall, Math.max(stall, lengthOf(failover))].map(start =>
            meanWindow(first, second, { ...times, start, rate }),
          )
          return (ageing * first.rate * (1 - first.share) * (1 - second.share) * second.rate * sum(windows)) / 2
        }),
      ),
    ),
  )
}

interface Times {
  readonly notice: number
  readonly resync: number
  /** The time from the first fault until writes are acknowledged without its member. */
  readonly start: number
  /** The rate of all faults of the second member. */
  readonly rate: number
}

const STEPS = 24
const RATIO = 1.25
/** Repairs are divided into classes from a thousandth of their mean to about a million times as long. */
const CLASSES = 94

/** The slope of `within` is the chance that a repair lasts longer. It is taken by a forward difference with this step. */
const RELATIVE_STEP = 0.001
const STRETCH = 1.001
/** The classes of repair times begin at the mean divided by this. */
const SHORTEST_CLASS = 1000
/** Classes with a smaller share of the repairs are left out. */
const LEAST_SHARE = 1e-12

/**
 * The integral over the time t between the faults of the writes since `start`, weighted by the chance that the first
 * member is still behind at t, and is back for `notice` before the second is.
 */
function meanWindow(first: LeaderFault, second: LeaderFault, { notice, resync, start, rate }: Times): number {
  const outlasts = (time: number): number =>
    (first.within(time * STRETCH) - first.within(time)) / (time * RELATIVE_STEP)
  const lossAt = (time: number): number => Math.max(0, time - start)
  const noticed =
    notice === 0 ? 1 : (second.within(notice * STRETCH) - second.within(notice)) / (notice * RELATIVE_STEP)
  let all = 0
  let from = first.meanDown / SHORTEST_CLASS
  let left = 1
  let below = 0
  for (let i = 0; i < CLASSES && left > LEAST_SHARE && from > 0; i++, from *= RATIO) {
    const rest = Math.min(left, Math.max(0, outlasts(from)))
    const upTo = first.within(from) - from * rest
    const share = left - rest
    const repair = Math.min(from, Math.max(0, (upTo - below) / (left - rest)))
    left = rest
    below = upTo
    for (let k = 0; k < STEPS && share > LEAST_SHARE; k++) {
      // The steps are shortest at the end of the repair, where a short second one decides.
      const [near, far] = [k, k + 1].map(step => (repair * step * step) / (STEPS * STEPS))
      const lasting = second.within(far + notice) - second.within(near + notice)
      // While the first member copies, any earlier fault of the second would have promoted it.
      const copied = (resync * (k + 0.5)) / STEPS
      const copying = (lossAt(repair + copied) * exp(-rate * copied) * noticed * resync) / STEPS
      all += share * (lossAt(repair - (near + far) / 2) * lasting + copying)
    }
  }
  return all
}
