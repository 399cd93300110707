import type { Stream } from '../../base/random/index.js'
import type { XmlPlace } from './findings.js'
import type { NumericOperation } from './operation.js'
import { OPERATIONS } from './operations.js'

/** The end of an expression: a constant, or the value of a parameter. */
type Leaf = 'constant' | 'parameter'

interface Node {
  /** Null for leaves, and for broken elements, which were already reported. */
  readonly operation: NumericOperation | null
  readonly leaf: Leaf | null
  readonly value: number
  readonly args: readonly number[]
  readonly place: XmlPlace | null
  /** The definition that contains the expression, for messages and for the names of streams. */
  readonly owner: string
  readonly element: string
}

/** A mistake in the arguments of an expression, or a circle. */
export interface ExpressionFault {
  readonly node: number
  readonly reason: string
}

/**
 * All expressions of a model as one graph in plain lists. It is evaluated without recursion, because parameters may
 * form chains of any length.
 */
export class Expressions {
  private readonly nodes: Node[] = []
  /** For parameter references, the expression of the parameter once it is known. */
  private readonly targets: number[] = []

  constant(value: number, place: XmlPlace | null = null): number {
    return this.add({ operation: null, leaf: 'constant', value, args: [], place, owner: '', element: 'constant' })
  }

  /** Adds a parameter whose expression is set later. */
  parameter(name: string, place: XmlPlace): number {
    return this.add({
      operation: null,
      leaf: 'parameter',
      value: 0,
      args: [],
      place,
      owner: name,
      element: 'parameter',
    })
  }

  operation(element: string, args: readonly number[], place: XmlPlace | null, owner: string): number {
    return this.add({ operation: OPERATIONS[element], leaf: null, value: 0, args, place, owner, element })
  }

  setTarget(reference: number, expression: number): void {
    this.targets[reference] = expression
  }

  placeOf(node: number): XmlPlace | null {
    return this.nodes[node].place
  }

  ownerOf(node: number): string {
    return this.nodes[node].owner
  }

  elementOf(node: number): string {
    return this.nodes[node].element
  }

  private add(node: Node): number {
    this.nodes.push(node)
    this.targets.push(-1)
    return this.nodes.length - 1
  }

  private below(node: number): readonly number[] {
    const target = this.targets[node]
    return target >= 0 ? [target] : this.nodes[node].args
  }

  /**
   * Every expression after those it uses. If parameters form a circle, the result has its references in order instead.
   */
  sorted(): { readonly order: readonly number[]; readonly circle: readonly number[] } {
    const order: number[] = []
    // 0 not visited, 1 in progress, 2 done.
    const state = new Uint8Array(this.nodes.length)
    const path: { node: number; next: number }[] = []
    for (let root = 0; root < this.nodes.length; root++) {
      if (state[root] !== 0) continue
      state[root] = 1
      path.push({ node: root, next: 0 })
      while (path.length > 0) {
        const top = path[path.length - 1]
        const below = this.below(top.node)
        if (top.next === below.length) {
          state[top.node] = 2
          order.push(top.node)
          path.pop()
          continue
        }
        const child = below[top.next++]
        if (state[child] === 1) {
          const from = path.findIndex(step => step.node === child)
          return {
            order,
            circle: path
              .slice(from)
              .map(step => step.node)
              .filter(node => this.targets[node] >= 0),
          }
        }
        if (state[child] === 0) {
          state[child] = 1
          path.push({ node: child, next: 0 })
        }
      }
    }
    return { order, circle: [] }
  }

  /**
   * Values of all expressions. Uncertain ones have their means.
   *
   * @param order as returned by `sorted`, without circles
   * @param fault is called for each mistake; the value is then NaN, and expressions that use it are not reported
   */
  values(order: readonly number[], fault: (fault: ExpressionFault) => void): Float64Array {
    const values = new Float64Array(this.nodes.length)
    for (const node of order) {
      values[node] = this.valueOf(node, values, null)
      if (!Number.isNaN(values[node])) continue
      const args = this.below(node).map(arg => values[arg])
      const { operation } = this.nodes[node]
      if (operation === null || args.some(Number.isNaN)) continue
      fault({ node, reason: operation.fault?.(args) ?? 'its value is not a number' })
    }
    return values
  }

  /** The uncertain expressions among those that `roots` use, in order. */
  uncertain(order: readonly number[], roots: readonly number[]): number[] {
    const needed = new Uint8Array(this.nodes.length)
    for (const root of roots) needed[root] = 1
    for (let i = order.length - 1; i >= 0; i--)
      if (needed[order[i]]) for (const arg of this.below(order[i])) needed[arg] = 1
    const open = new Uint8Array(this.nodes.length)
    return order.filter(node => {
      if (!needed[node]) return false
      const itself = this.nodes[node].operation?.draw !== undefined
      if (itself || this.below(node).some(arg => open[arg] === 1)) open[node] = 1
      return open[node] === 1
    })
  }

  isDeviate(node: number): boolean {
    return this.nodes[node].operation?.draw !== undefined
  }

  /**
   * The value of an expression for the given values of its arguments. A deviate is drawn if there is a stream. NaN for
   * a mistake.
   */
  valueOf(node: number, values: Float64Array, stream: Stream | null): number {
    const { leaf, operation, value } = this.nodes[node]
    if (leaf === 'constant') return value
    const args = this.below(node)
    if (leaf === 'parameter') return args.length === 0 ? Number.NaN : values[args[0]]
    if (operation === null) return Number.NaN
    const numbers = args.map(arg => values[arg])
    if (numbers.some(Number.isNaN) || (operation.fault?.(numbers) ?? null) !== null) return Number.NaN
    const result =
      stream === null || operation.draw === undefined ? operation.compute(numbers) : operation.draw(numbers, stream)
    return Number.isFinite(result) ? result : Number.NaN
  }
}
