// One member of liferaft. This file runs under the virtual clock.
const Raft = require('liferaft')
const Log = require('liferaft/log')
const { Store } = require('./liferaft-store.cjs')

const addressOf = member => `m${member}`

class IndexedRaft extends Raft {
  /** The event `commit` names only the command, and the state machine needs its index too. */
  commitEntries(entries) {
    return super.commitEntries(entries.map(entry => ({ ...entry, command: { ...entry.command, index: entry.index } })))
  }
}

class Member {
  applied = 0
  saving = false
  waiting = new Set()

  constructor(host) {
    const { config, self } = host
    this.host = host
    // A member without this function is checked as an election, not as a store.
    if (config.commands === 'none') this.request = undefined
    this.store = new Store(host)
    this.raft = new IndexedRaft(addressOf(self), {
      heartbeat: config.heartbeat / 1000,
      'election min': config['election-min'] / 1000,
      'election max': config['election-max'] / 1000,
      Log,
      adapter: () => this.store,
    })
    for (let peer = 0; peer < config.members; peer++)
      this.raft.join(addressOf(peer), packet => host.send(peer, { packet }))
    this.raft.on('commit', entry => this.apply(entry))
    // After a restart liferaft does not repeat the event `commit`.
    for (const { committed, command, index } of this.store.range({})) if (committed) this.apply({ ...command, index })
  }

  /** As in the package's TCP example, an answer gets no answer. */
  receive({ packet, isAnswer }, from) {
    if (isAnswer) this.raft.emit('data', packet)
    else this.raft.emit('data', packet, answer => answer && this.host.send(from, { packet: answer, isAnswer: true }))
  }

  async request(command, request) {
    const { host, raft } = this
    const { commands } = host.config
    if (raft.state !== Raft.LEADER) return host.reply(request, { kind: 'redirect', redirect: this.status().leader })
    if (commands === 'serial' && this.saving) return host.reply(request, { kind: 'busy' })
    this.waiting.add(request)
    this.saving = true
    await raft.command({ command, request })
    this.saving = false
  }

  apply({ index, command, request }) {
    // liferaft can announce an entry twice.
    if (index <= this.applied) return
    this.applied = index
    const result = this.host.apply(index, command)
    if (this.waiting.delete(request)) this.host.reply(request, { kind: 'done', index, result })
  }

  /** liferaft is older than Node 15, the first version in which an unhandled rejection ends the process. */
  rejected(reason) {
    if (!reason?.notFound) throw reason
    this.host.note('unhandled-rejection', reason.message)
  }

  status() {
    const { state, term, leader } = this.raft
    return {
      role: Raft.states[state].toLowerCase(),
      term,
      leader: leader ? Number(leader.slice(1)) : -1,
      serving: state === Raft.LEADER,
      lastIndex: this.store.lastKey(),
      commitIndex: this.applied,
    }
  }
}

exports.start = host => new Member(host)
