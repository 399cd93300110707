// Raft's election and commit rules for a log of which only the last entry is kept. The leader answers a read after a
// majority has confirmed a later round of messages.
import * as kit from './support.mjs'

export const settings = {
  election: { is: 'law', default: '300ms..600ms', about: 'silence after which a member stands for election' },
  heartbeat: { is: 'duration', default: '100ms', about: 'time between the messages of a leader' },
}

function build(bug) {
  const tell = (config, s, out, message) => {
    for (const to of kit.everyone(config))
      if (bug === 'own-copy-counted-before-sync' && message.type === 'append') out.send(to, message)
      else kit.sendSynced(s, out, to, message)
  }
  const append = (config, s, out) =>
    tell(config, s, out, { type: 'append', term: s.term, entry: s.entry, round: ++s.round })

  function write(config, s, out, value) {
    s.entry = { version: [s.term, s.entry.version[1] + 1], value }
    kit.save(s, out, { entry: s.entry })
    append(config, s, out)
  }

  function enter(s, out, term, vote) {
    Object.assign(s, { term, vote, role: 'follower', leader: -1, waiting: [], votes: [] })
    kit.save(s, out, { term, vote })
  }

  function vote(config, s, from, { version }, out) {
    if ((s.vote >= 0 && s.vote !== from) || kit.compare(version, s.entry.version) < 0) return
    const isRepeated = s.vote === from
    s.vote = from
    if (bug !== 'vote-not-persisted') kit.save(s, out, { vote: from })
    out.after('election', config.election)
    if (bug === 'repeated-vote-sent-at-once' && isRepeated) out.send(from, { type: 'vote', term: s.term })
    else kit.sendSynced(s, out, from, { type: 'vote', term: s.term })
  }

  function copy(config, s, from, { entry, round }, out) {
    if (from !== s.self) Object.assign(s, { role: 'follower', leader: from })
    out.after('election', config.election)
    const isNewer = kit.compare(entry.version, s.entry.version) > 0
    if (isNewer || (bug === 'late-append-overwrites' && from !== s.self)) kit.save(s, out, { entry: (s.entry = entry) })
    const answer = { type: 'appended', term: s.term, round }
    const isEarly =
      from === s.self ? bug === 'own-copy-counted-before-sync' : bug === 'heartbeat-answered-at-once' && !isNewer
    if (isEarly) out.send(from, answer)
    else kit.sendSynced(s, out, from, answer)
  }

  function confirm(config, s, from, { round }, out) {
    s.rounds[from] = Math.max(s.rounds[from], round)
    const isConfirmed = wait =>
      kit.isMajority(
        config,
        s.rounds.filter(one => one >= wait.round),
      )
    while (s.waiting.length > 0 && isConfirmed(s.waiting[0])) {
      const { id, result } = s.waiting.shift()
      out.reply(id, kit.done(result))
    }
  }

  function receive(config, s, from, message, out) {
    const { type, term } = message
    if (term > s.term) enter(s, out, term, -1)
    if (term < s.term && bug !== `old-${type}-counted`) {
      if (type === 'append' || type === 'stand') out.send(from, { type: 'stale', term: s.term })
    } else if (type === 'stand') vote(config, s, from, message, out)
    else if (type === 'append') copy(config, s, from, message, out)
    else if (type === 'appended' && s.role === 'leader') confirm(config, s, from, message, out)
    else if (
      type === 'vote' &&
      s.role === 'candidate' &&
      kit.isMajority(config, (s.votes = kit.adding(s.votes, from)))
    ) {
      Object.assign(s, { role: 'leader', leader: s.self, round: 0, rounds: kit.everyone(config).fill(0) })
      write(config, s, out, s.entry.value)
    }
  }

  return {
    name: 'elected-register',
    init(_config, self, { values: { term = 0, vote = -1, entry = { version: [0, 0], value: null } } }) {
      const volatile = { role: 'follower', leader: -1, votes: [], round: 0, rounds: [], waiting: [] }
      return { self, term, vote, entry, ...volatile, disk: kit.emptyDisk() }
    },
    step(config, s, input, out) {
      const { kind, name, id } = input
      if (kind === 'start') out.every('heartbeat', config.heartbeat)
      if (kind === 'start' || name === 'election') out.after('election', config.election)
      if (kind === 'stored') kit.release(s, out, input.token)
      else if (kind === 'message') receive(config, s, input.from, input.message, out)
      else if (name === 'heartbeat' && s.role === 'leader') append(config, s, out)
      else if (name === 'election') {
        enter(s, out, s.term + 1, s.self)
        s.role = 'candidate'
        tell(config, s, out, { type: 'stand', term: s.term, version: s.entry.version })
      } else if (kind === 'request' || kind === 'read') {
        if (s.role !== 'leader') return out.reply(id, kit.REDIRECT)
        if (kind === 'request') write(config, s, out, input.command.value)
        else append(config, s, out)
        const round = kind === 'read' && bug === 'read-joins-last-round' ? s.round - 1 : s.round
        s.waiting.push({ id, round, result: kind === 'read' ? s.entry.value : null })
      }
    },
    status: (_config, { role, term, leader }) => ({ ...kit.IDLE, role, term, leader, serving: role === 'leader' }),
    aloneUntil: () => 0,
    budget: config => ({ down: (config.members - 1) >> 1, keeps: 'disk', drift: null }),
  }
}

export const { protocol, mutants } = kit.variantsOf(build, [
  'vote-not-persisted',
  'repeated-vote-sent-at-once',
  'old-vote-counted',
  'old-appended-counted',
  'late-append-overwrites',
  'heartbeat-answered-at-once',
  'own-copy-counted-before-sync',
  'read-joins-last-round',
])
