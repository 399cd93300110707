import type { Plain, Symmetry } from '../../../algorithms/protocols/index.js'
import type { Ledger } from '../properties/ledger.js'
import type { Catalogue } from './catalogue.js'
import type { Moves } from './moves.js'

/** A state of a group is a list: these four numbers, then the members, then the set of messages in ascending order. */
export const LEDGER = 0
export const CRASHES = 1
export const WRITES = 2
export const READS = 3
export const MEMBERS = 4

/** Six members have 720 orders. Further members keep their numbers. */
const MOST_MEMBERS = 6

/** One renaming, with the numbers of what it has renamed so far. */
interface Renaming {
  readonly to: readonly number[]
  readonly from: readonly number[]
  readonly locals: number[]
  readonly messages: number[]
  readonly ledgers: number[]
}

/** Maps all states that differ only by the numbers of members to the smallest of them. */
export class Representatives {
  readonly interchangeable: number
  readonly #symmetry: Symmetry<unknown>
  readonly #moves: Moves
  readonly #ledgers: Catalogue<Ledger>
  readonly #renamings: readonly Renaming[]

  constructor(symmetry: Symmetry<unknown>, config: unknown, size: number, moves: Moves, ledgers: Catalogue<Ledger>) {
    const all = Array.from({ length: size }, (_, m) => m)
    const members = all.filter(m => symmetry.members(config).includes(m)).slice(0, MOST_MEMBERS)
    this.interchangeable = members.length
    this.#symmetry = symmetry
    this.#moves = moves
    this.#ledgers = ledgers
    this.#renamings = orders(members)
      .slice(1)
      .map(order => {
        const to = all.map(m => order[members.indexOf(m)] ?? m)
        return { to, from: all.map(m => to.indexOf(m)), locals: [], messages: [], ledgers: [] }
      })
  }

  of(state: readonly number[]): readonly number[] {
    let best = state
    for (const renaming of this.#renamings) {
      const { from } = renaming
      // The members nearly always decide, so the messages are renamed only if needed.
      let order = 0
      for (let m = 0; m < from.length && order === 0; m++)
        order = this.#local(renaming, state[MEMBERS + from[m]]) - best[MEMBERS + m]
      if (order > 0) continue
      const renamed = this.#renamed(renaming, state)
      for (let i = 0; i < state.length && order === 0; i++) order = renamed[i] - best[i]
      if (order < 0) best = renamed
    }
    return best
  }

  #renamed(renaming: Renaming, state: readonly number[]): number[] {
    const renamed = [this.#ledger(renaming, state[LEDGER]), state[CRASHES], state[WRITES], state[READS]]
    for (const m of renaming.from) renamed.push(this.#local(renaming, state[MEMBERS + m]))
    const first = renamed.length
    for (let i = first; i < state.length; i++) insert(renamed, first, this.#message(renaming, state[i]))
    return renamed
  }

  #local({ to, from, locals: known }: Renaming, id: number): number {
    if (known[id] !== undefined) return known[id]
    const { locals } = this.#moves
    const symmetry = this.#symmetry
    const local = locals.values[id]
    return (known[id] = locals.idOf({
      ...local,
      self: to[local.self],
      state: local.state && (symmetry.state?.(local.state, to) ?? local.state),
      stored: symmetry.stored?.(local.stored, to) ?? local.stored,
      unsynced: local.unsynced.map(({ token, writes, held }) => ({
        token,
        held: held?.map(one =>
          'to' in one
            ? { to: to[one.to], message: (symmetry.message?.(one.message, to) ?? one.message) as Plain }
            : one,
        ),
        writes: writes.map(write => symmetry.write?.(write, to) ?? write),
      })),
      suspects: local.suspects.map((_, m) => local.suspects[from[m]]),
    }))
  }

  #message({ to, messages: known }: Renaming, id: number): number {
    if (known[id] !== undefined) return known[id]
    const { messages } = this.#moves
    const sentMessage = messages.values[id]
    return (known[id] = messages.idOf({
      from: to[sentMessage.from],
      to: to[sentMessage.to],
      message: this.#symmetry.message?.(sentMessage.message, to) ?? sentMessage.message,
    }))
  }

  #ledger({ to, ledgers: known }: Renaming, id: number): number {
    if (known[id] !== undefined) return known[id]
    const ledger = this.#ledgers.copyOf(id)
    ledger.served = Object.fromEntries(Object.entries(ledger.served).map(([term, m]) => [term, to[m]]))
    for (const call of ledger.history ?? []) call.member = to[call.member] ?? -1
    return (known[id] = this.#ledgers.idOf(ledger))
  }
}

/** Adds a number to the ascending set that begins at `first` of a list. */
export function insert(list: number[], first: number, value: number): void {
  let place = list.length
  while (place > first && list[place - 1] > value) place--
  if (place > first && list[place - 1] === value) return
  for (let i = list.length; i > place; i--) list[i] = list[i - 1]
  list[place] = value
}

/** All permutations, the identity first. */
function orders(members: readonly number[]): number[][] {
  return members.length === 0
    ? [[]]
    : members.flatMap((first, i) => orders(members.toSpliced(i, 1)).map(rest => [first, ...rest]))
}
