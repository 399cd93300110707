// The speed of searches, on one thread and after a warm-up.
import { readFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { checkProtocol } from '../../src/app/api/testing.js'
import { type Case, check, finish } from '../../src/check/protocols/index.js'
import { prepare } from '../../src/check/protocols/prepare.js'
import { outcomesOf } from '../../src/check/protocols/search/run.js'
import { loadScenario } from '../../src/scenario/index.js'
import { median } from '../support/machine.js'
import { publish } from '../support/performance-page.js'

const ROUNDS = 3

function raftOf(count: number): Case {
  const text = `version: 1\nname: raft\nhorizon: 1h\nnodes: { db: { count: ${count} } }\nservices: { db: { on: db, protocol: raft } }`
  const { scenario, original } = loadScenario(text, 'raft.yaml')
  return { scenario: scenario!, original: original!, service: 0 }
}

/** Units of work in a second of processor time. */
function rate(work: () => number): number {
  const start = process.cpuUsage()
  const done = work()
  const { user, system } = process.cpuUsage(start)
  return (done / (user + system)) * 1e6
}

const five = prepare(raftOf(5))
let number = 0

/** The time after the faults adds further steps, which count towards the thousand. */
function schedules(): number {
  let steps = 0
  for (let chunk = 0; chunk < 60; chunk++) {
    const recipes = Array.from({ length: 8 }, () => ({
      seed: 'bench',
      streams: [[0, ++number] as const],
      depth: 0,
      steps: 1000,
    }))
    for (const outcome of outcomesOf(five, recipes)) steps += outcome.steps
  }
  return steps / 1000
}

const twoPhase = await import(pathToFileURL('docs/own-protocol/two-phase-commit.mjs').href)
const seven = readFileSync('docs/own-protocol/two-phase.yaml', 'utf8').replace('count: 3', 'count: 7')
const raftStates = (symmetry: boolean) => (): number =>
  finish(check(raftOf(3), { file: '', strategy: 'exhaustive', scope: { states: 300_000 }, symmetry })).explored.states

const cases: readonly (readonly [name: string, unit: string, work: () => number])[] = [
  ['random, Raft of five with all faults and properties', 'schedules of 1,000 steps', schedules],
  ['exhaustive, Raft of three', 'states', raftStates(false)],
  ['the same with symmetry', 'states', raftStates(true)],
  [
    'exhaustive, two-phase commit of seven',
    'states',
    () => checkProtocol(twoPhase, { scenario: seven, strategy: 'exhaustive', symmetry: false }).explored.states,
  ],
]

const rows = cases.map(([name, unit, work]) => {
  work()
  const pace = median(Array.from({ length: ROUNDS }, () => rate(work)))
  return [name, `${Number(pace.toPrecision(2)).toLocaleString('en')} ${unit}`]
})

publish('check', [['search', 'a second'], ...rows])
