import { expect, it } from 'vitest'
import {
  type Effects,
  type Input,
  type Plain,
  type RaftConfig,
  type RaftMessage,
  raft,
  type Write,
} from '../../../src/algorithms/protocols/index.js'
import { symmetry } from '../../../src/algorithms/protocols/raft/symmetry.js'
import type { Stream } from '../../../src/base/random/index.js'
import { sized } from '../../support/effort.js'
import { SeedTree } from '../../support/seed-tree.js'
import { raftSubject } from './support/consensus/subjects/raft.js'
import { runTrial } from './support/consensus/trial.js'

type Call = { name: string; given: unknown[]; result: unknown }
const text = JSON.stringify

function drawRenaming(config: RaftConfig, stream: Stream): number[] {
  const to = Array.from({ length: config.members }, (_, member) => member)
  const free = [...symmetry.members(config)]
  for (const member of symmetry.members(config)) to[member] = free.splice(stream.below(free.length), 1)[0]
  return to
}

function renameInput(input: Input<RaftMessage>, to: readonly number[]): Input<RaftMessage> {
  if (input.kind === 'message') return { ...input, from: to[input.from], message: symmetry.message(input.message, to) }
  if (input.kind !== 'operate') return input
  // Every number in an order is a member.
  const operation: Plain = JSON.parse(text(input.operation), (_, value) =>
    typeof value === 'number' ? to[value] : value,
  )
  return { ...input, operation }
}

function recording(
  out: Effects<RaftMessage>,
  calls: Call[],
  answer: (name: string, given: unknown[]) => unknown,
): Effects<RaftMessage> {
  const effect =
    (name: string) =>
    (...given: unknown[]) => {
      const result = answer(name, given)
      calls.push({ name, given, result })
      return result
    }
  return { ...out, ...Object.fromEntries(Object.keys(out).map(name => [name, effect(name)])) }
}

/** Messages as a set, and other effects in order. Notes and the contents of replies name members, and are left out. */
function effectsOf(calls: readonly Call[], to?: readonly number[]): unknown {
  const sent: string[] = []
  const others: unknown[] = []
  for (const { name, given } of calls) {
    const [first, second] = given
    if (name === 'send')
      sent.push(text(to ? [to[first as number], symmetry.message(second as RaftMessage, to)] : given))
    else if (name === 'persist' && to)
      others.push([name, first, (second as Write[]).map(write => symmetry.write(write, to))])
    else if (name === 'reply') others.push([name, first, (second as { kind: string }).kind])
    else if (name !== 'note') others.push([name, ...given])
  }
  return [sent.sort(), others]
}

it('gives the same state and effects whether Raft steps before or after a renaming', () => {
  const stream = new SeedTree('symmetry').stream('renamings')
  const differences: [string, string][] = []
  const types = new Set<string>()
  const same = (a: unknown, b: unknown) => {
    if (text(a) !== text(b)) differences.push([text(a), text(b)])
  }
  const protocol: typeof raft = {
    ...raft,
    init(config, self, stored) {
      const to = drawRenaming(config, stream)
      const state = raft.init(config, self, stored)
      same(raft.init(config, to[self], symmetry.stored(stored, to)), symmetry.state(state, to))
      return state
    },
    step(config, state, input, out) {
      const to = drawRenaming(config, stream)
      const twin = symmetry.state(state, to)
      const calls: Call[] = []
      const twinCalls: Call[] = []
      raft.step(
        config,
        state,
        input,
        recording(out, calls, (name, given) => Reflect.get(out, name)(...given)),
      )
      const results = calls.slice()
      const replay = (name: string) =>
        results.splice(
          results.findIndex(call => call.name === name),
          1,
        )[0]?.result
      raft.step(config, twin, renameInput(input, to), recording(out, twinCalls, replay))
      same([twin, effectsOf(twinCalls)], [symmetry.state(state, to), effectsOf(calls, to)])
      if (input.kind === 'message') types.add(input.message.type)
    },
  }
  for (let n = 0; n < sized(4, 60); n++) {
    const configurationWhen = n % 4 === 3 ? 'applied' : 'appended'
    const draw: typeof raftSubject.draw = from => {
      const drawn = raftSubject.draw(from)
      return { ...drawn, config: { ...drawn.config, configurationWhen, snapshotEvery: 5 } }
    }
    const { breach } = runTrial({ ...raftSubject, protocol, draw }, `${n % 2 === 0 ? 'seed' : 'changing'}/${n}`)
    expect(breach?.invariant).not.toBe('throws')
    for (const [renamedFirst, steppedFirst] of differences) expect(renamedFirst).toBe(steppedFirst)
  }
  expect([...types]).toEqual(expect.arrayContaining(['MsgVote', 'MsgApp', 'MsgSnap', 'MsgReadIndex']))
}, 240_000)
