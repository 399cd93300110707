// Single-decree Paxos. A proposer with `countsOldPromises` does not look at the ballot of a promise.
const RETRY = { kind: 'uniform', low: 100_000, high: 200_000 }

function step(countsOldPromises, { members }, state, { kind, from, message }, out) {
  const keep = changes => {
    Object.assign(state, changes)
    const writes = Object.entries(changes).map(([key, value]) => ({ kind: 'put', key, value }))
    out.persist(0, writes, { hold: true })
  }
  const ask = question => {
    Object.assign(state, { phase: question.type, votes: [] })
    for (let to = 0; to < members; to++) out.send(to, { ...question, ballot: state.ballot })
  }
  if (kind === 'timer') {
    keep({ ballot: (Math.floor(Math.max(state.ballot, state.promised) / members) + 1) * members + state.self })
    state.best = { ballot: 0, value: state.self + 1 }
    ask({ type: 'prepare' })
  }
  if (kind === 'start' || kind === 'timer') out.after('retry', RETRY)
  if (kind !== 'message') return
  const { type, ballot, value, accepted } = message
  if (type === 'prepare' && ballot >= state.promised) {
    keep({ promised: ballot })
    out.send(from, { type: 'promise', ballot, accepted: state.accepted })
  }
  if (type === 'accept' && ballot >= state.promised) {
    keep({ promised: ballot, accepted: { ballot, value } })
    out.send(from, { type: 'accepted', ballot })
  }
  const isCurrent = ballot === state.ballot || (countsOldPromises && type === 'promise')
  if (type !== { prepare: 'promise', accept: 'accepted' }[state.phase] || !isCurrent) return
  if (accepted?.ballot > state.best.ballot) state.best = accepted
  if (state.votes.includes(from) || 2 * state.votes.push(from) <= members) return
  if (type === 'promise') return ask({ type: 'accept', value: state.best.value })
  Object.assign(state, { phase: 'idle', decided: state.best.value })
  out.cancel('retry')
}

export const paxos = countsOldPromises => ({
  name: 'one-value',
  leaders: 'several',
  init: (_, self, { values }) => ({
    ...{ self, ballot: 0, promised: 0, accepted: null, phase: 'idle', votes: [], best: null, decided: null },
    ...values,
  }),
  step: (...given) => step(countsOldPromises, ...given),
  status: (_, { phase }) => ({
    role: phase,
    term: 0,
    leader: -1,
    serving: true,
    lastIndex: 0,
    commitIndex: 0,
    pending: 0,
  }),
  budget: () => ({ down: 1, keeps: 'disk', drift: null }),
})

export const protocol = paxos(false)

export const invariants = {
  'one-decision'(members, _config, _history, memory) {
    const decided = members.flatMap(({ state }) => state?.decided ?? [])
    memory.first ??= decided[0] ?? null
    return decided.every(value => value === memory.first)
  },
}
