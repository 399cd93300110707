// Requests a second through a plain station and through a full service, beside C++ and SimPy; writes docs/measured/traffic-speed.md.
// usage: node traffic.js [PROCESSES]

import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { loadavg } from 'node:os'
import { manyServers } from '../src/analysis/queueing/index.js'
import { machine } from './machine.js'
import { markdownTable } from './markdown-table.js'
import { OtherSide } from './other-side.js'
import { makeTables, writeTables } from './tables.js'
import { GAP, SERVERS, WORK } from './traffic/system.js'

const FOLDER = '.cache/bench'
const TABLES = `${FOLDER}/increments.bin`
const CPP = `${FOLDER}/queue`
const PYTHON = '/usr/bin/python3'
/** Figures wanted are for a machine on which C++ holds 10^4 events at this pace. */
const REFERENCE = 13e6
/** V8 compiles each process differently, so each side runs in several. */
const PROCESSES = Number(process.argv[2] ?? 5)
const ROUNDS = 5
const WARM_UPS = 2
const HOLD = 2_000_000

mkdirSync(FOLDER, { recursive: true })
writeTables(TABLES, makeTables())
if (spawnSync('g++', ['-std=c++17', '-O3', 'bench/cpp/queue.cpp', '-o', CPP]).status !== 0) throw new Error('no g++')
const script = new URL('traffic-side.js', import.meta.url).pathname
const own = (what: string) => (): OtherSide => new OtherSide(process.execPath, [script, what], 'station')
const sides = [
  { title: 'M/M/4, on the kernel', requests: 1_000_000, wanted: 2, start: own('station') },
  { title: 'M/M/4, as a scenario', requests: 300_000, wanted: 1.5, start: own('bench/scenarios/station.yaml') },
  {
    title: 'ten servers, balancer, health checks',
    requests: 1_000_000,
    wanted: 1.2,
    start: own('bench/scenarios/service.yaml'),
  },
  {
    title: 'M/M/4, on SimPy',
    requests: 50_000,
    wanted: 0,
    start: () => new OtherSide(PYTHON, ['bench/simpy/station.py', ...[SERVERS, GAP, WORK].map(String)], 'station'),
  },
].map(one => ({ ...one, paces: [] as number[], mean: 0 }))
const holds: number[] = []
for (let p = 0; p < PROCESSES; p++) {
  const hold = new OtherSide(CPP, [TABLES], 'hold 10000')
  const started = sides.map(({ start }) => start())
  for (let i = -WARM_UPS; i < ROUNDS; i++) {
    const { seconds } = await hold.run(HOLD)
    if (i >= 0) holds.push(HOLD / seconds)
    for (const [k, one] of sides.entries()) {
      const { seconds: spent, now: mean } = await started[k].run(one.requests)
      one.mean = mean
      if (i >= 0) one.paces.push(one.requests / spent)
    }
  }
  for (const side of [hold, ...started]) side.close()
}

const spread = (values: readonly number[]): [number, number, number] => {
  const sorted = [...values].sort((a, b) => a - b)
  return [sorted[0], sorted[Math.floor(sorted.length / 2)], sorted[sorted.length - 1]]
}
/** The minimum, median and maximum of the medians of the processes. */
const overProcesses = (values: readonly number[]): [number, number, number] =>
  spread(Array.from({ length: PROCESSES }, (_, p) => spread(values.slice(p * ROUNDS, (p + 1) * ROUNDS))[1]))
const ratio = (values: readonly number[]): string => {
  const [low, middle, high] = overProcesses(values).map(x => x.toPrecision(3))
  return `${middle} [${low} ${high}]`
}
const simpy = sides[sides.length - 1].paces
const rows = sides.map(({ title, paces, wanted, mean }) => [
  title,
  (overProcesses(paces)[1] / 1e6).toFixed(2),
  overProcesses(paces.map((pace, i) => pace / holds[i]))[1].toFixed(3),
  wanted === 0 ? '' : ratio(paces.map((pace, i) => (pace / 1e6) * (REFERENCE / holds[i]))),
  wanted === 0 ? '' : wanted.toFixed(1),
  title.startsWith('M/M/4') ? ratio(paces.map((pace, i) => pace / simpy[i])) : '',
  title.startsWith('M/M/4') ? `${(mean / 1000).toFixed(2)} ms` : '',
])
const heads = ['what', 'million a second', 'to the C++ hold', 'as on the reference', 'wanted', 'to SimPy', 'mean time']
const table = markdownTable([heads, ...rows])
const expected = manyServers(SERVERS, { arrivals: 1e6 / GAP, service: WORK }).meanResponse
const text = `# Speed of traffic

Written by \`npm run bench:traffic\`. Requests per second of processor time on one core: medians of ${PROCESSES} processes for each side.
A process counts with the median of ${ROUNDS} rounds in which all sides alternate, after ${WARM_UPS} rounds of warm-up. Brackets have the minimum and maximum of the processes.
"As on the reference" is scaled to a machine on which \`std::priority_queue\` in C++ handles ${REFERENCE / 1e6} million events a second,
with 10^4 pending. Here it handled ${(overProcesses(holds)[1] / 1e6).toFixed(1)} million.

The station is the same on all sides: Poisson arrivals, exponential work, ${SERVERS} servers, one queue, and a load of ${((100 * WORK) / GAP / SERVERS).toFixed(1)} %. By Erlang's C a request spends
${(expected / 1000).toFixed(2)} ms there.

- _On the kernel_ is the station alone, as a user of the kernel would write it.
- _As a scenario_ includes every part that a request of a scenario passes: client, network, time-out, queue, measures.
- _Ten servers_ also has failures, heartbeats, least connections, time-outs, retries, a deadline, and histograms of latencies.

Machine: ${machine}. Its load average was ${loadavg()[0].toFixed(1)}; above 1, other work kept it busy.

${table}
`
writeFileSync('docs/measured/traffic-speed.md', text)
console.log(text)
