// An untuned random loop over a module, as its author might write one. It has no clock, and checks only safety.
import type { Effects, Input, Plain, Protocol, Write } from '../../src/algorithms/protocols/index.js'

export interface LoopSubject {
  readonly protocol: Protocol<unknown, unknown, unknown>
  readonly members: number
  readonly invariants?: Record<string, (members: unknown, config: unknown, history: [], memory: object) => unknown>
}

interface Node {
  readonly self: number
  readonly disk: { values: Record<string, Plain>; dropped: 0; log: Plain[] }
  state: unknown
  /** Whether each timer repeats. */
  timers: Map<string, boolean>
  unsynced: { token: number; writes: readonly Write[]; held: (() => void)[] | null }[]
  applied: number
  value: number | null
}

const TURNS = 1000

export class PlainLoop {
  steps = 0
  #seed: number

  constructor(seed: number) {
    this.#seed = Math.imul(seed, 0x9e3779b1) | 1
  }

  /** Marsaglia's xorshift. */
  #below(n: number): number {
    this.#seed ^= this.#seed << 13
    this.#seed ^= this.#seed >>> 17
    this.#seed ^= this.#seed << 5
    return (this.#seed >>> 0) % n
  }

  /** Whether one more run shows a bug. */
  fails({ protocol, members, invariants = {} }: LoopSubject): boolean {
    const config = { members }
    const memory = {}
    const network: { to: number; input: Input<unknown> }[] = []
    const chosen: number[] = []
    const leaders: Record<number, Node> = {}
    /** By request: the length of the acknowledged log when a read began, or null for a write. */
    const asked: (number | null)[] = []
    let acknowledged = 0
    let isBroken = false
    const nodes = Array.from({ length: members }, (_, self): Node => {
      const disk = { values: {}, dropped: 0 as const, log: [] }
      return { self, disk, state: null, timers: new Map(), unsynced: [], applied: 0, value: null }
    })
    const effects = nodes.map(node => {
      const emit = (act: () => void): unknown => node.unsynced.findLast(one => one.held)?.held?.push(act) ?? act()
      const out: Partial<Effects<unknown>> = {
        send: (to, message) => emit(() => network.push({ to, input: { kind: 'message', from: node.self, message } })),
        after: name => node.timers.set(name, false),
        every: name => node.timers.set(name, true),
        cancel: name => node.timers.delete(name),
        persist: (token, writes, options) => node.unsynced.push({ token, writes, held: options?.hold ? [] : null }),
        apply(_index, command) {
          node.value = (command as { value: number }).value
          isBroken ||= (chosen[node.applied++] ??= node.value) !== node.value
          return null
        },
        read: () => node.value,
        reply: (id, reply) =>
          emit(() => {
            const { kind, result } = reply as { kind: string; result: number }
            if (kind !== 'done') return
            if (asked[id] === null) acknowledged = Math.max(acknowledged, chosen.indexOf(id + 1) + 1)
            else isBroken ||= chosen.indexOf(result) + 1 < asked[id]
          }),
      }
      return out as Effects<unknown>
    })
    const tell = (node: Node, input: Input<unknown>): void => {
      this.steps += 1
      protocol.step(config, node.state, input, effects[node.self])
      const { serving, term } = protocol.status(config, node.state)
      if (serving && protocol.leaders !== 'several') isBroken ||= (leaders[term] ??= node) !== node
    }
    const start = (node: Node): void => {
      const state = protocol.init(config, node.self, node.disk)
      Object.assign(node, { state, timers: new Map(), unsynced: [], applied: 0, value: null })
      tell(node, { kind: 'start' })
    }
    const sync = (node: Node): void => {
      const { token, writes, held } = node.unsynced.shift()!
      for (const write of writes) {
        if (write.kind === 'put') node.disk.values[write.key] = write.value
        else if (write.kind === 'append') node.disk.log.splice(write.from, Infinity, ...write.entries)
      }
      for (const act of held ?? []) act()
      tell(node, { kind: 'stored', token })
    }
    nodes.forEach(start)
    for (let turn = 0; turn < TURNS && !isBroken; turn++) {
      const node = nodes[this.#below(members)]
      const dice = this.#below(100)
      if (dice < 30) {
        if (node.unsynced.length > 0) sync(node)
      } else if (dice < 88) {
        if (network.length === 0) continue
        const place = this.#below(network.length)
        const { to, input } = dice < 33 ? network[place] : network.splice(place, 1)[0]
        if (dice < 82 || ('from' in input && input.from === to)) tell(nodes[to], input)
      } else if (dice < 93) {
        if (node.timers.size === 0) continue
        const [name, repeats] = [...node.timers][this.#below(node.timers.size)]
        if (!repeats) node.timers.delete(name)
        tell(node, { kind: 'timer', name })
      } else if (dice < 99) {
        const id = asked.push(dice < 97 ? null : acknowledged) - 1
        const command = { key: 'x', value: id + 1 }
        tell(node, dice < 97 ? { kind: 'request', id, command } : { kind: 'read', id, query: 'x' })
      } else start(node)
      for (const name in invariants) isBroken ||= invariants[name](nodes, config, [], memory) !== true
    }
    return isBroken
  }
}
