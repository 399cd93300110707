// Runs until the search finds bugs that were planted in small protocols. With the folder of another built checkout,
// that version is measured.
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type * as Testing from '../../src/app/api/testing.js'
import { markdownTable } from '../support/markdown-table.js'

const RUNS = 2000
const SEED = 's0'

/** The second set was written before the last change of the search, and not run during it. To tune on it would void its score. */
const SETS = {
  tuning: ['abd', 'caspaxos', 'view-service', 'majority-lease', 'chain', 'elected-register', 'raft'],
  'held out': ['zab', 'fast-paxos'],
}

type Module = Testing.ProtocolModule<unknown, unknown, unknown>
type Planted = Module & { readonly members?: number; readonly mutants: Record<string, Module['protocol']> }

const load = (path: string) => import(pathToFileURL(resolve(path)).href)
const { checkProtocol, CheckFailure }: typeof Testing = await load(`${process.argv[2] ?? '.'}/dist/app/api/testing.js`)

/** Null if all runs pass. */
function runsUntilFailure(
  { settings, traits, invariants, members = 3 }: Planted,
  protocol: Module['protocol'],
): number | null {
  const service = `{ on: m, protocol: { own: { name: ${protocol.name} } } }`
  const scenario = `version: 1\nname: planted\nhorizon: 1h\nnodes: { m: { count: ${members} } }\nservices: { g: ${service} }`
  try {
    checkProtocol({ protocol, settings, traits, invariants }, { scenario, seed: SEED, budget: { runs: RUNS } })
    return null
  } catch (error) {
    if (error instanceof CheckFailure && error.result.verdict === 'fail') return error.result.explored.runs
    throw error
  }
}

for (const [set, names] of Object.entries(SETS)) {
  const rows: string[][] = []
  for (const name of names) {
    const planted: Planted = await load(`bench/protocols/planted/${name}.mjs`)
    if (runsUntilFailure(planted, planted.protocol) !== null) {
      console.error(`The correct protocol ${name} fails.`)
      process.exitCode = 1
    }
    for (const [bug, protocol] of Object.entries(planted.mutants))
      rows.push([name, bug, String(runsUntilFailure(planted, protocol) ?? 'missed')])
  }
  const found = rows.filter(([, , runs]) => runs !== 'missed').length
  console.log(`${set}: ${found} of ${rows.length} found\n\n${markdownTable([['protocol', 'bug', 'runs'], ...rows])}\n`)
}
