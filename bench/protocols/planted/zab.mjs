// Atomic broadcast in the three phases of ZAB (Junqueira, Reed and Serafini 2011). Reads go through the log.
import * as kit from './support.mjs'

const ELECTION = { kind: 'uniform', low: 200_000, high: 400_000 }
const HEARTBEAT = 60_000

const put = (key, value) => ({ kind: 'put', key, value })
const others = (config, s) => kit.everyone(config).filter(m => m !== s.self)

function build(bug) {
  function promise(s, out, epoch, leader) {
    for (const { id } of Object.values(s.waiting)) out.reply(id, kit.UNKNOWN)
    Object.assign(s, { role: 'joining', promised: epoch, leader, waiting: {} })
    out.persist(0, bug === 'promise-not-saved' ? [] : [put('promised', epoch)], { hold: true })
    out.after('election', ELECTION)
  }

  function adopt(s, out, history) {
    const tail = bug === 'tail-not-cut' ? s.log.slice(history.length) : []
    Object.assign(s, { epoch: s.promised, log: [...history, ...tail] })
    const epochs = [put('promised', s.promised), put('epoch', s.epoch)]
    const log = { kind: 'append', from: 0, entries: [...s.log] }
    if (bug === 'epoch-saved-before-history') out.persist(0, epochs)
    out.persist(0, [...epochs, log], { hold: bug !== 'history-acknowledged-before-sync' })
  }

  function append(s, out, entries) {
    out.persist(0, [{ kind: 'append', from: s.log.length, entries }], { hold: true })
    s.log = [...s.log, ...entries]
  }

  function commit(s, out, length) {
    s.commit = Math.max(s.commit, Math.min(length, s.log.length))
    while (s.applied < Math.min(s.commit, s.log.length)) {
      const { command } = s.log[s.applied++]
      const result = command === null ? null : out.apply(s.applied, command)
      const client = s.waiting[s.applied]
      delete s.waiting[s.applied]
      if (client) out.reply(client.id, kit.done(command === null ? out.read(client.query) : result))
    }
  }

  function update(s, out, to) {
    const { epoch, log, commit } = s
    const from = s.lengths[to]
    if (from < 0) out.send(to, { type: 'history', epoch, log })
    else out.send(to, { type: 'propose', epoch, from, entries: log.slice(from), commit })
  }

  const rank = ({ epoch, log }) => [
    bug === 'history-chosen-by-last-entry' ? (log.at(-1)?.epoch ?? 0) : epoch,
    log.length,
  ]

  function discover(config, s, out, from, { copy }) {
    if (kit.compare(rank(copy), rank(s.best)) > 0) s.best = copy
    s.heard = kit.adding(s.heard, from)
    if (!kit.isMajority(config, s.heard)) return
    adopt(s, out, s.best.log)
    Object.assign(s, { role: 'syncing', lengths: kit.everyone(config).fill(-1) })
    for (const to of others(config, s)) update(s, out, to)
  }

  function count(config, s, out, from, { length }) {
    s.lengths[from] = Math.max(s.lengths[from], Math.min(length, s.log.length))
    const lengths = s.lengths.map((own, m) => (m === s.self ? s.lengths[from] : own)).sort((a, b) => b - a)
    const copied = lengths[config.members >> 1]
    if (copied < 0) return
    s.role = 'leader'
    out.cancel('election')
    commit(s, out, copied)
  }

  function follow(s, out, from, m) {
    if (m.type === 'history' && s.epoch < m.epoch) adopt(s, out, m.log)
    if (s.epoch !== m.epoch) return
    Object.assign(s, { role: 'follower', leader: from })
    out.after('election', ELECTION)
    if (m.type === 'propose' && m.from <= s.log.length) {
      const fresh = m.entries.slice(s.log.length - m.from)
      if (fresh.length > 0) append(s, out, fresh)
      commit(s, out, m.commit)
    }
    out.send(from, { type: 'ack', epoch: s.epoch, length: s.log.length })
  }

  function receive(config, s, out, from, m) {
    const isNew = m.epoch > s.promised
    if (isNew) promise(s, out, m.epoch, m.type === 'stale' ? -1 : from)
    if (m.epoch < s.promised) {
      if (m.type === 'discover' || m.type === 'propose') out.send(from, { type: 'stale', epoch: s.promised })
    } else if (m.type === 'discover' && isNew)
      out.send(from, { type: 'copy', epoch: m.epoch, copy: { epoch: s.epoch, log: s.log } })
    else if (m.type === 'copy' && s.role === 'candidate') discover(config, s, out, from, m)
    else if (m.type === 'history' || m.type === 'propose') follow(s, out, from, m)
    else if (m.type === 'ack' && (s.role === 'syncing' || s.role === 'leader')) count(config, s, out, from, m)
  }

  return {
    name: 'zab',
    init(_config, self, { values: { promised = 0, epoch = 0 }, log }) {
      const volatile = { role: 'joining', leader: -1, commit: 0, applied: 0, heard: [], best: null, lengths: [] }
      return { self, promised, epoch, log: [...log], ...volatile, waiting: {} }
    },
    step(config, s, input, out) {
      const { kind, name } = input
      if (kind === 'start') {
        out.after('election', ELECTION)
        out.every('heartbeat', HEARTBEAT)
      } else if (kind === 'message') receive(config, s, out, input.from, input.message)
      else if (name === 'election') {
        promise(s, out, s.promised + 1, s.self)
        Object.assign(s, { role: 'candidate', heard: [s.self], best: { epoch: s.epoch, log: s.log } })
        for (const to of others(config, s)) out.send(to, { type: 'discover', epoch: s.promised })
      } else if (kind === 'request' || kind === 'read') {
        if (s.role !== 'leader') return out.reply(input.id, kit.REDIRECT)
        append(s, out, [{ epoch: s.epoch, command: input.command ?? null }])
        s.waiting[s.log.length] = { id: input.id, query: input.query ?? null }
        for (const to of others(config, s)) update(s, out, to)
      } else if (name === 'heartbeat' && (s.role === 'syncing' || s.role === 'leader'))
        for (const to of others(config, s)) update(s, out, to)
    },
    status: (_config, { role, promised, leader, log, commit }) => ({
      role,
      term: promised,
      leader,
      serving: role === 'leader',
      lastIndex: log.length,
      commitIndex: commit,
      pending: 0,
    }),
    budget: config => ({ down: (config.members - 1) >> 1, keeps: 'disk', drift: null }),
  }
}

export const { protocol, mutants } = kit.variantsOf(build, [
  'promise-not-saved',
  'epoch-saved-before-history',
  'history-acknowledged-before-sync',
  'history-chosen-by-last-entry',
  'tail-not-cut',
])
