// Fast Paxos (Lamport 2006) for one value. Round 1 is fast: a member votes for the first proposal that it hears of.
// All later rounds are classic ones.
import * as kit from './support.mjs'

export const members = 5

const FAST = 1
const RETRY = { kind: 'uniform', low: 150_000, high: 400_000 }

const toAll = (config, out, message) => {
  for (const to of kit.everyone(config)) out.send(to, message)
}

function save(s, out, ...keys) {
  const writes = keys.map(key => ({ kind: 'put', key, value: s[key] }))
  out.persist(0, writes, { hold: true })
}

function build(bug) {
  const quorum = ({ members }, round) =>
    round === FAST && bug !== 'fast-quorum-is-majority' ? Math.ceil((3 * members) / 4) : (members >> 1) + 1

  function vote(config, s, out, round, value) {
    Object.assign(s, { promised: Math.max(s.promised, round), vote: { round, value } })
    if (round !== FAST || bug !== 'fast-vote-not-saved') save(s, out, 'promised', 'vote')
    toAll(config, out, { type: 'voted', round, value })
  }

  /** Only the most common value of the highest round can have been chosen. */
  function safeValue(s) {
    const votes = Object.values(s.reports).filter(report => report !== null)
    const highest = Math.max(0, ...votes.map(({ round }) => round))
    const values = votes.filter(({ round }) => round === highest || bug === 'all-rounds-counted').map(one => one.value)
    const countOf = value => values.filter(other => other === value).length
    if (bug !== 'any-fast-vote-taken') values.sort((a, b) => countOf(b) - countOf(a))
    return values[0] ?? s.self + 1
  }

  function receive(config, s, out, from, { type, round, value, report }) {
    const mayVoteFast = s.vote === null && (s.promised === 0 || bug === 'fast-vote-after-promise')
    if (type === 'propose' && mayVoteFast) vote(config, s, out, FAST, value)
    else if (type === 'accept' && round >= s.promised) vote(config, s, out, round, value)
    else if (type === 'prepare' && round >= s.promised) {
      s.promised = round
      save(s, out, 'promised')
      out.send(from, { type: 'promise', round, report: s.vote })
    } else if (type === 'prepare') out.send(from, { type: 'refuse', round: s.promised })
    else if (type === 'refuse') s.seen = Math.max(s.seen, round)
    else if (type === 'promise' && round === s.round && s.reports !== null) {
      s.reports[from] = report
      if (!kit.isMajority(config, Object.keys(s.reports))) return
      toAll(config, out, { type: 'accept', round, value: safeValue(s) })
      s.reports = null
    } else if (type === 'voted' && s.decided === null) {
      const key = `${round}:${value}`
      s.voters[key] = kit.adding(s.voters[key] ?? [], from)
      if (s.voters[key].length < quorum(config, round)) return
      s.decided = value
      save(s, out, 'decided')
      out.cancel('retry')
    }
  }

  return {
    name: 'fast-paxos',
    leaders: 'several',
    init(_config, self, { values: { promised = 0, vote = null, round = 0, decided = null } }) {
      return { self, promised, vote, round, decided, seen: 0, reports: null, voters: {} }
    },
    step(config, s, input, out) {
      if (input.kind === 'message') return receive(config, s, out, input.from, input.message)
      if (s.decided !== null || (input.kind !== 'start' && input.kind !== 'timer')) return
      out.after('retry', RETRY)
      if (input.kind === 'start') return
      if (s.round === 0) s.round = FAST
      else s.round = 10 * (Math.floor(Math.max(s.round, s.promised, s.seen) / 10) + 1) + s.self
      save(s, out, 'round')
      s.reports = s.round === FAST ? null : {}
      toAll(
        config,
        out,
        s.round === FAST ? { type: 'propose', value: s.self + 1 } : { type: 'prepare', round: s.round },
      )
    },
    status: (_config, s) => ({ ...kit.IDLE, term: s.promised, serving: s.decided !== null }),
    budget: config => ({ down: (config.members - 1) >> 1, keeps: 'disk', drift: null }),
  }
}

export const invariants = {
  'one-value'(members, _config, _history, memory) {
    for (const { state } of members) {
      if (state === null || state.decided === null) continue
      memory.value ??= state.decided
      if (memory.value !== state.decided) return `${memory.value} and ${state.decided} were both decided`
    }
    return true
  },
}

export const { protocol, mutants } = kit.variantsOf(build, [
  'fast-quorum-is-majority',
  'any-fast-vote-taken',
  'all-rounds-counted',
  'fast-vote-not-saved',
  'fast-vote-after-promise',
])
