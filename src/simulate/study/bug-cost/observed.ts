import type { Effects, Plain, Protocol } from '../../../algorithms/protocols/index.js'
import type { WriteBook } from './write-book.js'

export type ObservedProtocol = Protocol<Plain, Plain, Plain>

/** Wraps a protocol, so that its members use the state machines of the current book and report their replies to it. */
export function observed(protocol: ObservedProtocol, book: () => WriteBook): ObservedProtocol {
  const members = new WeakMap<object, number>()
  /** By state: its writes that are not synced, each with the replies that it holds back, or null. */
  const unsynced = new WeakMap<object, ([id: number, result: Plain][] | null)[]>()
  // Steps are never nested, so one object serves all of them. Its functions need no `this`, so a mutant can copy them.
  let host: Effects<Plain>
  let stepped: object
  const member = (): number => members.get(stepped)!
  const out: Effects<Plain> = {
    send: (to, message) => host.send(to, message),
    after: (name, distribution) => host.after(name, distribution),
    again: name => host.again(name),
    every: (name, period) => host.every(name, period),
    cancel: name => host.cancel(name),
    persist(token, writes, options) {
      unsynced.get(stepped)!.push(options?.hold ? [] : null)
      host.persist(token, writes, options)
    },
    note: (what, value) => host.note(what, value),
    draw: (purpose, distribution) => host.draw(purpose, distribution),
    readClock: () => host.readClock(),
    clock: () => host.clock(),
    wallClock: () => host.wallClock!(),
    read: query => host.read(query),
    capture: () => book().capture(member()),
    restore: (_, captured) => book().restore(member(), captured),
    apply(_, command) {
      book().apply(member(), command)
      return null
    },
    reply(id, result) {
      const held = unsynced.get(stepped)!.findLast(replies => replies !== null)
      if (held) held.push([id, result])
      else book().reply(id, result)
      host.reply(id, result)
    },
  }
  const changed: Pick<ObservedProtocol, 'init' | 'step'> = {
    init(config, self, stored) {
      const state = protocol.init(config, self, stored)
      members.set(state as object, self)
      unsynced.set(state as object, [])
      book().restore(self, null)
      return state
    },
    step(config, state, input, effects) {
      host = effects
      stepped = state as object
      if (input.kind === 'stored') for (const held of unsynced.get(stepped)!.shift() ?? []) book().reply(...held)
      protocol.step(config, state, input, out)
    },
  }
  // The other functions may be methods of a class, which a copy would lack.
  return Object.setPrototypeOf(changed, protocol)
}
