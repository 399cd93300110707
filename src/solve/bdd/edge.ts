/**
 * An edge is a node and a complement bit: 2 × node + 1 is the negation of 2 × node. So a function and its negation
 * share all nodes, and `not` costs nothing (Brace, Rudell and Bryant 1990, section 3.2). High edges of nodes are never
 * complemented, and with this rule every function has exactly one edge.
 */
export const TRUE = 0
export const FALSE = 1

export function isConstant(edge: number): boolean {
  return edge <= FALSE
}
