// Processor time to read and judge generated histories, with the explanation of a failure.
import { cpus } from 'node:os'
import { SeedTree } from '../src/base/random/index.js'
import { judgeHistory } from '../src/check/histories/index.js'
import { modelOf, randomHistory, type Workload } from '../test/check/histories/random-history.js'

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

/** The median and the maximum of the times, and the verdicts. */
function measured(workload: Workload): string {
  const random = new SeedTree('judge').stream(workload.kind)
  const verdicts = new Map<string, number>()
  const times = Array.from({ length: HISTORIES }, () => {
    const text = JSON.stringify(randomHistory(random, workload))
    const began = milliseconds()
    const timeIsUp = (): boolean => milliseconds() - began > MOST_MILLISECONDS
    const { verdict } = judgeHistory(text, { model: modelOf(workload.kind), timeIsUp })
    verdicts.set(verdict, (verdicts.get(verdict) ?? 0) + 1)
    return Math.round(milliseconds() - began)
  }).sort((a, b) => a - b)
  const tally = [...verdicts].map(([verdict, count]) => `${count} ${verdict}`).join(', ')
  return `${times[HISTORIES >> 1]} ms (${times[HISTORIES - 1]}); ${tally}`
}

// The first histories would measure the compiler.
for (let i = 0; i < 20; i++) measured({ ...WORKLOADS[0], rollbacks: 0.01 * i })
console.log(`${cpus()[0].model}, Node ${process.versions.node}; median (maximum) of ${HISTORIES} histories\n`)
console.log('| object | operations | clients | keys | unanswered | correct store | store with late rollbacks |')
console.log(`|${' --- |'.repeat(7)}`)
for (const workload of WORKLOADS) {
  const { kind, operations, clients, keys = 1, timeouts = 0 } = workload
  const faulty = { ...workload, rollbacks: 0.3, sound: 0.7 * operations }
  const cells = [kind, operations, clients, keys, `${100 * timeouts}%`, measured(workload), measured(faulty)]
  console.log(`| ${cells.join(' | ')} |`)
}
