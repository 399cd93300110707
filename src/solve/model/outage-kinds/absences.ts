/** The machines that operations take away for a while. A failure in that time meets less redundancy. */
import { constant, mean, shifted } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import {
  type Fault,
  type KubernetesOrder,
  type PodSet,
  podsLostToBadRelease,
  protectedPods,
  type Restart,
  rollingLimits,
  type Scenario,
  type Timetable,
  usualProcess,
} from '../../../scenario/index.js'

/** An operation, and the machines that it takes away together, in their order. A pod is represented by its first. */
export interface Absence extends Timetable {
  readonly id: string
  readonly batches: readonly Batch[]
}

interface Batch {
  readonly nodes: readonly number[]
  readonly length: number
}

export function absencesOf(scenario: Scenario): Absence[] {
  return [
    ...(scenario.restarts ?? []).map(restart => ({ ...restart, batches: ofRestart(scenario, restart) })),
    ...(scenario.kubernetes?.orders ?? []).map(order => ({ ...order, batches: ofOrder(scenario, order) })),
  ]
}

export const machineOf = ({ nodes }: Scenario, n: number): number => nodes[n].pod?.home ?? n

function inBatches(scenario: Scenario, all: readonly number[], size: number, lengthOf: (n: number) => number): Batch[] {
  return Array.from({ length: size === 0 ? 0 : Math.ceil(all.length / size) }, (_, i) => {
    const batch = all.slice(i * size, (i + 1) * size)
    const length = batch.reduce((most, n) => Math.max(most, lengthOf(n)), 0)
    return { nodes: [...new Set(batch.map(n => machineOf(scenario, n)))], length }
  })
}

function stopAndStart({ nodes }: Scenario, n: number): number {
  const { shutdown, grace, start } = nodes[n].process ?? usualProcess
  return Math.min(grace, mean(shutdown)) + mean(start)
}

function ofRestart(scenario: Scenario, { service, members, atOnce, down }: Restart): Batch[] {
  const nodes = members.map(m => scenario.services[service].members[m])
  return inBatches(scenario, nodes, atOnce, n => stopAndStart(scenario, n) + mean(down))
}

/** The time from the deletion of a pod until its successor is available. */
function replacementTime(scenario: Scenario, { slots, preStop, readiness, startup, minReady }: PodSet): number {
  const probing = readiness === null ? 0 : readiness.initialDelay + readiness.period * readiness.successes
  const starting = startup === undefined ? 0 : startup.initialDelay + startup.period
  return (
    preStop + stopAndStart(scenario, slots[0]) + probing + starting + minReady + mean(scenario.kubernetes!.endpointLag)
  )
}

function ofOrder(scenario: Scenario, { order }: KubernetesOrder): Batch[] {
  const { sets } = scenario.kubernetes!
  if (order.kind === 'rollout') {
    const set = sets[order.set]
    // A rollout that ends all pods first is an outage in every trial.
    const usual = set.kind === 'deployment' ? 0 : 1
    const atOnce = set.rolling === null ? usual : rollingLimits(set.rolling, set.replicas).unavailable
    return inBatches(scenario, set.slots.slice(0, set.replicas), atOnce, () => replacementTime(scenario, set))
  }
  if (order.kind !== 'drain-nodes') return []
  const hosted = sets.filter(({ hosts }) => hosts.some(n => order.nodes.includes(n)))
  const budgets = hosted.flatMap(set => (set.budget === null ? [] : [set.replicas - protectedPods(set, set.replicas)]))
  // An evicted pod may find no room until its node is back.
  const length = mean(order.down) + Math.max(0, ...hosted.map(set => replacementTime(scenario, set)))
  const atOnce = Math.max(1, Math.min(order.atOnce, ...budgets))
  return inBatches(scenario, order.nodes, atOnce, n => length + stopAndStart(scenario, n))
}

/**
 * The scenario with faults for its operations. Batches of the same groups of nodes and pods do the same, so the first
 * stands for them and lasts as long as all of them.
 */
export function withAbsencesAsFaults(scenario: Scenario): Scenario {
  const added = absencesOf(scenario).flatMap(absence => faultsOf(scenario, absence))
  if (added.length === 0 && scenario.faults.every(({ effect }) => effect.kind !== 'bad-release')) return scenario
  return { ...scenario, faults: [...scenario.faults.map(fault => onMachines(scenario, fault)), ...added] }
}

/** A bad release takes away the first nodes of the pods that it ends, until good pods are available again. */
function onMachines(scenario: Scenario, fault: Fault): Fault {
  const { effect, duration, repair } = fault
  if (effect.kind !== 'bad-release') return fault
  const set = scenario.kubernetes!.sets[effect.set]
  const homes = new Set(
    set.slots
      .slice(0, set.replicas)
      .reverse()
      .map(n => machineOf(scenario, n)),
  )
  const undoing = Math.min(scenario.horizon, replacementTime(scenario, set))
  return {
    ...fault,
    effect: { kind: 'pause', nodes: [...homes].slice(0, podsLostToBadRelease(set)) },
    duration: shifted(duration, undoing),
    ...(repair && { repair: { ...repair, restore: shifted(repair.restore, undoing) } }),
  }
}

function faultsOf({ nodes, horizon, restarts = [] }: Scenario, absence: Absence): Fault[] {
  const { id, times, planned } = absence
  const pods = Map.groupBy(
    nodes.filter(({ pod }) => pod?.vacant === false),
    ({ pod }) => pod!.home,
  )
  const nameOf = (n: number): string => [nodes[n], ...(pods.get(n) ?? [])].map(({ group }) => group).join(' and ')
  const kinds = Map.groupBy(absence.batches, batch => batch.nodes.map(nameOf).join(', '))
  // Only for a restart are the absences themselves so certain that those beyond the horizon can count.
  const recurs = restarts.find(restart => restart.id === id)?.recurs
  let delay = 0
  return [...kinds].flatMap(([name, batches]): Fault[] => {
    const whole = Math.max(1, sum(batches.map(({ length }) => length)))
    const later = (all: readonly number[], by = delay): number[] => all.map(time => time + by)
    const length = recurs ? whole : Math.min(whole, horizon - (times[0] ?? horizon) - delay)
    const when = recurs
      ? { times: later(times), recurs: { ...recurs, first: later(recurs.first) } }
      : { times: later(times).filter(time => time + length <= horizon) }
    delay += Math.ceil(whole)
    if (!(length > 0 && length < Infinity)) return []
    const effect = { kind: 'pause', nodes: batches[0].nodes } as const
    const timing = { when: { kind: 'at', ...when }, duration: constant(length) } as const
    return [{ id: kinds.size === 1 ? id : `${id} of ${name}`, ...timing, effect, ...(planned && { planned }) }]
  })
}
