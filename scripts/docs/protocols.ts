import assert from 'node:assert/strict'
import { traceWindow } from '../../src/simulate/study/index.js'
import { played } from '../../test/app/cli/transcript.js'
import {
  downtimeByFault,
  latencies,
  latencyTable,
  measuredTable,
  type ProtocolPage,
  ran,
  reportTable,
  type Wait,
} from '../../test/support/protocol-pages.js'
import { fenced, read, withBlocks, withBlocksOfKind } from './blocks.js'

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
    wait('thesis-reads', 'another', 2, 4, 0),
    // 6.4.1
    wait('lease-reads', 'the leader', 2, 0, 0),
    wait('lease-reads', 'another', 2, 2, 0),
    wait('etcd-writes', 'the leader', 2, 2, 1),
    wait('etcd-reads', 'the leader', 2, 2, 0),
    wait('etcd-reads', 'another', 2, 4, 0),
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
    wait('local-writes', 'another', 2, 4, 1),
    wait('local-reads', 'any', 2, 0, 0),
    wait('sync-reads', 'the leader', 2, 0, 0),
    wait('sync-reads', 'another', 2, 2, 0),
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
  const faults = { 'the leader stands still': /pauses/, 'the network is silent': /switch/ }
  return downtimeByFault(await ran('zab-silence'), faults, 8)
}

async function trace(service: string, from: string, to: string): Promise<string> {
  const command = `$ nines trace elections.yaml --service ${service} --from ${from} --to ${to}`
  const printed = await played(command, { 'elections.yaml': read('docs/protocols/elections.yaml') }, { traceWindow })
  // Without the warning that so short a scenario tells no interval.
  return fenced('text', printed.replace(/^! .*\n/gm, ''))
}

export async function protocolPage(page: string, protocol: ProtocolPage): Promise<string> {
  return withBlocks(await withBlocksOfKind(page, 'measured', measuredTable), {
    latency: () => latency(protocol),
    report: reportTable,
    trace,
    ...(protocol === 'zab' && { silence }),
  })
}
