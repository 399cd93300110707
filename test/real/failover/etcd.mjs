// etcd. Every failover has a new cluster.
import { json } from 'node:stream/consumers'
import { pause } from '../loopback.mjs'
import { etcd } from './clients.mjs'
import { nextPort, pauseUpTo, SIGNALS, until } from './servers.mjs'
import { Take } from './take.mjs'

export const packages = ['etcd-server']
export const defaults = { 'heartbeat-interval': 100, 'election-timeout': 1000, members: 3 }
export const optional = ['pre-vote']
export const layout = 'no pre-vote unless it is set (as in 3.4); the client writes through one survivor'
export const faults = { kill: 'SIGKILL to the leader', hang: 'SIGSTOP to the leader', stop: 'SIGTERM to the leader' }
export const columns = ['detected', 'promoted', 'attached', 'write', 'terms']
export const stagger = 1100

const url = port => `http://127.0.0.1:${port}`
export const put = async ({ port }) =>
  (await json(await etcd(port, 'kv/put', { key: btoa('k'), value: btoa('1') }))).header

/** Resolves with the members, once each has taken a write. */
export async function startMembers(servers, { members: count, ...timers }) {
  const members = Array.from({ length: count }, (_, i) => ({ name: `m${i}`, port: nextPort(), peer: nextPort() }))
  for (const member of members) {
    await pauseUpTo(timers['heartbeat-interval'])
    const flags = Object.entries({
      ...timers,
      name: member.name,
      'listen-client-urls': url(member.port),
      'advertise-client-urls': url(member.port),
      'listen-peer-urls': url(member.peer),
      'initial-advertise-peer-urls': url(member.peer),
      'initial-cluster': members.map(({ name, peer }) => `${name}=${url(peer)}`).join(),
    }).map(([key, value]) => `--${key}=${value}`)
    member.child = servers.start(member.name, 'etcd', flags)
  }
  for (const member of members) await until('a write', () => put(member))
  return members
}

export async function start(servers, { members: count, ...timers }) {
  const members = await startMembers(servers, { members: count, ...timers })

  async function fail(fault) {
    await pause(2 * timers['election-timeout'])
    const states = await Promise.all(members.map(async ({ port }) => json(await etcd(port, 'maintenance/status', {}))))
    const leader = members[states.findIndex(state => state.leader === state.header.member_id)]
    await pauseUpTo(timers['election-timeout'])
    const take = new Take()
    leader.child.kill(SIGNALS[fault])
    take.poll('write', 'promoted', () => put(members.find(member => member !== leader)))
    const informed = new Set()
    let terms
    const steps = await take.watch(servers, ['write', 'attached'], 20 * timers['election-timeout'], (line, from) => {
      if (line.includes('became candidate')) take.mark('detected')
      const won = /became leader at term (\d+)/.exec(line)
      if (won) {
        take.mark('promoted')
        terms = Number(won[1]) - Number(states[0].raftTerm)
      }
      if (from !== leader.name && /(elected|changed) leader/.test(line)) informed.add(from)
      if (informed.size === count - 1) take.mark('attached')
    })
    return { ...steps, terms }
  }
  return { fail, client: () => () => put(members[0]) }
}
