// Processor time to read and judge generated histories, with the explanation of a failure.
import { SeedTree } from '../../src/base/random/index.js'
import { judgeHistory } from '../../src/check/histories/index.js'
import { modelOf, randomHistory, type Workload } from '../../test/check/histories/random-history.js'
import { publish } from '../support/performance-page.js'

const HISTORIES = 5
const MOST_MILLISECONDS = 2000

const WORKLOADS: readonly Workload[] = [
  { kind: 'cas-register', operations: 180, clients: 5, values: 5, timeouts: 0.1 },
  { kind: 'cas-register', operations: 2000, clients: 10, values: 5, timeouts: 0.02 },
  { kind: 'multi-register', operations: 2000, clients: 10, keys: 10, timeouts: 0.02 },
  { kind: 'strings', operations: 2000, clients: 50, keys: 10 },
  { kind: 'lists', operations: 2000, clients: 10, keys: 20, timeouts: 0.02 },
  { kind: 'queue', operations: 2000, clients: 10, timeouts: 0.02 },
  { kind: 'set', operations: 1000, clients: 10, timeouts: 0.02 },
  { kind: 'counter', operations: 2000, clients: 10, values: 5, timeouts: 0.02 },
  { kind: 'lock', operations: 2000, clients: 10, timeouts: 0.02 },
]

function milliseconds(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

/** The median of the times, and the number of histories that reached the limit. */
function measured(workload: Workload): string {
  const random = new SeedTree('judge').stream(workload.kind)
  const times = Array.from({ length: HISTORIES }, () => {
    const text = JSON.stringify(randomHistory(random, workload))
    const began = milliseconds()
    const timeIsUp = (): boolean => milliseconds() - began > MOST_MILLISECONDS
    judgeHistory(text, { model: modelOf(workload.kind), timeIsUp })
    return Math.round(milliseconds() - began)
  }).sort((a, b) => a - b)
  const stopped = times.filter(time => time >= MOST_MILLISECONDS).length
  return `${times[HISTORIES >> 1]}${stopped === 0 ? '' : ` (${stopped} stopped)`}`
}

// The first histories would measure the compiler.
for (let i = 0; i < 20; i++) measured({ ...WORKLOADS[0], rollbacks: 0.01 * i })
publish('judge', [
  ['object', 'operations', 'clients', 'correct store, ms', 'faulty store, ms'],
  ...WORKLOADS.map(workload => {
    const { kind, operations, clients } = workload
    const faulty = { ...workload, rollbacks: 0.3, sound: 0.7 * operations }
    return [kind, operations.toLocaleString('en'), `${clients}`, measured(workload), measured(faulty)]
  }),
])
