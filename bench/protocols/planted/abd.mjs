// The register of Attiya, Bar-Noy and Dolev, with several writers. Any member coordinates an operation: it asks a
// majority for their tags, and then stores a value at a majority.
import * as kit from './support.mjs'

export const settings = { timeout: { is: 'duration', default: '500ms', about: 'how long an operation may take' } }
export const traits = { hasLeader: false }

function build(bug) {
  const tell = (config, s, out, message) => {
    for (const to of kit.everyone(config))
      if (bug === 'asks-before-life-is-synced') out.send(to, message)
      else kit.sendSynced(s, out, to, message)
  }

  function begin(config, s, input, out) {
    const name = `${bug === 'names-reused-after-restart' ? 0 : s.life}.${++s.count}`
    const writes = input.command?.value ?? null
    s.open[name] = {
      id: input.id,
      count: s.count,
      writes,
      phase: 'found',
      heard: [],
      tag: null,
      value: null,
      same: true,
    }
    out.after(name, kit.constant(config.timeout))
    tell(config, s, out, { type: 'query', name })
  }

  function serve(s, from, { type, name, tag, value }, out) {
    const isNewer = type === 'store' && kit.compare(tag, s.tag) > 0
    if (isNewer) {
      Object.assign(s, { tag, value })
      kit.save(s, out, bug === 'tag-synced-before-value' ? { tag } : { tag, value })
      if (bug === 'tag-synced-before-value') kit.save(s, out, { value })
    }
    const isEarly =
      type === 'query'
        ? bug === 'shows-unsynced-value'
        : bug === (isNewer ? 'ack-before-sync' : 'old-tag-acked-at-once')
    const answer = type === 'query' ? { type: 'found', name, tag: s.tag, value: s.value } : { type: 'stored', name }
    if (isEarly) out.send(from, answer)
    else kit.sendSynced(s, out, from, answer)
  }

  function collect(config, s, from, { type, name, tag, value }, out) {
    const op = s.open[name]
    if (op === undefined) return
    if (type !== op.phase && !(bug === 'late-answer-counts-as-ack' && type === 'found')) return
    op.heard = bug === 'duplicate-counted' ? [...op.heard, from] : kit.adding(op.heard, from)
    if (op.phase === 'found') {
      const order = op.tag === null ? 1 : kit.compare(tag, op.tag)
      op.same &&= op.tag === null || order === 0
      if (order > 0) Object.assign(op, { tag, value })
    }
    if (!kit.isMajority(config, op.heard)) return
    if (op.phase === 'stored' || (op.writes === null && (op.same || bug === 'no-write-back'))) {
      delete s.open[name]
      out.cancel(name)
      return out.reply(op.id, kit.done(op.writes === null ? op.value : null))
    }
    if (op.writes !== null) {
      op.tag = [op.tag[0] + 1, s.self, bug === 'tag-reused-after-restart' ? 0 : s.life, op.count]
      op.value = op.writes
    }
    Object.assign(op, { phase: 'stored', heard: [] })
    tell(config, s, out, { type: 'store', name, tag: op.tag, value: op.value })
  }

  return {
    name: 'abd',
    leaders: 'several',
    init(_config, self, { values: { tag = [0, 0, 0, 0], value = null, life = 0 } }) {
      return { self, tag, value, life: life + 1, count: 0, open: {}, disk: kit.emptyDisk() }
    },
    step(config, s, input, out) {
      const { kind, from, message } = input
      if (kind === 'start') kit.save(s, out, { life: s.life })
      else if (kind === 'stored') kit.release(s, out, input.token)
      else if (kind === 'request' || kind === 'read') begin(config, s, input, out)
      else if (kind === 'timer') {
        out.reply(s.open[input.name].id, kit.UNKNOWN)
        delete s.open[input.name]
      } else if (message?.type === 'query' || message?.type === 'store') serve(s, from, message, out)
      else if (kind === 'message') collect(config, s, from, message, out)
    },
    status: () => ({ ...kit.IDLE, serving: true }),
    budget: config => ({ down: (config.members - 1) >> 1, keeps: 'disk', drift: null }),
  }
}

export const { protocol, mutants } = kit.variantsOf(build, [
  'ack-before-sync',
  'old-tag-acked-at-once',
  'shows-unsynced-value',
  'tag-synced-before-value',
  'no-write-back',
  'duplicate-counted',
  'late-answer-counts-as-ack',
  'names-reused-after-restart',
  'asks-before-life-is-synced',
  'tag-reused-after-restart',
])
