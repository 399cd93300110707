import type { Input } from '../contract.js'
import { singlePaxos } from '../paxos/single/single-paxos.js'
import { paxosLock } from '../paxos-lock/paxos-lock.js'
import { syncingEarly } from './early-sync.js'
import { mutate } from './mutant.js'
import { before, messageOf, overwriting, withMessage } from './wrappers.js'

interface Proposer {
  readonly phase: number
  readonly ballot: number
  readonly answers: number[]
}

/** Counts a duplicate answer for a member that has not answered. */
function countAgain(
  { phase, ballot, answers }: Proposer,
  input: Input<{ readonly type: string; readonly ballot?: number }>,
): void {
  if (input.kind !== 'message' || input.message.ballot !== ballot || answers[input.from] !== 1) return
  const { type } = input.message
  const counts = (phase === 1 && type === 'promise') || (phase === 2 && type === 'accepted')
  if (counts && answers.includes(0)) answers[answers.indexOf(0)] = 1
}

export const singlePaxosMutants = mutate(singlePaxos, [
  {
    id: 'paxos-promise-lost',
    rule: 'promises are not persisted',
    source: 'Lamport 2001, 2.5',
    step: overwriting(singlePaxos, 'acceptor', memory => ({ promised: memory['acceptedBallot'] })),
  },
  {
    id: 'paxos-acceptance-lost',
    rule: 'acceptances are not persisted',
    source: 'Lamport 2001, 2.5',
    step: overwriting(singlePaxos, 'acceptor', () => ({ acceptedBallot: 0, acceptedValue: null })),
  },
  {
    id: 'paxos-acts-before-sync',
    rule: 'a member acts before its disk has synced',
    source: 'Lamport 2001, 2.5',
    step: syncingEarly(singlePaxos),
  },
  {
    id: 'paxos-ignore-accepted',
    rule: 'a proposer ignores what was accepted before',
    source: 'Lamport 2001, P2c',
    step(config, state, input, out) {
      const promise = messageOf(input, 'promise')
      const given =
        promise === null ? input : withMessage(input, { ...promise, acceptedBallot: 0, acceptedValue: null })
      singlePaxos.step(config, state, given, out)
      const own = state.waiting.find(({ kind }) => kind === 'request')
      if (state.phase === 1 && own !== undefined) state.value = own.value
    },
  },
  {
    id: 'paxos-last-value-wins',
    rule: 'a proposer takes the last value heard, not that of the highest ballot',
    source: 'Lamport 2001, P2c',
    step: before(singlePaxos, (_config, state, input) => {
      if (messageOf(input, 'promise') !== null) state.bestBallot = 0
    }),
  },
  {
    id: 'paxos-accept-below-promise',
    rule: 'an acceptor accepts below its promise',
    source: 'Lamport 2001, P1a',
    step: before(singlePaxos, (_config, { memory }, input) => {
      const accept = messageOf(input, 'accept')
      if (accept !== null) memory.promised = Math.min(memory.promised, accept.ballot)
    }),
  },
  {
    id: 'paxos-duplicate-counted',
    rule: 'an answer that arrives twice counts twice',
    step: before(singlePaxos, (_config, state, input) => {
      if (!state.decided) countAgain(state, input)
    }),
  },
])

/** The lock runs single-decree Paxos once for each epoch. */
export const paxosLockMutants = mutate(paxosLock, [
  {
    id: 'lock-promise-lost',
    rule: 'promises are not persisted',
    source: 'Lamport 2001, 2.5',
    step: overwriting(paxosLock, 'lock', () => ({ promised: 0 })),
  },
  {
    id: 'lock-acts-before-sync',
    rule: 'a member acts before its disk has synced',
    source: 'Lamport 2001, 2.5',
    step: syncingEarly(paxosLock),
  },
  {
    id: 'lock-ignore-accepted',
    rule: 'a proposer ignores what was accepted before',
    source: 'Lamport 2001, P2c',
    step(config, state, input, out) {
      const promise = messageOf(input, 'promise')
      const given = promise === null ? input : withMessage(input, { ...promise, acceptedBallot: 0, acceptedValue: -1 })
      paxosLock.step(config, state, given, out)
      if (state.phase === 1) state.value = state.self
    },
  },
  {
    id: 'lock-duplicate-counted',
    rule: 'an answer that arrives twice counts twice',
    step: before(paxosLock, (_config, state, input) => {
      if (input.kind === 'message' && input.message.decided === state.durable.decided) countAgain(state, input)
    }),
  },
  {
    id: 'lock-accept-below-promise',
    rule: 'an acceptor accepts below its promise',
    source: 'Lamport 2001, P1a',
    step: before(paxosLock, (_config, { durable }, input) => {
      const accept = messageOf(input, 'accept')
      if (accept?.decided === durable.decided) durable.promised = Math.min(durable.promised, accept.ballot)
    }),
  },
])
