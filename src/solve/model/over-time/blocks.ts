/** The components of a top event in sets that cause outages independently of each other. */

import { dependentSets, queuedCrews } from '../dependent/group.js'
import { partsOf } from '../dependent/parts.js'
import type { Structure } from '../structure/structure.js'
import { downtimeOf, type Parts } from './outage-lengths.js'

export interface Block {
  readonly components: readonly number[]
  /** Whether repairs wait for each other or for spares, or parts are dormant. */
  readonly isDependent: boolean
  /** Whether a crew or a stock is also used by a leader, which the block leaves out. */
  readonly sharesWithLeader: boolean
}

export interface Blocks {
  /** Those that cause an outage alone, and belong to no block. */
  readonly singles: readonly number[]
  readonly blocks: readonly Block[]
}

/**
 * @param singles all components that cause an outage alone
 * @param ofLeaders those of them that do so only because their node leads
 * @param repairsMatter whether the length of an outage matters
 */
export function blocksOf(
  model: Parts,
  { builder }: Structure,
  top: number,
  { singles, ofLeaders }: Record<'singles' | 'ofLeaders', ReadonlySet<number>>,
  repairsMatter: boolean,
): Blocks {
  const { scenario, layout, tuning, components } = model
  const numbers = new Map(components.map(({ id }, c) => [id, c]))
  const parts = partsOf(scenario, layout, tuning)
  const queued = queuedCrews(scenario, parts)
  const cuts = cutsOf(
    builder.tree(top, c => components[c]),
    singles,
  )

  // Components are linked if they share a cut set, or a crew, a stock or a standby that matters.
  const relevant = new Set([...cuts.flat(), ...singles])
  const links = [...cuts]
  const dependent = new Set<number>()
  const beside = new Set<number>()
  for (const set of dependentSets(parts, queued)) {
    const modes = set.flatMap(part => part.modes)
    const own = modes.flatMap(({ id }) => numbers.get(id) ?? []).filter(c => relevant.has(c))
    const waits = modes.some(({ crew, spares }) => spares !== undefined || queued.has(crew ?? -1))
    const isDormant = set.some(({ member }) => member !== undefined)
    const joined = own.filter(c => !ofLeaders.has(c))
    const waitsMatter = waits && (repairsMatter || joined.some(c => downtimeOf(model, c).reaches(0) < 1))
    if (joined.some(c => !singles.has(c)) || isDormant || waitsMatter) links.push(joined)
    for (const c of waits || isDormant ? joined : []) dependent.add(c)
    for (const c of waits && joined.length < own.length ? joined : []) beside.add(c)
  }

  // The blocks are the connected components of those links, and are independent of each other.
  const blocks = connected(links).map(own => ({
    components: own,
    isDependent: own.some(c => dependent.has(c)),
    sharesWithLeader: own.some(c => beside.has(c)),
  }))
  const inBlocks = new Set(links.flat())
  return { singles: [...singles].filter(c => !inBlocks.has(c)), blocks }
}

/** For each alternative of the top event, the events that it depends on while the singles are up. */
function cutsOf({ tree, eventOf }: ReturnType<Structure['builder']['tree']>, singles: ReadonlySet<number>): number[][] {
  const gateOf = (literal: number) => tree.gates[Math.abs(literal) - 1 - eventOf.length]
  const known = new Map<number, readonly number[] | null>()
  /** Null if it cannot become true. */
  const below = (literal: number): readonly number[] | null => {
    const gate = gateOf(literal)
    if (gate === undefined)
      return singles.has(eventOf[Math.abs(literal) - 1]) && literal > 0 ? null : [eventOf[Math.abs(literal) - 1]]
    if (!known.has(literal)) {
      const possible = gate.args.map(below).filter(events => events !== null)
      const needed = gate.op === 'and' ? gate.args.length : gate.op === 'atleast' ? gate.k : 1
      known.set(literal, literal > 0 && possible.length < needed ? null : [...new Set(possible.flat())])
    }
    return known.get(literal)!
  }
  const alternatives = new Set([tree.top])
  for (const literal of alternatives) {
    if (literal > 0 && gateOf(literal)?.op === 'or') {
      alternatives.delete(literal)
      for (const arg of gateOf(literal).args) alternatives.add(arg)
    }
  }
  return [...alternatives].map(literal => [...(below(literal) ?? [])])
}

/** Joins lists that have an item in common. */
function connected(lists: readonly (readonly number[])[]): number[][] {
  const parent = new Map<number, number>()
  const rootOf = (item: number): number => {
    let root = item
    while (parent.has(root)) root = parent.get(root)!
    if (root !== item) parent.set(item, root)
    return root
  }
  for (const [first, ...others] of lists)
    for (const item of others) if (rootOf(item) !== rootOf(first)) parent.set(rootOf(item), rootOf(first))
  return [...Map.groupBy([...new Set(lists.flat())], rootOf).values()].map(items => items.sort((a, b) => a - b))
}
