// The port of etcd's RawNode in @coaty/consensus.raft 1.0.0, as a protocol. docs/protocols/adapters.md explains the adapter.
import { createRequire } from 'node:module'
import { tickProtocol } from 'nines/testing'

const require = createRequire(import.meta.url)
const ported = name => require(`@coaty/consensus.raft/ported/${name}`)

// The core takes one constant from the controller, which would load MQTT and SQLite.
const controller = require.resolve('@coaty/consensus.raft/non-ported/raft-controller')
require.cache[controller] ??= /** @type {any} */ ({ loaded: true, exports: { emptyRaftData: null } })

const { RawNode } = ported('rawnode')
const { RaftConfig, noLimit } = ported('raft')
const { SnapshotStatus } = ported('node')
const { MemoryStorage } = ported('storage')
const { Entry, HardState, Message, MessageType, Snapshot } = ported('raftpb/raft.pb')
const { discardLogger, setLogger } = ported('logger')

// The package's `fatalf` ends the program.
setLogger({ ...discardLogger, fatalf: discardLogger.panicf })

const ROLES = ['follower', 'candidate', 'leader', 'pre-candidate']

export const settings = {
  tick: { is: 'duration', default: '100ms', about: 'time between two ticks, and between two heartbeats' },
  'election-ticks': { is: 'count', default: 3, about: 'minimum election timeout; few ticks keep stories short' },
  'pre-vote': { is: 'flag', default: true, about: 'a member polls the others before it starts an election' },
  'check-quorum': { is: 'flag', default: true, about: 'a leader steps down when it hears no quorum' },
  'follower-reads': { is: 'flag', default: true, about: 'followers serve reads with an index from the leader' },
  'snapshot-every': { is: 'count', default: 4, about: 'entries that are applied between two snapshots' },
  bug: {
    is: 'choice',
    of: ['none', 'send-before-sync', 'forget-vote'],
    default: 'none',
    about: 'a wrong use of the core, to test the search',
  },
}

export const traits = {
  keepsLog: true,
  roles: { leading: ['leader'], choosing: ['candidate', 'pre-candidate'] },
  waits: config => [2 * config['election-ticks'] * config.tick],
  orders: { transfer: to => ({ transfer: to }) },
}

export const protocol = tickProtocol({
  name: 'coaty-raft',
  period: config => config.tick,
  budget: config => ({ down: Math.floor((config.members - 1) / 2), keeps: 'disk', drift: null }),
  start: host => new Core(host),
  describe({ type, term, index, logTerm, entries, commit, reject, context, snapshot }) {
    const name = MessageType[type].slice('Msg'.length)
    return [
      name,
      term && `t${term}`,
      index && `at ${index}${logTerm ? `/${logTerm}` : ''}`,
      snapshot && `at ${snapshot.metadata.index}`,
      name === 'App' && entries.length && `+${entries.length}`,
      commit && `commit ${commit}`,
      reject && 'rejected',
      context && (name.startsWith('Heartbeat') ? 'for a read' : 'for a transfer'),
    ]
      .filter(Boolean)
      .join(' ')
  },
})

class Core {
  constructor(host) {
    const { config, self, stored } = host
    this.host = host
    this.storage = storageOf(config, stored)
    this.node = RawNode.NewRawNode(
      new RaftConfig({
        id: String(self),
        storage: this.storage,
        electionTick: config['election-ticks'],
        heartbeatTick: 1,
        preVote: config['pre-vote'],
        checkQuorum: config['check-quorum'],
        maxSizePerMsg: noLimit,
        maxInflightMsgs: 4,
        // A forwarded proposal that the network duplicates would enter the log twice.
        disableProposalForwarding: true,
      }),
    )
    this.restored = this.storage.snapshot.isEmptySnap()
  }

  tick() {
    this.node.tick()
  }

  step(message) {
    this.node.step(new Message(message))
  }

  /** @returns {import('nines/protocols').Reply} */
  propose(command, request) {
    const error = this.node.propose({ command, request })
    if (error === null) return undefined
    const { role, leader } = this.status()
    return role === 'leader' ? { kind: 'busy' } : { kind: 'redirect', redirect: leader }
  }

  /** @returns {import('nines/protocols').Reply} */
  read(request) {
    const { role, leader } = this.status()
    const serves = this.host.config['follower-reads'] ? leader >= 0 : role === 'leader'
    if (!serves) return { kind: 'redirect', redirect: leader }
    this.node.readIndex(`r${request}`)
    return undefined
  }

  /** @type {(operation: any) => import('nines/protocols').Reply} */
  operate({ transfer }) {
    this.node.transferLeader(String(transfer))
    return { kind: 'unknown', redirect: transfer }
  }

  ready() {
    const { node, storage, host } = this
    if (!this.restored) {
      this.restored = true
      return { restore: restoreOf(storage.snapshot) }
    }
    if (!node.hasReady()) return this.compact()
    const ready = node.ready()
    return {
      writes: writesOf(ready),
      [host.config.bug === 'send-before-sync' ? 'early' : 'messages']: ready.messages.map(envelopeOf),
      restore: restoreOf(ready.snapshot),
      committed: ready.committedEntries.map(({ index, data }) => ({ index, command: null, ...data })),
      reads: ready.readStates.map(({ index, requestCtx }) => ({ index, request: Number(requestCtx.slice(1)) })),
      advance: () => this.advance(ready),
    }
  }

  advance(ready) {
    const { node, storage } = this
    if (!ready.snapshot.isEmptySnap()) storage.ApplySnapshot(ready.snapshot)
    storage.Append(ready.entries)
    node.advance(ready)
    // Without a report, the leader waits forever for a follower whose snapshot was lost.
    for (const { type, to } of ready.messages) {
      if (type === MessageType.MsgSnap) node.reportSnapshot(to, SnapshotStatus.SnapshotFinish)
    }
  }

  compact() {
    const { node, storage, host } = this
    const { applied } = node.raft.raftLog
    if (applied - storage.snapshot.metadata.index < Math.max(1, host.config['snapshot-every'])) return null
    const [snapshot] = storage.CreateSnapshot(applied, null, host.capture())
    storage.Compact(applied)
    return { writes: snapshotWrites(snapshot) }
  }

  status() {
    const { raft } = this.node
    const role = ROLES[raft.state]
    const lastIndex = raft.raftLog.lastIndex()
    const commitIndex = raft.raftLog.committed
    const serving = role === 'leader' && raft.committedEntryInCurrentTerm()
    const leader = raft.hasLeader() ? Number(raft.lead) : -1
    return { role, term: raft.term, leader, serving, lastIndex, commitIndex, pending: lastIndex - commitIndex }
  }
}

function storageOf(config, { values, log }) {
  const storage = MemoryStorage.NewMemoryStorage()
  storage.snapshot.metadata.confState.voters = Array.from({ length: config.members }, (_, member) => String(member))
  if (values.snapshot) storage.ApplySnapshot(new Snapshot(values.snapshot))
  storage.SetHardState(new HardState(config.bug === 'forget-vote' ? { ...values.hard, vote: '' } : values.hard))
  storage.Append(log.map(entry => new Entry(entry)))
  return storage
}

/** Entry 1 has place 0 on the disk. */
function writesOf({ snapshot, entries, hardState }) {
  const writes = []
  if (!snapshot.isEmptySnap()) {
    writes.push(...snapshotWrites(snapshot), { kind: 'append', from: snapshot.metadata.index, entries: [] })
  }
  if (entries.length > 0) writes.push({ kind: 'append', from: entries[0].index - 1, entries })
  if (!hardState.isEmptyHardState()) writes.push({ kind: 'put', key: 'hard', value: hardState })
  return writes
}

/** @returns {import('nines/protocols').Write[]} */
function snapshotWrites(snapshot) {
  return [
    { kind: 'put', key: 'snapshot', value: snapshot },
    { kind: 'drop', before: snapshot.metadata.index },
  ]
}

function restoreOf(snapshot) {
  return snapshot.isEmptySnap() ? undefined : { index: snapshot.metadata.index, captured: snapshot.data }
}

/** Every message of the core carries a snapshot, which is usually empty. */
function envelopeOf(message) {
  return {
    to: Number(message.to),
    message: message.snapshot.isEmptySnap() ? { ...message, snapshot: undefined } : message,
  }
}
