// Chain replication (van Renesse and Schneider 2004) with a master, which is member 0. Writes pass from the head to the
// tail, which answers reads while its lease lasts. A silent server is removed, and joins again as the tail.
import * as kit from './support.mjs'

const MASTER = 0
const DRIFT = 0.01

export const members = 4
export const settings = {
  beat: { is: 'duration', default: '250ms', about: 'time between the heartbeats of a server' },
  lease: { is: 'duration', default: '800ms', about: 'how long a tail answers reads after a heartbeat' },
}
export const traits = { hasLeader: false }

/** A server joins only a chain whose tail has the value, and `whole` are the servers that are known to have it. */
function master(bug, config, s, { kind, from, message }, out) {
  const now = out.clock()
  if (kind === 'start') s.heard = s.heard.map(() => (bug === 'master-restart-shortens-lease' ? now - config.beat : now))
  if (kind !== 'message') return
  s.heard[from] = now
  const { epoch, chain } = s.view
  const isConfirmed = message.ready === epoch || (bug === 'old-confirmation-counted' && message.ready > 0)
  if (from === chain.at(-1) && isConfirmed && s.whole.length < chain.length)
    kit.save(s, out, { whole: (s.whole = chain) })
  const alive = chain.filter(m => now - s.heard[m] < config.lease)
  const whole = s.whole.filter(m => alive.includes(m))
  const joins = !chain.includes(from) && s.whole.length === chain.length
  if (whole.length > 0 && (alive.length < chain.length || joins)) {
    Object.assign(s, { whole, view: { epoch: epoch + 1, chain: joins ? [...alive, from] : alive } })
    kit.save(s, out, { view: s.view, whole })
  }
  const answer = { type: 'view', view: s.view, asked: message.asked }
  if (bug === 'chain-announced-before-sync') out.send(from, answer)
  else kit.sendSynced(s, out, from, answer)
}

function pass(bug, s, out) {
  const { epoch, chain } = s.view
  const next = chain[chain.indexOf(s.self) + 1]
  // The tail tells itself, so that it shows only what is synced.
  const message = { type: next === undefined ? 'commit' : 'update', epoch, copy: s.copy }
  if (bug === 'passes-on-before-sync' && next !== undefined) out.send(next, message)
  else if (bug === 'tail-commits-before-sync' && next === undefined) out.send(s.self, message)
  else kit.sendSynced(s, out, next ?? s.self, message)
}

function store(bug, s, out, copy) {
  if (kit.compare(copy.version, s.copy.version) > 0) kit.save(s, out, { copy: (s.copy = copy) })
  pass(bug, s, out)
}

function write(bug, s, out, value) {
  store(bug, s, out, { version: [s.view.epoch, s.copy.version[1] + 1], value })
}

function learn(bug, config, s, { view, asked }, out) {
  if (view.epoch > s.view.epoch) {
    Object.assign(s, { view, waiting: [] })
    if (bug !== 'new-chain-keeps-commit') s.committed = null
    if (bug !== 'server-forgets-chain') kit.save(s, out, { view })
    if (view.chain[0] === s.self) write(bug, s, out, s.copy.value)
  }
  if (view.epoch < s.view.epoch) return
  const start = bug === 'lease-from-last-heartbeat' ? s.asked : asked
  s.until = Math.max(s.until, start + config.lease * (1 - 2 * DRIFT))
}

function server(bug, config, s, input, out) {
  const { kind, message } = input
  const { epoch, chain } = s.view
  if (kind === 'start') out.every('beat', config.beat)
  if (kind === 'start' || kind === 'timer') {
    s.asked = out.clock()
    out.send(MASTER, { type: 'beat', ready: s.committed === null ? 0 : epoch, asked: s.asked })
    if (chain[0] === s.self) pass(bug, s, out)
  } else if (kind === 'read') {
    const serves = chain.at(-1) === s.self && s.committed !== null && out.clock() < s.until
    const copy = bug === 'reads-unsynced-value' ? s.copy : s.committed
    out.reply(input.id, serves ? kit.done(copy.value) : kit.REDIRECT)
  } else if (kind === 'request') {
    if (chain[0] !== s.self) return out.reply(input.id, kit.REDIRECT)
    write(bug, s, out, input.command.value)
    s.waiting.push({ id: input.id, version: s.copy.version })
  } else if (message?.type === 'view') learn(bug, config, s, message, out)
  else if (message?.epoch !== epoch && !(bug === 'old-update-accepted' && message?.type === 'update')) return
  else if (message.type === 'update') store(bug, s, out, message.copy)
  else if (message.type === 'commit') {
    // After a restart, only the newest copy is known not to be older than one that was shown.
    if (kit.compare(message.copy.version, (s.committed ?? s.copy).version) < 0) return
    s.committed = message.copy
    out.send(chain[0], { type: 'ack', epoch, version: message.copy.version })
  } else {
    while (s.waiting.length > 0 && kit.compare(s.waiting[0].version, message.version) <= 0)
      out.reply(s.waiting.shift().id, kit.done())
  }
}

const build = bug => ({
  name: 'chain',
  leaders: 'several',
  init(config, self, { values }) {
    const all = kit.everyone(config).slice(1)
    const { view = { epoch: 1, chain: all }, whole = all, copy = { version: [0, 0], value: null } } = values
    const common = { self, view, disk: kit.emptyDisk() }
    if (self === MASTER) return { ...common, whole, heard: kit.everyone(config) }
    return { ...common, copy, committed: null, waiting: [], asked: 0, until: 0 }
  },
  step(config, s, input, out) {
    if (input.kind === 'stored') kit.release(s, out, input.token)
    else (s.self === MASTER ? master : server)(bug, config, s, input, out)
  },
  status(_config, { self, view: { epoch, chain } }) {
    const serving = chain[0] === self || chain.at(-1) === self
    return { ...kit.IDLE, role: self === MASTER ? 'master' : 'server', term: epoch, serving }
  },
  budget: () => ({ down: 0, keeps: 'disk', drift: DRIFT }),
})

export const { protocol, mutants } = kit.variantsOf(build, [
  'master-restart-shortens-lease',
  'old-confirmation-counted',
  'chain-announced-before-sync',
  'passes-on-before-sync',
  'tail-commits-before-sync',
  'new-chain-keeps-commit',
  'server-forgets-chain',
  'lease-from-last-heartbeat',
  'reads-unsynced-value',
  'old-update-accepted',
])
