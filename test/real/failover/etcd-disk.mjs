// A member of etcd whose disk hangs. Every stall has a new cluster.
import { execFileSync } from 'node:child_process'
import { json } from 'node:stream/consumers'
import { etcd } from './clients.mjs'
import { stallDisk } from './disk-stall.mjs'
import { defaults as ofEtcd, put, startMembers } from './etcd.mjs'

export { columns, faults } from './disk-stall.mjs'
export { optional, stagger } from './etcd.mjs'
export const folder = 'disk-stalls'
export const versions = () => ({ etcd: /Version: ([\d.]+)/.exec(String(execFileSync('etcd', ['--version'])))[1] })
export const defaults = { ...ofEtcd, stall: 15_000 }
export const layout =
  'no pre-vote unless it is set; ten writes a second through the stalled member, and ten through a follower'

const status = async ({ port }) => json(await etcd(port, 'maintenance/status', {}))

export async function start(servers, { stall, ...settings }) {
  const members = await startMembers(servers, settings)
  async function leader() {
    const states = await Promise.all(members.map(status))
    return members[states.findIndex(state => state.leader === state.header.member_id)]
  }
  const term = async member => Number((await status(member)).raftTerm)
  return { fail: fault => stallDisk(servers, { members, leader, term, put }, fault, stall) }
}
