// Member 0 appends each request to its log, and commits it once a majority has it on disk. Reads go through the log.
const backups = config => Array.from({ length: config.members - 1 }, (_, i) => i + 1)

function append(state, entries, out) {
  out.persist(0, [{ kind: 'append', from: state.log.length, entries }], { hold: true })
  state.log = [...state.log, ...entries]
}

function replicate(config, { log, copied, commit }, out) {
  for (const to of backups(config))
    out.send(to, { type: 'append', from: copied[to], entries: log.slice(copied[to]), commit })
}

function commitUpTo(state, index, out) {
  while (state.commit < Math.min(index, state.log.length)) {
    const { command } = state.log[state.commit++]
    const result = command === null ? null : out.apply(state.commit, command)
    const client = state.clients[state.commit]
    delete state.clients[state.commit]
    if (client)
      out.reply(client.id, {
        kind: 'done',
        index: state.commit,
        result: command === null ? out.read(client.query) : result,
      })
  }
}

export const protocol = {
  name: 'primary-log',
  init: (config, self, { log }) => ({
    self,
    log: [...log],
    commit: 0,
    copied: Array(config.members).fill(0),
    clients: {},
  }),
  step(config, state, { kind, id, command = null, query = null, from, message }, out) {
    if (kind === 'start' && state.self === 0) out.every('heartbeat', 100_000)
    if (kind === 'timer') replicate(config, state, out)
    if (kind === 'request' || kind === 'read') {
      if (state.self !== 0) return out.reply(id, { kind: 'redirect', redirect: 0 })
      append(state, [{ command }], out)
      state.clients[state.log.length] = { id, query }
      replicate(config, state, out)
    }
    if (message?.type === 'append') {
      const fresh = message.entries.slice(state.log.length - message.from)
      if (fresh.length > 0) append(state, fresh, out)
      commitUpTo(state, message.commit, out)
      out.send(0, { type: 'copied', length: state.log.length })
    }
    if (message?.type === 'copied') {
      // The primary's own copy is synced, because `hold` made its message wait for that.
      state.copied[from] = Math.max(state.copied[from], message.length)
      commitUpTo(state, state.copied.toSorted((a, b) => b - a)[(config.members >> 1) - 1], out)
    }
  },
  status: (_config, { self, log, commit }) => ({
    role: self === 0 ? 'primary' : 'backup',
    term: 1,
    leader: 0,
    serving: self === 0,
    lastIndex: log.length,
    commitIndex: commit,
    pending: log.length - commit,
  }),
  budget: ({ members }) => ({ down: (members - 1) >> 1, keeps: 'disk', drift: null, roles: { primary: { down: 0 } } }),
}
