import { LevelSums } from '../bdd/index.js'
import type { CompiledModule, Diagram } from './compile.js'
import { countedInfluence, type LocalConditionals, localOf } from './counted-chances.js'
import { type Chances, chancesOf, type LinearModule, leavesOf, literalChance } from './probability.js'

/**
 * For each leaf, the probability of the top and of its complement if the leaf is true and if it is false, and the
 * difference. Index i is event i, and modules follow. All values except the difference are computed without
 * subtraction.
 */
export interface Conditionals {
  readonly top: number
  readonly topIfTrue: Float64Array
  readonly topIfFalse: Float64Array
  readonly notTopIfTrue: Float64Array
  readonly notTopIfFalse: Float64Array
  /** Birnbaum's measure. */
  readonly difference: Float64Array
}

/**
 * Computes the values for all events together in one pass up and one pass down. Events that the top does not depend on
 * have a difference of zero.
 */
export function conditionals(diagram: Diagram, probabilities?: ArrayLike<number>): Conditionals {
  if (diagram.split !== undefined) return ofBoth(diagram, diagram.split, probabilities)
  const chances = chancesOf(diagram, probabilities)
  const { yes, no, edges } = chances
  const events = diagram.tree.events.length
  const top = literalChance(diagram, yes, no)
  const result = untouched(yes.length, top, literalChance(diagram, no, yes), diagram)
  seed(result, diagram)
  for (let i = diagram.modules.length - 1; i >= 0; i--) {
    const module = diagram.modules[i]
    const local =
      'counted' in module
        ? countedInfluence(module.counted, leavesOf(module, events, chances))
        : withinModule(module, events, chances, edges[i])
    descend(result, module, events, events + i, local)
  }
  return result
}

function untouched(size: number, top: number, notTop: number, { top: literal }: Diagram): Conditionals {
  const bottom = typeof literal === 'boolean' ? 1 - top : notTop
  return {
    top,
    topIfTrue: new Float64Array(size).fill(top),
    topIfFalse: new Float64Array(size).fill(top),
    notTopIfTrue: new Float64Array(size).fill(bottom),
    notTopIfFalse: new Float64Array(size).fill(bottom),
    difference: new Float64Array(size),
  }
}

/** Sets the values of a leaf that is the top, or its negation. */
function seed(result: Conditionals, { top }: Diagram): void {
  if (typeof top === 'boolean') return
  const at = Math.abs(top) - 1
  const sign = top > 0 ? 1 : 0
  result.topIfTrue[at] = sign
  result.topIfFalse[at] = 1 - sign
  result.notTopIfTrue[at] = 1 - sign
  result.notTopIfFalse[at] = sign
  result.difference[at] = top > 0 ? 1 : -1
}

/** Combines the results with an event and without it. */
function ofBoth(
  { tree }: Diagram,
  { event, ifTrue, ifFalse }: NonNullable<Diagram['split']>,
  probabilities: ArrayLike<number> | undefined,
): Conditionals {
  const p = probabilities === undefined ? tree.events[event].probability : probabilities[event]
  const having = conditionals(ifTrue, probabilities)
  const lacking = conditionals(ifFalse, probabilities)
  const both = (of: Exclude<keyof Conditionals, 'top'>): Float64Array =>
    Float64Array.from({ length: tree.events.length }, (_, i) => p * having[of][i] + (1 - p) * lacking[of][i])
  const result = {
    top: p * having.top + (1 - p) * lacking.top,
    topIfTrue: both('topIfTrue'),
    topIfFalse: both('topIfFalse'),
    notTopIfTrue: both('notTopIfTrue'),
    notTopIfFalse: both('notTopIfFalse'),
    difference: both('difference'),
  }
  // In both halves the event itself has no effect any more.
  const notHaving = having.notTopIfTrue[event]
  const notLacking = lacking.notTopIfTrue[event]
  result.topIfTrue[event] = having.top
  result.topIfFalse[event] = lacking.top
  result.notTopIfTrue[event] = notHaving
  result.notTopIfFalse[event] = notLacking
  const small = having.top + lacking.top <= notHaving + notLacking
  result.difference[event] = small ? having.top - lacking.top : notLacking - notHaving
  return result
}

/**
 * Propagates the probability of reaching each edge from the root down. A path through the diagram either tests a
 * variable or skips its level. Skipped levels are collected as ranges.
 */
export function withinModule(
  { linear, variables }: LinearModule,
  events: number,
  { yes, no }: Chances,
  edges: Float64Array,
): LocalConditionals {
  const { variable, high, low, levelOf, roots } = linear
  const count = variables.length
  const local = localOf(count)
  const jumps = new LevelSums(count)
  const jumpsNot = new LevelSums(count)
  const reach = new Float64Array(edges.length)
  const jump = (mass: number, edge: number, from: number) => {
    const to = levelOf[variable[edge >> 1]]
    if (from >= to || mass === 0) return
    jumps.add(from, to, mass * edges[edge])
    jumpsNot.add(from, to, mass * edges[edge ^ 1])
  }
  reach[roots[0]] = 1
  jump(1, roots[0], 0)
  for (let edge = edges.length - 1; edge >= 2; edge--) {
    const mass = reach[edge]
    if (mass === 0) continue
    const v = variable[edge >> 1]
    const level = levelOf[v]
    const at = variables[v] >= 0 ? variables[v] : events + ~variables[v]
    const h = high[edge >> 1] ^ (edge & 1)
    const l = low[edge >> 1] ^ (edge & 1)
    reach[h] += mass * yes[at]
    reach[l] += mass * no[at]
    jump(mass * yes[at], h, level + 1)
    jump(mass * no[at], l, level + 1)
    local.rootIfTrue[v] += mass * edges[h]
    local.rootIfFalse[v] += mass * edges[l]
    local.notRootIfTrue[v] += mass * edges[h ^ 1]
    local.notRootIfFalse[v] += mass * edges[l ^ 1]
    // The smaller of an edge and its negation has the more exact difference.
    const small = edges[h] + edges[l] <= edges[h ^ 1] + edges[l ^ 1]
    local.difference[v] += mass * (small ? edges[h] - edges[l] : edges[l ^ 1] - edges[h ^ 1])
  }
  for (let v = 0; v < count; v++) {
    const is = jumps.at(levelOf[v])
    const not = jumpsNot.at(levelOf[v])
    local.rootIfTrue[v] += is
    local.rootIfFalse[v] += is
    local.notRootIfTrue[v] += not
    local.notRootIfFalse[v] += not
  }
  return local
}

/** Combines the effect of a module's root on the top with the effects of its leaves on the root. */
function descend(
  result: Conditionals,
  { variables }: CompiledModule,
  events: number,
  module: number,
  local: LocalConditionals,
): void {
  const { topIfTrue, topIfFalse, notTopIfTrue, notTopIfFalse, difference } = result
  for (let v = 0; v < variables.length; v++) {
    const at = variables[v] >= 0 ? variables[v] : events + ~variables[v]
    topIfTrue[at] = local.rootIfTrue[v] * topIfTrue[module] + local.notRootIfTrue[v] * topIfFalse[module]
    topIfFalse[at] = local.rootIfFalse[v] * topIfTrue[module] + local.notRootIfFalse[v] * topIfFalse[module]
    notTopIfTrue[at] = local.rootIfTrue[v] * notTopIfTrue[module] + local.notRootIfTrue[v] * notTopIfFalse[module]
    notTopIfFalse[at] = local.rootIfFalse[v] * notTopIfTrue[module] + local.notRootIfFalse[v] * notTopIfFalse[module]
    difference[at] = local.difference[v] * difference[module]
  }
}
