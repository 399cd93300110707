// Primary-backup with a view service, which is member 0. It replaces a server that has been silent for a lease. The
// primary copies each write to the backup, and answers reads alone while its lease lasts.
import * as kit from './support.mjs'

const MASTER = 0
const DRIFT = 0.05

export const settings = {
  ping: { is: 'duration', default: '200ms', about: 'time between the pings of a server' },
  lease: { is: 'duration', default: '1s', about: 'silence after which a server is replaced' },
}

function master(bug, config, s, { kind, from, message }, out) {
  const now = out.clock()
  if (kind === 'start') {
    s.heard = kit.everyone(config).map(() => (bug === 'restart-forgets-lease' ? -config.lease : now))
    if (bug === 'restart-halves-lease') s.heard = s.heard.map(at => at - config.lease / 2)
    if (bug === 'restart-assumes-ready' && s.view.n > 1) s.ready = s.view.n
  }
  if (kind !== 'message') return
  const { n, primary, backup } = s.view
  const isAlive = m => now - s.heard[m] < config.lease
  if (bug !== 'old-ping-renews-nothing' || message.n === n || from !== primary) s.heard[from] = now
  if (from === primary && s.ready < n && (message.ready === n || (bug === 'any-view-confirms' && message.ready > 0)))
    kit.save(s, out, { ready: (s.ready = n) })
  const spare = kit.everyone(config).find(m => m !== MASTER && m !== primary && isAlive(m)) ?? -1
  if (!isAlive(primary) && from === backup && s.ready === n) s.view = { n: n + 1, primary: backup, backup: -1 }
  else if (from === primary && (backup < 0 ? spare >= 0 : !isAlive(backup)))
    s.view = { n: n + 1, primary, backup: spare }
  if (s.view.n > n) kit.save(s, out, { view: s.view })
  const answer = { type: 'view', view: s.view, asked: message.asked }
  if (bug === 'view-sent-before-sync') out.send(from, answer)
  else kit.sendSynced(s, out, from, answer)
}

/** A copy is a value with its view and its number in that view. A primary's own writes are synced before it sends them. */
function replicate(s, out) {
  const { n, primary, backup } = s.view
  if (primary === s.self) kit.sendSynced(s, out, backup < 0 ? s.self : backup, { type: 'copy', n, copy: s.copy })
}

function write(s, out, value) {
  s.copy = { version: [s.view.n, s.copy.version[1] + 1], value }
  kit.save(s, out, { copy: s.copy })
  replicate(s, out)
}

function learn(bug, config, s, { view, asked }, out) {
  if (view.n < s.view.n) return
  if (view.n !== s.view.n) {
    Object.assign(s, { view, safe: null, waiting: [] })
    if (view.primary === s.self) write(s, out, s.copy.value)
  }
  if (view.primary !== s.self) return
  const margin = bug === 'lease-ignores-drift' ? 1 : 1 - 2 * DRIFT
  s.until = Math.max(s.until, (bug === 'lease-from-answer' ? out.clock() : asked) + config.lease * margin)
  out.after('lapse', kit.constant(s.until - out.clock()))
}

function server(bug, config, s, input, out) {
  const { kind, from, message } = input
  const serves = s.view.primary === s.self && s.safe !== null
  if (kind === 'start') out.every('ping', config.ping)
  if (kind === 'start' || input.name === 'ping') {
    out.send(MASTER, { type: 'ping', n: s.view.n, ready: s.ready, asked: out.clock() })
    if (s.safe === null || s.waiting.length > 0) replicate(s, out)
  } else if (input.name === 'lapse') s.until = 0
  else if (kind === 'read') {
    const isLeased = bug === 'lease-checked-by-timer' ? s.until > 0 : out.clock() < s.until
    out.reply(input.id, serves && isLeased ? kit.done(s.safe.value) : kit.REDIRECT)
  } else if (kind === 'request') {
    if (!serves || out.clock() >= s.until) return out.reply(input.id, kit.REDIRECT)
    write(s, out, input.command.value)
    s.waiting.push({ id: input.id, version: s.copy.version })
  } else if (message?.type === 'view') learn(bug, config, s, message, out)
  else if (message?.type === 'copy' && message.n === s.view.n) {
    if (kit.compare(message.copy.version, s.copy.version) > 0) {
      s.copy = message.copy
      kit.save(s, out, { copy: s.copy })
    } else if (bug === 'repeated-copy-acked-at-once') return out.send(from, { ...message, type: 'copied' })
    kit.sendSynced(s, out, from, { ...message, type: 'copied' })
  } else if (message?.type === 'copied' && message.n === s.view.n && s.view.primary === s.self) {
    const { version } = message.copy
    // An answer from before a restart does not say what the backup has.
    if (s.safe === null ? version[1] < s.copy.version[1] : kit.compare(version, s.safe.version) < 0) return
    Object.assign(s, { safe: message.copy, ready: message.n })
    while (s.waiting.length > 0 && kit.compare(s.waiting[0].version, version) <= 0)
      out.reply(s.waiting.shift().id, kit.done())
  }
}

const build = bug => ({
  name: 'view-service',
  init(_config, self, { values }) {
    const { view = { n: 1, primary: 1, backup: 2 }, ready = 0, copy = { version: [0, 0], value: null } } = values
    const common = { self, ready, disk: kit.emptyDisk() }
    if (self === MASTER) return { ...common, view, heard: [] }
    return { ...common, view: { n: 0, primary: -1, backup: -1 }, copy, safe: null, waiting: [], until: 0 }
  },
  step(config, s, input, out) {
    if (input.kind === 'stored') kit.release(s, out, input.token)
    else (s.self === MASTER ? master : server)(bug, config, s, input, out)
  },
  status(_config, { self, view, safe, until }) {
    const role = self === MASTER ? 'master' : view.primary === self ? 'primary' : 'backup'
    return { ...kit.IDLE, role, term: view.n, leader: view.primary, serving: role === 'primary' && !!safe && until > 0 }
  },
  aloneUntil: (_config, s) => s.until,
  budget: () => ({ down: 0, keeps: 'disk', drift: DRIFT }),
})

export const { protocol, mutants } = kit.variantsOf(build, [
  'restart-forgets-lease',
  'restart-halves-lease',
  'restart-assumes-ready',
  'old-ping-renews-nothing',
  'any-view-confirms',
  'view-sent-before-sync',
  'lease-ignores-drift',
  'lease-from-answer',
  'lease-checked-by-timer',
  'repeated-copy-acked-at-once',
])
