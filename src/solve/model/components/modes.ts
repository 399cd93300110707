import { type Distribution, mean } from '../../../base/distributions/index.js'
import {
  type FailureMode,
  natureOf,
  type RepairNeeds,
  repairSteps,
  type Scenario,
  thinned,
} from '../../../scenario/index.js'
import type { CalendarFault } from '../calendar/calendar-faults.js'
import type { Layout } from '../structure/layout.js'
import type { Effect, FailingPart, Tuning } from './component.js'
import { cycleOf, type ModeCycle } from './cycles.js'
import { faultEffect, sparesMachine, stopOf } from './fault-effect.js'

/** A failure mode with its name and effect. */
export interface Mode extends RepairNeeds {
  readonly id: string
  readonly label: string
  readonly family: string
  readonly part: FailingPart
  readonly failure?: string
  readonly cycle: ModeCycle
  readonly effect: Effect
}

/** Whether nodes stop and boot afterwards. */
export const isStop = ({ effect }: Mode): boolean => effect.kind === 'stop' && effect.pause !== true

/** The modes of a domain: those that do not age while it is down, power before network, and those that always age. */
export function domainModes(
  { domains }: Scenario,
  { nodesOfDomain }: Layout,
  d: number,
  tuning: Tuning,
): { readonly agesWhileUp: readonly Mode[]; readonly always: readonly Mode[] } {
  const { id, kind, failures } = domains[d]
  const part: FailingPart = { kind: 'domain', index: d }
  const inside = nodesOfDomain[d]
  const modesOf = (aging: FailureMode['aging']): Mode[] =>
    failures.flatMap(failure => {
      if (failure.aging !== aging) return []
      const isCut = natureOf(failure.effect) === 'cut'
      const effect: Effect = isCut ? cutAround(inside) : { kind: 'stop', nodes: inside }
      return [modeOf(failure, `${kind} ${id}`, kind, part, effect, tuning)]
    })
  const agesWhileUp = modesOf('while-up')
  return {
    agesWhileUp: [...agesWhileUp.filter(isStop), ...agesWhileUp.filter(mode => !isStop(mode))],
    always: modesOf('always'),
  }
}

/** The modes of a node. Modes that only slow it down are left out. */
export function nodeModes(
  { nodes }: Scenario,
  n: number,
  tuning: Tuning,
): Record<'crashes' | 'pauses', { readonly agesWhileUp: readonly Mode[]; readonly always: readonly Mode[] }> {
  const { id, group, failures } = nodes[n]
  const part: FailingPart = { kind: 'node', index: n }
  const modesOf = (pause: boolean, aging: FailureMode['aging']): Mode[] =>
    failures.flatMap(failure => {
      if (failure.effect === 'slow' || sparesMachine(failure.effect) !== pause || failure.aging !== aging) return []
      return [modeOf(failure, id, group, part, stopOf(failure.effect, [n]), tuning)]
    })
  return {
    crashes: { agesWhileUp: modesOf(false, 'while-up'), always: modesOf(false, 'always') },
    pauses: { agesWhileUp: modesOf(true, 'while-up'), always: modesOf(true, 'always') },
  }
}

/** The mode of a fault in the file; none if it takes nothing down, strikes on schedule or is a shock. */
export function faultModes(scenario: Scenario, layout: Layout, f: number, tuning: Tuning): Mode[] {
  const { id, when, effect, hits, crew } = scenario.faults[f]
  const does = faultEffect(scenario, effect, layout)
  if (does === null || when.kind !== 'law' || hits !== undefined) return []
  const cycle = tuning.cycles?.get(id) ?? cycleOfFault(scenario.faults[f], when.law, tuning)
  return [{ id, label: id, family: id, part: { kind: 'fault', index: f }, cycle, effect: does, crew }]
}

/** The period of a fault on the calendar counts from start to start, so its length does not change its rate. */
export function cycleOfFault(fault: CalendarFault, distribution: Distribution, tuning: Tuning): ModeCycle {
  const { id, probability, starts, duration } = fault
  const life = thinned(distribution, probability)
  const { up, down } = factors(tuning, id)
  const hasPeriod = starts !== undefined && 'recurs' in starts && !starts.recurs.waits
  const gained = hasPeriod && up !== down ? ((up - down) * mean(duration)) / mean(life) : 0
  return cycleOf(life, repairSteps(fault), { up: up + gained, down })
}

function modeOf(
  { name, lifetime, repair, crew, spares }: FailureMode,
  owner: string,
  kind: string,
  part: FailingPart,
  effect: Effect,
  tuning: Tuning,
): Mode {
  const family = `${kind}: ${name}`
  const steps: Distribution[] = [repair.detect, repair.diagnose, repair.repair, repair.restore]
  const id = `${owner}/${name}`
  const cycle = tuning.cycles?.get(id) ?? cycleOf(lifetime, steps, factors(tuning, family))
  return { id, label: `${owner}: ${name}`, family, failure: name, part, cycle, effect, crew, spares }
}

export function factors({ families }: Tuning, family: string): { readonly up: number; readonly down: number } {
  return Object.hasOwn(families, family) ? families[family] : { up: 1, down: 1 }
}

function cutAround(nodes: readonly number[]): Effect {
  const inside = new Set(nodes)
  return { kind: 'cut', separates: (a, b) => inside.has(a) !== inside.has(b) }
}
