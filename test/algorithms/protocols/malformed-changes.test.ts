import { describe, expect, it } from 'vitest'
import { multiPaxos, vsr } from '../../../src/algorithms/protocols/index.js'

const timeout = { kind: 'constant', value: 20_000 }
const subjects = {
  vsr: [vsr, { members: 3, viewTimeout: timeout, heartbeat: 6000 }],
  'multi-paxos': [multiPaxos, { members: 3, electionTimeout: timeout, heartbeat: 6000 }],
}

/** A group of three with a leader, in which every message arrives and every write is stored at once. */
function group(protocol, config) {
  const states = [0, 1, 2].map(self => protocol.init(config, self, { values: {}, dropped: 0, log: [] }))
  const timers = []
  const give = (member, input) => {
    const [queue, replies] = [[[member, input]], []]
    for (const [at, next] of queue) {
      const used = {
        send: (to, message) => queue.push([to, { kind: 'message', from: at, message }]),
        persist: token => queue.push([at, { kind: 'stored', token }]),
        reply: (_, reply) => replies.push(reply.kind),
        after: name => at === 0 && timers.push(name),
        clock: () => 0,
      }
      protocol.step(config, states[at], next, new Proxy(used, { get: (target, name) => target[name] ?? (() => null) }))
    }
    return replies
  }
  for (const member of [0, 1, 2]) give(member, { kind: 'start' })
  if (protocol === multiPaxos) give(0, { kind: 'timer', name: timers[0] })
  return { states, change: members => give(0, { kind: 'operate', id: 1, operation: { kind: 'change', members } }) }
}

describe.each(Object.entries(subjects))('a change of the members of %s', (_, [protocol, config]) => {
  it('is not refused if it names members', () => {
    const replies = group(protocol, config).change([0, 2])
    expect(replies.filter(kind => kind !== 'done')).toEqual([])
  })

  it.each([[[]], [[3]], [[-1]], [[0, 3]], [[0.5]], [['0']], [[0, null]], [0], ['0'], [null], [undefined]])(
    'is refused and changes nothing if they are %j',
    members => {
      const { states, change } = group(protocol, config)
      const before = structuredClone(states)
      expect(change(members)).toEqual(['refused'])
      expect(states).toEqual(before)
    },
  )
})
