// Holds every sync of one server with strace, while clients write through that server and through another.
import { pause } from '../loopback.mjs'
import { pauseUpTo } from './servers.mjs'
import { Take } from './take.mjs'

const WRITE_INTERVAL = 100
/** Clients wait for 1 s, so a write that is sent later in the stall can succeed after it. */
const TIMEOUT = 1000
const AFTERWARDS = 4000

export const faults = {
  leader: 'strace holds every fsync and fdatasync of the leader for `stall` ms',
  follower: 'strace holds every fsync and fdatasync of a follower for `stall` ms',
}
export const columns = ['write', 'gap', 'terms', 'sent', 'failed', 'failedAtStalled']

/** The longest time between two acknowledgements, or between one and either end of the writes. */
function longestGap(writes, end) {
  const times = [0, ...writes.flatMap(({ acknowledged }) => acknowledged ?? []).sort((a, b) => a - b), end]
  return Math.round(Math.max(...times.slice(1).map((time, i) => time - times[i])))
}

/** `cluster` has the `members`, and the functions `leader()`, `term(member)` and `put(member)`. */
export async function stallDisk(servers, cluster, fault, stall) {
  await pause(2000)
  await pauseUpTo(1000)
  const leader = await cluster.leader()
  const [other, follower] = cluster.members.filter(member => member !== leader)
  const stalled = fault === 'leader' ? leader : follower
  const term = await cluster.term(other)
  const words = ['-f', '-o', '/dev/null', '-e', 'inject=fdatasync,fsync:delay_enter=600s', '-p', stalled.child.pid]
  const strace = servers.start('strace', 'strace', words)
  const attaching = new Take()
  await attaching.watch(servers, ['attached'], 10_000, (line, from) => {
    if (from === 'strace' && line.includes('attached')) attaching.mark('attached')
  })
  if (!attaching.has('attached')) throw new Error('strace did not attach')

  const take = new Take()
  const began = performance.now()
  const now = () => performance.now() - began
  const watching = take.watch(servers, ['end'], 2 * stall, () => {})
  // The kernel lets the held calls continue when their tracer ends.
  setTimeout(() => strace.kill('SIGKILL'), stall)
  async function write(member) {
    const sent = now()
    const isTaken = await cluster.put(member).catch(() => false)
    if (isTaken && member === other) take.mark('write')
    return { member, sent, acknowledged: isTaken ? now() : null }
  }
  const pending = []
  while (now() < stall + AFTERWARDS) {
    pending.push(write(other), write(stalled))
    await pause(WRITE_INTERVAL)
  }
  const writes = await Promise.all(pending)
  take.mark('end')
  const through = member => writes.filter(one => one.member === member)
  const inStall = member => through(member).filter(({ sent }) => sent < stall - TIMEOUT)
  const failed = member => inStall(member).filter(({ acknowledged }) => acknowledged === null).length
  return {
    ...(await watching),
    gap: longestGap(through(other), stall + AFTERWARDS),
    terms: (await cluster.term(other)) - term,
    sent: inStall(other).length,
    failed: failed(other),
    failedAtStalled: failed(stalled),
  }
}
