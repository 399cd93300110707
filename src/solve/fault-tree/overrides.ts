import type { Diagram } from './compile.js'
import { conditionals } from './conditionals.js'
import { changingChance, type Leaves } from './counted-chances.js'
import { chancesOf, computeModule, leavesOf, literalChance } from './probability.js'

/** Other probabilities for some events. */
export type Overrides = readonly (readonly [event: number, probability: number])[]

/** With more overrides, one pass for the effects of all modules is worth its time. */
const MANY = 200

/** The probability of the top event for each of many overrides. Only the modules that one concerns are computed again. */
export function probabilitiesWith(diagram: Diagram, probabilities: Float64Array, all: readonly Overrides[]): number[] {
  if (diagram.split !== undefined) {
    const { event, ifTrue, ifFalse } = diagram.split
    const [having, lacking] = [ifTrue, ifFalse].map(half => probabilitiesWith(half, probabilities, all))
    return all.map((overrides, i) => {
      const p = overrides.findLast(([other]) => other === event)?.[1] ?? probabilities[event]
      return p * having[i] + (1 - p) * lacking[i]
    })
  }
  const { modules } = diagram
  const events = probabilities.length
  const usual = chancesOf(diagram, probabilities)
  const effects = all.length > MANY ? conditionals(diagram, probabilities) : null
  const yes = usual.yes.slice()
  const no = usual.no.slice()
  // Each event and module is a variable of at most one module.
  const above: { readonly module: number; readonly place: number }[] = []
  const counted = modules.map((module, m) => {
    for (const [place, leaf] of module.variables.entries())
      above[leaf >= 0 ? leaf : events + ~leaf] = { module: m, place }
    if (!('counted' in module)) return null
    const leaves: Leaves = leavesOf(module, events, usual)
    return { leaves, chanceAfter: changingChance(module.counted, leaves) }
  })
  const assign = (node: number, is: number, isNot: number): void => {
    yes[node] = is
    no[node] = isNot
    const leaves = counted[above[node]?.module]?.leaves
    if (leaves !== undefined) {
      leaves.yes[above[node].place] = is
      leaves.no[above[node].place] = isNot
    }
  }
  const compute = (m: number, places: readonly number[]): { yes: number; no: number } => {
    const module = modules[m]
    if ('counted' in module) return counted[m]!.chanceAfter(places)
    computeModule(module, events, yes, no, usual.edges[m])
    const [root] = module.linear.roots
    return { yes: usual.edges[m][root], no: usual.edges[m][root ^ 1] }
  }
  return all.map(overrides => {
    const changed: number[] = []
    /** The changed variables of each module that is still to be computed. */
    const waiting = new Map<number, number[]>()
    const change = (node: number, is: number, isNot: number): void => {
      assign(node, is, isNot)
      changed.push(node)
      if (above[node] === undefined) return
      const { module, place } = above[node]
      if (!waiting.has(module)) waiting.set(module, [])
      waiting.get(module)!.push(place)
    }
    for (const [event, p] of overrides) change(event, p, 1 - p)
    const concerned = new Set(waiting.keys())
    for (const m of concerned) if (above[events + m] !== undefined) concerned.add(above[events + m].module)
    let found: number | undefined
    for (const m of [...concerned].sort((a, b) => a - b)) {
      const places = waiting.get(m)!
      const node = events + m
      const chance = compute(m, places)
      waiting.delete(m)
      if (effects !== null && waiting.size === 0) {
        found = chance.yes * effects.topIfTrue[node] + chance.no * effects.topIfFalse[node]
        break
      }
      change(node, chance.yes, chance.no)
    }
    found ??= literalChance(diagram, yes, no)
    for (const node of changed) assign(node, usual.yes[node], usual.no[node])
    return found
  })
}
