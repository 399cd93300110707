import type { Distribution } from '../../../base/distributions/index.js'
import type { NodeIndex } from '../world/indices.js'

/** The effect of a fault on the messages of some links. */
export interface LinkFault {
  /**
   * The side of each endpoint. Index 0 stands for the clients and index n + 1 for node n. `between` defines what a side
   * means.
   */
  readonly sides: Uint8Array
  /** By domain, the side of the clients in it; 0 or absent for that of all other clients. */
  readonly ofClients?: Uint8Array
  /**
   * The links that the fault affects. `sides`: links between endpoints of different sides. `groups`: the same, without
   * endpoints of side 0. `one-way`: links from `SENDS` to `RECEIVES`. `both-ways`: these links and their reverse.
   */
  readonly between: 'sides' | 'groups' | 'one-way' | 'both-ways'
  /** Share of the messages that are lost. The link is cut when it is 1. */
  readonly loss: number
  readonly delay: Distribution | null
}

export const SENDS = 1
export const RECEIVES = 2

/** Whether a fault affects messages from `from` to `to`. Both are nodes, or clients as in `clientsIn`. */
export function affects({ sides, ofClients, between }: LinkFault, from: NodeIndex, to: NodeIndex): boolean {
  const a = from >= -1 ? sides[from + 1] : ofClients?.[-2 - from] || sides[0]
  const b = to >= -1 ? sides[to + 1] : ofClients?.[-2 - to] || sides[0]
  switch (between) {
    case 'sides':
      return a !== b
    case 'groups':
      return a !== 0 && b !== 0 && a !== b
    case 'one-way':
      return oneWay(a, b)
    case 'both-ways':
      return oneWay(a, b) || oneWay(b, a)
  }
}

function oneWay(sender: number, receiver: number): boolean {
  return (sender & SENDS) !== 0 && (receiver & RECEIVES) !== 0
}
