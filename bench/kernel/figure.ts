// Measures one figure in a process of its own, so that no figure runs on code compiled for another.
// usage: node figure.js NAME TABLES COMMAND; prints its rounds as JSON.

import { OtherSide } from '../support/other-side.js'
import { FIGURES, type Round } from './figures.js'
import { makeTables } from './tables.js'

const [name, tablesFile, command] = process.argv.slice(2)
const figure = FIGURES.find(f => f.name === name)!
const here = figure.make(makeTables())
const there = new OtherSide(command, [tablesFile], `${figure.model} ${figure.pending}`)
/** Rounds are short, so that some fall between the disturbances of the host. */
const EVENTS = 200_000
const ROUNDS = 31
const WARM_UP = 2_000_000

function measureHere(): { seconds: number; now: number } {
  const start = process.cpuUsage()
  const now = here(EVENTS)
  const { user, system } = process.cpuUsage(start)
  return { seconds: (user + system) / 1e6, now }
}

for (let i = 0; i < 2; i++) {
  here(WARM_UP)
  await there.run(WARM_UP)
}
const rounds: Round[] = []
let before = await there.run(EVENTS)
for (let i = 0; i < ROUNDS; i++) {
  const own = measureHere()
  if (own.now !== before.now) throw new Error(`${name}: the sides do different work`)
  const after = await there.run(EVENTS)
  rounds.push({ pace: EVENTS / own.seconds, ratio: (before.seconds + after.seconds) / 2 / own.seconds })
  before = after
}
there.close()
console.log(JSON.stringify(rounds))
