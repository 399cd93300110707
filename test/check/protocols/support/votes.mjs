// A lock by votes. Each member gives its vote to one attempt at a time, and a majority holds the lock.
const WAIT = { kind: 'uniform', low: 100_000, high: 300_000 }
const toAll = (config, out, message) => {
  for (let to = 0; to < config.members; to++) out.send(to, message)
}
const save = (s, out, key) => out.persist(0, [{ kind: 'put', key, value: s[key] }], { hold: true })
export const lock = forgetsAttempts => ({
  name: 'votes',
  leaders: 'several',
  init: (config, self, { values: { attempt = 0, vote = null, ended = Array(config.members).fill(0) } }) => ({
    self,
    attempt,
    vote,
    ended,
    phase: 'idle',
    votes: [],
  }),
  step(config, s, { kind, from, message: m }, out) {
    if (kind === 'start' || kind === 'timer') out.after('turn', WAIT)
    if (kind === 'timer' && s.phase === 'idle') {
      Object.assign(s, { phase: 'asking', attempt: s.attempt + 1, votes: [] })
      if (!forgetsAttempts) save(s, out, 'attempt')
      toAll(config, out, { type: 'ask', attempt: s.attempt })
    } else if (kind === 'timer') {
      s.phase = 'idle'
      toAll(config, out, { type: 'release', attempt: s.attempt })
    } else if (m?.type === 'ask' && s.vote === null && m.attempt > s.ended[from]) {
      s.vote = { from, attempt: m.attempt }
      save(s, out, 'vote')
      out.send(from, { type: 'grant', attempt: m.attempt })
    } else if (m?.type === 'release') {
      s.ended = s.ended.with(from, Math.max(s.ended[from], m.attempt))
      if (s.vote?.from === from && s.vote.attempt <= m.attempt) s.vote = null
      save(s, out, 'ended')
      save(s, out, 'vote')
    } else if (m?.type === 'grant' && s.phase === 'asking' && m.attempt === s.attempt && !s.votes.includes(from)) {
      if (2 * s.votes.push(from) > config.members) s.phase = 'holding'
    }
  },
  status: (_config, s) => ({
    role: s.phase,
    term: 0,
    leader: -1,
    serving: false,
    lastIndex: 0,
    commitIndex: 0,
    pending: 0,
  }),
  budget: () => ({ down: 0, keeps: 'disk', drift: null }),
})
export const invariants = {
  'one-holder': members => members.filter(({ state }) => state?.phase === 'holding').length < 2,
}
export const traits = { hasLeader: false }
