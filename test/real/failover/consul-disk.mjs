// A server of Consul whose disk hangs. Every stall has a new cluster.
import { call, put, startAgents } from './consul-agents.mjs'
import { stallDisk } from './disk-stall.mjs'

export { stagger } from './consul.mjs'
export { versions } from './consul-agents.mjs'
export { columns, faults } from './disk-stall.mjs'
export const folder = 'disk-stalls'
export const defaults = { raft_multiplier: 5, members: 3, stall: 30_000 }
export const layout = 'no pre-vote; ten writes a second through the stalled server, and ten through a follower'

export async function start(servers, { raft_multiplier: multiplier, members: voters, stall }) {
  const members = await startAgents(servers, { voters, multiplier })
  async function leader() {
    const { Servers } = (await call(members[0], 'GET', 'operator/raft/configuration')).body
    return members.find(({ name }) => name === Servers.find(({ Leader }) => Leader).Node)
  }
  const term = async member => Number((await call(member, 'GET', 'agent/self')).body.Stats.raft.term)
  return { fail: fault => stallDisk(servers, { members, leader, term, put }, fault, stall) }
}
