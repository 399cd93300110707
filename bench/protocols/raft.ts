// Raft messages a second through the core alone, beside a port of etcd's Raft.

import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { median, spread } from '../support/machine.js'
import { publish } from '../support/performance-page.js'
import { InMemoryPort, loadPort } from './raft/etcd-port.js'
import { InMemoryRaft } from './raft/in-memory.js'
import type { Work } from './raft/work.js'

const PORT = '@coaty/consensus.raft@1.0.0'
const FOLDER = 'test/app/testing/foreign-raft'
const PAIRS = 11
const MEMBERS = 3
const REQUESTS = 20_000
const AHEAD = [1, 64]

interface Pace {
  readonly messages: number
  readonly requests: number
}

/** Messages and requests in a second of CPU. */
function pace(side: { run(work: Work): number }, work: Work): Pace {
  const start = process.cpuUsage()
  const messages = side.run(work)
  const { user, system } = process.cpuUsage(start)
  const seconds = (user + system) / 1e6
  return { messages: messages / seconds, requests: work.requests / seconds }
}

if (!existsSync(`${FOLDER}/node_modules`)) throw new Error(`${PORT} is not installed: npm ci --prefix ${FOLDER}`)
const port = loadPort(resolve(FOLDER))

const rows: string[][] = []
for (const ahead of AHEAD) {
  const work = { requests: REQUESTS, ahead }
  const ours = new InMemoryRaft(MEMBERS)
  const theirs = new InMemoryPort(port, MEMBERS)
  for (let i = 0; i < 2; i++) {
    ours.run(work)
    theirs.run(work)
  }
  const here: Pace[] = []
  const there: Pace[] = []
  for (let i = 0; i < PAIRS; i++) {
    if (i % 2 === 0) here.push(pace(ours, work))
    there.push(pace(theirs, work))
    if (i % 2 === 1) here.push(pace(ours, work))
  }
  rows.push([
    String(ahead),
    (median(here.map(({ messages }) => messages)) / 1e6).toFixed(1),
    spread(
      here.map(({ messages }, i) => messages / there[i].messages),
      1,
    ),
    spread(
      here.map(({ requests }, i) => requests / there[i].requests),
      1,
    ),
  ])
}

publish('raft', [
  ['requests under way', 'million messages a second', 'times as fast, by messages', 'by requests'],
  ...rows,
])
