import type { BasicEvent, FaultTree, Gate } from '../fault-tree/index.js'
import type { Expressions } from './expressions.js'

/** The definitions in the files of a model, checked and ready to be solved. */
export interface OpenPsaModel {
  /** Basic events of all trees. If common causes are expanded, their combinations are events too. */
  readonly events: readonly BasicEvent[]
  /** Gates over all these events, as in a `FaultTree`. */
  readonly gates: readonly Gate[]
  readonly faultTrees: readonly OpenPsaTree[]
  /** Literal of every gate by its id. */
  readonly gateLiterals: ReadonlyMap<string, number>
  readonly uncertainty: ModelUncertainty
}

export interface OpenPsaTree {
  readonly name: string
  /** Ids of the gates that no other gate uses, in the order of the file. */
  readonly tops: readonly string[]
}

/** The data for drawing the probabilities of basic events. */
export interface ModelUncertainty {
  readonly expressions: Expressions
  readonly order: readonly number[]
  readonly means: Float64Array
  /** The expression of each event of the model. */
  readonly expressionOf: readonly number[]
}

/** The tree below one gate, with the model's number of each of its events. */
export interface CutOut {
  readonly tree: FaultTree
  readonly events: readonly number[]
}

/**
 * The tree below one gate of a model.
 *
 * @throws {RangeError} if there is no such gate
 */
export function treeOf(model: OpenPsaModel, gate: string): CutOut {
  const top = model.gateLiterals.get(gate)
  if (top === undefined) throw new RangeError(`there is no gate ${gate}`)
  const { events, gates } = model
  const inside = new Uint8Array(events.length + gates.length)
  const waiting = [Math.abs(top) - 1]
  for (let node = waiting.pop(); node !== undefined; node = waiting.pop()) {
    if (inside[node] === 1) continue
    inside[node] = 1
    if (node >= events.length) for (const arg of gates[node - events.length].args) waiting.push(Math.abs(arg) - 1)
  }
  const numberOf = new Int32Array(inside.length)
  const kept: number[] = []
  for (let node = 0; node < inside.length; node++) if (inside[node] === 1) numberOf[node] = kept.push(node) - 1
  const moved = (literal: number) => (literal > 0 ? numberOf[literal - 1] + 1 : -(numberOf[-literal - 1] + 1))
  const keptEvents = kept.filter(node => node < events.length)
  const tree: FaultTree = {
    events: keptEvents.map(node => events[node]),
    gates: kept.slice(keptEvents.length).map(node => {
      const gate = gates[node - events.length]
      return { ...gate, args: gate.args.map(moved) }
    }),
    top: moved(top),
  }
  return { tree, events: keptEvents }
}
