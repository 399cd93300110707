// Measures one figure in a process of its own, so that no figure runs on code compiled for another.
// usage: node figure.js NAME TABLES COMMAND [ARGUMENT…]; prints its rounds as JSON.
import { FIGURES } from './figures.js'
import { OtherSide } from './other-side.js'
import type { Round } from './rounds.js'
import { makeTables } from './tables.js'

const [name, tablesFile, command, ...args] = process.argv.slice(2)
const figure = FIGURES.find(f => f.name === name)!
const here = figure.make(makeTables())
const there = new OtherSide(command, [...args, tablesFile], `${figure.model} ${figure.pending}`)
const isSimpy = command.includes('python')
/** Rounds are short, so that some fall between the disturbances of the host. */
const EVENTS = isSimpy ? 100_000 : 200_000
const ROUNDS = isSimpy ? 11 : 31

function measureHere(): { seconds: number; now: number } {
  const start = process.cpuUsage()
  const now = here(EVENTS)
  const { user, system } = process.cpuUsage(start)
  return { seconds: (user + system) / 1e6, now }
}

for (let i = 0; i < 2; i++) {
  here(figure.warmUp)
  await there.run(isSimpy ? EVENTS : figure.warmUp)
}
const rounds: Round[] = []
let before = await there.run(EVENTS)
for (let i = 0; i < ROUNDS; i++) {
  const own = measureHere()
  if (!isSimpy && own.now !== before.now) throw new Error(`${name}: the sides do different work`)
  const after = await there.run(EVENTS)
  rounds.push({ pace: EVENTS / own.seconds, others: [EVENTS / before.seconds, EVENTS / after.seconds] })
  before = after
}
there.close()
console.log(JSON.stringify(rounds))
