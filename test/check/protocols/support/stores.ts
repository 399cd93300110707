const done = (result, index = 0) => ({ kind: 'done', index, result })

/**
 * Member 0 keeps a log on its disk, and applies and acknowledges a write when it is synced. Each part of `flaws` takes
 * over one duty when it returns something other than undefined.
 */
export const store = (flaws = {}, more = {}) => ({
  name: 'store',
  init: (_config, self, stored) => ({
    self,
    log: flaws.forgets ? [] : [...stored.log],
    synced: flaws.forgets ? 0 : stored.log.length,
    applied: 0,
    waiting: {},
    restarted: stored.values.ran === true,
  }),
  step(_config, state, input, out) {
    if (input.kind === 'start') out.every('tick', 100_000)
    if (state.self > 0) return void ('id' in input && out.reply(input.id, { kind: 'redirect', redirect: 0 }))
    if (input.kind === 'start') out.persist(state.synced, [{ kind: 'put', key: 'ran', value: true }])
    if (flaws.before?.(state, input, out)) return
    if (input.kind === 'stored') state.synced = input.token
    if (input.kind === 'read') out.reply(input.id, done((flaws.read ?? (value => value))(out.read(input.query), state)))
    if (input.kind === 'request') {
      const entry = { kind: 'append', from: state.log.length, entries: [input.command] }
      state.waiting[state.log.push(input.command)] = input.id
      out.persist(state.log.length, flaws.forgets ? [] : [entry])
    }
    while (state.applied < state.synced) {
      const index = ++state.applied
      out.apply(index + (flaws.offset?.(state) ?? 0), state.log[index - 1])
      if (flaws.twice) out.apply(index, state.log[index - 1])
      if (index in state.waiting && !flaws.silent) out.reply(state.waiting[index], done(null, index))
    }
  },
  status: (_config, state) => ({
    role: state.self === 0 ? 'leader' : 'follower',
    term: 1,
    leader: 0,
    serving: state.self === 0 && flaws.serves?.(state) !== false,
    lastIndex: state.log.length,
    commitIndex: state.synced,
    pending: 0,
  }),
  budget: () => ({ down: 0, keeps: 'disk', drift: null }),
  describe: () => 'message',
  advance() {},
  ...more,
})

/** For `before`: handles these kinds of input by this reply, or by none. */
export const answering =
  (kinds, reply, when = _state => true) =>
  (state, input, out) => {
    if (!kinds.includes(input.kind) || !when(state)) return false
    if (reply !== null) out.reply(input.id, reply)
    return true
  }

export const acknowledged = done(null)
export const afterRestart = ({ restarted }) => restarted

/** Member 0 is a register in memory that never calls `apply`. It may not crash. */
export const register = read => ({
  ...store(),
  init: (_config, self) => ({ self, log: [], synced: 0, value: null }),
  step(_config, state, input, out) {
    if (state.self > 0) return
    if (input.kind === 'request') {
      state.value = input.command.value
      out.reply(input.id, acknowledged)
    }
    if (input.kind === 'read' && read !== null) out.reply(input.id, done(read(state.value)))
  },
  budget: () => ({ down: 0, keeps: 'nothing', drift: null }),
})
