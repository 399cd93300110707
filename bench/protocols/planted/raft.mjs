// Raft after figure 2 of the paper: elections, a replicated log and a disk. Reads go through the log.
import * as kit from './support.mjs'

const ELECTION = { kind: 'uniform', low: 150_000, high: 300_000 }
const HEARTBEAT = 50_000

const peers = (config, s) => Array.from({ length: config.members }, (_, i) => i).filter(i => i !== s.self)
const termAt = (s, index) => s.log[index - 1]?.term ?? 0

function build(bug) {
  function saveVote(s, out) {
    const keys = bug === 'vote-not-saved' ? ['term'] : ['term', 'votedFor']
    out.persist(
      0,
      keys.map(key => ({ kind: 'put', key, value: s[key] })),
      { hold: true },
    )
  }

  function writeLog(s, from, entries, out) {
    s.log = [...s.log.slice(0, from), ...entries]
    out.persist(0, [{ kind: 'append', from, entries }], { hold: true })
  }

  function campaign(config, s, out) {
    Object.assign(s, { role: 'candidate', term: s.term + 1, votedFor: s.self, leader: -1, votes: [s.self] })
    saveVote(s, out)
    for (const to of peers(config, s))
      out.send(to, { type: 'vote', term: s.term, lastIndex: s.log.length, lastTerm: termAt(s, s.log.length) })
    out.after('election', ELECTION)
  }

  function stepDown(s, term, out) {
    if (s.role === 'leader') {
      out.cancel('heartbeat')
      out.after('election', ELECTION)
    }
    for (const { id } of Object.values(s.waiting)) out.reply(id, { kind: 'unknown', redirect: -1 })
    Object.assign(s, { role: 'follower', term, votedFor: null, leader: -1, waiting: {} })
    saveVote(s, out)
  }

  function submit(config, s, input, out) {
    if (s.role !== 'leader') return out.reply(input.id, { kind: 'redirect', redirect: s.leader })
    writeLog(s, s.log.length, [{ term: s.term, command: input.command ?? null }], out)
    s.waiting[s.log.length] = { id: input.id, query: input.query ?? null }
    for (const to of peers(config, s)) sendAppend(s, to, out)
  }

  function sendAppend(s, to, out, isHeartbeat = false) {
    const prev = s.next[to] - 1
    out.send(to, {
      type: 'append',
      term: s.term,
      prev,
      prevTerm: termAt(s, prev),
      entries: isHeartbeat ? [] : s.log.slice(prev),
      commit: s.commit,
    })
  }

  function receive(config, s, from, m, out) {
    if (m.term > s.term) stepDown(s, m.term, out)
    if (m.type === 'vote') onVote(s, from, m, out)
    else if (m.type === 'voted') onVoted(config, s, from, m, out)
    else if (m.type === 'append') onAppend(s, from, m, out)
    else onAppended(config, s, from, m, out)
  }

  function onVote(s, from, m, out) {
    const lastTerm = termAt(s, s.log.length)
    const isUpToDate = m.lastTerm > lastTerm || (m.lastTerm === lastTerm && m.lastIndex >= s.log.length)
    const granted = m.term === s.term && (s.votedFor === null || s.votedFor === from) && isUpToDate
    if (granted) {
      s.votedFor = from
      saveVote(s, out)
      out.after('election', ELECTION)
    }
    out.send(from, { type: 'voted', term: s.term, granted })
  }

  function onVoted(config, s, from, m, out) {
    if (s.role !== 'candidate' || m.term !== s.term || !m.granted || s.votes.includes(from)) return
    if (2 * s.votes.push(from) <= config.members) return
    Object.assign(s, {
      role: 'leader',
      leader: s.self,
      next: Array(config.members).fill(s.log.length + 1),
      match: Array(config.members).fill(0),
    })
    out.cancel('election')
    out.every('heartbeat', HEARTBEAT)
    for (const to of peers(config, s)) sendAppend(s, to, out, true)
  }

  function onAppend(s, from, m, out) {
    if (m.term < s.term) return out.send(from, { type: 'appended', term: s.term, ok: false, index: s.log.length })
    Object.assign(s, { role: 'follower', leader: from })
    out.after('election', ELECTION)
    if (m.prev > s.log.length || termAt(s, m.prev) !== m.prevTerm)
      return out.send(from, { type: 'appended', term: s.term, ok: false, index: Math.min(s.log.length, m.prev - 1) })
    const fresh = m.entries.findIndex((entry, i) => termAt(s, m.prev + i + 1) !== entry.term)
    if (bug === 'truncates-on-stale-append' && m.entries.length > 0) writeLog(s, m.prev, m.entries, out)
    else if (fresh >= 0) writeLog(s, m.prev + fresh, m.entries.slice(fresh), out)
    const last = m.prev + m.entries.length
    commitTo(s, Math.min(m.commit, bug === 'commit-beyond-new-entries' ? s.log.length : last), out)
    out.send(from, { type: 'appended', term: s.term, ok: true, index: last })
  }

  function onAppended(config, s, from, m, out) {
    if (s.role !== 'leader' || (m.term !== s.term && bug !== 'stale-reply-counted')) return
    if (m.ok) s.match[from] = Math.max(s.match[from], bug === 'match-is-log-length' ? s.log.length : m.index)
    s.next[from] = Math.max(s.match[from], m.ok ? 0 : Math.min(m.index, s.next[from] - 1)) + 1
    for (let index = s.log.length; index > s.commit; index--) {
      const copies = 1 + peers(config, s).filter(peer => s.match[peer] >= index).length
      if (2 * copies > config.members && (termAt(s, index) === s.term || bug === 'old-term-commit'))
        commitTo(s, index, out)
    }
    if (s.next[from] <= s.log.length) sendAppend(s, from, out)
  }

  function commitTo(s, index, out) {
    s.commit = Math.max(s.commit, index)
    while (s.applied < Math.min(s.commit, s.log.length)) {
      const { command } = s.log[s.applied++]
      const result = command === null ? null : out.apply(s.applied, command)
      const client = s.waiting[s.applied]
      delete s.waiting[s.applied]
      if (client)
        out.reply(
          client.id,
          command === null
            ? { kind: 'done', index: 0, result: out.read(client.query) }
            : { kind: 'done', index: s.applied, result },
        )
    }
  }

  return {
    name: 'raft',
    init(_config, self, { values, log }) {
      const { term = 0, votedFor = null } = values
      return {
        self,
        term,
        votedFor,
        log: [...log],
        role: 'follower',
        leader: -1,
        commit: 0,
        applied: 0,
        votes: [],
        next: [],
        match: [],
        waiting: {},
      }
    },
    step(config, s, input, out) {
      if (input.kind === 'start') out.after('election', ELECTION)
      else if (input.kind === 'timer' && input.name === 'election') campaign(config, s, out)
      else if (input.kind === 'timer') for (const to of peers(config, s)) sendAppend(s, to, out, true)
      else if (input.kind === 'request' || input.kind === 'read') submit(config, s, input, out)
      else if (input.kind === 'message') receive(config, s, input.from, input.message, out)
    },
    status: (_config, s) => ({
      role: s.role,
      term: s.term,
      leader: s.leader,
      serving: s.role === 'leader',
      lastIndex: s.log.length,
      commitIndex: s.commit,
      pending: 0,
    }),
    budget: ({ members }) => ({ down: Math.floor((members - 1) / 2), keeps: 'disk', drift: null }),
  }
}

export const { protocol, mutants } = kit.variantsOf(build, [
  'old-term-commit',
  'truncates-on-stale-append',
  'stale-reply-counted',
  'match-is-log-length',
  'vote-not-saved',
  'commit-beyond-new-entries',
])
