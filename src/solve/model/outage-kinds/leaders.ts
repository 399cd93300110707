import { redisShardsOf } from '../../../algorithms/protocols/index.js'
import { mean } from '../../../base/distributions/index.js'
import {
  handOverOf,
  hasSwitchovers,
  leaderStruck,
  meanLearning,
  natureOf,
  preventionOf,
  type Scenario,
  type Service,
  standbyOf,
  writtenIndex,
} from '../../../scenario/index.js'
import type { Component, Effect } from '../components/component.js'
import { leadingNodes, termsOf } from '../failover/failover.js'
import { rateOfStops, ratesWithWarnings } from '../failover/leader-rates.js'
import type { Layout } from '../structure/layout.js'

/** Time without a leader, which structure functions do not contain. */
export interface Leaderless {
  readonly label: string
  readonly key: string
  readonly rate: number
  /** Mean length of one; 0 if it is unknown. */
  readonly length: number
  /** True if only simulation shows how long the next leader takes. */
  readonly unknown: boolean
}

/**
 * Converts a fault that strikes the current leader to one on each member, because each leads for an equal share of the
 * time. They exclude each other. Their set has a number below those of real components.
 */
export function strikesOnLeaders({ faults, services }: Scenario): Component[] {
  return faults.flatMap(({ id, when, duration, effect, probability = 1 }, index) => {
    const led = leaderStruck(effect)
    if (when.kind !== 'law' || led < 0) return []
    const members = leadingNodes(services[led])
    const meanUp = mean(when.law) / probability
    const meanDown = mean(duration)
    if (!Number.isFinite(meanUp)) return []
    const rate = 1 / (meanUp + meanDown) / members.length
    // A fault with an infinite mean length never ends in the long run.
    const share = Number.isFinite(meanDown) ? rate * meanDown : 1 / members.length
    return members.map((node): Component => {
      return {
        id,
        label: id,
        family: id,
        part: { kind: 'fault', index },
        effect: { kind: 'stop', nodes: [node], pause: natureOf(effect.kind) === 'pause' },
        meanUp,
        meanDown,
        unavailability: share,
        repairing: share,
        rate,
        again: 0,
        ageingShare: 1,
        set: -1 - index,
        probability: share,
      }
    })
  })
}

/**
 * Failovers of a service with a leader: after stops of its leader, and after each kind of pause or cut that can depose it.
 *
 * @param components with the rates at which they fail in the time in question, and with `strikesOnLeaders`
 */
export function leaderlessOf(
  scenario: Scenario,
  layout: Layout,
  components: readonly Component[],
  s: number,
): Leaderless[] {
  const service = scenario.services[s]
  if (service.members.length < 2) return []
  const terms = termsOf(scenario, layout, service)
  const unknown = typeof terms === 'string'
  const length = unknown ? 0 : terms.reduce((sum, term) => sum + term.mean, 0)
  const onNodes = components.filter(({ set }) => set >= 0)
  // Operators may give the role to the member that fails most.
  const isMoved = hasSwitchovers(scenario, writtenIndex(scenario, s))
  const warned =
    preventionOf(scenario, service) === null ? null : ratesWithWarnings(scenario, onNodes, service, isMoved)
  const ofLeader = `leader:${service.id}`
  const ofShards = `shards:${service.id}`
  const rates = new Map([[ofLeader, warned?.rate ?? rateOfStops(onNodes, service, scenario.horizon, isMoved)]])
  const leading = leadingNodes(service)
  const { redundancy, members } = service
  const labels = new Map([
    [ofLeader, `failover of ${service.id}`],
    [ofShards, `failover of another shard of ${service.id}`],
  ])
  if (redundancy.kind === 'redis-cluster' && redundancy.config.fullCoverage) {
    const rateOn = (m: number): number =>
      onNodes.reduce(
        (sum, { effect, rate }) => (effect.kind === 'stop' && effect.nodes.includes(members[m]) ? sum + rate : sum),
        0,
      )
    const rate = redisShardsOf(redundancy.config)
      .slice(1)
      .reduce((sum, shard) => sum + Math.max(...shard.map(rateOn)), 0)
    rates.set(ofShards, rate)
  }
  for (const { family, effect, part, rate, set, shock } of components) {
    if (shock !== undefined) continue
    if (set < 0) {
      if (leaderStruck(scenario.faults[part.index].effect) !== writtenIndex(scenario, s)) continue
      const key = effect.kind === 'stop' && effect.pause === true ? family : ofLeader
      rates.set(key, (rates.get(key) ?? 0) + rate)
    } else if (deposes(effect, leading, service.members)) {
      // Any member of a family may be the one that usually leads, but only one leads at a time.
      rates.set(family, Math.max(rates.get(family) ?? 0, rate))
    }
  }
  const failovers = [...rates].flatMap(([key, rate]) =>
    rate > 0 ? [{ label: labels.get(key) ?? key, key, rate, length, unknown }] : [],
  )
  return warned === null ? failovers : [...failovers, ...handOvers(service, warned, { length, unknown })]
}

/** A transfer of leadership takes no longer than a failover. A failback follows each hand-over of a standby that has one. */
function handOvers(
  service: Service,
  { warned, alarms }: { readonly warned: number; readonly alarms: number },
  failover: Pick<Leaderless, 'length' | 'unknown'>,
): Leaderless[] {
  const { id, redundancy } = service
  const own = handOverOf(service)
  const times = redundancy.kind === 'standby' && redundancy.config.failback === true ? 2 : 1
  const lasting =
    own === null ? failover : { length: times * (mean(own) + meanLearning(standbyOf(service))), unknown: false }
  return [
    { label: `hand-over of ${id} after a warning`, key: `warning:${id}`, rate: warned, ...lasting },
    { label: `hand-over of ${id} after a false alarm`, key: `false-alarm:${id}`, rate: alarms, ...lasting },
  ].filter(({ rate }) => rate > 0)
}

/** Whether a pause or a cut can depose a leader, and `rateOfStops` does not count it. */
function deposes(effect: Effect, leading: readonly number[], members: readonly number[]): boolean {
  if (effect.kind === 'stop')
    return effect.pause === true && effect.ends !== true && leading.some(n => effect.nodes.includes(n))
  return leading.some(n => !effect.separates(-1, n) && members.some(other => other !== n && effect.separates(n, other)))
}
