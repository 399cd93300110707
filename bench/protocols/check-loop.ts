// The search against a plain random loop: steps a second, and the planted bugs that each finds in the same time.
import { pathToFileURL } from 'node:url'
import { adoptProtocol, type OwnProtocol, readOwnProtocol } from '../../src/algorithms/protocols/index.js'
import { DEFAULT_RUNS } from '../../src/check/protocols/index.js'
import { prepare } from '../../src/check/protocols/prepare.js'
import { outcomesOf } from '../../src/check/protocols/search/run.js'
import { Search } from '../../src/check/protocols/search/search.js'
import type { Subject } from '../../src/check/protocols/subject.js'
import { hasFailure } from '../../src/check/protocols/work.js'
import { loadScenario } from '../../src/scenario/index.js'
import { median } from '../support/machine.js'
import { publish } from '../support/performance-page.js'
import { type LoopSubject, PlainLoop } from './plain-loop.js'

const SEEDS = [1, 2, 3]

type Planted = LoopSubject & { readonly mutants: Record<string, LoopSubject['protocol']> }

const load = async (name: string): Promise<Planted> => ({
  members: 3,
  ...(await import(pathToFileURL(`bench/protocols/planted/${name}.mjs`).href)),
})

function processorSeconds(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1e6
}

function subjectOf({ protocol, invariants, members }: LoopSubject): Subject {
  adoptProtocol(readOwnProtocol({ protocol, invariants }, { file: '', url: '', digest: '' }) as OwnProtocol)
  const service = `{ on: m, protocol: { own: { name: ${protocol.name} } } }`
  const text = `version: 1\nname: planted\nhorizon: 1h\nnodes: { m: { count: ${members} } }\nservices: { g: ${service} }`
  return prepare({ scenario: loadScenario(text, '').scenario!, service: 0 })
}

function searchFinds(module: LoopSubject, seed: number): boolean {
  const subject = subjectOf(module)
  const search = new Search({ strategy: 'guided', seed: String(seed), runs: DEFAULT_RUNS }, subject)
  while (!search.isOver) {
    const chunks = search.batch()
    const outcomes: ReturnType<typeof outcomesOf>[] = []
    for (const chunk of chunks) if (!outcomes.some(hasFailure)) outcomes.push(outcomesOf(subject, chunk, false))
    search.add(chunks, outcomes)
  }
  return search.failure !== null
}

function loopFinds(module: LoopSubject, seed: number, seconds: number): boolean {
  const loop = new PlainLoop(seed)
  for (const end = processorSeconds() + seconds; processorSeconds() < end;) if (loop.fails(module)) return true
  return false
}

/** Millions of steps in a second of processor time. `take` returns the steps that it has taken. */
function pace(take: () => number): string {
  const paces = [0, 1, 2, 3].map(() => {
    const began = processorSeconds()
    let steps = 0
    while (steps < 1e6) steps += take()
    return steps / 1e6 / (processorSeconds() - began)
  })
  return median(paces.slice(1)).toFixed(1)
}

const raft = await load('raft')
const subject = subjectOf(raft)
let walks = 0
const nextWalk = () => ({ seed: 'bench', streams: [[0, ++walks] as const], depth: 0, walk: 'random' as const })
const ofWalks = pace(() =>
  outcomesOf(subject, Array.from({ length: 16 }, nextWalk)).reduce((sum, one) => sum + one.steps, 0),
)
const ofLoop = pace(() => {
  const loop = new PlainLoop(++walks)
  for (let run = 0; run < 32; run++) loop.fails(raft)
  return loop.steps
})
const rows = [['million steps a second on Raft, in random walks', ofWalks, ofLoop]]

for (const name of ['raft', 'zab', 'fast-paxos']) {
  const planted = await load(name)
  const began = processorSeconds()
  if (searchFinds(planted, 1)) throw new Error(`The correct protocol ${name} fails.`)
  const seconds = processorSeconds() - began
  const searches = Object.values(planted.mutants).flatMap(protocol =>
    SEEDS.map(seed => ({ ...planted, protocol, seed })),
  )
  rows.push([
    `finds in ${searches.length} searches of ${name}, of up to ${seconds.toFixed(0)} s each`,
    String(searches.filter(one => searchFinds(one, one.seed)).length),
    String(searches.filter(one => loopFinds(one, one.seed, seconds)).length),
  ])
}

publish('check-loop', [['', '`nines check`', 'a plain loop'], ...rows])
