import type { Protocol } from '../../../../../../src/algorithms/protocols/index.js'
import { singlePaxosMutants } from '../../../../../../src/algorithms/protocols/mutants/single-paxos.js'
import type { PaxosQuorums } from '../../../../../../src/algorithms/protocols/paxos/quorums.js'
import type { SinglePaxosConfig } from '../../../../../../src/algorithms/protocols/paxos/single/config.js'
import type { SinglePaxosMessage } from '../../../../../../src/algorithms/protocols/paxos/single/messages.js'
import { singlePaxos } from '../../../../../../src/algorithms/protocols/paxos/single/single-paxos.js'
import type { SinglePaxosState } from '../../../../../../src/algorithms/protocols/paxos/single/state.js'
import { apart, count, grid } from '../../../../../../src/algorithms/quorum/index.js'
import type { Stream } from '../../../../../../src/base/random/index.js'
import type { Seen } from '../machine.js'
import { late, type Mutant, rare, type Subject, sought } from '../subject.js'

export type SinglePaxos = Protocol<SinglePaxosConfig, SinglePaxosState, SinglePaxosMessage>

/** The protocol answers a request with the value that was chosen; the invariants ask for what the machine said to it. */
export function answering(protocol: SinglePaxos): SinglePaxos {
  return {
    ...protocol,
    step(config, state, input, out) {
      protocol.step(config, state, input, {
        ...out,
        reply(request, result) {
          const { kind, index } = result as { kind: string; index: number }
          const chosen = kind === 'done' && index === 1
          out.reply(request, chosen ? { kind, index, result: (out.read('a') as unknown as Seen).hash } : result)
        },
      })
    },
  }
}

/** Majorities, any counts that meet (Flexible Paxos), or a grid with rows for one phase and columns for the other. */
export function drawQuorums(stream: Stream, members: number): PaxosQuorums | undefined {
  const all = Array.from({ length: members }, (_, member) => member)
  const kind = stream.below(4)
  if (kind < 2) return undefined
  if (kind === 3 && members >= 4) {
    const rows = [all.slice(0, members >> 1), all.slice(members >> 1, 2 * (members >> 1))]
    return { prepare: grid(rows, 'row'), accept: grid(rows, 'column') }
  }
  const needed = 1 + stream.below(members)
  const quorums = { prepare: count(all, needed), accept: count(all, members + 1 - needed) }
  if (apart(quorums.prepare, quorums.accept) !== null) throw new Error('unsafe quorums drawn')
  return quorums
}

/** Little can go wrong once there is a decision. `paxos-single-duels.ts` looks into messages and finds the rare ones. */
export const brokenSinglePaxos: readonly Mutant<SinglePaxosConfig, SinglePaxosState, SinglePaxosMessage>[] = [
  ...sought(singlePaxosMutants, {
    'paxos-promise-lost': { hostility: 'duels', ...rare },
    'paxos-acceptance-lost': { hostility: 'forgetting' },
    'paxos-ignore-accepted': { hostility: 'forgetting' },
    'paxos-last-value-wins': { hostility: 'duels', ...rare },
    'paxos-accept-below-promise': { hostility: 'duels' },
    'paxos-duplicate-counted': { hostility: 'duels', ...late },
  }),
  {
    name: 'fpaxos-quorums-disjoint',
    rule: 'quorums of the two phases share no member (Flexible Paxos)',
    ...late,
    protocol: singlePaxos,
    hostility: 'duels',
    unsafe: true,
    draw(stream) {
      const members = 4
      const all = [0, 1, 2, 3]
      return {
        processes: members,
        config: {
          members,
          heartbeat: 8000,
          backoff: { kind: 'uniform', low: 0, high: 20_000 },
          patience: 5000,
          quorums: { prepare: count(all, 2), accept: count(all, 2) },
        },
        timeout: 20_000,
        calm: 3_000_000 + stream.below(1),
      }
    },
  },
]

export const singlePaxosSubject: Subject<SinglePaxosConfig, SinglePaxosState, SinglePaxosMessage> = {
  name: 'single-decree Paxos',
  protocol: answering(singlePaxos),
  once: true,
  leads: false,
  draw(stream) {
    const members = 2 + stream.below(4)
    const quorums = drawQuorums(stream, members)
    return {
      processes: members,
      config: {
        members,
        heartbeat: 8000,
        backoff: { kind: 'uniform', low: 0, high: 10_000 * (1 + stream.below(4)) },
        patience: 15_000,
        ...(quorums === undefined ? {} : { quorums }),
      },
      timeout: 20_000,
      calm: 3_000_000,
      reads: 'linearizable',
    }
  },
  mutants: brokenSinglePaxos.map(mutant => ({ ...mutant, protocol: answering(mutant.protocol) })),
}
