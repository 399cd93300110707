// A lease that a majority grants. Grants are not stored, so a member that restarts grants nothing for one lease.
// The holder renews twice, and then hands the lease back.
import * as kit from './support.mjs'

const DRIFT = 0.02
const RENEWALS = 2

export const settings = {
  lease: { is: 'duration', default: '2s', about: 'how long a grant lasts' },
  retry: { is: 'law', default: '400ms..900ms', about: 'time between two requests' },
}
export const traits = { keepsLog: false }

function build(bug) {
  function ask(config, s, out) {
    out.after('retry', config.retry)
    if (s.holds && ++s.renewals > RENEWALS) {
      s.holds = false
      if (bug !== 'grant-counted-after-release') s.asking = null
      for (const to of kit.everyone(config)) out.send(to, { type: 'release', round: [s.life, s.count] })
    } else if (s.holds || s.granted === null || s.granted.to === s.self) {
      s.asking = { round: [s.life, ++s.count], at: out.clock(), heard: [] }
      for (const to of kit.everyone(config)) kit.sendSynced(s, out, to, { type: 'ask', round: s.asking.round })
    }
  }

  function grant(config, s, from, round, out) {
    if (s.granted !== null && s.granted.to !== from) {
      if (!s.holds && s.asking !== null && from < s.self) withdraw(config, s, out)
      return
    }
    const isLate = s.granted !== null && kit.compare(round, s.granted.round) < 0
    if (isLate && bug !== 'late-request-lowers-round') return
    if (s.granted === null || bug !== 'renewal-keeps-expiry') out.after('expiry', kit.constant(config.lease))
    s.granted = { to: from, round }
    out.send(from, { type: 'grant', round })
  }

  function withdraw(config, s, out) {
    for (const to of kit.everyone(config)) out.send(to, { type: 'release', round: s.asking.round })
    s.asking = null
  }

  function count(config, s, from, round, out) {
    const { asking } = s
    if (asking === null || (round[1] !== asking.round[1] && bug !== 'old-grant-counted')) return
    if (round[0] !== asking.round[0] && bug !== 'grant-of-last-life-counted') return
    asking.heard = kit.adding(asking.heard, from)
    if (!kit.isMajority(config, asking.heard)) return
    const length = config.lease * (bug === 'lease-ignores-drift' ? 1 : 1 - 2 * DRIFT)
    s.until = (bug === 'lease-from-answer' ? out.clock() : asking.at) + length
    if (!s.holds) s.renewals = 0
    s.holds = s.until > out.clock()
    out.after('lapse', kit.constant(s.until - out.clock()))
  }

  return {
    name: 'majority-lease',
    init(_config, self, { values: { life = 0 } }) {
      const holder = { holds: false, until: 0, renewals: 0, count: 0, asking: null }
      return { self, life: life + 1, granted: { to: -1, round: [0, 0] }, ...holder, disk: kit.emptyDisk() }
    },
    step(config, s, { kind, name, token, from, message }, out) {
      if (kind === 'start') {
        kit.save(s, out, { life: s.life })
        const wait = { 'restart-waits-half': 0.5, 'restart-waits-nine-tenths': 0.9 }[bug] ?? 1
        out.after('expiry', kit.constant(config.lease * wait))
        out.after('retry', config.retry)
      } else if (kind === 'stored') kit.release(s, out, token)
      else if (name === 'retry') ask(config, s, out)
      else if (name === 'expiry') s.granted = null
      else if (name === 'lapse') s.holds = false
      else if (message?.type === 'ask') grant(config, s, from, message.round, out)
      else if (message?.type === 'grant') count(config, s, from, message.round, out)
      else if (message?.type === 'release' && s.granted?.to === from) {
        if (kit.compare(message.round, s.granted.round) >= 0 || bug === 'old-release-obeyed') s.granted = null
      }
    },
    status: (_config, { holds }) => ({ ...kit.IDLE, role: holds ? 'holder' : 'peer', serving: holds }),
    aloneUntil: (_config, s) => s.until,
    budget: config => ({ down: (config.members - 1) >> 1, keeps: 'disk', drift: DRIFT }),
  }
}

export const { protocol, mutants } = kit.variantsOf(build, [
  'restart-waits-half',
  'restart-waits-nine-tenths',
  'lease-from-answer',
  'lease-ignores-drift',
  'renewal-keeps-expiry',
  'old-grant-counted',
  'grant-of-last-life-counted',
  'grant-counted-after-release',
  'old-release-obeyed',
  'late-request-lowers-round',
])
