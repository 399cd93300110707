import { log } from '../../../base/numerics/index.js'
import { grouped } from '../../../base/units/index.js'
import { type FailureMode, mayWait, type Scenario } from '../../../scenario/index.js'
import type { CalendarFault } from '../calendar/calendar-faults.js'
import { type Component, errorsOf, failureModeFor, isOfShock } from '../components/component.js'

/** Kinds of parts. Parts with equal failures and repairs are of one kind. Among many kinds, similar ones are too. */
export interface PartKinds {
  /** `zone a: power` for a single part, `zone: power` for several. */
  readonly labels: readonly string[]
  /** The kind of each component. */
  readonly ofComponent: readonly number[]
  /** The kind by the id of the simulator's causes. */
  readonly ofCause: ReadonlyMap<string, number>
  /** The kinds whose parts are only similar. */
  readonly similar: ReadonlySet<number>
}

/** With more kinds than the first number, similar ones are joined if there are more of them than the second. */
const MANY_KINDS = 50
const MANY_SIMILAR = 8

/** A component as its failure describes it. Parts with the same `likeness` are similar; null if it is like no other. */
interface Described {
  readonly failing: Component
  readonly failure: string
  readonly key: string
  readonly likeness: string | null
}

/** @param longRepairs for each component, a length that few of its repairs exceed */
export function partKindsOf(
  scenario: Scenario,
  components: readonly Component[],
  longRepairs: readonly number[],
): PartKinds {
  const origins = originsOf(components)
  const all = origins.map(c => described(scenario, components[c], longRepairs[c]))
  const joined = joinedAmong(all)

  // A component joins the kind of its key, or that of its likeness if many are alike. The label grows more general as it does.
  const places = new Map<string, number>()
  const labels: string[] = []
  const known: Component[] = []
  const ofCause = new Map<string, number>()
  const similar = new Set<number>()
  const ofComponent = all.map(({ failing, failure, key: own, likeness }) => {
    const { id, label, family, part } = failing
    const count = likeness === null ? undefined : joined.get(likeness)
    const key = count === undefined ? own : likeness!
    const kind = places.get(key) ?? labels.length
    const isOfFaults = count !== undefined && part.kind === 'fault'
    if (kind === labels.length) {
      places.set(key, kind)
      labels.push(isOfFaults ? `${grouped(count)} faults like ${label}` : label)
      known.push(failing)
      if (count !== undefined) similar.add(kind)
    } else if (id !== known[kind].id && !isOfFaults) {
      const general = `${count === undefined ? 'node' : part.kind}: ${failure}`
      if (labels[kind] !== general) labels[kind] = family === known[kind].family ? family : general
    }
    ofCause.set(id, kind)
    return kind
  })
  return { labels, ofComponent, ofCause, similar }
}

/** For each component itself, or for a boot the failure that precedes it. */
function originsOf(components: readonly Component[]): number[] {
  const first = new Map<string, number>()
  const keys = components.map(({ set, family }) => `${set} ${family}`)
  for (const [c, { rate }] of components.entries()) if (rate > 0 && !first.has(keys[c])) first.set(keys[c], c)
  return components.map(({ rate }, c) => (rate > 0 ? c : (first.get(keys[c]) ?? c)))
}

/**
 * Parts are similar if their repairs are about equally long. Their rates may differ: whether trials have seen enough of
 * such outages depends only on the number of all of them.
 */
function described(scenario: Scenario, failing: Component, longRepair: number): Described {
  const { part, family, failure = '', meanUp, meanDown } = failing
  const mode = failureModeFor(scenario, failing)
  const name = part.kind === 'node' ? '' : family
  const key = [part.kind, name, failure, meanUp, meanDown, mode?.crew, mode?.spares].join('\n')
  const sizes = [meanDown, longRepair].map(length => Math.round(log(Math.max(1, length)) / Math.LN2))
  const fault = part.kind === 'fault' ? scenario.faults[part.index] : undefined
  const likeness = [part.kind, mode?.name, fault?.when.kind, fault?.planned, ...sizes].join('\n')
  return { failing, failure, key, likeness: isPlain(scenario, failing, mode) ? likeness : null }
}

/** Whether it fails alone, at random or at given times. Hours, queues and shocks are looked up by their kinds. */
function isPlain({ faults }: Scenario, component: Component, mode: FailureMode | undefined): boolean {
  const { id, part, set, family } = component
  if (isOfShock(component) || errorsOf(component) !== undefined) return false
  if (part.kind !== 'fault') return mode !== undefined && !mayWait(mode)
  const fault: CalendarFault = faults[part.index]
  const isTimed = fault.when.kind === 'at' ? id === family && set < 0 : set >= 0 && fault.when.hours === undefined
  return isTimed && fault.starts === undefined && fault.id === family && !mayWait(fault)
}

/** The number of kinds behind each likeness that becomes one kind. */
function joinedAmong(all: readonly Described[]): Map<string | null, number> {
  const kinds = [...new Map(all.map(one => [one.key, one])).values()]
  const groups = kinds.length > MANY_KINDS ? [...Map.groupBy(kinds, ({ likeness }) => likeness)] : []
  return new Map(groups.flatMap(([likeness, { length }]) => (length > MANY_SIMILAR ? [[likeness, length]] : [])))
}
