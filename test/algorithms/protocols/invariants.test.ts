import { describe, expect, it } from 'vitest'
import { builtIn, stateInvariantsFor } from '../../../src/algorithms/protocols/index.js'
import { SECOND } from '../../../src/base/units/index.js'
import { HandHost } from '../../../src/check/protocols/index.js'
import { caseOf, group } from '../../support/checking.js'
import { ProtocolProcess } from '../../support/protocol-process.js'

const configOf = kind => caseOf(group(kind)).scenario.services[0].redundancy.config

/** The states of a leader and a follower while the last of some writes is only proposed. */
function statesOf(kind, writes = 7) {
  const { protocol } = builtIn[kind]
  const config = configOf(kind)
  const host = new HandHost(protocol, config)
  if (host.timers(0).includes('election')) host.fire(0, 'election')
  const leader = () => [0, 1, 2].find(m => host.status(m).serving)
  const pass = () => {
    host.settle()
    host.advance(SECOND / 20)
    host.settle()
  }
  for (let round = 0; round < 20 && leader() === undefined; round++) pass()
  for (let id = 0; id < writes; id++) {
    pass()
    host.tell(leader(), { kind: 'request', id, command: { key: 'x', value: id + 1 } })
  }
  return { config, leader: host.state(leader()), follower: host.state((leader() + 1) % 3) }
}

const last = ({ log }) => log.at(-1)
const peer = ({ progress, self }) => progress[(self + 1) % 3]
const learner = ({ leading }) => leading.learners.find(one => one !== null)

const inOutbox = [
  ['follower', s => (s.outbox.synced += 1), /^outbox.synced is \d+, but must not exceed outbox.written/],
  ['leader', s => (s.outbox.synced = s.outbox.written), /must be below the first deferred token/],
]

/** For each invariant: whose state is damaged, how, and what must be reported. */
const damage = {
  raft: [
    ['follower', s => (s.base = 1), /^base is 1, but must not exceed snapshot.index, which is 0$/],
    ['follower', s => (s.snapshot = { index: 99 }), /^snapshot.index is 99.*lastApplied/],
    ['follower', s => (s.lastApplied += 1), /^lastApplied .*commitIndex/],
    ['follower', s => (s.commitIndex = 99), /^commitIndex is 99.*the last index/],
    [
      'follower',
      s => s.log.push(last(s)),
      /^in log\[7\], index is 7, but must equal the index of its place, which is 8$/,
    ],
    ['follower', s => (last(s).term = 0), /^in log\[6\], the term before is 1/],
    ['follower', s => (last(s).term = 2), /^the last term of the log is 2.*currentTerm/],
    ['follower', s => s.configurations.push({ index: 99 }), /configuration in use is 99/],
    ['follower', s => (s.leader = s.self), /name itself as the leader/],
    ['leader', s => (s.leader = -1), /name itself as the leader/],
    ['follower', s => (s.role = 'candidate'), /^votedFor is 0.*self/],
    ['leader', s => (s.votedFor = -1), /^votedFor is -1/],
    ['follower', s => (s.transfer = 2), /only a leader may transfer/],
    ['follower', s => (s.dirty = true), /not written/],
    ['leader', s => (s.termStart = 99), /^termStart is 99/],
    ['leader', s => (s.currentTerm += 1), /^the last term of a leader's log is 1/],
    [
      'leader',
      s => (peer(s).next = peer(s).match),
      /^in progress\[1\], match is 7, but must be below next, which is 7$/,
    ],
    ['leader', s => (peer(s).next = 10), /next is 10, but must not exceed the last index \+ 1, which is 9/],
    ['leader', s => (peer(s).sentCommit = 99), /sentCommit is 99/],
    ['leader', s => (peer(s).pendingSnapshot = 3), /a snapshot is pending/],
    ['leader', s => Object.assign(peer(s), { state: 'probe', inflight: [8] }), /in flight/],
    ...inOutbox,
  ],
  'multi-paxos': [
    ['follower', s => (s.base = 1), /^base is 1/],
    ['follower', s => (s.snapshot = { index: 99 }), /^snapshot.index is 99.*executed/],
    ['follower', s => (s.executed -= 1), /^executed .*must equal chosen/],
    ['follower', s => (s.executed = s.chosen = 99), /^chosen is 99.*the last slot/],
    ['follower', s => (s.log[s.chosen - 1].ballot = 0), /chosen slot is empty/],
    [
      'follower',
      s => s.log.push({ ballot: s.promised + 1 }),
      /the accepted ballot is 4, but must not exceed promised, which is 3/,
    ],
    ['follower', s => (s.configurations[0].from = 99), /^configurations\[0\].from is 99/],
    ['follower', s => s.configurations.push({ from: s.chosen + 1 }), /must be below configurations\[1\].from/],
    ['follower', s => (s.leader = 2), /^leader is 2.*the owner of promised/],
    ['leader', s => (s.promised += 3), /^ballot is 3, but must equal promised/],
    ['leader', s => (s.promised = s.ballot = 4), /^the owner of ballot is 1/],
    ['leader', s => (s.dirty = true), /not written/],
    ['leader', s => s.acks.push(0), /^acks.length is 2/],
    ['leader', s => Object.assign(s, { next: s.chosen + 9001, acks: new Array(9000).fill(0) }), /executed \+ α/],
    ['leader', s => (last(s).ballot = 1), /^the ballot of the last proposal is 1/],
    ...inOutbox,
  ],
  zab: [
    ['follower', s => (s.dropped = 1), /^dropped is 1/],
    ['follower', s => (s.snapshotIndex = 99), /^snapshotIndex is 99/],
    ['follower', s => (s.lastApplied -= 1), /^lastApplied .*must equal commitIndex/],
    ['follower', s => (s.lastApplied = s.commitIndex = 99), /^commitIndex is 99/],
    ['follower', s => (last(s).counter += 1), /^in log\[5\], zxid 1.7 cannot follow 1.5$/],
    ['follower', s => s.log.push({ epoch: 0, counter: 1 }), /zxid 0.1 cannot follow 1.6/],
    ['follower', s => s.log.push({ epoch: 2, counter: 2 }), /zxid 2.2 cannot follow 1.6/],
    ['follower', s => s.log.push({ epoch: 2, counter: 1 }), /^the epoch of the last transaction is 2/],
    ['follower', s => (s.currentEpoch = 2), /^currentEpoch is 2.*acceptedEpoch/],
    ['follower', s => (s.role = 'leading'), /state of a leader/],
    ['follower', s => (s.role = 'looking'), /state of a learner/],
    ['follower', s => (s.currentEpoch = 0), /^currentEpoch is 0.*following.epoch/],
    ['follower', s => (s.following.channel.next += 1), /^channel.next .*channel.sent \+ 1/],
    ['follower', s => (s.following.channel.next = 0), /^the first unacknowledged packet/],
    ['leader', s => (s.acceptedEpoch = 2), /^acceptedEpoch is 2/],
    ['leader', s => (s.currentEpoch = 0), /^currentEpoch is 0.*leading.epoch/],
    ['leader', s => (s.leading.initial = 99), /^leading.initial is 99.*the last index/],
    ['leader', s => (s.leading.initial = 7), /^leading.initial is 7.*commitIndex/],
    ['leader', s => (s.leading.counter -= 1), /^the last counter is 7/],
    ['leader', s => (s.leading.acked[1] = 99), /^in leading.acked\[1\], the index is 99/],
    ['leader', s => (learner(s).channel.sent += 1), /^in leading.learners\[\d\], channel.unheard.length/],
    ...inOutbox,
  ],
  vsr: [
    ['follower', s => (s.view = 1), /^lastNormal is 0, but must equal view/],
    ['follower', s => (s.status = 'view-change'), /^lastNormal is 0, but must be below view/],
    ['follower', s => (s.epoch.members = [0, 2]), /only a member/],
    ['follower', s => (s.status = 'recovering'), /exactly if it recovers/],
    ['follower', s => (s.base = 1), /^base is 1/],
    ['follower', s => (s.checkpoint = { op: 99 }), /^checkpoint.op is 99/],
    ['follower', s => (s.commit = 99), /^commit is 99/],
    ['follower', s => s.log.push(last(s)), /^in log\[6\], op is 6/],
    ['follower', s => (last(s).epoch = -1), /the epoch before is 0/],
    ['follower', s => (last(s).epoch = 1), /its epoch is 1.*the epoch of the process/],
    ['follower', s => (last(s).view = -1), /the view before is 0/],
    ['follower', s => (last(s).view = 1), /its view is 1.*the view of the process/],
    ['follower', s => s.waiting.push({ op: 7, request: 1 }), /only at a primary/],
    ['follower', s => s.writes.push({}), /not handed to the disk/],
    ['leader', s => (s.viewStart = 99), /^viewStart is 99/],
    ['leader', s => (s.progress[s.self].match = 99), /own match is 99/],
    ['leader', s => (peer(s).next = peer(s).match), /^in progress\[1\], match is 6/],
    ['leader', s => (peer(s).next = 9), /^in progress\[1\], next is 9/],
    inOutbox[0],
  ],
}

describe.each(Object.keys(damage))('the invariants of %s', kind => {
  const { config, ...states } = statesOf(kind)
  const broken = state => builtIn[kind].brokenInvariant(config, state)

  it('hold for a leader and a follower', () => {
    expect([broken(states.leader), broken(states.follower)]).toEqual([null, null])
  })

  it.each(damage[kind])('notice a damaged %s: %s', (who, corrupt, report) => {
    const state = structuredClone(states[who])
    corrupt(state)
    expect(broken(state)).toMatch(report)
  })

  it('read no more entries of a long log than of a short one', () => {
    const reads = state => {
      let count = 0
      const get = (log, key) => {
        count += 1
        return log[key]
      }
      expect(broken({ ...state, log: new Proxy(state.log, { get }) })).toBeNull()
      return count
    }
    const longer = statesOf(kind, 40)
    expect(reads(longer.leader)).toBe(reads(states.leader))
  })
})

it('the invariants are those of the protocol that a preset runs', () => {
  const of = kind => stateInvariantsFor({ kind })
  expect([of('etcd'), of('consul'), of('zookeeper')]).toEqual([of('raft'), of('raft'), of('zab')])
  expect([of('raft'), of('own')]).toEqual([builtIn.raft.brokenInvariant, null])
})

it('the invariants leave a lost operation to the checks of safety where the recovery of VSR is known to lose them', () => {
  const { config, follower } = statesOf('vsr')
  follower.log.length = 0
  expect(builtIn.vsr.brokenInvariant(config, follower)).toMatch(/^commit is/)
  expect(builtIn.vsr.brokenInvariant({ ...config, recovery: 'liskov' }, follower)).toBeNull()
})

it('the invariants allow a member of VSR that has joined a later epoch to hold entries of a later view', () => {
  const { config, follower } = statesOf('vsr')
  follower.epoch.epoch = 1
  Object.assign(last(follower), { epoch: 1, view: 1 })
  expect(builtIn.vsr.brokenInvariant(config, follower)).toBeNull()
})

it('the invariants are asserted by the driver of tests after every step', () => {
  const process = new ProtocolProcess(builtIn.raft.protocol, configOf('raft'), 0)
  process.state.lastApplied = 1
  expect(() => process.fire('election')).toThrow('raft breaks an invariant of its state: lastApplied is 1')
})
