import { expect, it } from 'vitest'
import {
  type Effects,
  type Input,
  type VsrConfig,
  type VsrMessage,
  vsr,
} from '../../../src/algorithms/protocols/index.js'
import { vsrMutants } from '../../../src/algorithms/protocols/mutants/vsr.js'

const config: VsrConfig = { members: 3, viewTimeout: { kind: 'constant', value: 20_000 }, heartbeat: 6000 }

/** Plays a course that is too rare for random schedules. Returns the commands that were applied at index 1. */
function play(protocol: typeof vsr): unknown[] {
  const states = [0, 1, 2].map(self => protocol.init(config, self, { values: {}, dropped: 0, log: [] }))
  const first = new Set<unknown>()
  /** Gives an input, and delivers the resulting messages that match `passes`. */
  const give = (member: number, input: Input<VsrMessage>, passes: RegExp) => {
    const queue: [number, Input<VsrMessage>][] = [[member, input]]
    for (const [at, next] of queue) {
      const used: Partial<Effects<VsrMessage>> = {
        send(to, message) {
          if (passes.test(`${at}>${to} ${message.type}`)) queue.push([to, { kind: 'message', from: at, message }])
        },
        persist: token => queue.push([at, { kind: 'stored', token }]),
        apply(index, command) {
          if (index === 1) first.add(command)
          return null
        },
      }
      const out = new Proxy(used, { get: (target, name) => Reflect.get(target, name) ?? (() => {}) })
      protocol.step(config, states[at], next, out as Effects<VsrMessage>)
    }
  }
  for (const member of [0, 1, 2]) give(member, { kind: 'start' }, /./)
  // Members 0 and 2 hold `red`, and only member 0 knows that it is committed.
  give(0, { kind: 'request', id: 1, command: 'red' }, /0>2|2>0/)
  // Members 0 and 1 go on to view 3, which only member 0 begins.
  for (let view = 1; view < 3; view++) give(1, { kind: 'timer', name: 'view' }, /^$/)
  give(1, { kind: 'timer', name: 'view' }, /1>0|0>1 STARTVIEWCHANGE/)
  // Member 2 hears of view 3, and its request for the state is lost.
  give(0, { kind: 'timer', name: 'heartbeat' }, /0>2/)
  give(1, { kind: 'timer', name: 'view' }, /1>2|2>1/)
  give(1, { kind: 'request', id: 2, command: 'blue' }, /1>2|2>1/)
  return [...first]
}

it('loses a committed operation only if a member cuts its log before the state of a later view arrives', () => {
  const [mutant] = vsrMutants.filter(({ id }) => id === 'vr-transfer-cuts-early')
  expect(play(vsr)).toEqual(['red'])
  expect(play(mutant.protocol)).toEqual(['red', 'blue'])
})
