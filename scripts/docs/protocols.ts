import assert from 'node:assert/strict'
import {
  downtimeByFault,
  latencies,
  latencyTable,
  type ProtocolPage,
  ran,
  type Wait,
} from '../../test/support/protocol-pages.js'
import { withBlocks } from './blocks.js'

const wait = (workload: string, asked: Wait['asked'], clients: number, members: number, syncs: number): Wait => ({
  workload,
  asked,
  clients,
  members,
  syncs,
})

/** Counted in the papers' figures of messages: a quorum's answer is a way there and one back, and one sync in between. */
const waits: { readonly [page: string]: readonly Wait[] } = {
  raft: [
    wait('thesis-writes', 'the leader', 2, 2, 1),
    // 6.4: a round of heartbeats, no disk; a follower asks the leader for the index.
    wait('thesis-reads', 'the leader', 2, 2, 0),
    wait('thesis-reads', 'a follower', 2, 4, 0),
    // 6.4.1
    wait('lease-reads', 'the leader', 2, 0, 0),
    wait('lease-reads', 'a follower', 2, 2, 0),
    wait('etcd-writes', 'the leader', 2, 2, 1),
    wait('etcd-reads', 'the leader', 2, 2, 0),
    wait('etcd-reads', 'a follower', 2, 4, 0),
  ],
  paxos: [
    wait('index-writes', 'the leader', 2, 2, 1),
    wait('index-reads', 'the leader', 2, 2, 0),
    wait('log-reads', 'the leader', 2, 2, 1),
    wait('lease-reads', 'the leader', 2, 0, 0),
  ],
  zab: [
    wait('local-writes', 'the leader', 2, 2, 1),
    // REQUEST to the leader, and its COMMIT.
    wait('local-writes', 'a follower', 2, 4, 1),
    wait('local-reads', 'any member', 2, 0, 0),
    wait('sync-reads', 'the leader', 2, 0, 0),
    wait('sync-reads', 'a follower', 2, 2, 0),
  ],
  vsr: [
    // 4.1: no disk.
    wait('memory-writes', 'the leader', 2, 2, 0),
    wait('memory-reads', 'the leader', 2, 2, 0),
    wait('disk-writes', 'the leader', 2, 2, 1),
    wait('disk-reads', 'the leader', 2, 2, 1),
    // 6.3.1
    wait('lease-reads', 'the leader', 2, 0, 0),
  ],
}

async function latency(protocol: ProtocolPage): Promise<string> {
  const run = await ran(`${protocol}-latency`)
  for (const { counted, seen } of latencies(run, waits[protocol])) {
    assert.equal(seen, counted, 'a request must wait for as many messages and syncs as the page counts')
  }
  return latencyTable(run, waits[protocol])
}

async function silence(): Promise<string> {
  const faults = { 'the leader pauses': /pauses/, 'the network is down': /switch/ }
  return downtimeByFault(await ran('zab-silence'), faults, 8)
}

export async function protocolPage(page: string, protocol: ProtocolPage): Promise<string> {
  const text = await withBlocks(page, {
    latency: () => latency(protocol),
    ...(protocol === 'zab' && { silence }),
  })
  // Only the page of Paxos has several protocols in a table.
  return protocol === 'paxos' ? text : text.replace(new RegExp(`^\\| \`${protocol}[:,] `, 'gm'), '| `')
}
