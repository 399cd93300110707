import type { Effects, Input, Plain, Protocol, Write } from '../contract.js'
import type { Step } from './mutant.js'

// Ways to break a protocol through its inputs, effects and configuration.

/** The message of an input, if it has this type. */
export function messageOf<M extends { readonly type: string }, T extends M['type']>(
  input: Input<M>,
  type: T,
): (M & { readonly type: T }) | null {
  return input.kind === 'message' && input.message.type === type ? (input.message as M & { readonly type: T }) : null
}

export function withMessage<M>(input: Input<M>, message: NoInfer<M>): Input<M> {
  return input.kind === 'message' ? { ...input, message } : input
}

/** Changes messages before the process receives them. */
export function receiving<C, S, M>(
  protocol: Protocol<C, S, M>,
  change: (message: M, state: S) => NoInfer<M>,
): Step<C, S, M> {
  return (config, state, input, out) => {
    const given = input.kind === 'message' ? withMessage(input, change(input.message, state)) : input
    protocol.step(config, state, given, out)
  }
}

/** Acts before every correct step. */
export function before<C, S, M>(protocol: Protocol<C, S, M>, act: NoInfer<Step<C, S, M>>): Step<C, S, M> {
  return (config, state, input, out) => {
    act(config, state, input, out)
    protocol.step(config, state, input, out)
  }
}

/** Acts after every correct step. */
export function after<C, S, M>(protocol: Protocol<C, S, M>, act: NoInfer<Step<C, S, M>>): Step<C, S, M> {
  return (config, state, input, out) => {
    protocol.step(config, state, input, out)
    act(config, state, input, out)
  }
}

export function sending<M>(out: Effects<M>, change: (message: M) => NoInfer<M>): Effects<M> {
  return { ...out, send: (to, message) => out.send(to, change(message)) }
}

/** Replaces each write by any number of writes. */
export function writing<C, S, M>(
  protocol: Protocol<C, S, M>,
  change: (write: Write, state: S) => readonly Write[],
): Step<C, S, M> {
  return (config, state, input, out) =>
    protocol.step(config, state, input, {
      ...out,
      persist: (token, writes) =>
        out.persist(
          token,
          writes.flatMap(write => change(write, state)),
        ),
    })
}

export function notWriting<C, S, M>(protocol: Protocol<C, S, M>, key: string): Step<C, S, M> {
  return writing(protocol, write => (write.kind === 'put' && write.key === key ? [] : [write]))
}

type Fields = { readonly [key: string]: Plain }

/** Replaces some fields of the object that is written under `key`. */
export function overwriting<C, S, M>(
  protocol: Protocol<C, S, M>,
  key: string,
  change: (value: Fields) => Fields,
): Step<C, S, M> {
  return writing(protocol, write => {
    if (write.kind !== 'put' || write.key !== key) return [write]
    const value = write.value as Fields
    return [{ ...write, value: { ...value, ...change(value) } }]
  })
}

/** Runs with another configuration, and still claims the fault budget of the given one. */
export function configured<C, S, M>(
  protocol: Protocol<C, S, M>,
  change: (config: C) => NoInfer<C>,
): Pick<Protocol<C, S, M>, 'init' | 'step' | 'status' | 'aloneUntil'> {
  const { aloneUntil } = protocol
  return {
    init: (config, self, stored) => protocol.init(change(config), self, stored),
    step: (config, state, input, out) => protocol.step(change(config), state, input, out),
    status: (config, state) => protocol.status(change(config), state),
    ...(aloneUntil !== undefined && { aloneUntil: (config, state) => aloneUntil(change(config), state) }),
  }
}

export function readingLocally<C, S, M>(protocol: Protocol<C, S, M>): Step<C, S, M> {
  return (config, state, input, out) => {
    if (input.kind === 'read' && protocol.status(config, state).serving) {
      out.reply(input.id, { kind: 'done', index: 0, result: out.read(input.query) })
    } else {
      protocol.step(config, state, input, out)
    }
  }
}

export function ignoringSessions<C, S, M>(protocol: Protocol<C, S, M>): Step<C, S, M> {
  return (config, state, input, out) => {
    const given = input.kind === 'request' ? { kind: input.kind, id: input.id, command: input.command } : input
    protocol.step(config, state, given, out)
  }
}

/** Snapshots do not reach the state machine in steps of this kind. */
export function notRestoring<C, S, M>(protocol: Protocol<C, S, M>, kind: 'start' | 'message'): Step<C, S, M> {
  return (config, state, input, out) =>
    protocol.step(config, state, input, input.kind === kind ? { ...out, restore: () => {} } : out)
}
