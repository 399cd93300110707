import { adoptProtocol, readOwnProtocol } from '../../../../src/algorithms/protocols/index.js'
import { SECOND } from '../../../../src/base/units/index.js'

const constant = (value: number) => ({ kind: 'constant', value })
const done = { kind: 'done', index: 0, result: null }

/**
 * A primary and at most one backup, simple enough for closed forms. Member 0 always serves. It acknowledges a write at
 * once, and sends it to its disk and to the backup. The backup serves from 3 s after the last heartbeat until the next.
 */
export const hasty = {
  name: 'hasty',
  init: (_, self, { log }) => ({ self, serving: self === 0, log: [...log], pending: 0 }),
  step({ members }, state, input, out) {
    const append = command => {
      state.pending++
      out.persist(command, [{ kind: 'append', from: state.log.length, entries: [command] }])
      out.apply(state.log.push(command), command)
    }
    if (input.kind === 'start') {
      for (const [i, command] of state.log.entries()) out.apply(i + 1, command)
      if (state.self === 0) out.every('beat', SECOND)
    } else if (input.kind === 'request') {
      append(input.command)
      if (state.self === 0 && members > 1) out.send(1, input.command)
      out.reply(input.id, done)
    } else if (input.kind === 'stored') state.pending--
    else if (input.kind === 'timer') {
      if (input.name === 'silence') state.serving = true
      else if (members > 1) out.send(1, 'beat')
    } else if (input.message === 'beat') {
      state.serving = false
      out.after('silence', constant(3 * SECOND))
    } else append(input.message)
  },
  status: (_, { self, serving, pending }) => ({
    role: serving ? 'primary' : 'backup',
    term: 1,
    leader: serving ? self : 0,
    serving,
    lastIndex: 0,
    commitIndex: 0,
    pending,
  }),
  advance() {},
  describe: String,
  listening: () => ({ least: 3 * SECOND, period: SECOND, leaderPatience: 0 }),
}

/** The same, but it acknowledges a write when it is synced. */
export const careful = {
  ...hasty,
  step(config, state, input, out) {
    hasty.step(config, state, input, input.kind === 'request' ? { ...out, reply() {} } : out)
    if (input.kind === 'stored') out.reply(input.token, done)
  },
}

export function adopt(protocol: object): void {
  const own = readOwnProtocol({ protocol, traits: { servesAlone: true } }, { digest: '', file: 'hasty.mjs', url: '' })
  if (typeof own === 'string') throw new Error(own)
  adoptProtocol(own)
}
