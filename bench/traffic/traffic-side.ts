// One of our sides of traffic.ts in a process of its own. usage: node traffic-side.js FILE [INSTANCES]; then as queue.cpp is asked:
// lines "MODEL REQUESTS" in, "CPU MEAN" out (nanoseconds; mean time of a request, µs).
import { readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { histogramMean } from '../../src/base/statistics/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { compile, runTrial } from '../../src/simulate/cluster/index.js'

type Side = (requests: number) => number

/** Trials of a scenario of one workload, each of them long enough for so many requests. */
function scenario(file: string, instances = '1'): Side {
  const text = readFileSync(file, 'utf8').replace('balancer: { ', `balancer: { instances: ${instances}, `)
  const { scenario: written } = loadScenario(text, file)
  if (written === null) throw new Error(`${file} does not load`)
  let trial = 0
  return requests => {
    const horizon = Math.round((requests * 1e6) / written.workloads[0].rate)
    const { workloads } = runTrial(compile({ ...written, horizon }), written.seed, ++trial)
    return histogramMean(workloads[0].latency)
  }
}

const side = scenario(process.argv[2], process.argv[3])
for await (const line of createInterface({ input: process.stdin })) {
  const requests = Number(line.split(' ').at(-1))
  const start = process.cpuUsage()
  const mean = side(requests)
  const { user, system } = process.cpuUsage(start)
  console.log(`${(user + system) * 1000} ${mean}`)
}
