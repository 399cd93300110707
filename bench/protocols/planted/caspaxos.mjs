// CASPaxos (Rystsov 2018) as a register. Each operation is one round of Paxos, and a member runs one round at a time.
import * as kit from './support.mjs'

export const settings = { timeout: { is: 'duration', default: '300ms', about: 'how long a round may take' } }
export const traits = { hasLeader: false }

function build(bug) {
  function begin(config, s, out) {
    if (s.round !== null || s.queue.length === 0) return
    s.counter = Math.max(s.counter, s.seen) + 1
    const ballot = [s.counter, s.self]
    s.round = { ...s.queue.shift(), ballot, phase: 'promise', heard: [], best: [-1, 0], value: null }
    if (bug !== 'counter-not-persisted') kit.save(s, out, { counter: s.counter })
    out.after('round', kit.constant(config.timeout))
    for (const to of kit.everyone(config))
      if (bug === 'prepares-before-sync') out.send(to, { type: 'prepare', ballot })
      else kit.sendSynced(s, out, to, { type: 'prepare', ballot })
  }

  function end(config, s, out, reply) {
    out.reply(s.round.id, reply)
    out.cancel('round')
    s.round = null
    begin(config, s, out)
  }

  function serve(s, from, { type, ballot, value }, out) {
    const floor = type === 'accept' && bug === 'accepts-below-promise' ? s.accepted : s.promised
    if (kit.compare(ballot, floor) < 0) return out.send(from, { type: 'refuse', ballot, promised: s.promised })
    if (type === 'prepare') {
      s.promised = ballot
      if (bug !== 'promise-not-persisted') kit.save(s, out, { promised: ballot })
      const promise = { type: 'promise', ballot, accepted: s.accepted, value: s.value }
      return bug === 'promise-before-sync' ? out.send(from, promise) : kit.sendSynced(s, out, from, promise)
    }
    if (bug !== 'accept-keeps-old-promise' && kit.compare(ballot, s.promised) > 0) s.promised = ballot
    Object.assign(s, { accepted: ballot, value })
    kit.save(s, out, {
      accepted: ballot,
      value,
      ...(bug !== 'raised-promise-not-persisted' && { promised: s.promised }),
    })
    if (bug === 'accepted-before-sync') out.send(from, { type: 'accepted', ballot })
    else kit.sendSynced(s, out, from, { type: 'accepted', ballot })
  }

  function collect(config, s, from, { type, ballot, accepted, value, promised }, out) {
    const { round } = s
    if (type === 'refuse') s.seen = Math.max(s.seen, promised[0])
    if (round === null || (kit.compare(ballot, round.ballot) !== 0 && bug !== `old-${type}-counted`)) return
    if (type === 'refuse') return end(config, s, out, kit.UNKNOWN)
    if (type !== round.phase) return
    round.heard = kit.adding(round.heard, from)
    if (type === 'promise' && kit.compare(accepted, round.best) > 0) Object.assign(round, { best: accepted, value })
    if (!kit.isMajority(config, round.heard)) return
    if (type === 'accepted') return end(config, s, out, kit.done(round.writes === null ? round.value : null))
    Object.assign(round, { phase: 'accepted', heard: [], value: round.writes ?? round.value })
    for (const to of kit.everyone(config)) out.send(to, { type: 'accept', ballot: round.ballot, value: round.value })
  }

  return {
    name: 'caspaxos',
    leaders: 'several',
    init(_config, self, { values: { counter = 0, promised = [0, 0], accepted = [0, 0], value = null } }) {
      return { self, counter, seen: 0, promised, accepted, value, round: null, queue: [], disk: kit.emptyDisk() }
    },
    step(config, s, input, out) {
      const { kind, from, message } = input
      if (kind === 'stored') kit.release(s, out, input.token)
      else if (kind === 'timer') end(config, s, out, kit.UNKNOWN)
      else if (kind === 'request' || kind === 'read') {
        if (s.queue.length >= 4) return out.reply(input.id, { kind: 'busy' })
        s.queue.push({ id: input.id, writes: input.command?.value ?? null })
        begin(config, s, out)
      } else if (message?.type === 'prepare' || message?.type === 'accept') serve(s, from, message, out)
      else if (kind === 'message') collect(config, s, from, message, out)
    },
    status: () => ({ ...kit.IDLE, serving: true }),
    budget: config => ({ down: (config.members - 1) >> 1, keeps: 'disk', drift: null }),
  }
}

export const { protocol, mutants } = kit.variantsOf(build, [
  'promise-not-persisted',
  'promise-before-sync',
  'accepted-before-sync',
  'accepts-below-promise',
  'accept-keeps-old-promise',
  'raised-promise-not-persisted',
  'counter-not-persisted',
  'prepares-before-sync',
  'old-promise-counted',
  'old-accepted-counted',
])
