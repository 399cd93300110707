/**
 * Shocks as components. Structure functions contain one for each victim. These depend on each other, so a top event
 * shows only one for the whole shock, which is down while any victim is.
 */
import { mean } from '../../../base/distributions/index.js'
import { type Fault, natureOf, repairSteps, type Scenario, shareHit, thinned } from '../../../scenario/index.js'
import type { Component, Tuning } from '../components/component.js'
import { cycleOf } from '../components/cycles.js'
import { stopOf } from '../components/fault-effect.js'
import { factors } from '../components/modes.js'
import { scaled, totalOf } from './counts.js'
import { nodesOfShock, processOf, type Shock, spreadOf } from './shock.js'
import { type ShockProcess, victimsDown } from './victims-down.js'

const stopsNodes = ({ hits, effect }: Fault): boolean =>
  hits !== undefined && ['stop', 'pause'].includes(natureOf(effect.kind))

/**
 * For each shock that stops nodes, its own component and then those of its victims.
 *
 * @param others all other components, which come before these
 * @param isRough true for bounds on rare outages. Shocks at given times then count too, with their share of a trial.
 */
export function shockComponents(
  scenario: Scenario,
  others: readonly Component[],
  tuning: Tuning,
  isRough = false,
): Component[] {
  const found = scenario.faults.flatMap((fault, f) =>
    stopsNodes(fault) && (isRough || fault.when.kind === 'law')
      ? componentsOfShock(scenario, f, others, tuning, isRough)
      : [],
  )
  const first = others.reduce((most, { set }) => Math.max(most, set + 1), 0)
  return found.map((component, i) => ({ ...component, set: first + i }))
}

/**
 * Where a node's own crashes and a shock exclude each other, its share of time is that of independent ones whose shocks
 * are shorter by the share of the own crashes. With equal exponential repairs that holds for all nodes together, because
 * the probability of being up then obeys the same linear equation between shocks.
 */
function componentsOfShock(
  scenario: Scenario,
  f: number,
  others: readonly Component[],
  tuning: Tuning,
  isRough: boolean,
): Component[] {
  const fault = scenario.faults[f]
  const { id, when, effect, probability } = fault
  const tuned = factors(tuning, id)
  const process = processOf(scenario, fault, tuned)
  if (process === null) return []

  // The share of time for which the nodes are down by their own crashes.
  const nodes = nodesOfShock(scenario, fault)
  const named = new Set(nodes)
  const isCrash = effect.kind === 'crash'
  const ofNodes = isCrash ? others.filter(({ part }) => part.kind === 'node' && named.has(part.index)) : []
  const own = ofNodes.filter(({ effect }) => effect.kind === 'stop' && effect.pause !== true)
  const ownShare = Math.min(MOST_OWN, totalOf(own.map(({ unavailability }) => unavailability)) / nodes.length)

  // The chain of the number of victims, for shocks that are shorter by that share.
  const unit = tuned.down * (1 - ownShare)
  const counted = victimsDown(shortened(process, 1 - ownShare))
  const down = counted && { ...counted, rates: scaled(counted.rates, 1 / unit) }
  const otherShocks = isCrash ? shareOfOtherShocks(scenario, fault, named) : 0
  const isExact = otherShocks === 0 && isMarkov(scenario, fault, process, ofNodes, tuned.down)

  // One victim alternates between a time up of 1 / hit and a repair.
  const rate = process.rate / tuned.down
  const meanDown = mean(process.duration) * tuned.down
  const hit = rate * shareHit(process.hits, nodes.length)
  const ofVictim = meanDown === Infinity ? 1 : (hit * meanDown) / (1 + hit * meanDown)
  const shock: Shock = {
    nodes,
    process,
    down,
    isRough,
    spared: isExact ? 0 : Math.min(1, ownShare + otherShocks),
    suspending: isExact || ofNodes.length === 0 ? 0 : ofVictim,
    spread: spreadOf(scenario, fault) * tuned.down,
  }

  // One component stands for the shock as a whole, and one for each victim.
  const shared = {
    family: id,
    part: { kind: 'fault', index: f } as const,
    meanUp: 1 / rate,
    meanDown,
    again: 0,
    ageingShare: 1,
    set: 0,
    ...(when.kind === 'law' && { cycle: cycleOf(thinned(when.law, probability), repairSteps(fault), tuned) }),
  }
  const downFor = (share: number) => ({ unavailability: share, repairing: share, probability: share })
  const whole = down === null ? Math.min(1, rate * meanDown) : totalOf(down.shares.slice(1))
  return [
    { ...shared, ...downFor(whole), id, label: id, effect: stopOf(effect.kind, nodes), rate, shock },
    ...nodes.map(n => ({
      ...shared,
      ...downFor(ofVictim),
      id: `${id}/${scenario.nodes[n].id}`,
      label: `${id} on ${scenario.nodes[n].id}`,
      effect: stopOf(effect.kind, [n]),
      rate: hit * (1 - ofVictim),
      isVictim: true as const,
    })),
  ]
}

const shortened = (process: ShockProcess, by: number): ShockProcess => ({
  ...process,
  rate: process.rate * by,
  gap: process.gap && { ...process.gap, factor: process.gap.factor / by },
})

/** Nodes that are always down would leave a shock no length. */
const MOST_OWN = 1 - 1e-9

/** At most this share of time, other shocks keep one of these nodes crashed. */
function shareOfOtherShocks(scenario: Scenario, fault: Fault, named: ReadonlySet<number>): number {
  const shares = scenario.faults.map(other => {
    const meets = other !== fault && other.effect.kind === 'crash' && other.effect.nodes.some(n => named.has(n))
    const process = meets ? processOf(scenario, other, { up: 1, down: 1 }) : null
    return process === null ? 0 : process.rate * shareHit(process.hits, process.nodes) * mean(process.duration)
  })
  return totalOf(shares)
}

/** Whether all times are exponential, the nodes fail equally, and all their repairs have the mean of the shock's. */
function isMarkov(
  scenario: Scenario,
  fault: Fault,
  { gap, duration }: ShockProcess,
  own: readonly Component[],
  factor: number,
): boolean {
  if (gap !== null || duration.kind !== 'exponential') return false
  const [first, ...rest] = nodesOfShock(scenario, fault).map(n => scenario.nodes[n])
  const isAlike = rest.every(({ group, failures }) => group === first.group && failures === first.failures)
  return (
    isAlike &&
    first.failures.every(({ effect, aging }) => effect === 'crash' && aging === 'while-up') &&
    own.every(({ cycle, meanDown }) => {
      const steps = cycle?.distributions.repair.filter(distribution => mean(distribution) > 0) ?? []
      const distributions = [cycle?.distributions.life, ...steps]
      return (
        distributions.length === 2 &&
        distributions.every(distribution => distribution?.kind === 'exponential') &&
        meanDown === duration.mean * factor
      )
    })
  )
}
